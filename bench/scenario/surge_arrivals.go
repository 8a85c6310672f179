package scenario

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"parley/bench/fixture"
	"parley/bench/loadgen"
	"parley/bench/measure"
	"parley/client"
	"parley/internal/backoff"
)

// arrivals are the new customers of a rush. They come by a schedule, whatever the server does, and try again when they are told to.
type arrivals struct {
	*population
	g      *loadgen.Generator
	end    time.Time // no attempt begins after it
	most   int64     // connections that this process can open for them
	open   atomic.Int64
	result *measure.Latencies // from the arrival to the first answer

	accepted, toldToWait, unanswered, skipped atomic.Int64
}

// run lets them come at even intervals.
func (a *arrivals) run(ctx context.Context, begin time.Time, rate float64) {
	times := func(yield func(time.Duration) bool) {
		for i := 0.0; i < rate*a.end.Sub(begin).Seconds(); i++ {
			if !yield(time.Duration(i / rate * float64(time.Second))) {
				return
			}
		}
	}
	a.g.Arrive(ctx, begin, times, func(number int, due time.Time) func() {
		if a.open.Load() >= a.most || time.Since(a.end) > time.Second {
			a.skipped.Add(1)
			return nil
		}
		return func() {
			a.attempt(ctx, a.customer(number))
			a.result.Add(time.Since(due))
		}
	})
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
		a.g.RecordStart(conv, n.key)
		if time.Now().Before(a.end) {
			a.accepted.Add(1)
		}
	case refused && refusal.Retry():
		a.toldToWait.Add(1)
		wait := max(fixture.LeastAgain, time.Duration(refusal.RetryAfterMS)*time.Millisecond)
		if wait < time.Until(a.end) {
			a.g.Go(func() {
				if backoff.Sleep(ctx, wait) {
					a.attempt(ctx, n)
				}
			})
		}
	default:
		a.unanswered.Add(1)
	}
}
