package tables

import (
	"slices"
	"time"

	"parley/gateway/protocol"
)

// The tables, each of which has a folder.
const (
	conversationsTable = "conversations"
	partsTable         = "parts"
	statesTable        = "states"
	agentsTable        = "agents"
)

type (
	conversation = protocol.TableConversation
	state        = protocol.TableState
	agent        = protocol.TableAgent
	work         = protocol.TableWork
)

// part is a row of the table parts.
type part struct {
	protocol.TablePart
	of *conversation
}

// conversationTable is a table whose rows belong to conversations. Its first column is their id.
type conversationTable struct {
	name    string
	columns []column
	rows    func(*conversation) []row
}

func conversationsOf(centre *protocol.TableCentre, personal bool, zone *time.Location) conversationTable {
	fields := slices.Concat(
		describingFields(zone), waitFields, workFields(func(c *conversation) *work { return &c.Work }), outcomeFields,
	)
	if personal {
		fields = append(fields,
			newField("customer_name", text, func(c *conversation) any { return unlessZero(c.Name) }),
			newField("customer_email", text, func(c *conversation) any { return unlessZero(c.Email) }),
		)
	}
	for _, a := range centre.Attributes {
		fields = append(fields, attributeField(a))
	}
	return conversationTable{conversationsTable, columnsOf(fields), func(c *conversation) []row {
		return []row{rowOf(fields, c)}
	}}
}

func describingFields(zone *time.Location) []field[conversation] {
	return []field[conversation]{
		newField("conversation_id", text, func(c *conversation) any { return c.ID }),
		newField("number", integer, func(c *conversation) any { return int64(c.Number) }),
		newField("day", date, func(c *conversation) any { return parseDate(dayOf(c.StartedAt, zone)) }),
		newField("hour", integer, func(c *conversation) any {
			return int64(time.UnixMilli(c.StartedAt).In(zone).Hour())
		}),
		newField("started_at", timestamp, func(c *conversation) any { return c.StartedAt }),
		newField("ended_at", timestamp, func(c *conversation) any { return unlessZero(c.EndedAt) }),
		newField("kind", text, func(c *conversation) any { return unlessZero(c.Kind) }),
		newField("channel", text, func(c *conversation) any { return unlessZero(c.Channel) }),
		newField("status", text, func(c *conversation) any { return unlessZero(c.Status) }),
		newField("priority", text, func(c *conversation) any { return unlessZero(c.Priority) }),
		newField("topic", text, func(c *conversation) any { return unlessZero(c.Topic) }),
		newField("language", text, func(c *conversation) any { return unlessZero(c.Language) }),
		newField("inbox_id", text, func(c *conversation) any { return unlessZero(c.Inbox) }),
		nameField[conversation]("inbox", text),
		newField("queue_id", text, func(c *conversation) any { return unlessZero(c.Queue) }),
		nameField[conversation]("queue", text),
		newField("first_queue_id", text, func(c *conversation) any { return unlessZero(c.FirstQueue) }),
		nameField[conversation]("first_queue", text),
		newField("agent_id", text, func(c *conversation) any { return unlessZero(c.Agent) }),
		newField("customer_id", text, func(c *conversation) any { return unlessZero(c.Contact) }),
		newField("label_ids", list, func(c *conversation) any { return c.Labels }),
		nameField[conversation]("labels", list),
		newField("deleted", boolean, func(c *conversation) any { return c.Deleted }),
		newField("erased", boolean, func(c *conversation) any { return c.Erased }),
	}
}

var waitFields = []field[conversation]{
	newField("wait_queue_id", text, func(c *conversation) any { return unlessZero(c.WaitQueue) }),
	nameField[conversation]("wait_queue", text),
	newField("answered_at", timestamp, func(c *conversation) any { return unlessZero(c.AnsweredAt) }),
	newField("wait_ms", integer, func(c *conversation) any { return when(c.AnsweredAt != 0, c.WaitMS) }),
	newField("answered_in_time", boolean, func(c *conversation) any {
		return when(c.AnsweredAt != 0, c.AnsweredInTime)
	}),
	newField("abandons", integer, func(c *conversation) any { return c.Abandons }),
	newField("abandoned_ms", integer, func(c *conversation) any { return when(c.Abandons > 0, c.AbandonedMS) }),
	newField("first_reply_at", timestamp, func(c *conversation) any { return unlessZero(c.FirstReplyAt) }),
	newField("first_reply_ms", integer, func(c *conversation) any { return when(c.FirstReplyAt != 0, c.FirstReplyMS) }),
}

