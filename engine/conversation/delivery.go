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
	DeliveryBanned      = "banned"      // the customer was banned before it was sent
	DeliveryCancelled   = "cancelled"   // it asks for a rating, and the conversation went on before it was sent
	DeliveryChannelGone = "channel_gone"
)

// ReplyID returns the text that identifies an attempt to send a reply outside of parley. It has no dot.
func ReplyID(conversation id.ID, d *conv.Delivery) string {
	return fmt.Sprintf("%s-%d-%d-%d", id.Format(id.Conversation, conversation), d.Seq, d.PostedAt, d.Attempt)
}

// ParseReplyID reads what ReplyID has returned. The delivery is nil for any other text.
func ParseReplyID(text string) (id.ID, *conv.Delivery) {
	parts := strings.SplitN(text, "-", 4)
	if len(parts) != 4 {
		return id.ID{}, nil
	}
	conversation, badName := id.Parse(id.Conversation, parts[0])
	seq, badSeq := strconv.ParseUint(parts[1], 10, 64)
	postedAt, badTime := strconv.ParseInt(parts[2], 10, 64)
	attempt, badAttempt := strconv.ParseUint(parts[3], 10, 32)
	if cmp.Or(badName, badSeq, badTime, badAttempt) != nil {
		return id.ID{}, nil
	}
	return conversation, &conv.Delivery{Seq: seq, PostedAt: postedAt, Attempt: uint32(attempt)}
}

// sendReplies hands the replies of this decision to the channel. before is the seq of the last event before it. Those of rules and
// reminders have not been checked, and fail if the channel does not allow them.
func (d *draft) sendReplies(before uint64) {
	for _, pending := range d.messaging.GetDeliveries() {
		if pending.Seq <= before {
			continue
		}
		if refusal := d.checkReply(d.out.Events[pending.Seq-before-1].Body.(*conv.Event).GetPosted()); refusal != nil {
			d.advanceDelivery(pending, &conv.Delivery{State: conv.DeliveryState_DELIVERY_FAILED, Code: string(refusal.Code)})
		} else {
			d.send(id.Channel, idOf(d.messaging.Customer.Channel), pending)
		}
	}
}

func (d *draft) emitDelivery(to *conv.Delivery) {
	d.emitAs(&conv.Event{Body: &conv.Event_Delivery{Delivery: to}}, event.System, id.ID{})
}

// delivery returns the state of a reply, or nil.
func (c *core) delivery(seq uint64) *conv.Delivery { return DeliveryOf(c.messaging, seq) }

// DeliveryOf returns the state of a reply, or nil if it is not kept any more.
func DeliveryOf(m *conv.Messaging, seq uint64) *conv.Delivery {
	all := m.GetDeliveries()
	if i, ok := findDelivery(all, seq); ok {
		return all[i]
	}
	return nil
}

func findDelivery(all []*conv.Delivery, seq uint64) (int, bool) {
	return slices.BinarySearchFunc(all, seq, func(d *conv.Delivery, seq uint64) int { return cmp.Compare(d.Seq, seq) })
}

// advanceDelivery records what has become of a reply, unless more is known already. Of an earlier attempt only the arrival counts, and only
// if that attempt was complete.
func (d *draft) advanceDelivery(known, news *conv.Delivery) {
	switch {
	case known.Incomplete, news.State <= known.State && !news.Incomplete:
		return
	case news.Attempt < known.FirstAttempt, news.Attempt != known.Attempt && news.State < conv.DeliveryState_DELIVERY_DELIVERED:
		return
	}
	to := event.Clone(known)
	to.State, to.At, to.Incomplete = news.State, 0, news.Incomplete
	if to.State == conv.DeliveryState_DELIVERY_FAILED {
		to.Code, to.Detail = cmp.Or(news.Code, DeliveryRefused), d.detailOf(news.Detail, maxDeliveryDetail)
	}
	if d.env.ClusterVersion >= AdditionsSince {
		to.Keys = news.Keys
	}
	d.emitDelivery(to)
	if to.AsksRating && to.State == conv.DeliveryState_DELIVERY_FAILED {
		d.ratingFailed()
	}
	if Undelivered(to) {
		d.deliveryFailed(to)
	}
}

