package session

import (
	"container/list"
	"slices"
	"sync"
	"time"

	"parley/engine/id"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
	"parley/service/admission"
)

// admitCustomer has a visitor wait for a slot. A customer with an open conversation needs none. Errors: busy.
func (s *Server) admitCustomer(h *protocol.Hello) (admission.Slot, *protocol.Error) {
	if slot, free := s.Env.Admission.TryAcquire(admission.Visit); free {
		return slot, nil
	}
	returns, unsure := s.returns(h)
	if returns {
		return admission.Slot{}, nil
	}
	slot, err := s.Env.Admission.Acquire(s.ctx, admission.Visit)
	if err != nil && unsure {
		s.turnedAway()
	}
	return slot, err
}

// returns reports whether a hello is that of a customer with an open conversation. It asks no actor and no other node, because these are
// overloaded. A node without a replica of the contact has to believe the client's cursors, and is unsure if there are none.
func (s *Server) returns(h *protocol.Hello) (returns, unsure bool) {
	returns = s.Auth.ClaimsAny(h, func(customer id.ID) bool {
		if len(h.Resume) > 0 && s.Env.Backend.ListsOpen(customer) { // thousands return after a failure
			return true
		}
		view, err := s.Env.Backend.LocalView(id.Ref{Kind: id.Contact, ID: customer})
		card, _ := view.(*ctc.View)
		if into := card.GetJoined(); len(into) > 0 && h.Identity != "" { // the customer was imported
			view, err = s.Env.Backend.LocalView(id.Ref{Kind: id.Contact, ID: id.FromBytes(into)})
			card, _ = view.(*ctc.View)
		}
		if err != nil {
			unsure = true
			return len(h.Resume) > 0
		}
		return slices.ContainsFunc(card.GetConversations(), func(l *ctc.Line) bool { return !l.Ended })
	})
	return returns, unsure && !returns
}

// evictedFor is the time after which a visitor who had to make room may connect again. Clients add up to half of it at random.
const evictedFor = 20 * time.Second

// visitors lists the sessions of customers without an open conversation, the oldest first. They make room when the node has no
// connection left.
type visitors struct {
	mu struct {
		sync.Mutex
		all list.List // of *Session
	}
}

// set adds a session unless it is listed, or removes it.
func (v *visitors) set(s *Session, listed bool) {
	v.mu.Lock()
	defer v.mu.Unlock()
	switch {
	case listed && s.amongVisitors == nil:
		s.amongVisitors = v.mu.all.PushBack(s)
	case !listed && s.amongVisitors != nil:
		v.mu.all.Remove(s.amongVisitors)
		s.amongVisitors = nil
	}
}

// takeOldest removes and returns the first session, or nil.
func (v *visitors) takeOldest() *Session {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.mu.all.Len() == 0 {
		return nil
	}
	s := v.mu.all.Remove(v.mu.all.Front()).(*Session)
	s.amongVisitors = nil
	return s
}

// updateVisitors lists the session if no entity knows of it, which is never so for an agent. The lock of its state must be held.
func (s *Session) updateVisitors() {
	s.server.visitors.set(s, !s.state.ended && len(s.state.notified) == 0)
}

// evict ends the session of a visitor at once, because another client has its place.
func (s *Session) evict() {
	s.server.metrics.refused.WithLabelValues("evicted").Inc()
	s.server.logRefusal("limits.connections", s.addr)
	s.bye("draining", protocol.CloseDraining, evictedFor)
	s.closeNow()
}