// workFields are the columns that conversations and parts have in common.
func workFields[T any](of func(*T) *work) []field[T] {
	return []field[T]{
		newField("responses", integer, func(t *T) any { return of(t).Responses }),
		newField("response_ms", integer, func(t *T) any { return when(of(t).Responses > 0, of(t).ResponseMS) }),
		newField("assignments", integer, func(t *T) any { return of(t).Assignments }),
		newField("handle_ms", integer, func(t *T) any { return when(of(t).Assignments > 0, of(t).HandleMS) }),
		newField("transfers", integer, func(t *T) any { return of(t).Transfers }),
		newField("resolutions", integer, func(t *T) any { return of(t).Resolutions }),
		newField("rating", text, func(t *T) any { return unlessZero(of(t).Rating) }),
	}
}

var outcomeFields = []field[conversation]{
	newField("rated_at", timestamp, func(c *conversation) any { return unlessZero(c.RatedAt) }),
	newField("resolution_ms", integer, func(c *conversation) any {
		return when(c.Work.Resolutions > 0, c.ResolutionMS)
	}),
	newField("messages", integer, func(c *conversation) any { return when(c.Work.Resolutions > 0, c.Messages) }),
	newField("reopens", integer, func(c *conversation) any { return c.Reopens }),
	newField("targets_met", integer, func(c *conversation) any { return c.TargetsMet }),
	newField("targets_missed", integer, func(c *conversation) any { return c.TargetsMissed }),
	newField("bot_resolutions", integer, func(c *conversation) any { return c.BotResolutions }),
	newField("bot_handovers", integer, func(c *conversation) any { return c.BotHandovers }),
	newField("bot_rating", text, func(c *conversation) any { return unlessZero(c.BotRating) }),
	newField("rating_asked_at", timestamp, func(c *conversation) any { return unlessZero(c.RatingAskedAt) }),
	newField("merged_into", text, func(c *conversation) any { return unlessZero(c.MergedInto) }),
	newField("ticket_reply_at", timestamp, func(c *conversation) any { return unlessZero(c.TicketReplyAt) }),
	newField("ticket_reply_ms", integer, func(c *conversation) any {
		return when(c.TicketReplyAt != 0, c.TicketReplyMS)
	}),
	newField("ticket_reply_business_ms", integer, func(c *conversation) any {
		return when(c.TicketReplyAt != 0, c.TicketReplyBusinessMS)
	}),
}

func attributeField(a protocol.TableAttribute) field[conversation] {
	name := "attribute_" + a.Key
	textOf := func(c *conversation) string {
		value, _ := c.Attributes[a.Key].(string)
		return value
	}
	switch a.Type {
	case "number":
		return newField(name, number, func(c *conversation) any {
			value, set := c.Attributes[a.Key].(float64)
			return when(set, value)
		})
	case "checkbox":
		return newField(name, boolean, func(c *conversation) any {
			value, set := c.Attributes[a.Key].(bool)
			return when(set, value)
		})
	case "date":
		return newField(name, date, func(c *conversation) any { return parseDate(textOf(c)) })
	}
	return newField(name, text, func(c *conversation) any { return unlessZero(textOf(c)) })
}

func partsOf(zone *time.Location) conversationTable {
	fields := slices.Concat([]field[part]{
		newField("conversation_id", text, func(p *part) any { return p.of.ID }),
		newField("day", date, func(p *part) any { return parseDate(dayOf(p.of.StartedAt, zone)) }),
		newField("agent_id", text, func(p *part) any { return p.Agent }),
		newField("queue_id", text, func(p *part) any { return unlessZero(p.Queue) }),
		nameField[part]("queue", text),
		newField("assigned_at", timestamp, func(p *part) any { return unlessZero(p.AssignedAt) }),
		newField("released_at", timestamp, func(p *part) any { return unlessZero(p.ReleasedAt) }),
	}, workFields(func(p *part) *work { return &p.Work }))
	return conversationTable{partsTable, columnsOf(fields), func(c *conversation) (all []row) {
		for _, p := range c.Parts {
			all = append(all, rowOf(fields, &part{p, c}))
		}
		return all
	}}
}

func stateFields(zone *time.Location) []field[state] {
	return []field[state]{
		newField("agent_id", text, func(s *state) any { return s.Agent }),
		newField("day", date, func(s *state) any { return parseDate(dayOf(s.From, zone)) }),
		newField("state", text, func(s *state) any { return s.State }),
		newField("reason", text, func(s *state) any { return unlessZero(s.Reason) }),
		newField("started_at", timestamp, func(s *state) any { return s.From }),
		newField("ended_at", timestamp, func(s *state) any { return s.Until }),
		newField("duration_ms", integer, func(s *state) any { return s.Until - s.From }),
	}
}

func agentFields(personal bool) []field[agent] {
	fields := []field[agent]{
		newField("agent_id", text, func(a *agent) any { return a.ID }),
		newField("name", text, func(a *agent) any { return unlessZero(a.Name) }),
		newField("teams", list, func(a *agent) any { return a.Teams }),
		newField("deactivated", boolean, func(a *agent) any { return a.Deactivated }),
	}
	if personal {
		fields = append(fields, newField("login", text, func(a *agent) any { return unlessZero(a.Login) }))
	}
	return fields
}