// detailOf returns what another system has said about a failure, in at most n code points. It masks that, because the host masks only commands.
func (d *draft) detailOf(said string, n int) string {
	return clip(d.env.Config.Masker(d.inbox).Mask(strings.ToValidUTF8(said, "")), n)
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

// reportDelivery handles a status that the channel reports. One of a reply that is not kept any more, or that a restored backup does not
// have, changes nothing.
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
	switch known := d.delivery(c.Delivery.GetSeq()); {
	case known == nil || known.PostedAt != c.Delivery.PostedAt:
	case c.Delivery.Claim != 0:
		return d.claimDelivery(known, c.Delivery, c.Release)
	default:
		d.advanceDelivery(known, c.Delivery)
	}
	return nil
}

// claimDelivery lets one sender hand a reply to a channel that cannot recognise a repetition. A sender that executes the effect again after
// a crash or a change of the leader is refused, unless the first one has released its claim.
//
// Errors: entity.ErrForbidden.
func (d *draft) claimDelivery(known, c *conv.Delivery, release bool) error {
	if c.Attempt != known.Attempt || known.Claim != 0 && known.Claim != c.Claim || known.State > conv.DeliveryState_DELIVERY_LATE {
		return entity.ErrForbidden
	}
	to := event.Clone(known)
	if to.Claim, to.OnlyClaim = c.Claim, true; release {
		to.Claim = 0
	}
	if to.Claim != known.Claim {
		d.emitDelivery(to)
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
	again := &conv.Delivery{Seq: c.Seq, Attempt: known.Attempt + 1, At: d.now(), Template: known.Template, PostedAt: known.PostedAt, FirstAttempt: known.FirstAttempt}
	again.AsksRating = known.AsksRating
	if known.Incomplete {
		again.FirstAttempt = again.Attempt
	}
	d.emit(&conv.Event{Body: &conv.Event_Delivery{Delivery: again}})
	d.send(id.Channel, idOf(d.messaging.Customer.Channel), again)
	return nil
}

// Undelivered reports whether a reply reaches the customer for certain only if an agent sends it again.
func Undelivered(d *conv.Delivery) bool {
	return d.GetState() == conv.DeliveryState_DELIVERY_FAILED || d.GetState() == conv.DeliveryState_DELIVERY_UNKNOWN
}

// failureSeenAfter is how much later a reply must be written for its author to know that an earlier one has failed.
const failureSeenAfter = 10 * time.Second

// UndeliveredReplies returns the replies that an agent should look at, the oldest first. A later reply that the channel has taken settles them.
func UndeliveredReplies(v *conv.View) (all []*conv.Delivery) {
	for _, d := range v.Messaging.GetDeliveries() {
		switch {
		case d.AsksRating: // the customer does not wait for it, and it replaces no reply
		case d.State == conv.DeliveryState_DELIVERY_SENT, d.State == conv.DeliveryState_DELIVERY_DELIVERED, d.State == conv.DeliveryState_DELIVERY_READ:
			all = slices.DeleteFunc(all, func(failed *conv.Delivery) bool { return d.PostedAt-failed.PostedAt >= failureSeenAfter.Milliseconds() })
		case Undelivered(d) && !slices.Contains(v.Deleted, d.Seq) && v.CloseReason != conv.CloseReason_BANNED:
			all = append(all, d)
		}
	}
	return all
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
	all, kept := slices.Clone(c.messaging.GetDeliveries()), event.Clone(b)
	kept.Code, kept.Detail, kept.OnlyClaim, kept.Keys = "", "", false, nil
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
