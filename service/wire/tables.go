package wire

import (
	"cmp"
	"slices"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/facts"
	"parley/engine/id"
	"parley/engine/report"
	"parley/gateway/protocol"
	"parley/internal/zone"
)

// TableCentre returns what the rows of the tables refer to, without its id, zone and time.
func TableCentre(c *centre.Config, personal bool) *protocol.TableCentre {
	out := &protocol.TableCentre{Names: map[string]string{}}
	for i, q := range c.Queues {
		if !i.OfLoadTest() {
			out.Names[id.Format(id.Queue, i)] = q.Name
		}
	}
	for i, inbox := range c.Inboxes {
		if !i.OfLoadTest() {
			out.Names[id.Format(id.Inbox, i)] = inbox.Name
		}
	}
	for i, l := range c.Labels {
		if !i.OfLoadTest() {
			out.Names[id.Format(id.Label, i)] = l.Name
		}
	}
	for _, a := range c.Attributes {
		if inTables(a, personal) {
			column := protocol.TableAttribute{Key: a.Key, Type: protocol.Word(a.Type.String())}
			out.Attributes = append(out.Attributes, column)
		}
	}
	for i, a := range c.Agents {
		if i.OfLoadTest() {
			continue
		}
		row := protocol.TableAgent{ID: id.Format(id.Agent, i), Name: a.Name, Deactivated: a.Deactivated}
		if personal {
			row.Login = a.Login
		}
		for _, team := range c.TeamsOf(i) {
			row.Teams = append(row.Teams, team.Name)
		}
		slices.Sort(row.Teams)
		out.Agents = append(out.Agents, row)
	}
	slices.SortFunc(out.Attributes, func(a, b protocol.TableAttribute) int { return cmp.Compare(a.Key, b.Key) })
	slices.SortFunc(out.Agents, func(a, b protocol.TableAgent) int { return cmp.Compare(a.ID, b.ID) })
	return out
}

// inTables reports whether an attribute, which may be nil, has a column. Texts and links can contain names and
// addresses.
func inTables(a *centre.Attribute, personal bool) bool {
	freeText := a.GetType() == centre.AttributeType_TEXT || a.GetType() == centre.AttributeType_LINK
	return a.GetSubject() == centre.Subject_CONVERSATION && (personal || !freeText)
}

// TableConversation returns the row of a conversation. Only with personal does it have name, address and free text.
func TableConversation(
	f *facts.Conversation, c *centre.Config, t report.Thresholds, personal bool,
) protocol.TableConversation {
	v := f.View
	row := protocol.TableConversation{
		ID: id.Format(id.Conversation, id.FromBytes(v.Id)), Number: v.Number,
		StartedAt: v.StartedAt, EndedAt: v.EndedAt,
		Kind: kinds.at(v.Kind), Channel: channel.Name(v.Channel), Status: statuses.of(v.Status),
		Priority: cmp.Or(priorities.at(v.Rank.GetPriority()), "normal"), Topic: v.Topic, Language: v.Language,
		Inbox: id.Format(id.Inbox, id.FromBytes(v.Inbox)), Queue: id.Format(id.Queue, id.FromBytes(v.Queue)),
		Agent: id.Format(id.Agent, id.FromBytes(v.LastAgent)), Deleted: v.DeletedAt != 0, Erased: v.ErasedAt != 0,
		MergedInto: id.Format(id.Conversation, id.FromBytes(v.MergedInto)),
	}
	if !row.Erased {
		row.Contact = id.Format(id.Contact, id.FromBytes(v.Contact))
	}
	personal = personal && !row.Deleted
	if personal {
		row.Name, row.Email = v.Name, v.Email
	}
	for _, label := range v.Labels {
		row.Labels = append(row.Labels, id.Format(id.Label, id.FromBytes(label)))
	}
	hidden := func(value *centre.Value) bool { return !inTables(c.Attribute(value.Key), personal) }
	row.Attributes = Values(slices.DeleteFunc(slices.Clone(v.Attributes), hidden))
	for _, m := range f.Measurements {
		addToConversation(&row, m, t)
		addWork(&row.Work, m, m.Value)
		if m.Kind == report.Kind_TICKET_REPLIED {
			row.TicketReplyAt, row.TicketReplyMS = m.At, m.Value
			row.TicketReplyBusinessMS = m.InBusinessHours(c, zone.OrUTC)
		}
	}
	row.Parts = tableParts(f.Measurements)
	return row
}

