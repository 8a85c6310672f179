package conversation

import (
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/erasures"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/era"
)

// eraseByHand erases the conversation for good. One that is open is closed before, as when it is deleted. Erasing it again changes nothing.
//
// Errors: entity.ErrForbidden, entity.ErrClusterVersion.
func (d *draft) eraseByHand(who *centre.Agent) error {
	switch {
	case d.env.ClusterVersion < 3:
		return entity.ErrClusterVersion
	case !d.supervises(who):
		return entity.ErrForbidden
	case d.erasedAt != 0:
		return nil
	}
	d.erase(conv.EraseWhy_ON_REQUEST)
	d.out.Await = d.register(conv.EraseWhy_ON_REQUEST, who.Id)
	return nil
}

// eraseFor erases the conversation for its contact or for the cluster, which have an entry in the register if one is needed.
//
// Errors: entity.ErrForbidden, also while the retention period lasts, and entity.ErrClusterVersion.
func (d *draft) eraseFor(why conv.EraseWhy) error {
	retention := d.env.Config.Inbox(d.inbox).Retention()
	switch {
	case d.env.ClusterVersion < 3:
		return entity.ErrClusterVersion
	case d.erasedAt != 0:
		return nil
	case d.in.By != event.System && d.in.By != event.Entity(id.Ref{Kind: id.Contact, ID: d.contact}),
		why == conv.EraseWhy_RETENTION && (retention == 0 || d.status != conv.Status_CLOSED || d.now()-d.endedAt < retention.Milliseconds()):
		return entity.ErrForbidden
	}
	d.erase(why)
	return nil
}

// register enters the erasure in the register, and returns the seq of that effect. by is an agent, or nil.
func (d *draft) register(why conv.EraseWhy, by []byte) uint64 {
	d.out.Effects = append(d.out.Effects, erasures.Record(&era.Erasure{
		Conversation: d.env.Self.ID.Bytes(), Number: d.number, At: d.now(), By: by, Why: why, Since: d.startedAt,
	}))
	return d.env.NextEffect + uint64(len(d.out.Effects)) - 1
}

// ErasedByRetention is the reason of an erasure at the end of the retention period.
const ErasedByRetention = "retention period"

// eraseReasons stand in the events whose text is erased, and are shown to operators.
var eraseReasons = map[conv.EraseWhy]string{
	conv.EraseWhy_ON_REQUEST:     "on request",
	conv.EraseWhy_DELETED_BEFORE: "deleted before",
	conv.EraseWhy_WITH_CUSTOMER:  "with the customer",
	conv.EraseWhy_RETENTION:      ErasedByRetention,
}

// erase decides that the text is erased. The state loses it with the event. The log loses it by an effect that is repeated until all of it is
// done. Messages have also passed through the entities that have started the conversation.
func (d *draft) erase(why conv.EraseWhy) {
	if d.status != conv.Status_CLOSED {
		d.shut(conv.CloseReason_BY_AGENT, false)
	}
	if d.deletedAt == 0 {
		d.withdrawNeeds(why == conv.EraseWhy_RETENTION)
		d.emit(&conv.Event{Body: &conv.Event_Deleted{Deleted: &conv.Delete{}}})
	}
	d.emit(&conv.Event{Body: &conv.Event_Erased{Erased: &conv.Erase{Why: why}}})
	d.send(id.Erasure, d.env.Self.ID, &entity.Erase{Upto: d.seq, Reason: eraseReasons[why], Passed: d.passed()})
}

// passed returns the other entities whose effects may have contained a message.
func (d *draft) passed() []*entity.EntityRef {
	all := []*entity.EntityRef{{Kind: uint32(id.Contact), Id: d.contact.Bytes()}}
	if !d.previous.IsZero() {
		all = append(all, &entity.EntityRef{Kind: uint32(id.Conversation), Id: d.previous.Bytes()})
	}
	for _, other := range d.relayedBy {
		all = append(all, &entity.EntityRef{Kind: uint32(id.Conversation), Id: other.Bytes()})
	}
	for _, l := range d.links {
		all = append(all, &entity.EntityRef{Kind: uint32(id.Conversation), Id: l.Conversation})
	}
	return all
}

// eraseDeadline is when a deleted conversation can no longer be restored, and is erased.
func (c *core) eraseDeadline() int64 {
	if c.deletedAt == 0 || c.erasedAt != 0 {
		return 0
	}
	return c.deletedAt + RestoreWithin.Milliseconds()
}

// bringsText reports whether a command of another entity can bring a name, an address or a text. An erased conversation ignores it.
func bringsText(c *conv.Command) bool {
	switch c.Body.(type) {
	case *conv.Command_SetContact, *conv.Command_Link, *conv.Command_MailFailed, *conv.Command_Banned, *conv.Command_Ticket, *conv.Command_KeepOriginal,
		*conv.Command_CustomerAttributes, *conv.Command_EraseOutdated:
		return true
	}
	return false
}

func (c *core) applyErased(at int64) {
	c.erasedAt = at
	c.name, c.email, c.page, c.subject, c.comment = "", "", "", "", ""
	c.messaging = nil
	c.ratingState = nil
	c.copies, c.copied, c.ruleState = nil, nil, nil
	c.blindCopied, c.sides = nil, nil
	c.toolCall, c.verification, c.sentChanges = nil, nil, nil
	c.dropSummary()
	c.record, c.last, c.attributes, c.mentioned, c.invitations, c.unknown = nil, lastMessage{}, nil, nil, nil, nil
}
