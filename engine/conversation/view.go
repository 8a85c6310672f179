package conversation

import (
	"cmp"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// View returns the current state without messages. The host adds the id. The gateway decides who may see which field.
func (s *State) View() *conv.View {
	v := s.view(nil)
	v.Marks = s.marksMessage()
	return v
}

// ApplyTo returns the view after an event, computed with the rules of the conversation itself. Subscribers read a view once and
// then apply each later event to it. v is not changed; nil stands for a conversation before its first event. An event that v already
// includes changes nothing. The id and the marks, which events do not determine, are those of v.
func ApplyTo(v *conv.View, e *event.Event) *conv.View {
	if v == nil {
		v = &conv.View{}
	}
	if e.Seq <= v.Seq {
		return v
	}
	c := coreOf(v)
	c.apply(e)
	if m, _ := e.Body.(*conv.Event); m.GetCustomerDisconnected().GetGraceUntil() > 0 {
		c.sessions = nil // the last one has ended; a view does not contain their ids
	}
	next := c.view(v)
	next.Id, next.Marks = v.Id, v.Marks
	return next
}

// view returns the fields that conv.View shares with conv.State, and those that are derived from the state. It shares the identifiers
// of an earlier view, which may be nil.
func (c *core) view(earlier *conv.View) *conv.View {
	v := c.toView(earlier)
	v.CustomerConnected = len(c.sessions) > 0
	v.EmailFailed, v.MailNext, v.MailFailedAt = c.mail.failed, c.mail.next, c.mail.failedAt
	v.UnsentMail = c.mail.unsent
	if c.reason == conv.CloseReason_BANNED { // no replies are sent
		v.MailNext, v.MailFailedAt = 0, 0
	}
	if Waits(v) {
		v.QueuedAt = c.waitsSince()
	}
	return v
}

// sharedID returns the bytes of an identifier: those of an earlier view if they are the same, which saves an allocation.
func sharedID(i id.ID, earlier []byte) []byte {
	if id.FromBytes(earlier) == i {
		return earlier
	}
	return i.Bytes()
}

// waitsSince returns since when the customer has waited for an agent. A customer who was served in between has waited since the
// first message without an answer, or since the last message if all are answered. The rank keeps the age, which determines the
// order in the queue.
func (c *core) waitsSince() int64 {
	if c.assignedAt == 0 {
		return c.rank.SinceMs
	}
	return max(c.rank.SinceMs, cmp.Or(c.unansweredSince, c.lastAt))
}

// unnamed stands for the sessions of a connected customer, because a view contains only whether there are any.
var unnamed = []id.ID{{0xff}}

// coreOf returns the part of a state that is in a view. Attempts, searches and deadlines are not.
func coreOf(v *conv.View) (c core) {
	c.fromView(v)
	c.mail = mailLedger{failed: v.EmailFailed, next: v.MailNext, failedAt: v.MailFailedAt, unsent: v.UnsentMail}
	if v.CustomerConnected {
		c.sessions = unnamed
	}
	return c
}

// Waits reports whether a conversation is in its queue, with or without an open offer.
func Waits(v *conv.View) bool {
	return v.GetRoute() == conv.Route_QUEUED || v.GetRoute() == conv.Route_OFFERED
}

// Parked reports whether a conversation is pending, on hold or snoozed: it is still assigned, and uses nobody's capacity.
func Parked(v *conv.View) bool { return isParked(v.GetStatus()) }

// PublicStatus is the status that customers see. They are not told that a conversation is parked: to them it is open, or new if no agent
// has had it.
func PublicStatus(v *conv.View) conv.Status {
	switch {
	case Parked(v) && v.GetAssignedAt() == 0:
		return conv.Status_NEW
	case Parked(v):
		return conv.Status_OPEN
	}
	return v.GetStatus()
}

// Internal reports whether a conversation is a ticket that an agent has created and that has only notes (F32). It does not exist for its
// customer until somebody writes to them in it.
func Internal(v *conv.View) bool { return v.GetKind() == conv.Kind_KIND_TICKET && v.GetMessages() == 0 }

func (c *core) internal() bool { return c.ticket() && c.messages == 0 }

// Ended reports whether a conversation is resolved or closed.
func Ended(v *conv.View) bool {
	return v.GetStatus() == conv.Status_RESOLVED || v.GetStatus() == conv.Status_CLOSED
}

// Participant returns the agent who becomes a participant with an event, by getting the conversation, by joining or by writing in it. An offer
// is not enough. It returns zero for all other events.
func Participant(e *event.Event) id.ID {
	body, _ := e.Body.(*conv.Event)
	switch b := body.GetBody().(type) {
	case *conv.Event_Assigned:
		return idOf(b.Assigned.Agent)
	case *conv.Event_Joined:
		return idOf(b.Joined.Agent)
	case *conv.Event_Posted:
		if e.By.IsAgent() {
			return e.By.ID
		}
	}
	return id.ID{}
}
