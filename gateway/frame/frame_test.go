package frame_test

import (
	"slices"
	"strings"
	"testing"

	"parley/gateway/frame"
)

func TestClientTextTakesOnlyOneWholeFrame(t *testing.T) {
	long := strings.Repeat("a", 300)
	for want, data := range map[string][]byte{
		"Hello": {0x81, 0x85, 0x37, 0xfa, 0x21, 0x3d, 0x7f, 0x9f, 0x4d, 0x51, 0x58}, // RFC 6455, 5.7
		long:    append([]byte{0x81, 0xfe, 0x01, 0x2c, 0, 0, 0, 0}, long...),
	} {
		if got := string(frame.ClientText(data)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
		fragment := append([]byte{0x01}, data[1:]...)
		others := [][]byte{fragment, slices.Concat(data, data), frame.Text([]byte(want))}
		for n := range data {
			others = append(others, data[:n])
		}
		for _, other := range others {
			if frame.ClientText(other) != nil {
				t.Errorf("%x is taken", other)
			}
		}
	}
}
