package conversation

import (
	"strconv"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// This file contains the messages of a customer in a messaging channel (F3), and the limits that the channel sets for replies.

// receive handles a message that the contact passes on. After the end of the conversation the contact begins the next one.
//
// Errors: ErrEnded, ErrBanned, entity.ErrForbidden, those of customerPost.
func (d *draft) receive(c *conv.Receive) error {
	switch {
	case d.in.By != event.Entity(id.Ref{Kind: id.Contact, ID: d.contact}):
		return entity.ErrForbidden
	case c.Message == nil:
		return nil
	case d.reason == conv.CloseReason_BANNED:
		return ErrBanned
	case d.relays():
		return d.relay(c.Message, idOf(c.Key))
	case d.status == conv.Status_CLOSED && c.Message.BeginsNothing():
		return nil
	case d.status == conv.Status_CLOSED:
		return ErrEnded
	}
	customer := event.Customer(d.contact)
	d.in.By, d.sender, d.actor = customer, customer, customer
	if d.env.ClusterVersion >= AdditionsSince {
		d.in.Key = idOf(c.Key) // by the key of its event, a quotation finds the message
	}
	proposed := d.toolCall.GetState() == conv.ToolState_TOOL_PROPOSED // a message would cancel the change
	if c.Message.Notice || c.Message.Reaction && (d.ended() || proposed) {
		return d.postNotice(c.Message)
	}
	return d.customerPost(c.Message)
}

// postNotice adds a message that asks for no answer.
//
// Errors: what CheckPost returns.
func (d *draft) postNotice(p *conv.Post) error {
	if err := CheckPost(p); err != nil {
		return err
	}
	e := posted(p)
	e.GetPosted().Notice = true
	d.addOrigin(e.GetPosted(), p)
	d.emit(e)
	d.answer()
	return nil
}

// addOrigin adds to a customer's message what its channel has told about it.
func (d *draft) addOrigin(e *conv.Posted, p *conv.Post) {
	e.Additions = d.additionsOf(p)
	if p.GetFrom() == nil {
		return
	}
	e.DetectedLanguage = d.detectedLanguage(p)
	if !proto.Equal(p.From, d.messaging.GetCustomer()) {
		e.From = p.From
	}
	if p.SentAt > 0 && p.SentAt < d.now() {
		e.SentAt = p.SentAt
	}
}

// applyMessaging applies a public message of a conversation in a messaging channel.
func (c *core) applyMessaging(b *conv.Posted, e *event.Event, at int64) {
	if !c.byCustomer(e.By) {
		c.applyDelivery(&conv.Delivery{Seq: e.Seq, At: at, PostedAt: at, Template: b.Template != "", AsksRating: b.AsksRating})
		return
	}
	if b.Notice { // it does not open the reply window
		at = 0
	} else if b.SentAt != 0 {
		at = b.SentAt
	}
	m := &conv.Messaging{Customer: c.messaging.GetCustomer(), CustomerWroteAt: max(at, c.messaging.GetCustomerWroteAt()), Deliveries: c.messaging.GetDeliveries()}
	if b.From != nil {
		m.Customer = b.From
	}
	c.messaging = m
}

// WindowEnd returns until when a channel takes replies, in unix milliseconds, or 0 if it has no reply window.
func WindowEnd(m *conv.Messaging, limits *centre.Capabilities) int64 {
	if limits.GetWindowMs() == 0 {
		return 0
	}
	return m.GetCustomerWroteAt() + limits.WindowMs
}

// channelLimits returns the capabilities of the conversation's messaging channel, if it takes replies now. It takes a template at any time.
//
// Errors: ErrChannelGone, ErrWindowClosed.
func (d *draft) channelLimits(template bool) (*centre.Capabilities, *entity.Refusal) {
	channel := d.env.Config.Channel(d.messaging.Customer.GetChannel())
	limits := channel.GetConnector().GetCapabilities()
	switch end := WindowEnd(d.messaging, limits); {
	case !channel.Active():
		return nil, ErrChannelGone
	case end != 0 && d.now() >= end && !template:
		return nil, ErrWindowClosed
	}
	return limits, nil
}

// ForChannel returns a message as a channel gets it. If it has more choices than the channel has buttons, they become lines of the text.
func ForChannel(p *conv.Posted, limits *centre.Capabilities) *conv.Posted {
	if limits == nil || limits.MaxButtons == nil || len(p.GetChoices()) <= int(*limits.MaxButtons) {
		return p
	}
	plain := proto.CloneOf(p)
	plain.Text, plain.Choices = p.Text+"\n", nil
	for _, c := range p.Choices {
		plain.Text += "\n• " + c.Label
	}
	return plain
}

// checkReply checks a message against the capabilities of the conversation's messaging channel, if it has one.
//
// Errors: those of channelLimits; ErrTextTooLong and ErrFileTooLarge, whose detail is the limit; ErrFileType.
func (d *draft) checkReply(p *conv.Posted) *entity.Refusal {
	if d.messaging == nil || p.Note {
		return nil
	}
	limits, refusal := d.channelLimits(p.Template != "")
	if limits == nil {
		return refusal
	}
	if most := limits.MaxLength; most != nil && utf8.RuneCountInString(ForChannel(p, limits).Text) > int(*most) {
		return entity.Refuse(ErrTextTooLong.Code, strconv.Itoa(int(*most)))
	}
	for _, a := range p.Attachments {
		if most := limits.MaxFileBytes; most != nil && a.Size > *most {
			return entity.Refuse(ErrFileTooLarge.Code, strconv.FormatInt(*most, 10))
		}
		if !channel.Of(d.env.Config.Channel(d.messaging.Customer.GetChannel()).GetConnector().GetKind()).Takes(a.Name, a.Type) {
			return ErrFileType
		}
	}
	return nil
}
