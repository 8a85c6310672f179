package backoff_test

import (
	"testing"
	"time"

	"parley/internal/backoff"
)

func TestDelayDoublesUpToItsLimitWithoutOverflow(t *testing.T) {
	for retries, want := range map[int]time.Duration{-1: 1, 0: 1, 1: 2, 5: 32, 6: 60, 34: 60, 64: 60, 1 << 30: 60} {
		if got := backoff.Delay(time.Second, time.Minute, retries); got != want*time.Second {
			t.Errorf("after %d retries: %s, want %s", retries, got, want*time.Second)
		}
	}
}
