package session

import (
	"bytes"
	"maps"
	"slices"
	"sync"

	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service"
)

// refresher ensures that at most one goroutine refreshes a session, and that no change is missed. Its lock is the innermost of
// all: the hub calls Changed while it holds the lock of a conversation, and a session that holds the lock of its followState may
// be waiting for that lock.
type refresher struct {
	sync.Mutex
	dirty   bool
	running bool
	marked  []id.ID // conversations whose follows the next refresh checks
}

// request requests a refresh and reports whether the caller must start it.
func (l *refresher) request() bool {
	l.Lock()
	defer l.Unlock()
	start := !l.running
	l.dirty, l.running = true, true
	return start
}

// next reports whether anything has changed since the last call. If not, the refresh has ended.
func (l *refresher) next() bool {
	l.Lock()
	defer l.Unlock()
	l.running, l.dirty = l.dirty, false
	return l.running
}

// takeMarked returns the marked conversations and removes their marks.
func (l *refresher) takeMarked() []id.ID {
	l.Lock()
	defer l.Unlock()
	marked := l.marked
	l.marked = nil
	return marked
}

// mark has the next refresh check the follows of conversations. It takes no lock except that of the refresher.
//
// A refresh does not look at other follows, because a busy agent has many whose work has ended. So a follow is marked when it is created
// or its client closes it, and when the hub reports a change. A refresh marks those again that depend on something else.
func (s *Session) mark(conversations ...id.ID) {
	l := &s.state.self.refresh
	l.Lock()
	defer l.Unlock()
	l.marked = append(l.marked, conversations...)
}

// markAllIfReconfigured marks all follows if the configuration has changed since the last call, because it decides what an agent may read.
func (s *Session) markAllIfReconfigured() {
	config := s.server.Env.Backend.Config()
	s.state.Lock()
	defer s.state.Unlock()
	if s.state.self.config != config {
		s.state.self.config = config
		s.mark(slices.Collect(maps.Keys(s.state.follows))...)
	}
}

// distinct sorts ids and removes repeated ones.
func distinct(ids []id.ID) []id.ID {
	slices.SortFunc(ids, func(a, b id.ID) int { return bytes.Compare(a[:], b[:]) })
	return slices.Compact(ids)
}

// wake starts a refresh, or makes the running one repeat. It does not block: it takes no lock except that of the refresher.
func (s *Session) wake() {
	if s.state.self.refresh.request() {
		s.server.refreshes.Go(refreshRun{s})
	}
}

// refreshSelf updates what the session follows according to the state of its agent or contact. It repeats this until there are no
// further changes.
func (s *Session) refreshSelf() {
	defer s.endOnPanic()
	for s.state.self.refresh.next() {
		s.state.Lock()
		listener, over := s.state.listener, s.state.ended
		s.state.Unlock()
		if listener == nil || over {
			continue // listen calls wake
		}
		if listener.Joined() {
			s.bye("signed_out", protocol.CloseSignIn, 0)
		} else if s.caller.Load().Role == service.Customer {
			s.followStartedElsewhere(listener.Started())
			marked := distinct(s.state.self.refresh.takeMarked())
			s.showPublic(marked)
			s.dropHidden(marked)
			s.followMerges(marked)
		} else if v := listener.Agent(); v != nil {
			s.followWork(v)
		} else {
			s.refreshed() // a deactivation does not wait for the agent's shard
		}
	}
}

// refreshRun is a session as a dispatch.Runner.
type refreshRun struct{ *Session }

func (r refreshRun) Run() { r.refreshSelf() }
