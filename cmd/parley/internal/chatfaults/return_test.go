//go:build linux

package chatfaults_test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"parley/bench/fixture"
	"parley/client"
)

// calm is the interval of pings in the product. With the short one of the other tests, thousands of connections would be a
// load of their own.
var calm = []string{"PARLEY_LIMITS_PING=25s", "PARLEY_LIMITS_DEAD=35s"}

// TestChatsReturn kills the node of thousands of customers, each with a conversation, and measures how long each is
// disconnected.
func TestChatsReturn(t *testing.T) {
	rounds := roundsOr(t, 1)
	c := newNodes(t, 3, nil, calm...)
	stage, err := fixture.Prepare(t.Context(), c.all[0].at.URL, c.token(), 0, 1)
	must(t, err)
	h := &waitingCustomers{t: t}
	began := time.Now()
	h.gather(c, stage.Inbox, *sessionsFlag)
	t.Logf("%d customers have a conversation after %.1f s", len(h.all), time.Since(began).Seconds())
	var all delays
	for i := range rounds {
		victim := c.all[i%len(c.all)]
		h.sit(victim.at.URL)
		c.settle()
		killed := time.Now()
		away := h.lose(victim)
		took := time.Since(killed)
		all = append(all, away...)
		victim.start()
		c.settle()
		h.write()
		t.Logf("round %d: killed %s, load %s: all resumed %.1f s after the kill; each away %v", i, victim.name, load(), took.Seconds(), away)
	}
	slices.Sort(all)
	t.Logf("back and resumed: %v", all)
}

// waitingCustomers is customers who wait, all at one node.
type waitingCustomers struct {
	t   *testing.T
	all []*waitingCustomer
	mu  struct {
		sync.Mutex
		away delays // number of those that came back since the last kill
		bad  []string
	}
}

// waitingCustomer is a customer with one conversation.
type waitingCustomer struct {
	*client.Session
	h    *waitingCustomers
	conv string
	last uint64 // of the conversation's numbers; updated by one goroutine at a time
}

// gather connects this many customers, some at a time, and starts a conversation for each.
func (h *waitingCustomers) gather(c *nodes, inbox string, count int) {
	h.t.Helper()
	h.all = make([]*waitingCustomer, count)
	each(h.t, len(h.all), func(i int) error {
		g := &waitingCustomer{h: h}
		s, err := client.Open(h.t.Context(), client.SessionOptions{Gateways: c.gateways(), Events: g.event, Noted: h.noted,
			Hello: map[string]any{"role": "customer", "inbox": inbox, "secret": client.NewSecret()}}, nil)
		if err != nil {
			return err
		}
		g.Session, h.all[i] = s, g
		h.t.Cleanup(func() { _ = s.Close() })
		var begun struct {
			Conv string `json:"conv"`
		}
		err = g.Do(h.t.Context(), "start", map[string]any{"text": "Is anybody there?"}, &begun)
		g.conv = begun.Conv
		return err
	})
}

// atOnce is how many customers do something at the same time.
const atOnce = 64

// each calls f for all of these customers.
func each(t *testing.T, count int, do func(i int) error) {
	t.Helper()
	var wg sync.WaitGroup
	next, failed := make(chan int), make(chan error, count)
	for range atOnce {
		wg.Go(func() {
			for i := range next {
				if err := do(i); err != nil {
					failed <- fmt.Errorf("customer %d: %w", i, err)
				}
			}
		})
	}
	for i := range count {
		next <- i
	}
	close(next)
	wg.Wait()
	select {
	case err := <-failed:
		t.Fatalf("%d customers failed: %v", len(failed)+1, err)
	default:
	}
}

func (g *waitingCustomer) event(f client.Frame) {
	if f.Seq == 0 {
		return
	}
	if f.Seq != g.last+1 {
		g.h.mu.Lock()
		g.h.mu.bad = append(g.h.mu.bad, fmt.Sprintf("%s: %d after %d", f.Conv, f.Seq, g.last))
		g.h.mu.Unlock()
	}
	g.last = f.Seq
}

func (h *waitingCustomers) noted(n client.Note) {
	h.mu.Lock()
	defer h.mu.Unlock()
	switch n.What {
	case client.Resumed:
		h.mu.away = append(h.mu.away, n.Away)
	case client.TooOld:
		h.mu.bad = append(h.mu.bad, n.Conv+" was not resumed")
	}
}

// sit moves all customers to one gateway, some at a time.
func (h *waitingCustomers) sit(at string) {
	h.t.Helper()
	each(h.t, len(h.all), func(i int) error {
		g := h.all[i]
		if g.Gateway() == at {
			return nil
		}
		g.Move(at)
		return until(func() bool {
			return g.Gateway() == at && g.Do(h.t.Context(), "history", map[string]any{"conv": g.conv, "limit": 1}, nil) == nil
		})
	})
}

// stay moves a session to a gateway and waits for an answer from there.
func stay(s *client.Session, at, cmd string, body any) error {
	return until(func() bool {
		s.Move(at)
		where, err := s.DoVia(context.Background(), cmd, s.Key(), body, nil)
		return err == nil && where == at
	})
}

// until repeats a check until it succeeds, for a minute at most.
func until(so func() bool) error {
	for late := time.Now().Add(patience); !so(); wait(20 * time.Millisecond) {
		if time.Now().After(late) {
			return fmt.Errorf("not within %v", patience)
		}
	}
	return nil
}

// lose kills the node of all customers and returns how long each was disconnected, in ascending order.
func (h *waitingCustomers) lose(n *node) delays {
	h.t.Helper()
	h.mu.Lock()
	h.mu.away = nil
	h.mu.Unlock()
	n.kill()
	back := 0
	err := until(func() bool {
		h.mu.Lock()
		defer h.mu.Unlock()
		back = len(h.mu.away)
		return back >= len(h.all)
	})
	if err != nil {
		h.t.Fatalf("%d of %d are back: %v", back, len(h.all), err)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	away := slices.Clone(h.mu.away)
	slices.Sort(away)
	return away
}

// write sends a message for each customer, which must be there once and with the next number.
func (h *waitingCustomers) write() {
	h.t.Helper()
	each(h.t, len(h.all), func(i int) error {
		g := h.all[i]
		return g.Do(h.t.Context(), "send", map[string]any{"conv": g.conv, "text": "Still here."}, nil)
	})
	h.mu.Lock()
	defer h.mu.Unlock()
	if len(h.mu.bad) > 0 {
		h.t.Fatalf("%d holes, the first: %s", len(h.mu.bad), h.mu.bad[0])
	}
}
