package conversation

import (
	"bytes"
	"slices"

	"parley/engine/event"
	"parley/engine/msg/conv"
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
		o := t.Origin
		if o != nil && o.Id == origin.GetId() && bytes.Equal(o.Conversation, origin.GetConversation()) {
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

// applySide applies a message of a side conversation. It changes no clock and no list.
func (c *core) applySide(p *conv.Posted, seq uint64, at int64) {
	t := SideByID(c.sides, p.Side.Id)
	if t == nil {
		t = &conv.SideThread{Id: p.Side.Id, Subject: p.Side.Subject, Origin: p.Side.Origin, At: at}
		c.sides = append(slices.Clip(c.sides), t)
	}
	if p.Side.Automatic {
		return
	}
	t = c.editSide(t)
	t.At = at
	if !p.Side.Incoming {
		t.State, t.Sent, t.Subject = conv.SideThread_WAITING, seq, p.Side.Subject
		t.To, t.Cc = p.People.GetTo(), p.People.GetCc()
		return
	}
	if !c.isCustomerAddress(p.People.GetFrom()) {
		t.State = conv.SideThread_ANSWERED
	}
	all := p.People.GetCopies()
	if len(all) > 0 {
		t.To, t.Cc = all[:1:1], all[1:]
	}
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
