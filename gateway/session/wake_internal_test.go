package session

import (
	"testing"
	"time"

	"parley/gateway/hub"
)

// The hub informs a session of a change while it holds the lock of a conversation. A session that follows a conversation waits
// for the hub while it holds the lock of its parts. If the first one waited for that lock as well, three sessions could wait
// for each other forever and block the whole node.
func TestWakeNeverWaitsForTheParts(t *testing.T) {
	s := &Session{server: &Server{}}
	told := make(chan struct{})
	s.state.Lock()
	defer s.state.Unlock()
	go func() {
		s.Changed(&hub.Follow{})
		close(told)
	}()
	select {
	case <-told:
	case <-time.After(5 * time.Second): // the bubble's clock does not detect a wait for a mutex
		t.Error("a hub's worker waits for a session")
	}
}
