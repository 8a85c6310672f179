package conversation

import (
	"cmp"

	"google.golang.org/protobuf/proto"

	"parley/engine/channel"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// setContact gives the conversation to another card of the same person (F10), or passes on a name or an e-mail address that the
// card has got (F9). Only its present contact can do so. The sessions of a former card are disconnected; those of the other one
// connect themselves.
//
// Errors: entity.ErrForbidden, entity.ErrInvalid, entity.ErrClusterVersion.
func (d *draft) setContact(c *conv.SetContact) error {
	next := idOf(c.Contact)
	switch {
	case c.Taken != nil:
		return d.giveBack(c)
	case next == d.contact && cmp.Or(c.Name, d.name) == d.name && cmp.Or(c.Email, d.email) == d.email && (c.Record == nil || proto.Equal(recordOf(c.Record), d.record)):
		return nil
	case d.in.By.Kind != event.Actor_ENTITY || d.in.By.ID != d.contact:
		return entity.ErrForbidden
	case next.IsZero():
		return entity.ErrInvalid
	case d.env.ClusterVersion < 3:
		return entity.ErrClusterVersion
	}
	if c.Verified && !channel.SignsIn(d.channel) { // an address has led to the card, and the site has signed nothing
		c = event.Clone(c)
		c.Verified = false
	}
	if next == d.contact {
		d.emitContactSet(c)
		return nil
	}
	for _, session := range d.sessions {
		if err := d.disconnected(&conv.Disconnected{Session: session.Bytes()}); err != nil {
			return err
		}
	}
	asked := d.awaitsVerification()
	d.emitContactSet(c)
	if asked && d.verified {
		d.skipVerification()
	}
	if d.status == conv.Status_CLOSED {
		d.contactEnded() // the former card may have been told after it had handed the conversation over
	}
	return nil
}

// giveBack replaces a name or an address that has come from another record, which is separated now.
// A ticket does so too, because its replies would otherwise go on reaching another person. Before
// ReversibleSince it keeps them, because the card cannot tell whether the customer has typed them too.
//
// Errors: entity.ErrForbidden.
func (d *draft) giveBack(c *conv.SetContact) error {
	if d.in.By != event.Entity(id.Ref{Kind: id.Contact, ID: d.contact}) {
		return entity.ErrForbidden
	}
	set := &conv.SetContact{Contact: d.contact.Bytes(), Verified: d.verified}
	if d.name != "" && d.name == c.Taken.Name {
		set.Name, set.ReplacesName = c.Name, true
	}
	if d.email != "" && d.email == c.Taken.Email {
		set.Email, set.ReplacesEmail = c.Email, true
	}
	keeps := d.ticket() && d.env.ClusterVersion < ReversibleSince
	if !keeps && (set.ReplacesName || set.ReplacesEmail) {
		d.emitContactSet(set)
	}
	return nil
}

func (d *draft) emitContactSet(c *conv.SetContact) {
	contact, record := d.contact, idOf(d.record.GetContact())
	d.emit(&conv.Event{Body: &conv.Event_ContactSet{ContactSet: c}})
	shown := cmp.Or(idOf(d.record.GetContact()), d.contact)
	switch {
	case record.IsZero() || record == contact || record == shown:
	case d.contact != contact: // the customer has signed in as somebody else
		d.separateMerges(false)
	case shown == contact:
		d.separateMerges(true)
	}
}

func (c *core) applyContactSet(b *conv.SetContact) {
	if b.Record != nil || id.FromBytes(b.Contact) != c.contact {
		c.record = recordOf(b.Record)
	}
	c.contact, c.verified = id.FromBytes(b.Contact), b.Verified
	if b.Email != "" && b.Email != c.email {
		c.mail.failed = false
	}
	if b.ReplacesName {
		c.name = ""
	}
	if b.ReplacesEmail {
		c.email = ""
	}
	c.name, c.email = cmp.Or(b.Name, c.name), cmp.Or(b.Email, c.email)
}

func recordOf(r *conv.Record) *conv.Record {
	if len(r.GetContact()) == 0 {
		return nil
	}
	return r
}

// Customer returns the customer as agents see them: the contact of the conversation, or the record into which an agent has merged it (F80). The
// customer's own pages go by the contact, and learn nothing of the other record.
func Customer(v *conv.View) *conv.Record {
	if r := v.GetRecord(); r != nil {
		return r
	}
	return &conv.Record{Contact: v.GetContact(), Name: v.GetName(), Email: v.GetEmail()}
}
