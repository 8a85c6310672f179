// Package report defines the figures of the reports: what an event of a conversation adds to them, and how they are counted.
// docs/reference/reports.md describes each of them for people.
package report

import "slices"

// Metric is a figure.
type Metric struct {
	Name    string
	Unit    Unit
	Means   string // its definition, as in docs/reference/reports.md
	NoAgent bool   // it happens before an agent has the conversation, so there is none to group by
	counts  Kind
	good    int64  // only values from this one on are counted; 0 = all
	within  bool   // only values up to the threshold of the service level are counted
	policy  bool   // only measurements with an SLA policy are counted, of all kinds in of
	of      []Kind // what the count is compared with; none: nothing

	noTarget       bool // a value below good misses no target
	inQueueOfInbox bool // its measurements have their inbox in place of a queue
}

// Unit is how a figure is shown.
type Unit uint8

// The units.
const (
	Count    Unit = iota // a number of conversations or events
	Duration             // mean, median and 90th percentile of a time
	Share                // a count as a share of another one
	Messages             // mean, median and 90th percentile of a number of messages
)

// Metrics are all figures that are counted from measurements, in the order of the documentation.
var Metrics = []*Metric{
	{Name: "volume", Unit: Count, counts: Kind_STARTED, NoAgent: true,
		Means: "conversations that began, chats and tickets. A queue also counts those that came to it from another queue, each once, so the queues can add up to more than the total"},
	{Name: "waiting", Unit: Duration, counts: Kind_ANSWERED,
		Means: "how long customers of chats waited for their first agent. A chat counts once, when it gets that agent, in the queue in which it waited"},
	{Name: "service_level", Unit: Share, counts: Kind_ANSWERED, within: true, of: []Kind{Kind_ANSWERED, Kind_ABANDONED},
		Means: "chats that got their first agent within the threshold, as a share of all that got one or were abandoned. A wait of exactly the threshold is in time. The threshold is the one that the queue had when the wait ended, unless the report names another"},
	{Name: "abandoned", Unit: Share, counts: Kind_ABANDONED, of: []Kind{Kind_ANSWERED, Kind_ABANDONED},
		Means: "chats that ended before an agent had them, as a share of these and those that got an agent"},
	{Name: "first_response", Unit: Duration, counts: Kind_RESPONDED,
		Means: "how long customers of chats waited for the first message of an agent, since the chat began to wait in a queue or the customer reopened it. Notes and bots do not count. For one agent, the time before the assignment does not count either"},
	TicketFirstReply,
	{Name: "handling", Unit: Duration, counts: Kind_HELD,
		Means: "how long an agent had a conversation, until it ended, was parked, was transferred or went back to the queue. Each time counts by itself"},
	{Name: "resolution", Unit: Duration, counts: Kind_ENDED,
		Means: "time from the start of a conversation, or its last reopening, to its end. Conversations that no agent had do not count, nor does the time with a bot"},
	{Name: "messages", Unit: Messages, counts: Kind_ENDED,
		Means: "messages of the customer and the agents from the start of a conversation to its end, and again if it is reopened. Notes do not count, nor do conversations that no agent had"},
	{Name: "reopened", Unit: Share, counts: Kind_REOPENED, of: []Kind{Kind_ENDED},
		Means: "conversations that were reopened after their end, compared with those that ended in the same time"},
	{Name: "transfers", Unit: Count, counts: Kind_TRANSFERRED,
		Means: "how often conversations were passed on to another queue or directly to another agent. By agent: who had the conversation before"},
	{Name: "overflow_out", Unit: Count, counts: Kind_OVERFLOWED_OUT, NoAgent: true,
		Means: "conversations that left a queue by its overflow"},
	{Name: "overflow_in", Unit: Count, counts: Kind_OVERFLOWED_IN, NoAgent: true,
		Means: "conversations that came into a queue by the overflow of another one"},
	{Name: "satisfaction", Unit: Share, counts: Kind_RATED, good: 3, of: []Kind{Kind_RATED},
		Means: "good ratings as a share of all. A conversation counts once, with its last score, at the time of the first"},
	RatingResponse,
	Merged,
	{Name: "deflected", Unit: Share, counts: Kind_SOLVED, of: []Kind{Kind_SOLVED, Kind_STARTED}, NoAgent: true,
		Means: "questions that a suggested article has solved, as a share of these and all conversations that began. A question counts in the queue of its inbox"},
	{Name: "program_replies", Unit: Count, counts: Kind_PROGRAM_REPLIED,
		Means: "messages that programs sent to customers with an API key. They count for no agent. By agent: the program that sent them"},
	{Name: "bot_resolved", Unit: Share, counts: Kind_BOT_RESOLVED, of: []Kind{Kind_BOT_RESOLVED, Kind_BOT_HANDED_OVER},
		Means: "conversations that ended with a bot, as a share of these and the handovers. One that is reopened counts again. By reason: the bot resolved it, the customer ended it, or the customer did not answer. By agent: the bot"},
	{Name: "bot_handovers", Unit: Count, counts: Kind_BOT_HANDED_OVER,
		Means: "how often conversations went from a bot to a queue or an agent. By reason: who asked for it, or what was wrong with the bot. By agent: the bot"},
	{Name: "bot_satisfaction", Unit: Share, counts: Kind_BOT_RATED, good: 3, of: []Kind{Kind_BOT_RATED},
		Means: "good ratings as a share of all, of conversations that ended with a bot and in which no agent wrote. They count in no other metric. By agent: the bot"},
	ToolCalls,
	ToolFailures,
	ToolRejections,
	ToolCancellations,
	{Name: "first_reply_target", Unit: Share, counts: Kind_FIRST_REPLY_TARGET, good: 1, of: []Kind{Kind_FIRST_REPLY_TARGET},
		Means: "first replies within their target, as a share of these and the targets that were missed. It is measured while the centre has an SLA policy"},
	{Name: "next_reply_target", Unit: Share, counts: Kind_NEXT_REPLY_TARGET, good: 1, of: []Kind{Kind_NEXT_REPLY_TARGET},
		Means: "further replies within their target, as a share of these and the targets that were missed. It is measured while the centre has an SLA policy"},
	{Name: "resolution_target", Unit: Share, counts: Kind_RESOLUTION_TARGET, good: 1, of: []Kind{Kind_RESOLUTION_TARGET},
		Means: "resolutions within their target, as a share of these and the targets that were missed. It is measured while the centre has an SLA policy"},
	{Name: "sla_attainment", Unit: Share, counts: Kind_FIRST_REPLY_TARGET, good: 1, policy: true, of: []Kind{Kind_FIRST_REPLY_TARGET, Kind_NEXT_REPLY_TARGET, Kind_RESOLUTION_TARGET},
		Means: "targets that were met, as a share of these and the breached ones, in conversations with an SLA policy. Each first reply, next reply and resolution counts by itself, when it is met or breached"},
	{Name: "rule_runs", Unit: Count, counts: Kind_RULE_ACTED,
		Means: "how often rules have acted. By agent: the rule"},
	RepeatContacts,
}

