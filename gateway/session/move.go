package session

import (
	"cmp"
	"context"
	"maps"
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
	for _, n := range s.moveCandidates() {
		if draining, _ := s.draining(); draining || moved == len(targets) {
			break
		}
		if !n.mayMove() {
			continue
		}
		n.moved.Store(true)
		n.byeWith(protocol.Bye{Why: "draining", Gateway: socketOf(targets[moved])}, protocol.CloseDraining)
		s.metrics.moves.Inc()
		moved++
		if !backoff.Sleep(ctx, moveEvery) {
			break
		}
	}
	return moved
}

// moveCandidates returns the sessions that may move, the one that was idle longest first.
func (s *Server) moveCandidates() []*Session {
	active := map[*Session]int64{}
	for _, n := range s.all() {
		if n.mayMove() {
			active[n] = n.active.Load()
		}
	}
	return slices.SortedFunc(maps.Keys(active), func(a, b *Session) int { return cmp.Compare(active[a], active[b]) })
}

// mayMove reports whether the client follows moves, is signed in, waits for no answer, and has no offer to answer.
func (s *Session) mayMove() bool {
	if !s.followsMoves || !s.helloAnswered.Load() || s.caller.Load() == nil || s.ended.Load() {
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
