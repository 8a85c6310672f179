package hub

import (
	"context"

	"parley/engine/conversation"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service/backend"
	"parley/service/wire"
)

// Events that are read from the log do not contain the state that they lead to: only the topic knows it, and only as of the last
// event. So a client that has received such events gets the complete object, a row or a conv, when its follow becomes live. Later
// events contain their changes.

// positions are the marks in a client's object.
type positions struct{ delivered, seen, mySeen uint64 }

// positions translates the marks of the view into the numbers of the follow's audience. It reads the log and may block.
func (f *Follow) positions(ctx context.Context) positions {
	v, h := f.topic.current(), f.topic.feed.hub
	if len(v.GetMarks().GetOf()) == 0 {
		return positions{}
	}
	n := backend.Numbers{Backend: h.Backend, View: v}
	if !f.agent {
		c := wire.Conv(v, h.Backend.Config(), func(seq uint64) uint64 { return n.Pub(ctx, seq) })
		return positions{delivered: c.Delivered, seen: c.Seen}
	}
	r := wire.Row(v, h.Backend.Config(), f.sub.Author().ID, func(pub uint64) uint64 { return n.Seq(ctx, pub) })
	return positions{delivered: r.Delivered, seen: r.Seen, mySeen: r.MySeen}
}

// sendObject sends a client the current state of its object. p was read earlier; the topic knows which marks have increased since
// then. The lock must be held.
func (t *topic) sendObject(f *Follow, p positions) {
	if f.agent {
		t.send(f, protocol.Push{Ev: "row", Conv: t.name(), Body: protocol.RowOK{Row: t.row(f, p)}})
	} else {
		t.send(f, protocol.Push{Ev: "conv", Conv: t.name(), Body: protocol.ConvPush{Conv: t.conv(p)}})
	}
}

func (t *topic) row(f *Follow, p positions) protocol.Row {
	config := t.feed.hub.Backend.Config()
	r := wire.RowOf(t.mu.view, config)
	if conversation.HidesSides(t.mu.view, config, f.sub.Author().ID) {
		r.Sides = nil
	}
	m := t.mu.marks["customer"].agents
	r.Delivered, r.Seen = max(p.delivered, m.Delivered), max(p.seen, m.Seen)
	r.MySeen = max(p.mySeen, t.mu.marks[id.Format(id.Agent, f.sub.Author().ID)].agents.Seen)
	if left, lost := f.takenAwayTime(); lost && r.Last != nil && r.Last.At > left.UnixMilli() {
		r.Last, r.UnansweredSince = nil, 0 // written after the conversation was taken away from this agent
	}
	return r
}

func (t *topic) conv(p positions) protocol.Conv {
	c := wire.ConvOf(t.mu.view, t.feed.hub.Backend.Config(), t.mu.read)
	m := t.mu.marks[id.Format(id.Agent, id.FromBytes(t.mu.view.LastAgent))].customers
	c.Delivered, c.Seen = max(p.delivered, m.Delivered), max(p.seen, m.Seen)
	c.Position = t.mu.waiting.shown.Position
	return c
}

// resendToCustomers sends customers their complete object, after a change by a note, which they
// do not get. The lock must be held.
func (t *topic) resendToCustomers() {
	for _, f := range t.mu.follows {
		if !f.agent {
			f.sub.Lock()
			f.Stale = true
			f.sub.Unlock()
			t.settle(f)
		}
	}
}

// Resend sends the client its complete object again, because an earlier one may have been dropped. Resend may block.
func (f *Follow) Resend(ctx context.Context) {
	p, t := f.positions(ctx), f.topic
	t.mu.Lock()
	defer t.mu.Unlock()
	f.sub.Lock()
	live := f.Live
	f.Stale = f.Stale || !live // it is sent when the follow becomes live
	f.sub.Unlock()
	if live {
		t.sendObject(f, p)
	}
}
