package wire

import (
	"slices"
	"strconv"

	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/spelling"
	"parley/gateway/protocol"
)

var sideStates = words[conv.SideThread_State]{
	conv.SideThread_WAITING:  "waiting",
	conv.SideThread_ANSWERED: "answered",
	conv.SideThread_FAILED:   "failed",
}

func sides(threads []*conv.SideThread) (all []protocol.SideConversation) {
	for _, t := range threads {
		all = append(all, protocol.SideConversation{
			ID: t.Id, Subject: t.Subject, To: append([]string{}, t.To...), Cc: t.Cc,
			State: sideStates.at(t.State), At: t.At,
		})
	}
	return all
}

func side(s *conv.Side) *protocol.Side {
	if s == nil {
		return nil
	}
	out := &protocol.Side{
		ID: s.Id, Subject: s.Subject, Incoming: s.Incoming, Automatic: s.Automatic,
		CustomerInCopy: s.CustomerInCopy, Messages: s.Messages,
	}
	if s.Id == 0 {
		out.MergedID = s.Origin.GetId()
	}
	for _, m := range s.MergedMessages {
		out.MergedMessages = append(out.MergedMessages, messageLink(m))
	}
	if s.Question != nil {
		out.Question = new(messageLink(s.Question))
	}
	return out
}

func messageLink(m *conv.MessageCopy) protocol.MessageLink {
	return protocol.MessageLink{Conv: id.Format(id.Conversation, id.FromBytes(m.Conversation)), Seq: m.Seq}
}

// SideWithoutSeqs returns a side for exports, in which seqs mean nothing.
func SideWithoutSeqs(s protocol.Side) *protocol.Side {
	s.Messages, s.MergedMessages, s.Question = nil, nil, nil
	return &s
}

// hideSides removes side conversations from a row for a reader who may not get notes.
func hideSides(r *protocol.Row) {
	r.Sides, r.InboxMail, r.ForwardDomains = nil, false, nil
}

// HasOwnChanges reports whether the viewer gets other changes of the row than all other agents.
func HasOwnChanges(s *Scope, before *conv.View) bool {
	return conversation.HidesSides(before, s.Config, s.Viewer) ||
		conversation.HidesSides(s.View, s.Config, s.Viewer)
}

// RowFor is Row for the viewer of a scope, who gets side conversations by accepting an invitation.
func (d *Differ) RowFor(s *Scope, before *conv.View) protocol.Changes[protocol.Row] {
	after := s.View
	hidden := conversation.HidesSides(after, s.Config, s.Viewer)
	if conversation.HidesSides(before, s.Config, s.Viewer) {
		over := conversation.Invited(after, s.Viewer) == nil && id.FromBytes(after.LastAgent) != s.Viewer
		before, hidden = withoutSides(before), hidden || over
	}
	if hidden {
		after = withoutSides(after)
	}
	return d.Row(s.Reader, before, after, s.Config)
}

func withoutSides(v *conv.View) *conv.View {
	v = event.Clone(v)
	v.Sides = nil
	return v
}

// ForBot returns the body of a public event without what it says about third parties, because a bot
// may repeat anything to the customer.
func ForBot(body any) any {
	switch b := body.(type) {
	case protocol.ReopenedBody:
		b.SideReply = false
		return b
	case protocol.MessageBody:
		if b.People != nil {
			b.People = new(*b.People)
			b.People.Bcc = nil
		}
		return b
	}
	return body
}

// archiveSide adds the side conversation of a note to its event in an export.
func archiveSide(a *protocol.ArchivedEvent, p *conv.Posted) {
	if p.Kind() == conv.SideMessage {
		a.Side, a.People = SideWithoutSeqs(*side(p.Side)), mailPeople(p.People)
	}
}

// readSide is the inverse of archiveSide. Before its cluster version, the message is a plain note.
func (r *archiveReader) readSide(p *conv.Posted, e *protocol.ArchivedEvent) {
	s, people := e.Side, e.People
	switch {
	case s == nil:
		return
	case !p.Note:
		r.fail("type of a side message", e.Type)
	case e.By != "agent" && e.By != "system":
		r.fail("by of a side message", e.By)
	case s.ID == 0 || s.ID > conversation.MaxSides:
		r.fail("side", strconv.Itoa(int(s.ID)))
	}
	if !r.supportsSince(conversation.SidesSince, "the subjects and addresses of side conversations") {
		return
	}
	p.Side = &conv.Side{
		Id: s.ID, Subject: r.text("side's subject", s.Subject, conversation.MaxSideSubject),
		Incoming: s.Incoming, Automatic: s.Automatic, CustomerInCopy: s.CustomerInCopy,
	}
	if people != nil {
		p.People = &conv.MailPeople{
			From: r.mailAddress(people.From), FromName: r.text("sender's name", people.FromName, 254),
			To: r.recipients(people.To), Cc: r.recipients(people.Cc), Bcc: r.recipients(people.Bcc),
			ReplyTo: r.mailAddress(people.ReplyTo),
		}
	}
}

func (r *archiveReader) mailAddress(address string) string {
	return r.clip("address", spelling.Email(address), 254)
}

func (r *archiveReader) recipients(addresses []string) []string {
	if len(addresses) > conversation.MaxRecipients {
		r.leaveOut("the recipients of an e-mail are shortened to %d", conversation.MaxRecipients)
	}
	all := slices.Clone(addresses[:min(len(addresses), conversation.MaxRecipients)])
	for i, a := range all {
		all[i] = r.mailAddress(a)
	}
	return all
}
