package conversation

import (
	"cmp"

	"parley/engine/channel"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// requestSideTicket answers with the ticket in which the side conversations of a closed conversation
// continue. If there is none, the answer waits until it has begun.
//
// The ticket begins without a message and has the subject of this conversation, because its customer
// can read the subject as soon as an agent replies in it.
//
// Errors: entity.ErrInvalid unless it is closed, those of checkSideIntake and of the contact.
func (d *draft) requestSideTicket(c *conv.SideTicket) error {
	if err := d.checkSideIntake(); err != nil {
		return err
	}
	if d.status != conv.Status_CLOSED {
		return entity.Invalid("status")
	}
	if !d.sideTicket.IsZero() && d.sideTicket != idOf(c.Deleted) {
		d.out.Reply = &conv.Reply{Conversation: d.sideTicket.Bytes()}
		return nil
	}
	created := &conv.Creation{
		ForSide: true, Queue: d.home().Bytes(), CardAccess: conv.CardAccess_CARD_ACCESS_NONE,
		Origin: d.asLink(),
	}
	created.Origin.ForSide = true
	if d.mayReturn() {
		created.Assignee = d.lastAgent.Bytes()
	}
	// Concurrent requests have the same key, so the contact begins one ticket for all of them.
	key := cmp.Or(d.sideTicket, d.env.Self.ID)
	start := &ctc.Start{
		Inbox: d.inbox.Bytes(), Name: d.name, Email: d.email, Language: d.language, Topic: d.topic,
		Kind: conv.Kind_KIND_TICKET, Subject: d.subject, Created: created, Key: key.Bytes(),
		Message: &conv.Post{Note: true, Via: channel.Email.Via},
	}
	d.out.Await = d.send(id.Contact, d.contact, &ctc.Command{Body: &ctc.Command_Start{Start: start}})
	return nil
}

// linkSideTicket records the ticket that requestSideTicket has begun. As after a follow-up, the
// matter is open again, so the customer is not asked for a rating.
func (d *draft) linkSideTicket(r *ctc.Reply) {
	ticket := idOf(r.Conversation)
	if d.sideTicket == ticket {
		return
	}
	link := &conv.Link{
		Conversation: r.Conversation, Number: r.Number, Kind: conv.Kind_KIND_TICKET,
		Status: conv.Status_NEW, ForSide: true,
	}
	if i := d.linkTo(ticket); i >= 0 { // the ticket has already told its status
		link.Status = d.links[i].Status
	}
	d.emitAs(&conv.Event{Body: &conv.Event_Linked{Linked: link}}, event.System, id.ID{})
	d.cancelRating(ratingReopened)
}
