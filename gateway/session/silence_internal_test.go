package session

import (
	"testing"
	"time"

	"parley/service"
)

// A proxy on the same machine can answer a ping within the same millisecond.
func TestAnAnsweredPingIsFollowedByAnother(t *testing.T) {
	s := &Session{server: &Server{}}
	s.server.Limits.Ping, s.server.Limits.Dead = 25*time.Second, 35*time.Second
	s.caller.Store(&service.Caller{Role: service.Customer})
	s.limit, s.mu.writing = chunk, true // frames stay in the queue
	now := time.UnixMilli(1)
	for pings := 1; pings <= 3; pings++ {
		s.seen.Store(now.UnixMilli())
		now = now.Add(s.server.Limits.Ping)
		s.checkSilence(now)
		s.checkSilence(now.Add(time.Second))
		if got := s.mu.wait.Len(); got != pings {
			t.Fatalf("%d pings were sent, want %d", got, pings)
		}
	}
}
