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
			r.OfferedTo = StringField(value, "id")
		}
		return true
	})
	return r
}

type actor struct {
	ID string `json:"id"`
}

// StartAgent signs an agent in and makes them accept work.
func (g *Group) StartAgent(ctx context.Context, token string) error {
	s, err := g.openAgent(ctx, g.options(g.agentsAt(), map[string]any{"role": "agent", "token": token}, nil), 0)
	if err != nil {
		return err
	}
	return g.Command(ctx, s.conn, "presence", map[string]any{"state": "accepting"})
}

// openAgent signs an agent in. It replaces the option Events.
func (g *Group) openAgent(ctx context.Context, o client.SessionOptions, limit int) (*agent, error) {
	s := &agent{group: g, token: o.Hello["token"].(string), limit: limit}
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
	g.opened(conn, "agent")
	g.mu.Lock()
	g.mu.seats[s.id] = s
	g.mu.Unlock()
	close(ready)
	return s, nil
}

func (a *agent) event(ctx context.Context, f client.Frame) {
	now := time.Now()
	if f.Ev == "row" {
		a.row(ctx, DecodeRow(jsonscan.Member(f.Body, "row")), now)
		return
	}
	if f.Seq == 0 || f.Conv == "" || !a.fresh(f, now) {
		return
	}
	switch f.Ev {
	case "offered":
		if StringField(jsonscan.Member(f.Body, "agent"), "id") == a.id {
			a.accept(ctx, f.Conv, StringField(f.Body, "offer"), now)
		}
	case "unassigned":
		a.group.Counters.Note(&a.group.Counters.Taken, "%s was taken from agent %s: %s", f.Conv, a.id, f.Body)
	case "message":
		key := StringField(f.Body, "key")
		if key == "" { // it is automatic
			return
		}
		t := a.group.slot(f.Conv)
		select {
		case t.lines <- delivery{key, f.Seq, a.id, now}:
		case <-t.over:
		}
	}
}

// fresh reports whether an event of one of the agent's conversations is new.
func (a *agent) fresh(f client.Frame, now time.Time) bool {
	a.mu.Lock()
	t := a.mu.tracks[f.Conv]
	if t != nil {
		t.keepFrame(f, now)
	}
	fresh := t != nil && t.record(f.Seq)
	switch f.Ev {
	case "closed":
		delete(a.mu.tracks, f.Conv)
		delete(a.mu.accepted, f.Conv)
		a.releaseLocked(f.Conv, now)
	case "offer_ended", "unassigned":
		a.releaseLocked(f.Conv, now)
		if t != nil {
			t.left = true
		}
	}
	a.mu.Unlock()
	if t == nil || f.Ev == "closed" {
		a.conn.Forget(f.Conv)
	}
	return fresh
}

// row starts the numbering of a conversation that the agent got, and accepts its offer.
func (a *agent) row(ctx context.Context, r Row, now time.Time) {
	a.mu.Lock()
	t := a.mu.tracks[r.Conv]
	if t == nil {
		a.mu.tracks[r.Conv] = &sequence{who: "agent " + a.id, conv: r.Conv, last: r.Seq, all: a.group.Counters}
	} else if t.left {
		t.resume(r.Seq)
	}
	a.mu.Unlock()
	a.conn.Follow(r.Conv, r.Seq)
	if r.Offer != "" && r.OfferedTo == a.id {
		a.accept(ctx, r.Conv, r.Offer, now)
	}
}

func (a *agent) accept(ctx context.Context, conv, offer string, now time.Time) {
	a.mu.Lock()
	again := a.mu.accepted[conv] == offer
	a.mu.accepted[conv] = offer
	a.settleLocked(now)
	if !again {
		a.mu.held[conv] = time.Time{}
	}
	roomSince := a.mu.roomSince
	a.mu.Unlock()
	if again {
		return
	}
	if at := a.freed.Swap(nil); at != nil {
		a.group.Freed.Add(now.Sub(*at))
	}
	select {
	case a.group.slot(conv).offers <- offered{now, roomSince}:
	default:
	}
	go func() {
		err := a.conn.Do(ctx, "accept", map[string]any{"conv": conv, "offer": offer}, nil)
		// A customer who has an arrival may leave at any time. If the offer has lapsed instead, the wait shows that.
		if err != nil && ctx.Err() == nil && (fixture.CodeOf(err) == "" || !a.group.hasArrivals.Load()) {
			a.group.Fail("accept of %s: %v", conv, err)
		}
	}()
}

// release notes that a conversation takes no room from the given time on.
func (a *agent) release(conv string, at time.Time) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.releaseLocked(conv, at)
}

func (a *agent) releaseLocked(conv string, at time.Time) {
	if until, held := a.mu.held[conv]; held && until.IsZero() {
		a.mu.held[conv] = at
	}
}

// settleLocked drops the conversations that take no room any more, in the order of their ends.
func (a *agent) settleLocked(now time.Time) {
	for {
		first, end := "", now
		for conv, until := range a.mu.held {
			if !until.IsZero() && !until.After(end) {
				first, end = conv, until
			}
		}
		if first == "" {
			return
		}
		if len(a.mu.held) >= a.limit {
			a.mu.roomSince = end
		}
		delete(a.mu.held, first)
	}
}

// idleFor returns for how long the agent has had room while a customer waited who came at since.
func (a *agent) idleFor(since, now time.Time) time.Duration {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.settleLocked(now)
	if len(a.mu.held) >= a.limit {
		return 0
	}
	return min(now.Sub(since), now.Sub(a.mu.roomSince))
}
