package session

import (
	"parley/gateway/protocol"
	"parley/service"
)

// subscribe executes subscribe or unsubscribe in the session's lane, which keeps them in order.
func (s *Session) subscribe(body any, done service.Done) {
	client := s.subscriptions.Load()
	if client == nil {
		client = s.server.Live.NewClient(s.caller.Load().ID, &s.out)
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

// SendValue implements live.Sink. The frame is kept like an answer.
func (o *out) SendValue(frame []byte) (discards uint32) {
	o.mu.Lock()
	defer o.mu.Unlock()
	discards = o.mu.discards
	o.put(item{data: frame})
	return discards
}

// SendPatch implements live.Sink.
func (o *out) SendPatch(frame []byte, discards uint32) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if discards == o.mu.discards {
		o.put(item{data: frame, push: true})
	}
}
