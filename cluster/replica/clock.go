package replica

import (
	"context"
	"time"

	"parley/internal/pace"
)

// clock sends the ticks and the pulses of a host.
type clock struct {
	h       *Host
	resumed chan struct{} // signals that a worker needs ticks again
}

func (c *clock) resume() {
	select {
	case c.resumed <- struct{}{}:
	default:
	}
}

// loop runs until ctx ends. The timer for ticks does not run while all groups are quiet. Pulses are aligned with those of other
// nodes, but ticks count from the start of the host: followers that tick at the same moments would split their votes more often.
func (c *clock) loop(ctx context.Context) {
	defer c.h.steppers.Done()
	now := c.h.opts.Now
	began := now()
	nextTick := func() time.Duration { return TickEvery - now().Sub(began).Abs()%TickEvery }
	ticks, pulses := time.NewTicker(TickEvery), time.NewTimer(pace.Next(began, pulseEvery))
	defer ticks.Stop()
	defer pulses.Stop()
	var resumed chan struct{} // nil while the ticks run
	shifted := false          // the ticker is set to the rest of an interval
	for {
		select {
		case <-ctx.Done():
			return
		case <-pulses.C:
			c.h.pulse()
			pulses.Reset(pace.Next(now(), pulseEvery))
		case <-resumed:
			resumed, shifted = nil, true
			ticks.Reset(nextTick())
		case <-ticks.C:
			if !c.tick() {
				resumed = c.resumed
				ticks.Stop()
			} else if shifted {
				shifted = false
				ticks.Reset(TickEvery)
			}
		}
	}
}

// tick sends a tick to the workers that have a group that is not quiet, and reports whether there are any.
func (c *clock) tick() (sent bool) {
	for _, w := range c.h.workers {
		if !w.resting.Load() {
			w.mailbox.tick()
			sent = true
		}
	}
	return sent
}
