package session

import (
	"context"
	"net/netip"
	"sync"
	"time"

	"parley/engine/id"
	"parley/gateway/protocol"
)

// handshakes limits the connections of each address whose hello was not accepted yet. Such a connection may belong to an agent, and
// thousands of agents of one office connect at the same moment after a gateway has failed. So further ones are not refused, but wait
// before the upgrade, where they do not count for Limits.Connections.
type handshakes struct {
	mu struct {
		sync.Mutex
		of map[netip.Addr]*handshakeSlots
	}
}

// handshakeSlots are the slots of one address.
type handshakeSlots struct {
	taken chan struct{}
	users int // connections that hold a slot or wait for one
}

// acquire waits for a slot of the address, for at most l.Hello. It returns nil if there is none, if ctx ends, or if more connections
// wait than the node could accept.
func (h *handshakes) acquire(ctx context.Context, a netip.Addr, l *Limits) (release func()) {
	h.mu.Lock()
	slots := h.mu.of[a]
	if slots == nil {
		if h.mu.of == nil {
			h.mu.of = map[netip.Addr]*handshakeSlots{}
		}
		slots = &handshakeSlots{taken: make(chan struct{}, l.PerAddress)}
		h.mu.of[a] = slots
	}
	slots.users++
	tooManyWaiting := slots.users > l.Connections
	h.mu.Unlock()
	leave := func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		if slots.users--; slots.users == 0 {
			delete(h.mu.of, a)
		}
	}
	if !tooManyWaiting {
		late := time.NewTimer(l.Hello)
		defer late.Stop()
		select {
		case slots.taken <- struct{}{}:
			return func() { <-slots.taken; leave() }
		case <-late.C:
		case <-ctx.Done():
		}
	}
	leave()
	return nil
}

// endHandshake frees the session's slot, if it has one.
func (s *Session) endHandshake() {
	if s.handshake != nil {
		s.handshake()
		s.handshake = nil
	}
}

// countCustomer counts the session among the customers of its address, or refuses it. Those of a running load test are
// not counted.
func (s *Session) countCustomer(inbox string) *protocol.Error {
	i, _ := id.Parse(id.Inbox, inbox) // the sign-in refuses an invalid one
	if s.loopback || s.server.Env.Backend.Config().Inbox(i).HasLoadTest() {
		return nil
	}
	if s.counted = s.server.customers.acquire(s.addr, s.server.Limits.PerAddress); s.counted {
		return nil
	}
	s.server.metrics.refused.WithLabelValues(protocol.TooManyConns).Inc()
	s.server.logRefusal("limits.per_address", s.addr)
	return protocol.NewError(protocol.TooManyConns)
}

// logRefusalEvery is the least time between two log lines about refused connections.
const logRefusalEvery = 10 * time.Second

// logRefusal logs that a limit has refused a connection. The attribute refused counts all refusals since the previous line.
func (s *Server) logRefusal(setting string, a netip.Addr) {
	s.refusals.Add(1)
	s.refusalLog.Do(func() {
		s.Logger.Warn("connections are refused because a limit is reached", "setting", setting, "address", a.String(), "refused", s.refusals.Swap(0))
	})
}
