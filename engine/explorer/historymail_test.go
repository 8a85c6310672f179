package explorer_test

import (
	"fmt"
	"slices"
	"testing"

	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// Before cluster version 8, a chat whose tab is open keeps the reply to an e-mail.
func TestHistoriesFindTheUnmailedRepliesOfVersion7(t *testing.T) {
	for i := range uint64(500) {
		if newHistory(i, 7).walk((*history).checkMailed) != nil {
			return
		}
	}
	t.Error("every reply is mailed")
}

// checkMailed checks that an e-mail is answered by e-mail: if a conversation has got one since its last
// reply and since the customer last wrote in the chat, its next reply is mailed.
func (h *history) checkMailed() error {
	for _, c := range h.all {
		if c.view().DeletedAt != 0 || h.isSilenced(c.contact) {
			continue
		}
		waiting := map[id.ID]bool{} // the sources that have brought an e-mail; zero is c itself
		for i, e := range c.Log {
			body := e.Body.(*conv.Event)
			p := body.GetPosted()
			switch {
			case body.GetUnmerged().GetSource() != nil:
				delete(waiting, id.FromBytes(body.GetUnmerged().Conversation))
			case body.GetSourceUpdated() != nil && !body.GetSourceUpdated().OwesReply: // the source is deleted
				delete(waiting, id.FromBytes(body.GetSourceUpdated().Conversation))
			case body.GetResolved() != nil:
				clear(waiting)
			case p.Kind() == conv.Reference && p.Awaits && h.isEmail(conversation.Referenced(&e)):
				waiting[id.FromBytes(p.MergedFrom.Path[len(p.MergedFrom.Path)-1])] = true
			case p.GetAwaits() && !p.Note && p.Via == "":
				delete(waiting, id.ID{})
			case p.GetAwaits() && !p.Note:
				waiting[id.ID{}] = true
			case isReply(e):
				if len(waiting) > 0 && !c.mails(i) {
					return fmt.Errorf("the reply %d of %s answers an e-mail, and is not mailed (I16)", e.Seq, c.name)
				}
				clear(waiting)
			}
		}
	}
	return nil
}

func (h *history) isEmail(m *conv.MessageCopy) bool {
	return h.find(m.Conversation).Log[m.Seq-1].Body.(*conv.Event).GetPosted().GetVia() == "email"
}

// mails reports whether an e-mail with the reply at an index has been requested, or is planned.
func (c *thread) mails(index int) bool {
	var planned int64
	for _, e := range c.Log {
		body := e.Body.(*conv.Event)
		if body.GetMailPlanned() != nil || body.GetMail() != nil {
			planned = body.GetMailPlanned().GetAt()
		}
	}
	pub := c.Log[index].Pub
	return planned != 0 || slices.ContainsFunc(c.Log[index:], func(e event.Event) bool {
		m := e.Body.(*conv.Event).GetMail()
		return m.GetAfter() < pub && pub <= m.GetUpto()
	})
}
