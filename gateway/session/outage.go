package session

import (
	"time"

	"parley/actors"
	"parley/gateway/protocol"
)

// reportOutageEvery is the least time between two reports that clients are turned away.
const reportOutageEvery = time.Second

// turnedAway tells all shards that somebody who may be in a grace period cannot use this gateway. It does not say who, because finding
// that out is the work that has failed.
func (s *Server) turnedAway() {
	s.outages.Do(func() { s.Env.Backend.Beat([]actors.SessionPair{actors.TurnedAway}) })
}

// helloEnded reports a hello that has failed through no fault of its client, or has taken so long that clients give up.
func (s *Server) helloEnded(began time.Time, refusal *protocol.Error) {
	if refusal != nil && (refusal.Code == protocol.Busy || refusal.Code == protocol.Unknown) || s.Env.Now().Sub(began) >= readWait {
		s.turnedAway()
	}
}
