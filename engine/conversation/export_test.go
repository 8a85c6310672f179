package conversation

import (
	"fmt"
	"reflect"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// Differ describes the difference of two states; "" if there is none.
func Differ(a, b *State) string {
	x, y := a.core, b.core
	if !proto.Equal(x.last.message(), y.last.message()) {
		return fmt.Sprintf("last line: %v and %v", x.last, y.last)
	}
	if !proto.Equal(x.rank, y.rank) {
		return fmt.Sprintf("rank: %v and %v", x.rank, y.rank)
	}
	if !proto.Equal(&conv.View{Sides: x.sides}, &conv.View{Sides: y.sides}) {
		return fmt.Sprintf("sides: %v and %v", x.sides, y.sides)
	}
	x.sides, y.sides = nil, nil
	if !proto.Equal(&centre.ValueChange{Values: x.attributes}, &centre.ValueChange{Values: y.attributes}) {
		return fmt.Sprintf("attributes: %v and %v", x.attributes, y.attributes)
	}
	if !proto.Equal(&conv.View{Invitations: x.invitations, Links: x.links}, &conv.View{Invitations: y.invitations, Links: y.links}) {
		return fmt.Sprintf("invitations: %v and %v, links: %v and %v", x.invitations, y.invitations, x.links, y.links)
	}
	if !proto.Equal(x.record, y.record) {
		return fmt.Sprintf("record: %v and %v", x.record, y.record)
	}
	if !proto.Equal(x.targets, y.targets) || !proto.Equal(x.ruleState, y.ruleState) {
		return fmt.Sprintf("targets: %v and %v, rules: %v and %v", x.targets, y.targets, x.ruleState, y.ruleState)
	}
	if !proto.Equal(x.messaging, y.messaging) {
		return fmt.Sprintf("messaging: %v and %v", x.messaging, y.messaging)
	}
	x.messaging, y.messaging = nil, nil
	if !proto.Equal(x.ratingState, y.ratingState) {
		return fmt.Sprintf("rating: %v and %v", x.ratingState, y.ratingState)
	}
	x.ratingState, y.ratingState = nil, nil
	if !proto.Equal(x.bot, y.bot) {
		return fmt.Sprintf("bot: %v and %v", x.bot, y.bot)
	}
	x.bot, y.bot = nil, nil
	if !proto.Equal(x.toolCall, y.toolCall) || !proto.Equal(x.verification, y.verification) {
		return fmt.Sprintf("call: %v and %v, code: %v and %v", x.toolCall, y.toolCall, x.verification, y.verification)
	}
	x.toolCall, y.toolCall, x.verification, y.verification = nil, nil, nil, nil
	if !proto.Equal(&conv.View{SentChanges: x.sentChanges}, &conv.View{SentChanges: y.sentChanges}) {
		return fmt.Sprintf("sent changes: %v and %v", x.sentChanges, y.sentChanges)
	}
	x.sentChanges, y.sentChanges = nil, nil
	if !proto.Equal(x.mail.message(), y.mail.message()) {
		return fmt.Sprintf("mail: %v and %v", x.mail.message(), y.mail.message())
	}
	x.mail, y.mail = mailLedger{}, mailLedger{}
	if !proto.Equal(&conv.View{Merged: x.merged, Merging: x.merging}, &conv.View{Merged: y.merged, Merging: y.merging}) {
		return fmt.Sprintf("merges: %v, %v and %v, %v", x.merged, x.merging, y.merged, y.merging)
	}
	x.merged, y.merged, x.merging, y.merging = nil, nil, nil, nil
	if len(x.labels)+len(y.labels) == 0 { // empty or nil
		x.labels, y.labels = nil, nil
	}
	x.targets, y.targets, x.ruleState, y.ruleState = nil, nil, nil, nil
	x.invitations, y.invitations, x.links, y.links, x.record, y.record = nil, nil, nil, nil, nil, nil
	x.last, y.last, x.rank, y.rank, x.attributes, y.attributes = lastMessage{}, lastMessage{}, nil, nil, nil, nil
	if !reflect.DeepEqual(x, y) {
		return fmt.Sprintf("%+v\nand\n%+v", x, y)
	}
	if len(a.marks)+len(b.marks) > 0 && !reflect.DeepEqual(a.marks, b.marks) {
		return fmt.Sprintf("marks: %v and %v", a.marks, b.marks)
	}
	return ""
}

// Broken describes the invariant that the state violates; "" if there is none.
func Broken(s *State) string {
	c := &s.core
	switch {
	case (c.route == 3) != !c.owner.IsZero():
		return "owner without assignment, or the other way round"
	case (c.route == 2) != !c.offeredTo.IsZero() || (c.route == 2) != (c.offerUntil != 0):
		return "offer without route, or the other way round"
	case (c.route >= 2) != !c.r.IsZero():
		return "a reservation is held exactly while offered or assigned"
	case (c.status == 3) != (c.route == 3):
		return "open exactly while assigned"
	case c.ended() && (c.route != 0 || !c.search.r.IsZero() && c.status == 8):
		return "ended and still routed"
	case c.status == 2 && c.route == 0 && c.search.r.IsZero() && c.returnUntil == 0:
		return "new, in no queue, and nobody is asked: stuck"
	case c.parked() && c.route != 0 || c.snoozedUntil != 0 && c.status != 6:
		return "parked and routed, or a snooze left over"
	case c.queuedN > c.n || (c.route == 1 || c.route == 2) != (c.queuedN != 0):
		return "attempts"
	case c.status == 8 && (c.nextDeadline().at != c.mail.due && c.nextDeadline().at != c.ratingDeadline() &&
		c.nextDeadline().at != c.eraseDeadline() || len(c.sessions) > 0):
		return "closed with a deadline or a session"
	case len(c.notHeld) > maxNotHeld || len(c.sessions) > maxSessions || len(s.marks) > maxMarks:
		return "a bound"
	case len(c.invitations) > maxInvitations+1 || len(c.transfers) > maxTransfers || c.ended() && c.invitations != nil || c.takesPart(c.owner):
		return "invitations"
	case c.returnUntil != 0 && (c.status != 2 || c.route != 0 || !c.search.r.IsZero()):
		return "a return waits that does not"
	case (c.replyUntil != 0 || c.unattendedN != 0) && (c.status != 3 || c.unansweredSince == 0), c.replyUntil != 0 && c.unattendedN != 0, (c.relief() != nil) && c.unattendedN == 0:
		return "a reply is awaited that is not due"
	case c.lost && c.status != 3, c.returnWaited && (c.status != 2 || c.route != 0), c.rank.Head && c.status != 2:
		return "lost, waited or head left over"
	case !s.Wake().IsZero() && s.Wake().UnixMilli() != slowest(c):
		return "wake is not the earliest deadline"
	}
	return ""
}

func slowest(c *core) int64 {
	all := []int64{c.unreadAt, c.offerUntil, c.search.until, c.returnUntil, c.graceUntil, c.closeAt, c.resolveAt, c.snoozedUntil, c.mail.due, c.eraseDeadline()}
	if c.resolveAt == 0 {
		all = append(all, c.silentUntil)
	}
	if c.route == 1 {
		all = append(all, c.waitUntil, c.rank.Wait.GetReviewAt())
	}
	if c.resolveAt == 0 {
		all = append(all, c.replyUntil)
	}
	for _, t := range c.ruleState.GetTimers() {
		all = append(all, t.At)
	}
	all = append(all, c.deliveryDeadline())
	if c.mail.due == 0 && !c.mail.sending {
		all = append(all, c.ratingState.GetPending().GetUntil())
	}
	all = append(all, c.targetDeadline(), c.botDeadline())
	for _, i := range c.invitations {
		all = append(all, i.Until)
	}
	var first int64
	for _, x := range all {
		if x != 0 && (first == 0 || x < first) {
			first = x
		}
	}
	return first
}

// Unattended returns the attempt in which the queue offers the conversation to others than its owner.
func Unattended(s *State) uint64 { return s.unattendedN }

// Sought returns the reservation that the conversation itself has requested.
func Sought(s *State) id.ID { return s.search.r }
