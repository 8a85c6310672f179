package conversation

import (
	"cmp"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// View returns the current state without messages. The host adds the id. The gateway decides who may see which field.
func (s *State) View() *conv.View {
	v := s.view()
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
	next := c.view()
	next.Id, next.Marks = v.Id, v.Marks
	return next
}

func (c *core) view() *conv.View {
	v := &conv.View{
		Number: c.number, Contact: c.contact.Bytes(), Inbox: c.inbox.Bytes(), Queue: c.queue.Bytes(),
		Style: c.style, Status: c.status, Route: c.route, Activity: c.activity, CloseReason: c.reason,
		Agent: c.owner.Bytes(), OfferedTo: c.offeredTo.Bytes(), R: c.r.Bytes(), OfferUntil: c.offerUntil, N: c.n,
		Name: c.name, Email: c.email, Verified: c.verified, Page: c.page, Language: c.language, Topic: c.topic, Kind: c.kind, Subject: c.subject, Links: c.links, Previous: c.previous.Bytes(),
		Seq: c.seq, Pub: c.pub, StartedAt: c.startedAt, AssignedAt: c.assignedAt, EndedAt: c.endedAt,
		UnansweredSince: c.unansweredSince, Answered: c.answered, Last: c.last, LastAt: c.lastAt, LastByCustomer: c.lastByCustomer,
		CustomerConnected: len(c.sessions) > 0, Survey: c.survey, Score: c.score, Comment: c.comment, RatedAt: c.ratedAt,
		Rank: c.rank, Messages: c.messages, LastAgent: c.lastAgent.Bytes(), ResolveAt: c.resolveAt, ReturnUntil: c.returnUntil, SnoozedUntil: c.snoozedUntil, Muted: c.muted,
		Labels: id.ListBytes(c.labels), Attributes: c.attributes, Deleted: c.deleted, Mentioned: id.ListBytes(c.mentioned), Invitations: c.invitations, Transfers: id.ListBytes(c.transfers), Record: c.record,
		EmailFailed: c.mail.failed, MailNext: c.mail.next, MailFailedAt: c.mail.failedAt, Awaiting: c.awaiting, ReopenedAt: c.reopenedAt,
		DeletedAt: c.deletedAt, ErasedAt: c.erasedAt, Channel: c.channel,
	}
	if c.reason == conv.CloseReason_BANNED { // no replies are sent
		v.MailNext, v.MailFailedAt = 0, 0
	}
	if Waits(v) {
		v.QueuedAt = c.waitsSince()
	}
	return v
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
func coreOf(v *conv.View) core {
	c := core{
		number: v.Number, contact: idOf(v.Contact), inbox: idOf(v.Inbox), queue: idOf(v.Queue),
		style: v.Style, status: v.Status, route: v.Route, activity: v.Activity, reason: v.CloseReason,
		owner: idOf(v.Agent), offeredTo: idOf(v.OfferedTo), r: idOf(v.R), offerUntil: v.OfferUntil, n: v.N,
		name: v.Name, email: v.Email, verified: v.Verified, page: v.Page, language: v.Language, topic: v.Topic, kind: v.Kind, subject: v.Subject, links: v.Links, previous: idOf(v.Previous),
		seq: v.Seq, pub: v.Pub, startedAt: v.StartedAt, assignedAt: v.AssignedAt, endedAt: v.EndedAt,
		unansweredSince: v.UnansweredSince, answered: v.Answered, last: v.Last, lastAt: v.LastAt, lastByCustomer: v.LastByCustomer,
		survey: v.Survey, score: v.Score, comment: v.Comment, ratedAt: v.RatedAt,
		rank: rankOf(v.Rank), messages: v.Messages, lastAgent: idOf(v.LastAgent), resolveAt: v.ResolveAt, returnUntil: v.ReturnUntil, snoozedUntil: v.SnoozedUntil, muted: v.Muted,
		labels: id.ListFromBytes(v.Labels), attributes: v.Attributes, deleted: v.Deleted, mentioned: id.ListFromBytes(v.Mentioned), invitations: v.Invitations, transfers: id.ListFromBytes(v.Transfers), record: v.Record,
		mail: mailLedger{failed: v.EmailFailed, next: v.MailNext, failedAt: v.MailFailedAt}, awaiting: v.Awaiting, reopenedAt: v.ReopenedAt,
		deletedAt: v.DeletedAt, erasedAt: v.ErasedAt, channel: v.Channel,
	}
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
