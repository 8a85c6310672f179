package queue_test

import (
	"testing"
	"time"

	"parley/engine/msg/conv"
	"parley/engine/msg/que"
	"parley/engine/queue"
)

// The tests of engine/simulation check how many waits the range contains.
func TestWaitRange(t *testing.T) {
	minute := &que.Digest{AssignmentGapMs: 60_000}
	for _, test := range []struct {
		name      string
		digest    *que.Digest
		position  int
		low, high time.Duration
	}{
		{"no digest", nil, 1, 0, 0},
		{"too few assignments", &que.Digest{}, 1, 0, 0},
		{"no agents", &que.Digest{AssignmentGapMs: 60_000, Unstaffed: true}, 1, 0, 0},
		{"no position", minute, 0, 0, 0},
		{"next", minute, 1, 6 * time.Second, 114 * time.Second},
		{"ninth", minute, 9, 227 * time.Second, 846 * time.Second},
	} {
		t.Run(test.name, func(t *testing.T) {
			if low, high := queue.WaitRange(test.digest, test.position); low.Round(time.Second) != test.low || high.Round(time.Second) != test.high {
				t.Errorf("%v to %v, want %v to %v", low, high, test.low, test.high)
			}
		})
	}
}

func TestANightIsNoGapBetweenAssignments(t *testing.T) {
	s := begin()
	for i, step := range []struct {
		after time.Duration
		want  int64
	}{{0, 0}, {10 * time.Second, 0}, {12 * time.Hour, 0}, {20 * time.Second, 15_000}, {time.Minute, 30_000}} {
		s.Advance(step.after)
		must(t, s, enqueue(uint64(i+1), 1, &conv.Rank{SinceMs: s.Now.UnixMilli()}))
		must(t, s, remove(uint64(i+1), 1, que.LeftWhy_ASSIGNED))
		if got := machine(s).Digest(self).AssignmentGapMs; got != step.want {
			t.Errorf("after %d assignments the gap is %d ms, want %d", i+1, got, step.want)
		}
	}
}

// A customer comes every two hours. Then two come at once, and the only agent takes the first.
func TestHoursWithoutCustomersAreNoWait(t *testing.T) {
	for _, test := range []struct {
		name          string
		empty, waited time.Duration
		low, high     time.Duration
	}{
		{"answered at once", 2 * time.Hour, 5 * time.Second, time.Minute, 19 * time.Minute},
		{"each has waited for hours", 0, 2 * time.Hour, 12 * time.Minute, 228 * time.Minute},
	} {
		t.Run(test.name, func(t *testing.T) {
			s := begin()
			for c := uint64(1); c <= 25; c++ {
				s.Advance(test.empty)
				must(t, s, enqueue(c, 1, &conv.Rank{SinceMs: s.Now.UnixMilli()}))
				s.Advance(test.waited)
				must(t, s, remove(c, 1, que.LeftWhy_ASSIGNED))
			}
			must(t, s, enqueue(26, 1, &conv.Rank{SinceMs: s.Now.UnixMilli()}))
			if low, high := queue.WaitRange(machine(s).Digest(self), 1); low.Round(time.Minute) != test.low || high.Round(time.Minute) != test.high {
				t.Errorf("%v to %v, want %v to %v", low, high, test.low, test.high)
			}
		})
	}
}
