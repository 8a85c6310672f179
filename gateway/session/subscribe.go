package session

import (
	"parley/gateway/protocol"
	"parley/service"
)

// subscribe executes subscribe or unsubscribe in the session's lane, which keeps them in order.
func (s *Session) subscribe(body any, done service.Done) {
	client := s.subscriptions.Load()
	if client == nil {
		client = s.server.Live.NewClient(s.caller.Load().ID, s)
		if s.subscriptions.Store(client); s.hasLeft() {
			client.Close()
		}
	}
	switch b := body.(type) {
	case *protocol.Subscribe:
		if err := client.Subscribe(b); err != nil {
			done(nil, err)
			return
		}
	case *protocol.Unsubscribe:
		client.Unsubscribe(b.Sub)
	}
	done(protocol.Empty{}, nil)
}

func (s *Session) hasLeft() bool {
	s.state.Lock()
	defer s.state.Unlock()
	return s.state.ended
}

// SendValue implements live.Sink. The frame is kept like an answer, so large ones must not fill the buffer.
func (s *Session) SendValue(frame []byte) (discards uint32, sent bool) {
	s.updateRole() // the client learns of a new role before it gets a result for that role
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(frame) > len(smallFrame{}) && s.mu.size > s.limit/2 {
		s.mu.dropped = true
		return s.mu.discards - 1, false
	}
	discards = s.mu.discards
	s.put(item{data: frame})
	return discards, true
}

// SendPatch implements live.Sink.
func (s *Session) SendPatch(frame []byte, discards uint32) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if discards == s.mu.discards {
		s.put(item{data: frame, push: true, broadcast: true})
	}
}
