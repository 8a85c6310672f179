package member

import (
	"testing"
	"time"
)

func TestWhenClocksAreComparedAgain(t *testing.T) {
	at := time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)
	open, closed := make(chan struct{}), make(chan struct{})
	close(closed)
	for _, c := range []struct {
		name        string
		last        agreement
		passed, set time.Duration
		holds       bool
	}{
		{"nothing has happened", agreement{at, at, open}, clockRest / 2, 10 * time.Millisecond, true},
		{"the clocks did not agree", agreement{}, clockEvery, 0, false},
		{"the members have changed", agreement{at, at, closed}, clockEvery, 0, false},
		{"this clock was set forward", agreement{at, at, open}, clockEvery, time.Second, false},
		{"this clock was set back", agreement{at, at, open}, clockEvery, -time.Second, false},
		{"they may have drifted", agreement{at, at, open}, clockRest, 0, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := c.last.holds(at.Add(c.passed), at.Add(c.passed+c.set)); got != c.holds {
				t.Errorf("holds is %v, want %v", got, c.holds)
			}
		})
	}
}
