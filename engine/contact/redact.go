package contact

import (
	"cmp"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ctc"
)

// Mask implements entity.Masker. A change of the card names no inbox, so that of the newest conversation applies, or else
// that of the first address that has one.
func (s *State) Mask(command event.Message, config *centre.Config) event.Message {
	c, ok := command.(*ctc.Command)
	if !ok {
		return command
	}
	inbox := cmp.Or(id.FromBytes(cmp.Or(c.GetStart(), c.GetReceive().GetStart()).GetInbox()), id.FromBytes(c.GetCreateTicket().GetInbox()),
		id.FromBytes(c.GetImport().GetConversation().GetInbox()), id.FromBytes(c.GetPut().GetInbox()))
	if n := len(s.conversations); inbox.IsZero() && n > 0 {
		inbox = id.FromBytes(s.conversations[n-1].Inbox)
	}
	for _, a := range s.addresses {
		inbox = cmp.Or(inbox, id.FromBytes(a.Inbox))
	}
	return centre.Masked(config, inbox, c)
}
