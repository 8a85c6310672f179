package conversation

import (
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/conv"
)

// DeleteWithin is how long authors can delete their messages.
const DeleteWithin = 15 * time.Minute

// maxDeleted bounds the deleted messages of a conversation, which its state lists.
const maxDeleted = 1000

// deleteMessage hides a message from everybody but supervisors, and removes its files (F45). Authors can delete their own messages
// for a while, supervisors every message. Deleting a message again changes nothing.
//
// Errors: ErrNotAuthor, ErrDeleteOver, ErrTooManyDeleted, entity.ErrForbidden for messages of others to customers,
// entity.ErrClusterVersion.
func (d *draft) deleteMessage(c *conv.MessageRef) error {
	leads := d.in.By == event.System // for the other copy of a message to a merged chat
	if d.in.By.IsStaff() {
		who, err := d.agentInput()
		if err != nil {
			return err
		}
		leads = d.supervises(who)
	}
	own := idOf(c.By) == d.in.By.ID
	switch {
	case d.env.ClusterVersion < 3:
		return entity.ErrClusterVersion
	case c.Seq == 0 || c.Seq > d.seq:
		return entity.Invalid("seq")
	case !own && d.in.By.IsCustomer():
		return entity.ErrForbidden
	case !own && !leads:
		return ErrNotAuthor
	case slices.Contains(d.deleted, c.Seq):
		return nil
	case !leads && d.now()-c.At > DeleteWithin.Milliseconds():
		return ErrDeleteOver
	case len(d.deleted) >= maxDeleted:
		return ErrTooManyDeleted
	}
	deleted := event.Clone(c)
	deleted.Unarrived = d.isUnarrivedReply(c)
	d.emit(&conv.Event{Body: &conv.Event_MessageDeleted{MessageDeleted: deleted}})
	d.answer()
	if deleted.Unarrived {
		d.replyDeleted()
	}
	return nil
}

// RestoreWithin is how long a deleted conversation can be restored. Then it is erased.
const RestoreWithin = 30 * 24 * time.Hour

const resumesDeletedSince = 8 // cluster version

// remove deletes the conversation: nobody sees it any more but supervisors among the deleted ones (F50). One that is open is closed before.
// Deleting it again changes nothing.
//
// Errors: entity.ErrForbidden, entity.ErrClusterVersion.
func (d *draft) remove(who *centre.Agent) error {
	switch {
	case d.env.ClusterVersion < 3:
		return entity.ErrClusterVersion
	case !d.supervises(who):
		return entity.ErrForbidden
	case d.deletedAt != 0:
		return nil
	}
	unfinished := !d.ended() && d.style == centre.Style_MESSAGING && d.env.ClusterVersion >= resumesDeletedSince
	if d.status != conv.Status_CLOSED {
		d.shut(conv.CloseReason_BY_AGENT, false)
	}
	d.withdrawNeeds(false)
	d.emit(&conv.Event{Body: &conv.Event_Deleted{Deleted: &conv.Delete{Unfinished: unfinished}}})
	d.answer()
	return nil
}

// restore brings a deleted conversation back. A ticket or another lasting conversation that had not ended
// returns to its last agent or its queue. Any other one stays closed.
//
// Errors: entity.ErrForbidden, entity.ErrUnknownEntity when it is too late or erased, entity.ErrClusterVersion.
func (d *draft) restore(who *centre.Agent) error {
	switch {
	case d.env.ClusterVersion < 3:
		return entity.ErrClusterVersion
	case !d.supervises(who):
		return entity.ErrForbidden
	case d.deletedAt == 0:
		return nil
	case d.erasedAt != 0, d.now()-d.deletedAt >= RestoreWithin.Milliseconds():
		return entity.ErrUnknownEntity
	}
	unfinished, hadBot := d.deletedUnfinished, d.endedWithBot()
	d.emit(&conv.Event{Body: &conv.Event_Restored{Restored: &conv.Restore{}}})
	d.answer()
	if unfinished {
		d.contactResumed()
		d.reopenClosed(&conv.Reopened{}, hadBot)
		d.seekReturn()
	}
	return nil
}

func (c *core) applyMessageDeleted(b *conv.MessageRef) {
	c.deleted = append(slices.Clip(c.deleted), b.Seq)
	if b.Unarrived && c.answerReplies > 0 { // a view does not count them
		c.answerReplies--
	}
	if b.WithSubject {
		c.subject = ""
	}
	c.maskSideSubjects(b)
	c.dropToolExcerpt(b.Seq)
	if b.Seq == c.bot.GetSummarySeq() {
		c.dropSummary()
	}
	for n, i := range c.invitations {
		if i.NoteSeq == b.Seq {
			c.invitations = slices.Clone(c.invitations)
			c.invitations[n] = proto.CloneOf(i)
			c.invitations[n].Note = ""
		}
	}
	if i := slices.Index(c.awaiting, b.At); i >= 0 && idOf(b.By) == c.contact {
		c.awaiting = slices.Delete(slices.Clone(c.awaiting), i, i+1)
		if c.unansweredSince == b.At { // else an older message waits that is not listed, or the ticket itself
			c.unansweredSince = 0
			if len(c.awaiting) > 0 {
				c.unansweredSince = c.awaiting[0]
			}
		}
	}
	if c.isLast(b) {
		c.last = lastMessage{by: c.last.by, deleted: true, exists: true}
		if len(c.awaiting) == 0 && c.unansweredSince == b.At { // the only one, from a release that does not list them
			c.unansweredSince = 0
		}
	}
}

// isLast reports whether a message is the one that lists show. Only an imported conversation has its seq. In the others, nobody writes
// twice in a millisecond.
func (c *core) isLast(b *conv.MessageRef) bool {
	if seq := c.imported.GetLastMessage(); seq != 0 {
		return c.last.exists && b.GetSeq() == seq
	}
	by := idOf(b.GetBy())
	mine := c.lastByCustomer == (by == c.contact) && (c.last.by.IsZero() || c.last.by == by)
	return c.last.exists && b.GetPub() > 0 && b.At == c.lastAt && mine
}

// IsGone reports whether a message is deleted or erased, alone or with its conversation.
func IsGone(v *conv.View, seq uint64) bool {
	return v.DeletedAt != 0 || slices.Contains(v.Deleted, seq)
}

// RefOf returns the reference to a message without its files, or nil if the event is not one. customer is the customer of the
// conversation.
func RefOf(e *event.Event, customer []byte) *conv.MessageRef {
	m, _ := e.Body.(*conv.Event)
	if m.GetPosted() == nil {
		return nil
	}
	by := e.By.ID.Bytes()
	if !e.By.IsStaff() && !e.By.IsAutomatic() {
		by = customer // the contact's effect delivers the first message
	}
	ref := &conv.MessageRef{Seq: e.Seq, Pub: e.Pub, At: e.At.UnixMilli(), By: by}
	side := m.GetPosted().Side
	if !side.GetIncoming() {
		ref.Side = side.GetId()
	}
	return ref
}