// ProactiveShown is how often proactive messages were shown; by agent: the rule. It is in the list of rules, and is no report of its own.
var ProactiveShown = &Metric{Name: "proactive_shown", Unit: Count, counts: Kind_PROACTIVE_SHOWN}

// RuleSkips is how often rules were skipped; by agent: the rule. It too is only in the list of rules.
var RuleSkips = &Metric{Name: "rule_skips", Unit: Count, counts: Kind_RULE_SKIPPED}

// Find returns a figure by its name, or nil if there is none.
func Find(name string) *Metric {
	if i := slices.IndexFunc(Metrics, func(m *Metric) bool { return m.Name == name }); i >= 0 {
		return Metrics[i]
	}
	for _, m := range []*Metric{Occupancy, ProactiveShown, RuleSkips, Demand, Served} {
		if m.Name == name {
			return m
		}
	}
	return nil
}

// Groups reports whether the figure can be grouped so. A question that an article has solved has a time and a queue only.
func (m *Metric) Groups(by By) bool {
	if m == Occupancy {
		return by == By_NOTHING || by == By_QUEUE || by == By_AGENT || by == By_TEAM || by == By_HOUR
	}
	if by == By_REASON {
		return reasons[m.counts] != nil && m != ToolFailures // ToolCalls has its reasons
	}
	if by == By_TOOL {
		return m.counts.isOfTool()
	}
	if m.counts == Kind_SOLVED {
		return by == By_NOTHING || by == By_QUEUE || by == By_HOUR
	}
	if m.counts == Kind_CONTACTED {
		return by == By_NOTHING || by == By_QUEUE || by == By_HOUR || by == By_INBOX
	}
	return !m.NoAgent || by != By_AGENT && by != By_TEAM
}

// HasValues reports whether the figure is a distribution of durations or lengths.
func (m *Metric) HasValues() bool { return m.Unit == Duration || m.Unit == Messages }

// HasThreshold reports whether the figure is the service level.
func (m *Metric) HasThreshold() bool { return m.within }

// Since returns the cluster version from which on all nodes understand the query.
func (x *Query) Since() uint32 {
	metric := Find(x.Metric)
	if metric == TicketFirstReply {
		return ticketsSince
	}
	isNew := slices.Contains([]*Metric{RepeatContacts, RatingResponse, Merged}, metric) ||
		metric.counts.isOfTool()
	if x.By == By_ATTRIBUTE || len(x.Attributes) > 0 || isNew {
		return ColumnsSince
	}
	if len(x.Inbox) > 0 || x.By >= By_INBOX || metric.policy || metric.counts == Kind_DEMANDED {
		return 5
	}
	return 0
}

// isCounted reports whether a measurement of a kind can add to the count of the figure, and not only to what that is compared with.
func (m *Metric) isCounted(k Kind) bool { return k == m.counts || k == Kind_ENTERED || m.policy }

// HasTarget reports whether the figure is the share of conversations that meet a target, which the others miss.
func (m *Metric) HasTarget() bool { return m.within || m.good > 0 && !m.noTarget }

// Kinds returns the measurements that the figure needs.
func (m *Metric) Kinds() []Kind {
	if m == Occupancy || slices.Contains(m.of, m.counts) {
		return m.of
	}
	if m.counts == Kind_STARTED {
		return []Kind{Kind_STARTED, Kind_ENTERED}
	}
	return append([]Kind{m.counts}, m.of...)
}
