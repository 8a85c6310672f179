package eventstream

import (
	"errors"
	"testing"
)

// With returns the cursor with another index in one shard.
func (c Cursor) With(shard int, index uint64) Cursor {
	c = c.clone()
	c.at[shard].index = index
	return c
}

// Foreign returns the cursor as one of another log.
func (c Cursor) Foreign() Cursor { return Cursor{c.origin + 1, c.at} }

func TestADamagedCursorIsNone(t *testing.T) {
	text := Cursor{origin: 7, at: []position{{}, {index: 300, seq: 2}}}.String()
	if c, err := ParseCursor(text); err != nil || c.origin != 7 || c.at[1] != (position{300, 2}) {
		t.Fatalf("%+v, %v", c, err)
	}
	for n := range len(text) - 1 {
		for _, damaged := range []string{text[:n], text[:n] + string(text[n]^1) + text[n+1:]} {
			if _, err := ParseCursor(damaged); !errors.Is(err, ErrNoCursor) {
				t.Errorf("%q: %v", damaged, err)
			}
		}
	}
}
