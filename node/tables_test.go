package node

import (
	"testing"
	"time"
)

func TestALongAttemptAtTheTablesIsFollowedByALongPause(t *testing.T) {
	for _, tt := range []struct {
		name       string
		failures   int
		took, want time.Duration
	}{
		{"the first failure", 1, time.Second, 10 * time.Second},
		{"a folder that stays unwritable", 100, time.Second, 90 * time.Second},
		{"a destination that is full after the whole history", 1, 10 * time.Minute, 40 * time.Minute},
		{"a history that takes hours", 1, 2 * time.Hour, time.Hour},
	} {
		if got := tablesRetryAfter(tt.failures, tt.took); got != tt.want {
			t.Errorf("%s: the pause is %v, want %v", tt.name, got, tt.want)
		}
	}
}
