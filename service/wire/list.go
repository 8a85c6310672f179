package wire

import (
	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/internal/zone"
)

// ListRow returns the row of a conversation in a list at a time in unix milliseconds.
func ListRow(r *listing.Row, c *centre.Config, now int64) protocol.ListRow {
	v := r.View
	s, times, customer := ScopeOf(centre.AgentReader, v, c), listing.TimesOf(v), conversation.Customer(v)
	row := protocol.ListRow{
		Conv: id.Format(id.Conversation, s.Conv), Number: v.Number, Status: Status(v.Status), Route: routes.of(v.Route), Contact: id.Format(id.Contact, id.FromBytes(customer.Contact)),
		Inbox: id.Format(id.Inbox, id.FromBytes(v.Inbox)), Queue: s.queue(v.Queue), Name: customer.Name, Email: customer.Email, Owner: s.agentOrNone(listing.Owner(v)),
		StartedAt: times.Started, ActiveAt: times.Active, QueuedAt: v.QueuedAt, EndedAt: v.EndedAt, UnansweredSince: times.Unanswered,
		Last: last(new(protocol.Line), v, c), Score: scores.at(v.Score), RatedAt: v.RatedAt, Comment: v.Comment, SnoozedUntil: v.SnoozedUntil, SnoozeEndedAt: v.SnoozeEndedAt, Priority: priorities.at(v.Rank.GetPriority()),
		Labels: Labels(v.Labels), Kind: kinds.at(v.Kind), Subject: v.Subject, DeletedAt: v.DeletedAt, MailNext: v.MailNext, MailFailedAt: v.MailFailedAt,
		MergedInto: id.Format(id.Conversation, id.FromBytes(v.MergedInto)), MergedIntoNumber: v.MergedIntoNumber,
	}
	reply, resolution := conversation.Clocks(v, c, zone.OrUTC)
	row.ReplyWarn, row.ReplyDue, row.ResolveDue, row.Policy = reply.Near, reply.Due, resolution.Due, policyName(v, c)
	row.Channel, row.Breached = channel.Name(v.Channel), r.Missed || listing.Overdue(reply.Due, now) || listing.Overdue(resolution.Due, now)
	if v.Messaging != nil {
		row.ChannelName = c.Integrations[id.FromBytes(v.Messaging.Customer.GetChannel())].GetName()
		row.Undelivered = len(conversation.UndeliveredReplies(v))
	}
	if v.Route == conv.Route_OFFERED {
		row.OfferedTo = s.agentOrNone(v.OfferedTo)
	}
	if v.Status == conv.Status_NEW {
		row.ReturnsTo = s.agentOrNone(v.LastAgent)
	}
	return row
}

// ListDetails returns the fields of a row that exports need.
func ListDetails(r *listing.Row) *protocol.ListDetails {
	details := &protocol.ListDetails{Topic: r.View.Topic, Attributes: Values(r.View.Attributes)}
	if d := r.Durations; d != nil {
		details.WaitingMS, details.AbandonedMS = d.Wait, d.Abandoned
		details.FirstResponseMS, details.HandlingMS = d.FirstResponse, d.Handling
		details.TicketReplyMS, details.TicketReplyBusinessMS = d.TicketReply, d.TicketReplyBusiness
	}
	return details
}

// Backlog returns the counts of a queue and an inbox.
func Backlog(b *listing.Backlog) protocol.Backlog {
	return protocol.Backlog{
		Queue: id.Format(id.Queue, id.FromBytes(b.Queue)), Inbox: id.Format(id.Inbox, id.FromBytes(b.Inbox)), Total: int(b.Total),
		Waiting: int(b.Waiting), OldestSince: b.OldestSince, Tickets: int(b.Tickets), Assigned: int(b.Assigned), Overdue: int(b.Overdue),
	}
}

// Hit returns a conversation that a search has found.
func Hit(h *listing.Hit, c *centre.Config) protocol.Hit {
	v := h.View
	s, marks := ScopeOf(centre.AgentReader, v, c), make([]int, len(h.Marks))
	for n, m := range h.Marks {
		marks[n] = int(m)
	}
	customer := conversation.Customer(v)
	return protocol.Hit{
		Conv: id.Format(id.Conversation, s.Conv), Number: v.Number, Seq: h.Seq, At: h.At, Note: h.Note, Snippet: h.Snippet, Marks: marks,
		Contact: id.Format(id.Contact, id.FromBytes(customer.Contact)), Name: customer.Name, Queue: s.queue(v.Queue), Status: Status(v.Status), Kind: kinds.at(v.Kind),
		Inbox: id.Format(id.Inbox, id.FromBytes(v.Inbox)), MergedInto: conversationID(v.MergedInto),
	}
}

// ChannelOf parses a channel.
func ChannelOf(word string) (conv.Channel, bool) {
	for n := range conv.Channel_name {
		if c := conv.Channel(n); word != "" && channel.Name(c) == word {
			return c, true
		}
	}
	return 0, false
}

// StatusOf parses a status.
func StatusOf(word string) (conv.Status, bool) {
	for n := range conv.Status_name {
		if s := conv.Status(n); s != conv.Status_STATUS_UNSET && Status(s) == word {
			return s, true
		}
	}
	return 0, false
}
