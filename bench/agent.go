package bench

import (
	"context"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"parley/client"
	"parley/internal/jsonscan"
)

// agent is one simulated agent. It accepts every offer and passes each event to the customer of its conversation.
type agent struct {
	id       string
	conn     *client.Session
	registry *registry
	console  *console                  // may be nil
	freed    atomic.Pointer[time.Time] // when it resolved a conversation, until the next offer

	mu struct {
		sync.Mutex
		tracks   map[string]*sequence
		accepted map[string]string // the last accepted offer, by conversation
	}
}

// row is the part of a Row that the benchmark needs.
type row struct {
	Conv, Offer string
	Seq         uint64
	OfferedTo   string
}

func decodeRow(data []byte) (r row) {
	jsonscan.Members(data, func(name, value []byte) bool {
		switch string(name) {
		case "conv":
			r.Conv, _ = jsonscan.String(value)
		case "offer":
			r.Offer, _ = jsonscan.String(value)
		case "seq":
			r.Seq, _ = strconv.ParseUint(string(value), 10, 64)
		case "offered_to":
			r.OfferedTo = textOf(value, "id")
		}
		return true
	})
	return r
}

type actor struct {
	ID string `json:"id"`
}

// startAgent signs an agent in and makes them accept work.
func (d *registry) startAgent(ctx context.Context, token string) error {
	s, err := d.openAgent(ctx, d.options(d.agentsAt(), map[string]any{"role": "agent", "token": token}, nil))
	if err != nil {
		return err
	}
	return d.command(ctx, s.conn, "presence", map[string]any{"state": "accepting"})
}

// openAgent signs an agent in. It replaces the option Events.
func (d *registry) openAgent(ctx context.Context, o client.SessionOptions) (*agent, error) {
	s := &agent{registry: d}
	s.mu.tracks, s.mu.accepted = make(map[string]*sequence), make(map[string]string)
	ready := make(chan struct{})
	var hello struct {
		Self actor `json:"self"`
	}
	o.Events = func(f client.Frame) {
		<-ready // events must wait until the session is set
		s.event(ctx, f)
	}
	conn, err := client.Open(ctx, o, &hello)
	if err != nil {
		close(ready)
		return nil, err
	}
	s.id, s.conn = hello.Self.ID, conn
	d.opened(conn, "agent")
	d.mu.Lock()
	d.mu.seats[s.id] = s
	d.mu.Unlock()
	close(ready)
	return s, nil
}

func (s *agent) event(ctx context.Context, f client.Frame) {
	now := time.Now()
	if f.Ev == "row" {
		s.row(ctx, decodeRow(jsonscan.Member(f.Body, "row")), now)
		return
	}
	if f.Seq == 0 || f.Conv == "" || !s.fresh(f, now) {
		return
	}
	switch f.Ev {
	case "offered":
		if textOf(jsonscan.Member(f.Body, "agent"), "id") == s.id {
			s.accept(ctx, f.Conv, textOf(f.Body, "offer"), now)
		}
	case "unassigned":
		s.registry.tally.note(&s.registry.tally.taken, "%s was taken from agent %s: %s", f.Conv, s.id, f.Body)
	case "message":
		t := s.registry.slot(f.Conv)
		select {
		case t.lines <- delivery{textOf(f.Body, "key"), f.Seq, s.id, now}:
		case <-t.over:
		}
	}
}

// fresh reports whether an event of one of the agent's conversations is new.
func (s *agent) fresh(f client.Frame, now time.Time) bool {
	s.mu.Lock()
	t := s.mu.tracks[f.Conv]
	if t != nil {
		t.keepFrame(f, now)
	}
	fresh := t != nil && t.record(f.Seq)
	switch f.Ev {
	case "closed":
		delete(s.mu.tracks, f.Conv)
		delete(s.mu.accepted, f.Conv)
	case "offer_ended", "unassigned":
		if t != nil {
			t.left = true
		}
	}
	s.mu.Unlock()
	if t == nil || f.Ev == "closed" {
		s.conn.Forget(f.Conv)
	}
	return fresh
}

// row starts the numbering of a conversation that the agent got, and accepts its offer.
func (s *agent) row(ctx context.Context, r row, now time.Time) {
	s.mu.Lock()
	t := s.mu.tracks[r.Conv]
	if t == nil {
		s.mu.tracks[r.Conv] = &sequence{who: "agent " + s.id, conv: r.Conv, last: r.Seq, all: s.registry.tally}
	} else if t.left {
		t.resume(r.Seq)
	}
	s.mu.Unlock()
	s.conn.Follow(r.Conv, r.Seq)
	if r.Offer != "" && r.OfferedTo == s.id {
		s.accept(ctx, r.Conv, r.Offer, now)
	}
}

func (s *agent) accept(ctx context.Context, conv, offer string, now time.Time) {
	s.mu.Lock()
	again := s.mu.accepted[conv] == offer
	s.mu.accepted[conv] = offer
	s.mu.Unlock()
	if again {
		return
	}
	if at := s.freed.Swap(nil); at != nil {
		s.registry.freed.add(now.Sub(*at))
	}
	select {
	case s.registry.slot(conv).offers <- now:
	default:
	}
	go func() {
		if err := s.conn.Do(ctx, "accept", map[string]any{"conv": conv, "offer": offer}, nil); err != nil && ctx.Err() == nil {
			s.registry.tally.note(&s.registry.tally.failed, "accept of %s: %v", conv, err)
		}
	}()
}
