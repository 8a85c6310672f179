package main

import (
	"sync/atomic"
	"time"
)

// checkEvery is how long a steadyClock runs by the monotonic clock alone before it reads the machine's clock again.
const checkEvery = 10 * time.Millisecond

// steadyClock never goes back while the process runs. When the machine's clock is set back, steadyClock continues from its
// own time, a tenth slower until both agree, so that offers, graces and retries keep about their lengths. It follows
// when the machine's clock is set forward or the machine wakes from sleep. It takes no lock, because each message reads it many times.
type steadyClock struct {
	running func() time.Duration // the monotonic clock
	machine func() time.Time
	last    atomic.Pointer[clockReading]
}

// clockReading is the time of a steadyClock at a reading of the machine's clock.
type clockReading struct {
	running time.Duration
	at      time.Time
	ahead   time.Duration // of the machine's clock
}

// now returns the time in UTC.
func (c *steadyClock) now() time.Time {
	for {
		last := c.last.Load()
		if running := c.running(); last != nil && running-last.running < checkEvery {
			return last.continued(running)
		}
		machine := c.machine().Round(0).UTC()
		next := &clockReading{running: c.running(), at: machine} // in this order, a pause between the two cannot put the clock ahead
		if last != nil {
			next.ahead = max(0, last.continued(next.running).Sub(machine))
			next.at = machine.Add(next.ahead)
		}
		if c.last.CompareAndSwap(last, next) {
			return next.at
		}
	}
}

// continued returns the time at a later reading of the monotonic clock.
func (r *clockReading) continued(running time.Duration) time.Time {
	ran := running - r.running
	return r.at.Add(ran - min(r.ahead, ran/10))
}
