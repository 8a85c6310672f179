package webpush

import (
	"cmp"
	"context"
	"sync"
	"time"

	"parley/actors"
	"parley/engine/agent"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
)

// These constants determine when a notification is due. An offer first rings on the open page, because people would switch off a
// phone that rings for every offer. A notification of an unread message is sent after unseenHere while a page is open, otherwise
// after unseenAway, because a page is briefly disconnected while it is reloaded. Agents who have been offline for longer than
// maxAway receive no notifications.
const (
	offerShare = 4 // the notification is sent after a quarter of the offer's time
	unseenHere = time.Minute
	unseenAway = 15 * time.Second
	maxAway    = time.Hour
)

// rest is how long a watcher sleeps if no notification is due.
const rest = time.Hour

// watcher follows one agent and the conversations that are assigned or offered to the agent, as a page of the agent does.
type watcher struct {
	n     *Notifier
	agent id.ID
	ctx   context.Context
	stop  context.CancelFunc
	news  chan struct{} // something has changed since the last refresh

	mu struct {
		sync.Mutex
		view *agt.View // nil before the first view
		lost bool
	}
	held      map[id.ID]*heldConversation // used only by run
	mentioned map[id.ID]uint64            // seq of the last mention of which a notification was sent, by conversation; used only by run
}

func (n *Notifier) newWatcher(agent id.ID) *watcher {
	w := &watcher{n: n, agent: agent, news: make(chan struct{}, 1), held: map[id.ID]*heldConversation{}, mentioned: map[id.ID]uint64{}}
	w.ctx, w.stop = context.WithCancel(n.ctx)
	n.done.Go(w.run)
	return w
}

// lost reports whether the subscription was lost. If so, the agent needs a new watcher.
func (w *watcher) lost() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.mu.lost
}

func (w *watcher) run() {
	defer w.stop()
	defer w.n.Backend.Subscribe(id.Ref{Kind: id.Agent, ID: w.agent}, agentSink{w})()
	defer func() {
		for _, t := range w.held {
			t.cancel()
		}
	}()
	due := time.NewTimer(rest)
	defer due.Stop()
	for {
		select {
		case <-w.ctx.Done():
			return
		case <-w.news:
		case <-due.C:
		}
		if w.lost() {
			return
		}
		due.Reset(w.refresh())
	}
}

func (w *watcher) wake() {
	select {
	case w.news <- struct{}{}:
	default:
	}
}

// refresh follows the agent's current conversations, sends the notifications that are due, and returns the time until the next
// refresh.
func (w *watcher) refresh() time.Duration {
	w.mu.Lock()
	view := w.mu.view
	w.mu.Unlock()
	if view == nil {
		return rest
	}
	held := map[id.ID]bool{}
	for _, r := range view.Reservations {
		c := id.FromBytes(r.Conversation)
		held[c] = true
		if t := w.held[c]; t == nil || t.lost() {
			w.held[c] = w.follow(c)
		}
	}
	now, next := w.n.Now(), rest
	for c, t := range w.held {
		if !held[c] {
			t.cancel()
			delete(w.held, c)
			continue
		}
		offer, soon := t.offered(now)
		message, later := t.unseen(now, patience(view, now))
		w.notify(view, offer)
		w.notify(view, message)
		next = min(next, soon, later)
	}
	return max(min(next, w.notifyMentions(view, now)), time.Millisecond)
}

// notifyMentions sends the notifications of mentions that have been unread for as long as a message may be, and returns the time until
// the next one is due.
func (w *watcher) notifyMentions(view *agt.View, now time.Time) time.Duration {
	next, wait := rest, patience(view, now)
	for _, m := range view.Mentions {
		c, at := id.FromBytes(m.Conversation), time.UnixMilli(m.At)
		if m.Read || wait < 0 || w.mentioned[c] >= m.Seq || now.Sub(at) > maxAway {
			continue
		}
		if left := at.Add(wait).Sub(now); left > 0 {
			next = min(next, left)
			continue
		}
		w.mentioned[c] = m.Seq
		config, by := w.n.Backend.Config(), id.FromBytes(m.By)
		w.notify(view, ofMention(m, cmp.Or(config.Principal(by).GetName(), config.Rules[by].GetName()), now))
	}
	return next
}

// patience returns how long a message may be unread before a notification is sent. A negative value means that none is sent.
func patience(v *agt.View, now time.Time) time.Duration {
	switch {
	case v.Presence == agt.Presence_BREAK:
		return -1
	case v.Connected:
		return unseenHere
	case v.Presence == agt.Presence_OFFLINE && now.Sub(time.UnixMilli(v.PresenceSince)) > maxAway:
		return -1
	}
	return unseenAway
}

// notify sends a notification to each browser that has subscribed to its kind. If x is nil, it does nothing.
func (w *watcher) notify(view *agt.View, x *notification) {
	if x == nil {
		return
	}
	now := w.n.Now().UnixMilli()
	valid := map[string]bool{}
	for _, t := range view.Tokens {
		valid[string(t.TokenHash)] = t.Until > now
	}
	for _, s := range view.PushSubscriptions {
		if valid[string(s.TokenHash)] && (x.offer && s.Offers || !x.offer && s.Messages) {
			w.n.send(w.agent, s, x)
		}
	}
}

// agentSink keeps the view of the watcher's agent current.
type agentSink struct{ *watcher }

// Opened implements actors.Sink.
func (p agentSink) Opened(view event.Message) { p.View(view) }

// Events implements actors.Sink.
func (p agentSink) Events(events []event.Event) {
	p.mu.Lock()
	for i := range events {
		p.mu.view = agent.ApplyTo(p.mu.view, &events[i])
	}
	p.mu.Unlock()
	p.wake()
}

// View implements actors.Sink.
func (p agentSink) View(view event.Message) {
	if v, ok := view.(*agt.View); ok {
		p.mu.Lock()
		if v.Version >= p.mu.view.GetVersion() {
			p.mu.view = v
		}
		p.mu.Unlock()
		p.wake()
	}
}

// Volatile implements actors.Sink.
func (p agentSink) Volatile(actors.Volatile) {}

// Lost implements actors.Sink. If this node still leads the agent, the notifier's refresh starts a new watcher.
func (p agentSink) Lost(error) {
	p.mu.Lock()
	p.mu.lost = true
	p.mu.Unlock()
	p.wake()
}