// addToConversation adds a measurement to the figures that parts do not have.
func addToConversation(row *protocol.TableConversation, m *report.Measurement, t report.Thresholds) {
	queue := id.FromBytes(m.Queue)
	switch m.Kind {
	case report.Kind_STARTED:
		row.FirstQueue = id.Format(id.Queue, queue)
	case report.Kind_ANSWERED:
		row.WaitQueue, row.AnsweredAt, row.WaitMS = id.Format(id.Queue, queue), m.At, m.Value
		row.AnsweredInTime = m.Value <= t.At(queue, max(m.At, m.ImportedAt))
	case report.Kind_ABANDONED:
		row.WaitQueue = id.Format(id.Queue, queue)
		row.Abandons++
		row.AbandonedMS += m.Value
	case report.Kind_RESPONDED:
		if row.FirstReplyAt == 0 {
			row.FirstReplyAt, row.FirstReplyMS = m.At, m.Value
		}
	case report.Kind_ENDED:
		row.ResolutionMS += m.Value
		row.Messages += m.Messages
	case report.Kind_REOPENED:
		row.Reopens++
	case report.Kind_FIRST_REPLY_TARGET, report.Kind_NEXT_REPLY_TARGET, report.Kind_RESOLUTION_TARGET:
		if len(m.Policy) > 0 {
			row.TargetsMet += m.Value
			row.TargetsMissed += 1 - m.Value
		}
	case report.Kind_BOT_RESOLVED:
		row.BotResolutions++
	case report.Kind_BOT_HANDED_OVER:
		row.BotHandovers++
	case report.Kind_BOT_RATED:
		row.RatedAt, row.BotRating = m.At, scores.at(int32(m.Value))
	case report.Kind_RATED:
		row.RatedAt = m.At
	case report.Kind_RATING_ASKED:
		row.RatingAskedAt = m.At
	}
}

// addWork adds a measurement. response is the time that counts if it is one of a first response.
func addWork(w *protocol.TableWork, m *report.Measurement, response int64) {
	switch m.Kind {
	case report.Kind_HELD:
		w.Assignments++
		w.HandleMS += m.Value
	case report.Kind_RESPONDED:
		w.Responses++
		w.ResponseMS += response
	case report.Kind_TRANSFERRED:
		w.Transfers++
	case report.Kind_ENDED:
		w.Resolutions++
	case report.Kind_RATED:
		w.Rating = scores.at(int32(m.Value))
	}
}

// tableParts divides measurements among the agents for whom the reports count them.
func tableParts(measured []*report.Measurement) (parts []protocol.TablePart) {
	// add adds to the agent's part in the queue of the measurement, or with anyQueue to the agent's last part.
	add := func(agent []byte, m *report.Measurement, anyQueue bool) {
		if len(agent) == 0 {
			return
		}
		key := protocol.TablePart{
			Agent: id.Format(id.Agent, id.FromBytes(agent)), Queue: id.Format(id.Queue, id.FromBytes(m.Queue)),
		}
		n := len(parts) - 1
		for n >= 0 && !(parts[n].Agent == key.Agent && (anyQueue || parts[n].Queue == key.Queue)) {
			n--
		}
		if n < 0 {
			n = len(parts)
			parts = append(parts, key)
		}
		p := &parts[n]
		addWork(&p.Work, m, m.Own)
		if m.Kind == report.Kind_HELD {
			p.AssignedAt, p.ReleasedAt = cmp.Or(p.AssignedAt, m.At-m.Value), m.At
		}
	}
	for _, m := range measured {
		switch m.Kind {
		case report.Kind_HELD, report.Kind_RESPONDED, report.Kind_TRANSFERRED:
			add(m.Agent, m, false)
		case report.Kind_ENDED:
			add(m.Agent, m, true)
		case report.Kind_RATED:
			for _, agent := range m.Wrote {
				add(agent, m, true)
			}
			if len(m.Wrote) == 0 {
				add(m.Agent, m, true)
			}
		}
	}
	return parts
}
