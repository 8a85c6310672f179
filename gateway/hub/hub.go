// Package hub subscribes once per node to each conversation, agent and queue that sessions of this node follow, and sends the
// changes to all of these sessions.
package hub

import (
	"cmp"
	"context"
	"log/slog"
	"runtime"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/engine/event"
	"parley/engine/id"
	"parley/service/backend"
)

// Options configures a Hub. Backend and Now have no default.
type Options struct {
	Backend    backend.Backend
	Now        func() time.Time
	Logger     *slog.Logger          // nil: messages are discarded
	Registerer prometheus.Registerer // nil: metrics are collected but not published
	Workers    int                   // goroutines that encode and send frames; 0 = twice the number of processors
	Faults     Faults

	// Access decides which messages of merged conversations an agent or a program gets; nil: none.
	Access func(who id.ID) backend.Access
}

// Faults are deliberate faults that tests must detect.
type Faults struct {
	NotesToCustomers bool // customers receive notes, which they must not see
}

// Hub is safe for use from any goroutine.
type Hub struct {
	Options
	ctx         context.Context
	stop        context.CancelFunc
	work        *workers
	queueStates queueStates
	metrics     metrics
	mu          struct {
		sync.Mutex
		topics map[id.ID]*topic
		people map[id.ID]*person
	}
	board        *Board
	banned       *banned
	availability *availability
}

// New starts a hub; Close ends it.
func New(o Options) *Hub {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	o.Workers = cmp.Or(o.Workers, 2*runtime.GOMAXPROCS(0))
	h := &Hub{Options: o, work: newWorkers(o.Workers), metrics: newMetrics(o.Registerer)}
	h.ctx, h.stop = context.WithCancel(context.Background())
	h.mu.topics, h.mu.people = map[id.ID]*topic{}, map[id.ID]*person{}
	h.queueStates.hub, h.queueStates.mu.of = h, map[id.ID]*queueState{}
	h.board = newBoard(h)
	h.banned = newBanned(h)
	h.availability = newAvailability(h)
	return h
}

// Close ends all subscriptions and waits for the workers.
func (h *Hub) Close() {
	h.stop()
	h.availability.done.Wait()
	h.board.close()
	h.banned.feed.close()
	h.mu.Lock()
	var feeds []*feed
	for _, t := range h.mu.topics {
		feeds = append(feeds, t.feed)
	}
	for _, p := range h.mu.people {
		feeds = append(feeds, p.feed)
	}
	h.mu.Unlock()
	h.queueStates.mu.Lock()
	for _, l := range h.queueStates.mu.of {
		feeds = append(feeds, l.feed)
	}
	h.queueStates.mu.Unlock()
	for _, f := range feeds {
		f.close()
	}
	h.work.close()
}

// Follow follows a conversation from a cursor: the session receives everything after it once and in order. agent selects the
// audience.
func (h *Hub) Follow(conversation id.ID, agent bool, from Cursor, sub Subscriber) *Follow {
	f := &Follow{Conv: conversation, Cursor: from, sub: sub, agent: agent}
	h.mu.Lock()
	t := h.mu.topics[conversation]
	fresh := t == nil
	if fresh {
		t = &topic{}
		t.feed = &feed{hub: h, ref: id.Ref{Kind: id.Conversation, ID: conversation}, to: t}
		h.mu.topics[conversation] = t
		h.metrics.topics.Inc()
	}
	f.topic = t
	t.add(f)
	h.mu.Unlock()
	if fresh {
		t.feed.open()
	}
	return f
}

// leave closes a topic that has no follows.
func (h *Hub) leave(t *topic) {
	h.mu.Lock()
	t.mu.Lock()
	unused := len(t.mu.follows) == 0 && h.mu.topics[t.feed.ref.ID] == t
	if unused {
		delete(h.mu.topics, t.feed.ref.ID)
		h.metrics.topics.Dec()
		t.mu.waiting.leave()
		t.watch()
	}
	t.mu.Unlock()
	h.mu.Unlock()
	if unused {
		t.feed.close()
	}
}

// is reports whether the follow's session belongs to the given person.
func (f *Follow) is(w event.Author) bool { return f.sub.Author() == w }
