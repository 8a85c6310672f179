package conversation

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// This file contains the way of replies to the customer of a messaging channel (F90). Every public message that is not the customer's is
// pending from its own event on. Each later state is an event.

const (
	maxDeliveries     = 100 // replies whose state is kept
	maxDeliveryDetail = 300 // code points
	deliveryLateAfter = 30 * time.Second
)

// Why a reply has failed, beside the codes of checkReply. Each has a text in the console.
const (
	DeliveryRefused     = "refused"     // the channel has refused it, or has reported that it did not arrive
	DeliveryUnreachable = "unreachable" // the channel could not be used for a day
	DeliveryDeleted     = "deleted"     // it was deleted before it was sent
	DeliveryChannelGone = "channel_gone"
)

// ReplyID returns the text that identifies an attempt to send a reply outside of parley. It has no dot.
func ReplyID(conversation id.ID, d *conv.Delivery) string {
	return fmt.Sprintf("%s-%d-%d", id.Format(id.Conversation, conversation), d.Seq, d.Attempt)
}

// ParseReplyID reads what ReplyID has returned. The delivery is nil for any other text.
func ParseReplyID(text string) (id.ID, *conv.Delivery) {
	name, rest, _ := strings.Cut(text, "-")
	first, second, _ := strings.Cut(rest, "-")
	conversation, badName := id.Parse(id.Conversation, name)
	seq, badSeq := strconv.ParseUint(first, 10, 64)
	attempt, badAttempt := strconv.ParseUint(second, 10, 32)
	if cmp.Or(badName, badSeq, badAttempt) != nil {
		return id.ID{}, nil
	}
	return conversation, &conv.Delivery{Seq: seq, Attempt: uint32(attempt)}
}

// sendReplies hands the replies of this decision to the channel. before is the seq of the last event before it. Those of rules and
// reminders have not been checked, and fail if the channel does not allow them.
func (d *draft) sendReplies(before uint64) {
	for _, pending := range d.messaging.GetDeliveries() {
		if pending.Seq <= before {
			continue
		}
		if refusal := d.checkReply(d.out.Events[pending.Seq-before-1].Body.(*conv.Event).GetPosted()); refusal != nil {
			d.emitDelivery(&conv.Delivery{Seq: pending.Seq, State: conv.DeliveryState_DELIVERY_FAILED, Code: string(refusal.Code)})
		} else {
			d.send(id.Channel, idOf(d.messaging.Customer.Channel), pending)
		}
	}
}

func (d *draft) emitDelivery(to *conv.Delivery) {
	d.emitAs(&conv.Event{Body: &conv.Event_Delivery{Delivery: to}}, event.System, id.ID{})
}

// delivery returns the state of a reply, or nil.
func (c *core) delivery(seq uint64) *conv.Delivery {
	all := c.messaging.GetDeliveries()
	if i, ok := findDelivery(all, seq); ok {
		return all[i]
	}
	return nil
}

func findDelivery(all []*conv.Delivery, seq uint64) (int, bool) {
	return slices.BinarySearchFunc(all, seq, func(d *conv.Delivery, seq uint64) int { return cmp.Compare(d.Seq, seq) })
}

// advanceDelivery records what has become of a reply, unless more is known already. Of an earlier attempt only the arrival counts.
func (d *draft) advanceDelivery(known, news *conv.Delivery) {
	if known.Incomplete || news.State <= known.State && !news.Incomplete || news.Attempt != known.Attempt && news.State < conv.DeliveryState_DELIVERY_DELIVERED {
		return
	}
	to := &conv.Delivery{Seq: known.Seq, Attempt: known.Attempt, State: news.State, Template: known.Template, Claim: known.Claim, Incomplete: news.Incomplete}
	if to.State == conv.DeliveryState_DELIVERY_FAILED {
		to.Code, to.Detail = cmp.Or(news.Code, DeliveryRefused), clip(strings.ToValidUTF8(news.Detail, ""), maxDeliveryDetail)
	}
	d.emitDelivery(to)
}

// deliveryVerdict handles the answer to the effect that has sent a reply.
func (d *draft) deliveryVerdict(a *entity.Answered, sent *conv.Delivery) {
	var result conv.Delivery
	if a.Code != "" || result.UnmarshalVT(a.Reply) != nil {
		result = conv.Delivery{State: conv.DeliveryState_DELIVERY_FAILED, Code: DeliveryUnreachable}
	}
	result.Attempt = sent.Attempt
	if d.erasedAt == 0 {
		d.advanceDelivery(cmp.Or(d.delivery(sent.Seq), sent), &result)
	}
}

