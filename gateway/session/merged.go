package session

import (
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// followMerges connects a customer again to those of the marked conversations whose merge was
// undone. They lost their sessions when they closed, and would take the customer for gone.
func (s *Session) followMerges(marked []id.ID) {
	var open []id.Ref
	s.state.Lock()
	for _, c := range marked {
		p := s.state.follows[c]
		if p == nil || p.silent {
			continue
		}
		ref := id.Ref{Kind: id.Conversation, ID: c}
		switch v := p.follow.View(); {
		case v == nil:
		case v.Status != conv.Status_CLOSED:
			open = append(open, ref)
		case s.state.notified[ref]:
			delete(s.state.notified, ref)
			s.updateVisitors()
		}
	}
	s.state.Unlock()
	for _, ref := range open {
		s.connect(ref) // does nothing if the conversation knows of the session
	}
}
