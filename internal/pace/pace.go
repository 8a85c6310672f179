// Package pace aligns periodic work. Waking an idle process costs more than most periodic tasks do, so tasks that run at the same
// moments cost little more than one of them. The moments are multiples of the wall clock: nodes whose clocks agree also receive
// each other's periodic messages while they are awake. Nothing but the cost depends on the clocks.
package pace

import "time"

// Beat is the interval at which an idle node wakes. Periodic tasks should use a multiple of it, or half of it.
const Beat = 200 * time.Millisecond

// Next returns the time from now until the next multiple of every. A multiple that is less than a quarter of every away is
// skipped, so a task that was late does not run twice in a row.
func Next(now time.Time, every time.Duration) time.Duration {
	wait := every - now.Sub(now.Truncate(every))
	if wait < every/4 {
		wait += every
	}
	return wait
}

// Wait waits until the next multiple of every, as Next returns it. It returns false if done is closed first.
func Wait(done <-chan struct{}, now time.Time, every time.Duration) bool {
	t := time.NewTimer(Next(now, every))
	defer t.Stop()
	select {
	case <-t.C:
		return true
	case <-done:
		return false
	}
}
