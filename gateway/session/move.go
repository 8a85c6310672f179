package session

import (
	"context"
	"slices"
	"time"

	"parley/gateway/protocol"
	"parley/internal/backoff"
)

const (
	// moveEvery is the time between two moves, so that the hellos do not queue at the other gateway.
	moveEvery = 10 * time.Millisecond
	// answeredAfter is the time after a command in which its client is not moved, because the answer may be under way.
	answeredAfter = 250 * time.Millisecond
	// idleAfter is the time without a command after which a client may be moved before others that were idle longer.
	idleAfter = 2 * time.Second
	// moveOverlap is how long the end of a moved session is not reported. Its entities then learn of the new session
	// first, so no grace period begins, and nobody sees the client as disconnected.
	moveOverlap = time.Second
)

// Connections returns the number of connections, including those that have not sent hello yet.
func (s *Server) Connections() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.mu.n
}

// Move asks one client for each of the targets to connect there, idle ones first, and returns how many it has asked.
// The targets are public URLs of gateways. Move blocks for 10 ms for each client, and ends early with ctx or a drain.
func (s *Server) Move(ctx context.Context, targets []string) (moved int) {
	running := s.sockets()
	for _, m := range s.planMoves(targets) {
		if draining, _ := s.draining(); draining {
			break
		}
		if !m.session.mayMove() {
			continue
		}
		bye := protocol.Bye{Why: "draining", Gateway: m.to}
		// A page of 0.5.0 ignores Gateway. With a delay it goes to its fallback, and without one it comes back.
		if slices.Contains(running, m.session.fallback) {
			bye.ReconnectMS = reconnectElsewhere.Milliseconds()
		}
		m.session.moved.Store(true)
		m.session.byeWith(bye, protocol.CloseDraining)
		s.metrics.moves.Inc()
		moved++
		if !backoff.Sleep(ctx, moveEvery) {
			break
		}
	}
	return moved
}

// move is a session that may move, and its target.
type move struct {
	session *Session
	active  time.Time
	to      string // WebSocket address; empty: none is chosen
}

// planMoves chooses the clients for the targets.
//
// Clients of 0.5.0 always go to their fallback, so up to half of the targets get clients whose fallback they are. The
// others get the clients that were idle longest. If those are of 0.5.0, they learn of new nodes by connecting again,
// and a later move takes them there.
func (s *Server) planMoves(targets []string) (plan []move) {
	var open []string
	for _, url := range targets {
		open = append(open, socketOf(url))
	}
	candidates, now := s.moveCandidates(), s.Env.Now()
	for i := range candidates {
		c := &candidates[i]
		if 2*len(plan) >= len(targets) || now.Sub(c.active) < idleAfter {
			break
		}
		if at := slices.Index(open, c.session.fallback); at >= 0 {
			c.to = open[at]
			open = slices.Delete(open, at, at+1)
			plan = append(plan, *c)
		}
	}
	for _, c := range candidates {
		if len(open) == 0 {
			break
		}
		if c.to == "" {
			at := max(0, slices.Index(open, c.session.fallback))
			c.to = open[at]
			open = slices.Delete(open, at, at+1)
			plan = append(plan, c)
		}
	}
	return plan
}

// moveCandidates returns the sessions that may move, the one that was idle longest first.
func (s *Server) moveCandidates() (all []move) {
	for _, n := range s.all() {
		if n.mayMove() {
			all = append(all, move{session: n, active: time.UnixMilli(n.active.Load())})
		}
	}
	slices.SortFunc(all, func(a, b move) int { return a.active.Compare(b.active) })
	return all
}

// mayMove reports whether the client is signed in, waits for no answer, and has no offer to answer.
func (s *Session) mayMove() bool {
	if s.caller.Load() == nil || s.ended.Load() {
		return false
	}
	running := s.reading.Load() + s.waiting.Load() + s.querying.Load()
	if running > 0 || s.now().Sub(time.UnixMilli(s.active.Load())) < answeredAfter {
		return false
	}
	s.state.Lock()
	defer s.state.Unlock()
	return !s.state.self.hasOffers && s.state.self.pendingStarts == 0
}