// reportDelivery handles a status that the channel reports. One of a reply that is not kept any more changes nothing.
//
// Errors: entity.ErrUnknownEntity for the conversation of another channel, entity.ErrForbidden.
func (d *draft) reportDelivery(c *conv.DeliveryReport) error {
	switch {
	case d.in.By != event.System:
		return entity.ErrForbidden
	case d.erasedAt != 0:
		return nil
	case d.messaging == nil || idOf(c.Channel) != idOf(d.messaging.Customer.GetChannel()) || c.Delivery.GetSeq() > d.seq:
		return entity.ErrUnknownEntity
	}
	if known := d.delivery(c.Delivery.GetSeq()); known != nil {
		if c.Delivery.Claim != 0 {
			return d.claimDelivery(known, c.Delivery)
		}
		d.advanceDelivery(known, c.Delivery)
	}
	return nil
}

// claimDelivery lets one sender hand a reply to a channel that cannot recognise a repetition. A sender that executes the effect again after
// a crash or a change of the leader is refused.
//
// Errors: entity.ErrForbidden.
func (d *draft) claimDelivery(known, c *conv.Delivery) error {
	switch {
	case c.Attempt != known.Attempt || known.Claim != 0 && known.Claim != c.Claim || known.State > conv.DeliveryState_DELIVERY_LATE:
		return entity.ErrForbidden
	case known.Claim == 0:
		d.emitDelivery(&conv.Delivery{Seq: known.Seq, Attempt: known.Attempt, State: known.State, At: known.At, Template: known.Template, Claim: c.Claim})
	}
	return nil
}

// resend sends a reply again that has failed, or whose fate is unknown.
//
// Errors: ErrNotMember, ErrNotFailed, those of channelLimits.
func (d *draft) resend(who *centre.Agent, c *conv.Resend) error {
	known := d.delivery(c.Seq)
	switch {
	case !d.mayHandle(who):
		return ErrNotMember
	case !Undelivered(known) || slices.Contains(d.deleted, c.Seq):
		return ErrNotFailed
	case d.reason == conv.CloseReason_BANNED:
		return ErrEnded
	}
	if _, refusal := d.channelLimits(known.Template); refusal != nil {
		return refusal
	}
	again := &conv.Delivery{Seq: c.Seq, Attempt: known.Attempt + 1, At: d.now(), Template: known.Template}
	d.emit(&conv.Event{Body: &conv.Event_Delivery{Delivery: again}})
	d.send(id.Channel, idOf(d.messaging.Customer.Channel), again)
	return nil
}

// Undelivered reports whether a reply reaches the customer for certain only if an agent sends it again.
func Undelivered(d *conv.Delivery) bool {
	return d.GetState() == conv.DeliveryState_DELIVERY_FAILED || d.GetState() == conv.DeliveryState_DELIVERY_UNKNOWN
}

// deliveryDeadline is when the first pending reply is late.
func (c *core) deliveryDeadline() (first int64) {
	for _, d := range c.messaging.GetDeliveries() {
		if due := d.At + deliveryLateAfter.Milliseconds(); d.State == conv.DeliveryState_DELIVERY_PENDING && (first == 0 || due < first) {
			first = due
		}
	}
	return first
}

// deliveriesLate marks the pending replies whose time is over.
func (d *draft) deliveriesLate() {
	for _, known := range d.messaging.Deliveries {
		if known.At+deliveryLateAfter.Milliseconds() <= d.now() {
			d.advanceDelivery(known, &conv.Delivery{Attempt: known.Attempt, State: conv.DeliveryState_DELIVERY_LATE})
		}
	}
}

// applyDelivery stores the state of a reply. Beyond maxDeliveries it forgets the oldest one that was sent, or else the oldest one.
func (c *core) applyDelivery(b *conv.Delivery) {
	all, kept := slices.Clone(c.messaging.GetDeliveries()), &conv.Delivery{Seq: b.Seq, Attempt: b.Attempt, State: b.State, At: b.At, Template: b.Template, Claim: b.Claim, Incomplete: b.Incomplete}
	if i, ok := findDelivery(all, b.Seq); ok {
		all[i] = kept
	} else {
		all = slices.Insert(all, i, kept)
	}
	if len(all) > maxDeliveries {
		i := max(0, slices.IndexFunc(all, func(d *conv.Delivery) bool { return d.State >= conv.DeliveryState_DELIVERY_SENT && !Undelivered(d) }))
		all = slices.Delete(all, i, i+1)
	}
	c.messaging = &conv.Messaging{Customer: c.messaging.GetCustomer(), CustomerWroteAt: c.messaging.GetCustomerWroteAt(), Deliveries: all}
}
