package pace_test

import (
	"testing"
	"time"

	"parley/internal/pace"
)

func TestNext(t *testing.T) {
	second := time.Date(2030, 1, 1, 0, 0, 7, 0, time.UTC)
	for _, c := range []struct {
		name        string
		after, want time.Duration
	}{
		{"at a multiple", 0, 200 * time.Millisecond},
		{"after a multiple", 203 * time.Millisecond, 197 * time.Millisecond},
		{"just before a multiple", 390 * time.Millisecond, 210 * time.Millisecond},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := pace.Next(second.Add(c.after), pace.Beat); got != c.want {
				t.Errorf("got %v, want %v", got, c.want)
			}
		})
	}
}
