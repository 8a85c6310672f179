package cpushare

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// In these tests a query works by sleeping, and so it takes exactly the time that it states.

var greedy, modest = Caller{1}, Caller{2}

func newScheduler(cores float64) *Scheduler {
	return New(Options{Cores: cores, PerCaller: 4, Now: time.Now})
}

// work returns the work of a query that yields after each millisecond. It counts them.
func work(length time.Duration, worked *atomic.Int64) func(context.Context) {
	return func(ctx context.Context) {
		for n := length; n > 0 && Yield(ctx) == nil; n -= time.Millisecond {
			time.Sleep(time.Millisecond)
			worked.Add(1)
		}
	}
}

// repeat lets a caller send a query again and again, so many at once. The result stops that.
func repeat(t *testing.T, s *Scheduler, by Caller, atOnce int, work func(context.Context)) (stop func()) {
	ctx, cancel := context.WithCancel(t.Context())
	var all sync.WaitGroup
	for range atOnce {
		all.Go(func() {
			for s.Run(ctx, by, work) == nil {
			}
		})
	}
	synctest.Wait()
	return func() { cancel(); all.Wait() }
}

// took returns how long a short query of the modest caller takes.
func took(t *testing.T, s *Scheduler) time.Duration {
	t.Helper()
	began := time.Now()
	if err := s.Run(t.Context(), modest, work(time.Millisecond, new(atomic.Int64))); err != nil {
		t.Fatal(err)
	}
	return time.Since(began)
}

func TestQueriesGetTheirShareAndNoMore(t *testing.T) {
	for _, cores := range []float64{0.1, 0.5, 1, 1.5, 4} {
		synctest.Test(t, func(t *testing.T) {
			s, worked := newScheduler(cores), new(atomic.Int64)
			for by := range byte(3) {
				defer repeat(t, s, Caller{by}, 16, work(25*time.Millisecond, worked))()
			}
			time.Sleep(time.Second)
			for _, got := range []float64{float64(worked.Load()) / 1000, s.Stats().Worked.Seconds()} {
				if got < 0.97*cores || got > 1.03*cores {
					t.Errorf("queries have used %v cores, want %v", got, cores)
				}
			}
		})
	}
}

func TestCallersGetEqualPartsHoweverManyQueriesTheySend(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, ofGreedy, ofModest := newScheduler(1), new(atomic.Int64), new(atomic.Int64)
		defer repeat(t, s, greedy, 100, work(time.Minute, ofGreedy))()
		if got := took(t, s); got > slice+time.Millisecond {
			t.Errorf("a short query beside long ones took %v", got)
		}
		defer repeat(t, s, modest, 1, work(time.Minute, ofModest))()
		time.Sleep(time.Second)
		if g, m := ofGreedy.Load(), ofModest.Load(); g > 510 || m < 490 {
			t.Errorf("100 queries have worked for %d ms, and one for %d ms", g, m)
		}
	})
}

func TestAQueryThatWaitsLeavesItsSlot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, begun := newScheduler(1), new(atomic.Int64)
		defer repeat(t, s, greedy, 10, func(ctx context.Context) {
			begun.Add(1)
			Wait(ctx, func() { <-ctx.Done() })
		})()
		if got := took(t, s); got != time.Millisecond || begun.Load() != 4 {
			t.Errorf("a query took %v beside %d of another caller, want 1ms beside 4", got, begun.Load())
		}
	})
}

func TestAShortQueryWaitsInLineOnlyOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newScheduler(1)
		for by := range byte(50) {
			defer repeat(t, s, Caller{3, by}, 1, work(time.Minute, new(atomic.Int64)))()
		}
		wait := func(ctx context.Context) time.Duration {
			began := time.Now()
			Wait(ctx, func() {})
			return time.Since(began)
		}
		var short, long time.Duration
		err := s.Run(t.Context(), modest, func(ctx context.Context) {
			short = wait(ctx)
			time.Sleep(slice)
			long = wait(ctx)
		})
		if err != nil || short != slice || long != 50*slice {
			t.Errorf("a query has waited %v within its first slice and %v after it, error %v", short, long, err)
		}
	})
}

func TestAStalledQueryHoldsUpOnlyItsCaller(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, begun := newScheduler(1), new(atomic.Int64)
		stop := repeat(t, s, greedy, 10, func(ctx context.Context) {
			begun.Add(1)
			<-ctx.Done()
		})
		if first, second := took(t, s), took(t, s); first != overdueAfter+time.Millisecond || second != time.Millisecond || begun.Load() != 1 {
			t.Errorf("queries took %v and %v beside %d stalled ones", first, second, begun.Load())
		}
		stop()
		if s.mu.free != 1 || len(s.mu.callers) != 0 || s.mu.line.Len() != 0 || s.Stats().Active != 0 {
			t.Errorf("afterwards %d slots are free, and %d of %d callers wait", s.mu.free, s.mu.line.Len(), len(s.mu.callers))
		}
	})
}

func TestRefusals(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, never := newScheduler(1), func(context.Context) { t.Error("a refused query has run") }
		defer repeat(t, s, greedy, maxQueries, func(ctx context.Context) { <-ctx.Done() })()
		if err := s.Run(t.Context(), greedy, never); !errors.Is(err, ErrTooMany) {
			t.Errorf("one too many: %v", err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
		defer cancel()
		if err := s.Run(ctx, modest, never); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("no turn in time: %v", err)
		}
		if got := s.Stats().Refused; got != 2 {
			t.Errorf("%v refusals are counted", got)
		}
	})
}

// A query may run another one and use several goroutines. It has one slot all the same, and returns that also after a panic.
func TestAQueryHasOneSlot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, worked := newScheduler(1), new(atomic.Int64)
		defer func() {
			if recover() == nil || worked.Load() != 40 || s.mu.free != 1 {
				t.Errorf("it has worked for %d ms, and %d slots are free", worked.Load(), s.mu.free)
			}
		}()
		_ = s.Run(t.Context(), greedy, func(ctx context.Context) {
			var all sync.WaitGroup
			for range 4 {
				all.Go(func() { _ = s.Run(ctx, greedy, work(10*time.Millisecond, worked)) })
			}
			all.Wait()
			panic("a defect")
		})
	})
}
