package queue_test

import (
	"math"
	"testing"
	"time"

	"parley/engine/msg/que"
	"parley/engine/queue"
)

// The tests of engine/simulation check how many waits the range contains.
func TestWaitRange(t *testing.T) {
	now := time.UnixMilli(1_000_000)
	minute, quick := &que.Digest{AssignmentGapMs: 60_000}, &que.Digest{AssignmentGapMs: 1000}
	for _, test := range []struct {
		name      string
		digest    *que.Digest
		position  int
		low, high time.Duration // seconds
	}{
		{"no digest", nil, 1, 0, 0},
		{"too few waits", &que.Digest{PerAssignmentMs: 2000}, 6, 0, 0},
		{"no agents", &que.Digest{AssignmentGapMs: 60_000, Unstaffed: true}, 1, 0, 0},
		{"no position", minute, 0, 0, 0},
		{"next, by the digest of an earlier release", minute, 1, 5, 139},
		{"ninth", minute, 9, 279, 841},
		{"calibrated", &que.Digest{AssignmentGapMs: 60_000, LowFactor: 500_000, HighFactor: 2_000_000}, 9, 139, 1681},
		{"factors that cross", &que.Digest{AssignmentGapMs: 60_000, LowFactor: 5_000_000, HighFactor: 1_000_000}, 9, 840, 841},
		{"fifth in a large centre", quick, 5, 2, 9},
		{"sixth in a large centre", quick, 6, 2, 61},
		{"sixth after ten minutes without an assignment", &que.Digest{AssignmentGapMs: 1000, UnservedSince: 400_000}, 6, 84, 305},
		{"no overflow", &que.Digest{AssignmentGapMs: 1 << 50}, 100_000, math.MaxInt32, math.MaxInt32},
	} {
		t.Run(test.name, func(t *testing.T) {
			if low, high := queue.WaitRange(test.digest, test.position, now); low != test.low*time.Second || high != test.high*time.Second {
				t.Errorf("%.0f to %.0f s, want %d to %d", low.Seconds(), high.Seconds(), test.low, test.high)
			}
		})
	}
}

func TestATimeWithoutAssignmentsCountsAsOneOfThem(t *testing.T) {
	for name, test := range map[string]struct {
		digest *que.Digest
		want   int64
	}{
		"nothing known":          {&que.Digest{UnservedSince: 1}, 0},
		"one was just accepted":  {&que.Digest{AssignmentGapMs: 8000, UnservedSince: 95_000}, 8000},
		"nobody for a minute":    {&que.Digest{AssignmentGapMs: 8000, UnservedSince: 40_000}, 10_600},
		"an older release":       {&que.Digest{AssignmentGapMs: 8000, OldestSince: 1000}, 8000},
		"another clock is ahead": {&que.Digest{AssignmentGapMs: 8000, UnservedSince: 101_000}, 8000},
	} {
		if got := queue.Pace(test.digest, time.UnixMilli(100_000)); got != test.want {
			t.Errorf("%s: %d ms, want %d", name, got, test.want)
		}
	}
}
