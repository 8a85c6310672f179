package queue_test

import (
	"testing"
	"time"

	"parley/engine/msg/conv"
	"parley/engine/msg/que"
	"parley/engine/stage"
)

// line plays the customers of a queue.
type line struct {
	*stage.Stage
	t    *testing.T
	last uint64 // conversation
}

func (l *line) enter() uint64 {
	l.last++
	must(l.t, l.Stage, enqueue(l.last, 1, &conv.Rank{SinceMs: l.Now.UnixMilli()}))
	return l.last
}

// serve lets n customers come one after the other. Each comes after empty, waits for an offer, and is assigned accept later.
func (l *line) serve(n int, empty, wait, accept time.Duration) {
	for range n {
		l.Advance(empty)
		c := l.enter()
		l.Advance(wait)
		must(l.t, l.Stage, offered(c, 1, 7))
		l.Advance(accept)
		must(l.t, l.Stage, remove(c, 1, que.LeftWhy_ASSIGNED))
	}
}

func TestPaceIsThatOfCustomersWhoHadToWait(t *testing.T) {
	const second, minute, hour = time.Second, time.Minute, time.Hour
	for _, test := range []struct {
		name string
		play func(*line)
		want time.Duration // rounded to seconds
	}{
		{"two waits", func(l *line) { l.serve(2, 0, minute, 0) }, 0},
		{"three waits", func(l *line) { l.serve(3, 0, minute, 0) }, minute},
		{"agents were always free", func(l *line) { l.serve(30, second, 0, 5*second) }, 0},
		{"a new queue has filled its capacity in a burst", func(l *line) { l.serve(9, 0, 2*second, 0) }, 0},
		{"hours without customers", func(l *line) { l.serve(25, 2*hour, minute, 0) }, minute},
		{"each has waited for hours", func(l *line) { l.serve(400, 0, 2*hour, 0) }, 2 * hour},
		{"a quiet time", func(l *line) { l.serve(50, 0, minute, 0); l.serve(50, 2*minute, 0, 3*second) }, minute},
		{"a burst that finds free agents", func(l *line) { l.serve(50, 0, minute, 0); l.Advance(hour); l.serve(30, 0, 0, second) }, minute},
		{"more agents at noon", func(l *line) { l.serve(50, 0, minute, 0); l.serve(3000, second, 0, 0) }, second},
		{"fewer agents at night", func(l *line) { l.serve(50, 0, 2*second, 0); l.serve(1, 6*hour, 182*second, 0) }, 22 * second},
		{"one has waited for a night", func(l *line) { l.serve(50, 0, minute, 0); l.serve(1, 0, 10*hour, 0) }, 74 * second},
		{"agents take the messages of the night", func(l *line) {
			l.serve(50, 0, minute, 0)
			must(l.t, l.Stage, staffing(false))
			for range 20 {
				l.enter()
			}
			l.Advance(10 * hour)
			must(l.t, l.Stage, staffing(true))
			for c := l.last - 19; c <= l.last; c++ {
				l.Advance(2 * second)
				must(l.t, l.Stage, remove(c, 1, que.LeftWhy_ASSIGNED))
			}
		}, minute},
		{"a wait goes on in a further attempt", func(l *line) {
			for range 3 {
				c := l.enter()
				l.Advance(minute)
				must(l.t, l.Stage, enqueue(c, 2, &conv.Rank{Priority: 1}))
				must(l.t, l.Stage, remove(c, 2, que.LeftWhy_ASSIGNED))
			}
		}, minute},
	} {
		t.Run(test.name, func(t *testing.T) {
			l := &line{Stage: begin(), t: t}
			test.play(l)
			got := time.Duration(machine(l.Stage).Digest(self).AssignmentGapMs) * time.Millisecond
			if (got - test.want).Abs() > max(test.want/100, second/2) {
				t.Errorf("%v per assignment, want %v", got, test.want)
			}
			if err := l.Check(); err != nil {
				t.Error(err)
			}
		})
	}
}

// Until all nodes can store a calibration, the pace is the mean gap between any assignments, without the longest.
func TestPaceDuringAnUpgrade(t *testing.T) {
	s := begin()
	s.Version = 4
	do := func(c *que.Command) {
		out, err := s.Command(talk, c)
		if err != nil {
			t.Fatal(err)
		}
		if w := out.Events[0].Body.(*que.Event).GetWaiting(); w.GetPosition() != 0 || w.GetHighS() != 0 {
			t.Errorf("a node of version 4 cannot read %v", w)
		}
	}
	for i, step := range []struct {
		after time.Duration
		want  int64
	}{{0, 0}, {10 * time.Second, 0}, {12 * time.Hour, 0}, {20 * time.Second, 15_000}, {time.Minute, 30_000}} {
		s.Advance(step.after)
		do(enqueue(uint64(i+1), 1, &conv.Rank{SinceMs: s.Now.UnixMilli()}))
		do(remove(uint64(i+1), 1, que.LeftWhy_ASSIGNED))
		if got := machine(s).Digest(self).AssignmentGapMs; got != step.want {
			t.Errorf("after %d assignments the gap is %d ms, want %d", i+1, got, step.want)
		}
	}
}
