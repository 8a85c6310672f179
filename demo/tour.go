package demo

import (
	"sync"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
)

// mostFollowed bounds the conversations that the tour follows at the same time. Others complete no step.
const mostFollowed = 64

// Steps are the steps of the start page's tour that people have taken, as GET /demo/now reports them (web/demo/state.ts).
type Steps struct {
	Wrote    bool  `json:"wrote"`               // somebody who is not simulated wrote as a customer
	WaitedMS int64 `json:"waited_ms,omitempty"` // how long the first of them waited for an agent
	Answered bool  `json:"answered"`            // an agent has answered
	Noted    bool  `json:"noted"`               // an agent has left a note
	Lapsed   bool  `json:"lapsed"`              // an offer has lapsed
	Resumed  bool  `json:"resumed"`             // the centre was there before this process
}

// Watched is what the tour watches; *actornode.Node implements it.
type Watched interface {
	Subscribe(target id.Ref, sink actors.Sink) (cancel func())
	Config() *centre.Config
}

// Tour follows the centre from its start and marks the completed steps. It learns of conversations from the digests of
// queues and the views of agents, and follows each until it ends.
type Tour struct {
	watched Watched
	mu      struct {
		sync.Mutex
		steps     Steps
		following map[id.ID]func()
		closed    bool
		cancel    []func()
	}
}

// NewTour starts to watch; Close ends it. resumed reports that the centre existed before.
func NewTour(w Watched, resumed bool) *Tour {
	t := &Tour{watched: w}
	t.mu.steps.Resumed = resumed
	t.mu.following = map[id.ID]func(){}
	c := w.Config()
	for q := range c.Queues {
		t.watch(id.Ref{Kind: id.Queue, ID: q})
	}
	for a := range c.Agents {
		t.watch(id.Ref{Kind: id.Agent, ID: a})
	}
	return t
}

// Steps returns the completed steps.
func (t *Tour) Steps() Steps {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.mu.steps
}

// Close ends all subscriptions.
func (t *Tour) Close() {
	t.mu.Lock()
	t.mu.closed = true
	cancel := t.mu.cancel
	for _, c := range t.mu.following {
		cancel = append(cancel, c)
	}
	t.mu.cancel, t.mu.following = nil, map[id.ID]func(){}
	t.mu.Unlock()
	for _, c := range cancel {
		c()
	}
}

func (t *Tour) watch(r id.Ref) {
	cancel := t.watched.Subscribe(r, conversationTracker{t})
	t.mu.Lock()
	defer t.mu.Unlock()
	t.mu.cancel = append(t.mu.cancel, cancel)
}

// follow subscribes to a conversation, unless it is followed already or too many are.
func (t *Tour) follow(b []byte) {
	c := id.FromBytes(b)
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.mu.closed || c.IsZero() || t.mu.following[c] != nil || len(t.mu.following) >= mostFollowed {
		return
	}
	// Subscribe calls back from another goroutine.
	t.mu.following[c] = t.watched.Subscribe(id.Ref{Kind: id.Conversation, ID: c}, &conversationSink{tour: t, conv: c})
}

// leave ends the subscription.
func (t *Tour) leave(c id.ID) {
	t.mu.Lock()
	cancel := t.mu.following[c]
	delete(t.mu.following, c)
	t.mu.Unlock()
	if cancel != nil {
		cancel()
	}
}

func (t *Tour) tick(do func(*Steps)) {
	t.mu.Lock()
	defer t.mu.Unlock()
	do(&t.mu.steps)
}

// conversationTracker receives the views of queues and agents, which list conversations.
type conversationTracker struct{ tour *Tour }

// Opened implements actors.Sink, as do the methods below.
func (w conversationTracker) Opened(view event.Message) { w.View(view) }

// View reads the conversations that a queue or an agent has.
func (w conversationTracker) View(view event.Message) {
	switch v := view.(type) {
	case *que.Digest:
		for _, e := range v.First {
			w.tour.follow(e.Conversation)
		}
	case *agt.View:
		for _, r := range v.Reservations {
			w.tour.follow(r.Conversation)
		}
	}
}

// Events reads the reservations of an agent, which no view follows.
func (w conversationTracker) Events(events []event.Event) {
	for _, e := range events {
		m, _ := e.Body.(*agt.Event)
		w.tour.follow(m.GetReserved().GetConversation())
	}
}

// Volatile is not used here.
func (conversationTracker) Volatile(actors.Volatile) {}

// Lost does nothing: a demo that loses a shard will stop soon.
func (conversationTracker) Lost(error) {}

// conversationSink receives the events of one conversation.
type conversationSink struct {
	tour      *Tour
	conv      id.ID
	simulated bool
	queued    time.Time
}

// Opened handles the events from before the subscription.
func (k *conversationSink) Opened(view event.Message) {
	v, ok := view.(*conv.View)
	if !ok {
		return
	}
	k.simulated, k.queued = isSimulated(v.Email), time.UnixMilli(v.QueuedAt)
	k.tour.tick(func(s *Steps) {
		s.Wrote = s.Wrote || !k.simulated
		s.Answered = s.Answered || len(v.Agent) > 0 && !isColleague(id.FromBytes(v.Agent)) &&
			!v.LastByCustomer && v.Messages > 1
	})
}

// Events marks the completed steps.
func (k *conversationSink) Events(events []event.Event) {
	for _, e := range events {
		m, _ := e.Body.(*conv.Event)
		if m == nil {
			continue
		}
		switch b := m.Body.(type) {
		case *conv.Event_Posted:
			k.posted(e.By, b.Posted)
		case *conv.Event_Assigned:
			k.assigned(e.At)
		case *conv.Event_OfferEnded:
			k.tour.tick(func(s *Steps) { s.Lapsed = s.Lapsed || b.OfferEnded.Why == conv.OfferEnd_LAPSED })
		case *conv.Event_Resolved, *conv.Event_Closed:
			k.tour.leave(k.conv)
		}
	}
}

func (k *conversationSink) posted(by event.Author, p *conv.Posted) {
	if !by.IsAgent() || isColleague(by.ID) {
		return
	}
	k.tour.tick(func(s *Steps) {
		s.Noted = s.Noted || p.Note
		s.Answered = s.Answered || !p.Note
	})
}

func (k *conversationSink) assigned(at time.Time) {
	if k.simulated {
		return
	}
	k.tour.tick(func(s *Steps) {
		if s.WaitedMS == 0 {
			s.WaitedMS = max(1, at.Sub(k.queued).Milliseconds())
		}
	})
}

// View is not called for conversations.
func (k *conversationSink) View(event.Message) {}

// Volatile is not used here.
func (k *conversationSink) Volatile(actors.Volatile) {}

// Lost ends the subscription.
func (k *conversationSink) Lost(error) { k.tour.leave(k.conv) }
