package people

import (
	"context"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"parley/bench/fixture"
	"parley/client"
	"parley/internal/jsonscan"
)

// agent is one simulated agent. It accepts every offer and passes each event to the customer of its conversation.
type agent struct {
	id      string
	token   string
	limit   int // of its conversations; 0 = unknown
	conn    *client.Session
	group   *Group
	console *Console                  // may be nil
	freed   atomic.Pointer[time.Time] // when it resolved a conversation, until the next offer

	mu struct {
		sync.Mutex
		tracks    map[string]*sequence
		accepted  map[string]string    // the last accepted offer, by conversation
		held      map[string]time.Time // conversations that take room, each until a time; zero: it has not ended
		roomSince time.Time            // as in offered
	}
}

// Row is the part of a protocol.Row that the benchmark needs.
type Row struct {
	Conv, Offer string
	Seq         uint64
	OfferedTo   string
}

// DecodeRow reads only those fields.
func DecodeRow(data []byte) (r Row) {
	jsonscan.Members(data, func(name, value []byte) bool {
		switch string(name) {
		case "conv":
			r.Conv, _ = jsonscan.String(value)
		case "offer":
			r.Offer, _ = jsonscan.String(value)
		case "seq":
			r.Seq, _ = strconv.ParseUint(string(value), 10, 64)
		case "offered_to":
			r.OfferedTo = TextOf(value, "id")
		}
		return true
	})
	return r
}

type actor struct {
	ID string `json:"id"`
}

// StartAgent signs an agent in and makes them accept work.
func (d *Group) StartAgent(ctx context.Context, token string) error {
	s, err := d.openAgent(ctx, d.options(d.agentsAt(), map[string]any{"role": "agent", "token": token}, nil), 0)
	if err != nil {
		return err
	}
	return d.Command(ctx, s.conn, "presence", map[string]any{"state": "accepting"})
}

// openAgent signs an agent in. It replaces the option Events.
func (d *Group) openAgent(ctx context.Context, o client.SessionOptions, limit int) (*agent, error) {
	s := &agent{group: d, token: o.Hello["token"].(string), limit: limit}
	s.mu.held = map[string]time.Time{}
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
		s.row(ctx, DecodeRow(jsonscan.Member(f.Body, "row")), now)
		return
	}
	if f.Seq == 0 || f.Conv == "" || !s.fresh(f, now) {
		return
	}
	switch f.Ev {
	case "offered":
		if TextOf(jsonscan.Member(f.Body, "agent"), "id") == s.id {
			s.accept(ctx, f.Conv, TextOf(f.Body, "offer"), now)
		}
	case "unassigned":
		s.group.Counters.Note(&s.group.Counters.Taken, "%s was taken from agent %s: %s", f.Conv, s.id, f.Body)
	case "message":
		key := TextOf(f.Body, "key")
		if key == "" { // it is automatic
			return
		}
		t := s.group.slot(f.Conv)
		select {
		case t.lines <- delivery{key, f.Seq, s.id, now}:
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
		s.releaseLocked(f.Conv, now)
	case "offer_ended", "unassigned":
		s.releaseLocked(f.Conv, now)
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
func (s *agent) row(ctx context.Context, r Row, now time.Time) {
	s.mu.Lock()
	t := s.mu.tracks[r.Conv]
	if t == nil {
		s.mu.tracks[r.Conv] = &sequence{who: "agent " + s.id, conv: r.Conv, last: r.Seq, all: s.group.Counters}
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
	s.settleLocked(now)
	if !again {
		s.mu.held[conv] = time.Time{}
	}
	roomSince := s.mu.roomSince
	s.mu.Unlock()
	if again {
		return
	}
	if at := s.freed.Swap(nil); at != nil {
		s.group.Freed.Add(now.Sub(*at))
	}
	select {
	case s.group.slot(conv).offers <- offered{now, roomSince}:
	default:
	}
	go func() {
		err := s.conn.Do(ctx, "accept", map[string]any{"conv": conv, "offer": offer}, nil)
		// A customer who has an arrival may leave at any time. If the offer has lapsed instead, the wait shows that.
		if err != nil && ctx.Err() == nil && (fixture.CodeOf(err) == "" || !s.group.hasArrivals.Load()) {
			s.group.Fail("accept of %s: %v", conv, err)
		}
	}()
}

// release notes that a conversation takes no room from the given time on.
func (s *agent) release(conv string, at time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.releaseLocked(conv, at)
}

func (s *agent) releaseLocked(conv string, at time.Time) {
	if until, held := s.mu.held[conv]; held && until.IsZero() {
		s.mu.held[conv] = at
	}
}

// settleLocked drops the conversations that take no room any more, in the order of their ends.
func (s *agent) settleLocked(now time.Time) {
	for {
		first, end := "", now
		for conv, until := range s.mu.held {
			if !until.IsZero() && !until.After(end) {
				first, end = conv, until
			}
		}
		if first == "" {
			return
		}
		if len(s.mu.held) >= s.limit {
			s.mu.roomSince = end
		}
		delete(s.mu.held, first)
	}
}

// idleFor returns for how long the agent has had room while a customer waited who came at since.
func (s *agent) idleFor(since, now time.Time) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.settleLocked(now)
	if len(s.mu.held) >= s.limit {
		return 0
	}
	return min(now.Sub(since), now.Sub(s.mu.roomSince))
}
