package cpushare

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func overloadedFor(d time.Duration) *Scheduler {
	end := time.Now().Add(d)
	return New(Options{Cores: 1, PerCaller: 4, Now: time.Now, Overloaded: func() bool { return time.Now().Before(end) }})
}

func TestHeavyQueriesYieldInAnOverload(t *testing.T) {
	const ms = time.Millisecond
	for _, tt := range []struct {
		name                         string
		overload, work, within, want time.Duration
	}{
		{"a calm node", 0, 1050 * ms, time.Minute, 1050 * ms},
		{"a light query", time.Hour, 40 * ms, time.Minute, 40 * ms},
		{"a heavy query", time.Hour, 1050 * ms, time.Minute, 10_050 * ms},
		{"the overload ends", 1050 * ms, 1050 * ms, time.Minute, 1950 * ms},
		{"a near deadline", time.Hour, 1050 * ms, 2000 * ms, 1670 * ms},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), tt.within)
			defer cancel()
			began := time.Now()
			err := overloadedFor(tt.overload).Run(ctx, greedy, work(tt.work, new(atomic.Int64)))
			if got := time.Since(began); err != nil || (got-tt.want).Abs() > tt.want/50 {
				t.Errorf("%s: it takes %v, want %v: %v", tt.name, got, tt.want, err)
			}
		})
	}
}

func TestARestingQueryHasNoSlot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := overloadedFor(time.Hour)
		defer repeat(t, s, greedy, 1, work(time.Minute, new(atomic.Int64)))()
		time.Sleep(heavyFrom + 2*slice)
		if got := took(t, s); got != time.Millisecond {
			t.Errorf("a light query takes %v", got)
		}
	})
}

func TestBackgroundWorkYieldsDuringAndAfterAnOverload(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := overloadedFor(time.Minute)
		for _, step := range []struct {
			after, want time.Duration
			postponed   bool
		}{{0, 10 * time.Second, true}, {time.Minute, 2 * time.Second, false}, {recoveryLasts, time.Second, false}} {
			time.Sleep(step.after)
			p, began := s.NewPacer(), time.Now()
			for range 1000 {
				time.Sleep(time.Millisecond)
				_ = p.Yield(t.Context())
			}
			if got := time.Since(began); got != step.want {
				t.Errorf("a second of work takes %v, want %v", got, step.want)
			}
			if due, late := s.Postpones(0), s.Postpones(maxPostponed); due != step.postponed || late {
				t.Errorf("after %v: a due task is postponed: %v, and a late one: %v", step.after, due, late)
			}
		}
	})
}
