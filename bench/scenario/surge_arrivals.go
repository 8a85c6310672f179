package scenario

import (
	"context"
	"errors"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/bench/people"
	"parley/client"
	"parley/internal/dispatch"
)

// arrivals are the new customers of a rush. They come by a schedule, whatever the server does, and try again when they are told to.
type arrivals struct {
	end      time.Time // no attempt begins after it
	most     int64     // connections that this process can open for them
	open     atomic.Int64
	pending  sync.WaitGroup
	workers  dispatch.Pool
	group    *people.Group      // records the conversations
	result   *measure.Latencies // from the arrival to the first answer
	lateness *measure.Latencies // from the scheduled arrival to the real one

	arrived, accepted, toldToWait, unanswered, skipped atomic.Int64
}

// run returns when all attempts have ended.
func (a *arrivals) run(ctx context.Context, people *population, begin time.Time, rate float64) {
	defer a.workers.Close()
	defer a.pending.Wait()
	for i := 0; ctx.Err() == nil; i++ {
		due := begin.Add(time.Duration(float64(i) / rate * float64(time.Second)))
		if wait := time.Until(due); !due.Before(a.end) || wait > 0 && !measure.Pause(ctx, wait) {
			return
		}
		if a.arrived.Add(1)%16 == 0 {
			runtime.Gosched() // a generator that is behind must not hold up the running conversations
		}
		if a.open.Load() >= a.most || time.Since(a.end) > time.Second {
			a.skipped.Add(1)
			continue
		}
		a.pending.Add(1)
		a.workers.Go(dispatch.Func(func() {
			defer a.pending.Done()
			a.lateness.Add(time.Since(due))
			a.attempt(ctx, people.customer(i))
			a.result.Add(time.Since(due))
		}))
	}
}

// attempt tries to start a conversation, and schedules the next attempt if that is refused for now.
func (a *arrivals) attempt(ctx context.Context, n newcomer) {
	defer a.open.Add(-1)
	if a.open.Add(1) > a.most {
		a.skipped.Add(1)
		return
	}
	conv, err := n.start()
	switch refusal, refused := errors.AsType[*client.Error](err); {
	case err == nil:
		a.group.RecordStart(conv, n.key)
		if time.Now().Before(a.end) {
			a.accepted.Add(1)
		}
	case refused && refusal.Retry():
		a.toldToWait.Add(1)
		if wait := max(fixture.LeastAgain, time.Duration(refusal.RetryAfterMS)*time.Millisecond); wait < time.Until(a.end) {
			a.pending.Go(func() {
				if measure.Pause(ctx, wait) {
					a.attempt(ctx, n)
				}
			})
		}
	default:
		a.unanswered.Add(1)
	}
}
