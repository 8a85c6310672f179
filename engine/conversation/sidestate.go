package conversation

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/redact"
)

// SideByID returns a side conversation, or nil.
func SideByID(sides []*conv.SideThread, side uint32) *conv.SideThread {
	for _, t := range sides {
		if t.Id == side {
			return t
		}
	}
	return nil
}

// sideFrom returns the side conversation that continues one of another conversation, or nil.
func sideFrom(sides []*conv.SideThread, origin *conv.SideOrigin) *conv.SideThread {
	for _, t := range sides {
		if t.Origin != nil && proto.Equal(t.Origin, origin) {
			return t
		}
	}
	return nil
}

// nextSide returns the id of a new side conversation. Imported ids can have gaps.
func (c *core) nextSide() uint32 {
	var highest uint32
	for _, t := range c.sides {
		highest = max(highest, t.Id)
	}
	return highest + 1
}

// editSide replaces a side conversation by a copy, which the caller may change.
func (c *core) editSide(t *conv.SideThread) *conv.SideThread {
	i := slices.Index(c.sides, t)
	c.sides = slices.Clone(c.sides)
	c.sides[i] = event.Clone(t)
	return c.sides[i]
}

// applySide applies a message of a side conversation. Only the customer's starts a clock.
func (c *core) applySide(p *conv.Posted, e *event.Event, at int64) {
	t := SideByID(c.sides, p.Side.Id)
	if t == nil {
		t = &conv.SideThread{Id: p.Side.Id, Subject: p.Side.Subject, Origin: p.Side.Origin, At: at}
		t.MergedFrom = p.Side.MergedFrom
		c.sides = append(slices.Clip(c.sides), t)
	}
	t = c.editSide(t)
	if !p.Side.Incoming {
		t.State, t.Sent, t.Subject = conv.SideThread_WAITING, e.Seq, p.Side.Subject
		t.To, t.Cc, t.Author, t.At = p.People.GetTo(), p.People.GetCc(), e.By.ID.Bytes(), at
		return
	}
	all := p.People.GetCopies()
	if len(all) > 0 {
		t.To, t.Cc = all[:1:1], all[1:]
	}
	if p.Side.Automatic {
		return
	}
	t.At = at
	c.noteSideAnswer(idOf(p.Side.Source), p.Awaits, at)
	switch {
	case p.Awaits:
		c.applyIncoming(p, at)
	case c.isCustomerAddress(p.People.GetFrom()), p.Doubt == conv.DoubtForged:
	case p.Doubt == "" || t.State != conv.SideThread_FAILED:
		t.State = conv.SideThread_ANSWERED
	}
}

// masksSideSubject reports whether the subject of a side conversation goes with a message that is
// masked or deleted. It may be a copy of the ticket's subject, which may repeat the first message.
func masksSideSubject(m *conv.MessageRef, side uint32) bool {
	const firstMessage = 2
	return m.GetSide() == side || m.GetWithSubject() && m.Seq == firstMessage
}

// maskSideSubjects masks rather than removes them, because the next e-mail needs a subject.
func (c *core) maskSideSubjects(m *conv.MessageRef) {
	for _, t := range c.sides {
		if masksSideSubject(m, t.Id) {
			c.editSide(t).Subject = redact.Range(t.Subject, 0, MaxSideSubject)
		}
	}
}

// HidesSides reports whether an agent who reads a conversation must not get its side conversations.
func HidesSides(v *conv.View, config *centre.Config, agent id.ID) bool {
	return len(v.Sides) > 0 && OnlyInvited(v, config, agent)
}

// applySideMail marks a side conversation whose last e-mail has failed, unless it has an answer.
func (c *core) applySideMail(m *conv.Mail) {
	t := SideByID(c.sides, m.Side)
	if t == nil || m.State != conv.MailState_MAIL_FAILED {
		return
	}
	if t.Sent == m.Seq && t.State == conv.SideThread_WAITING {
		c.editSide(t).State = conv.SideThread_FAILED
	}
}
