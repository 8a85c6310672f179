package admission_test

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"parley/gateway/protocol"
	"parley/service/admission"
)

func newController() *admission.Controller {
	return admission.New(admission.Options{Now: time.Now, Logger: slog.New(slog.DiscardHandler)})
}

// takeAll takes the free slots.
func takeAll(c *admission.Controller) (slots []admission.Slot) {
	for {
		slot, free := c.TryAcquire(admission.Start)
		if !free {
			return slots
		}
		slots = append(slots, slot)
	}
}

// server is a model with one processor, which serves requests in order, and a commit that any number of them can wait for.
type server struct {
	cpu, commit time.Duration
	stuckEvery  int // every so many requests fail after 5 s, as for a shard without a leader; 0 = none
}

// outcome is that of the second half of a rush.
type outcome struct {
	ofCapacity float64
	queueing   time.Duration // the longest wait for the processor, which running conversations would have too
	refused    int
}

func (s server) rush(t *testing.T, c *admission.Controller, load float64, lasts time.Duration) (o outcome) {
	var mu sync.Mutex
	var all sync.WaitGroup
	begin, idleAt, admitted := time.Now(), time.Now(), 0
	for ; time.Since(begin) < lasts; time.Sleep(time.Duration(float64(s.cpu) / load)) {
		all.Go(func() {
			asked := time.Now()
			slot, err := c.Acquire(t.Context(), admission.Start)
			if time.Since(asked) >= time.Second {
				t.Errorf("the decision took %v", time.Since(asked))
			}
			counts := time.Since(begin) > lasts/2
			mu.Lock()
			if err != nil {
				if counts {
					o.refused++
				}
				mu.Unlock()
				return
			}
			wait := max(0, time.Until(idleAt))
			idleAt, admitted = time.Now().Add(wait+s.cpu), admitted+1
			stuck := s.stuckEvery > 0 && admitted%s.stuckEvery == 0
			if counts {
				o.queueing, o.ofCapacity = max(o.queueing, wait), o.ofCapacity+2*s.cpu.Seconds()/lasts.Seconds()
			}
			mu.Unlock()
			if stuck {
				wait = 5 * time.Second
			}
			time.Sleep(wait + s.cpu + s.commit)
			slot.Release(!stuck)
		})
	}
	all.Wait()
	return o
}

func TestTheLimitFollowsTheServer(t *testing.T) {
	const ms = time.Millisecond
	for _, tt := range []struct {
		name   string
		server server
		load   float64
	}{
		{"below the capacity", server{cpu: 2 * ms, commit: 2 * ms}, 0.9},
		{"three times the capacity", server{cpu: 2 * ms, commit: 2 * ms}, 3},
		{"ten times the capacity", server{cpu: 5 * ms, commit: 2 * ms}, 10},
		{"a distant leader", server{cpu: ms, commit: 150 * ms}, 0.9},
		{"a distant leader in a rush", server{cpu: 2 * ms, commit: 150 * ms}, 3},
		{"a shard without a leader", server{cpu: 2 * ms, commit: 2 * ms, stuckEvery: 10}, 0.5},
	} {
		t.Run(tt.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := newController()
				got := tt.server.rush(t, c, tt.load, 6*time.Second)
				if got.ofCapacity < 0.8*min(1, tt.load) || got.queueing > 150*ms || (got.refused > 0) != (tt.load > 1) {
					t.Errorf("%+v", got)
				}
				time.Sleep(time.Second)
				if free := len(takeAll(c)); c.Overloaded() || free < 4 {
					t.Errorf("a second later: overloaded is %v, and %d slots are free", c.Overloaded(), free)
				}
			})
		})
	}
}

func TestASlowerDiskBecomesNormal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, s := newController(), server{cpu: 5 * time.Millisecond}
		s.rush(t, c, 0.5, time.Second)
		s.commit = 100 * time.Millisecond
		if got := s.rush(t, c, 0.7, 3*time.Minute); got.refused > 0 {
			t.Errorf("%+v", got)
		}
	})
}

func TestStartsComeFirstAndVisitsDoNotStarve(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newController()
		held, order := takeAll(c), ""
		for _, class := range slices.Concat(slices.Repeat([]admission.Class{admission.Visit}, 3), make([]admission.Class, 10)) {
			go func() {
				slot, _ := c.Acquire(t.Context(), class)
				order += "sv"[class : class+1]
				slot.Release(false)
			}()
			synctest.Wait()
		}
		held[0].Release(false)
		synctest.Wait()
		if want := "sssssssvsssvv"; order != want {
			t.Errorf("the order is %s, want %s", order, want)
		}
	})
}

func TestRetriesGrowAndAreSpread(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newController()
		gone, cancel := context.WithCancel(t.Context())
		cancel()
		refuse := func(n int) (least, most int64) {
			var all []int64
			for range n {
				_, err := c.Acquire(gone, admission.Visit)
				if err == nil || err.Code != protocol.Busy {
					t.Fatalf("got %v, want busy", err)
				}
				all = append(all, err.RetryAfterMS)
			}
			return slices.Min(all), slices.Max(all)
		}
		for range 2 {
			takeAll(c)
			if least, most := refuse(100); least < 1000 || most > 2200 || most-least < 500 {
				t.Errorf("the first clients wait %d to %d ms", least, most)
			}
			refuse(25_000)
			if least, most := refuse(100); least < 15_000 || most > 30_000 || most-least < 10_000 {
				t.Errorf("the last clients wait %d to %d ms", least, most)
			}
			time.Sleep(30 * time.Second)
		}
	})
}

func TestImpatientVisitorsAreShedWithoutProlongingTheOverload(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newController()
		expect := func(want int, when string) {
			t.Helper()
			got := 0
			for range 1000 {
				if c.ExpectVisit() == nil {
					got++
				}
			}
			if got != want {
				t.Errorf("%s %d visitors may connect, want %d", when, got, want)
			}
		}
		held := takeAll(c)
		expect(1000, "before a refusal")
		gone, cancel := context.WithCancel(t.Context())
		cancel()
		_, _ = c.Acquire(gone, admission.Visit)
		expect(1, "in an overload")
		held[0].Release(false)
		for range 15 {
			slot, _ := c.TryAcquire(admission.Visit)
			slot.Release(false)
		}
		expect(16, "after 15 visits")
		time.Sleep(900 * time.Millisecond)
		expect(1, "without further visits")
		time.Sleep(100 * time.Millisecond)
		expect(1000, "a second after the refusal")
	})
}

func TestVisitsYieldToTheBacklog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newController()
		admits := func(class admission.Class) bool {
			slot, free := c.TryAcquire(class)
			slot.Release(true)
			return free
		}
		c.ObserveBacklog(time.Second)
		if !admits(admission.Visit) || admits(admission.Visit) || !admits(admission.Start) {
			t.Error("want one visit and any start")
		}
		if _, err := c.Acquire(t.Context(), admission.Visit); err != nil {
			t.Errorf("the last visit of a burst gets %v", err)
		}
		c.ObserveBacklog(time.Second)
		if c.ObserveBacklog(time.Millisecond); !admits(admission.Visit) {
			t.Error("a visit waits although the backlog has gone")
		}
	})
}
