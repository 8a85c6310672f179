package ctc

import "parley/engine/event"

// Repeats is what a repeat of this command's key must say again, encoded: all of it but where it came from and what it
// may begin beside. A client whose connection was cut repeats a start over another session, and maybe from another address; the
// gateway determines again each time which are resolved, who the last agent was, the access to the card, and the entered records.
func (x *Command) Repeats() ([]byte, error) {
	if x.GetCreateTicket().GetTicket() != nil {
		x = event.Clone(x)
		x.GetCreateTicket().Ticket.CardAccess = 0
	}
	if x.GetErase() != nil {
		x = event.Clone(x)
		x.GetErase().Entered = nil
	}
	if x.GetStart() == nil {
		return x.MarshalVT()
	}
	same := event.Clone(x)
	s := same.GetStart()
	s.Session, s.Beside, s.Device, s.Network, s.LastAgent = nil, nil, nil, nil, nil
	if len(s.Previous) > 0 { // the gateway asks again in this way if the conversation that was to become a ticket has ended
		s.Conversation, s.Previous = s.Previous, nil
	}
	return same.MarshalVT()
}
