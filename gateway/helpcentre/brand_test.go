package helpcentre

import (
	"testing"

	"parley/engine/centre"
)

func TestTextIsReadableWithAnyBrandColour(t *testing.T) {
	for n := 0; n < 1<<24; n += 4095 {
		colour := rgb{byte(n >> 16), byte(n >> 8), byte(n)}
		b := brandOf(&centre.Config{}, &centre.Inbox{Brand: colour.String()})
		least := min(
			contrast(parseColour(b.OnColour), colour),
			contrast(parseColour(b.LightLink), lightBackground),
			contrast(parseColour(b.DarkLink), darkBackground),
		)
		if least < 4.5 {
			t.Fatalf("contrast %.2f: %+v", least, b)
		}
	}
}
