package report

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"sort"
	"time"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/id"
)

// CloneFor returns the same query for other shards.
func (x *Query) CloneFor(shards []uint32) *Query {
	return &Query{Metric: x.Metric, By: x.By, Bounds: x.Bounds, Queue: x.Queue, Agent: x.Agent, Team: x.Team, Within: x.Within, Viewer: x.Viewer, Hours: x.Hours, Shards: shards, Key: x.Key, Conversations: x.Conversations,
		Short: x.Short, BusinessHours: x.BusinessHours, Missed: x.Missed, After: x.After,
		Inbox: x.Inbox, Entered: x.Entered, PastThresholds: x.PastThresholds, ExtraBits: x.ExtraBits,
		Attribute: x.Attribute, Attributes: x.Attributes, MaxRows: x.MaxRows, Packed: x.Packed,
		Keys: x.Keys, CountsOnly: x.CountsOnly}
}

// Scope is what counts measurements beside the query. Sees may be nil: then all queues are counted.
type Scope struct {
	Config *centre.Config
	Sees   func(queue id.ID) bool
	// Zone finds a time zone by its name. It is called only for reports in business hours.
	Zone func(name string) *time.Location
	// Tags returns the present tags of a conversation. Add calls it if the query needs them.
	Tags func(conversation id.ID) Tags
}

// Table counts measurements.
type Table struct {
	query   *Query
	metric  *Metric
	kinds   []Kind // of the metric
	scope   Scope
	sees    map[id.ID]bool
	members map[id.ID]bool // of the query's team
	hours   map[id.ID]centre.Hours
	rows    map[rowKey]*row
	found   []*Counted

	thresholds Thresholds
	extraBits  uint32 // precision of the histograms
	counter    bucketCounter
	buckets    int // in all histograms
	pending    int // values of all rows that are not in their histograms yet
}

type rowKey struct {
	from int64
	key  string
}

type row struct {
	Row
	histogram []bucket // ascending
	pending   []int64  // values that are not in the histogram yet
}

// NewTable returns an empty table for a query with a known metric.
func NewTable(q *Query, s Scope) *Table {
	t := &Table{query: q, metric: Find(q.Metric), kinds: Find(q.Metric).Kinds(), scope: s, sees: map[id.ID]bool{}, hours: map[id.ID]centre.Hours{}, rows: map[rowKey]*row{},
		thresholds: NewThresholds(s.Config, q.PastThresholds), extraBits: min(q.ExtraBits, MaxExtraBits)}
	if len(q.Team) > 0 {
		t.members = map[id.ID]bool{}
		for _, agent := range s.Config.Teams[id.FromBytes(q.Team)].GetMembers() {
			t.members[id.FromBytes(agent)] = true
		}
	}
	return t
}

// Add counts a measurement if it belongs to the report. The recount uses it, and so checks Scanner.
func (t *Table) Add(conversation id.ID, m *Measurement) {
	if t.metric.inQueueOfInbox {
		queue := t.queueOfInbox(id.FromBytes(m.Queue))
		m = &Measurement{Kind: m.Kind, At: m.At, Value: m.Value, Inbox: m.Inbox, Queue: queue.Bytes()}
	}
	n, in := interval(t.query.Bounds, m.At)
	if !in || !t.includes(m) {
		return
	}
	var tags Tags
	if t.query.needsTags() {
		tags = t.scope.Tags(conversation)
	}
	if !tags.pass(t.query.Attributes) {
		return
	}
	agents := make([]id.ID, 0, 4)
	for _, a := range m.agents() {
		agent := id.FromBytes(a)
		if t.countsFor(agent, t.seen(id.FromBytes(m.Queue))) {
			agents = append(agents, agent)
		}
	}
	if len(agents) == 0 {
		return
	}
	from := t.query.Bounds[n]
	switch t.query.By {
	case By_HOUR:
		t.count(conversation, t.query.Bounds[0], hourKey(t.query.Hours[n]), m)
		return
	case By_AGENT:
		for _, agent := range agents {
			t.count(conversation, from, agentKey(m.Kind, agent), m)
		}
		return
	case By_TEAM:
		for _, key := range t.teamKeys(agents...) {
			t.count(conversation, from, key, m)
		}
		return
	case By_REASON: // each reason is compared with all
		for value, reason := range reasons[t.metric.counts] {
			if m.Kind == t.metric.counts && m.Value == value {
				t.count(conversation, from, reason, m)
			} else if t.metric.of != nil && t.query.wants(reason) {
				t.row(from, reason).Of++
			}
		}
		return
	case By_LABEL, By_ATTRIBUTE:
		for _, key := range tags.keys(t.query) {
			t.count(conversation, from, key, m)
		}
	default:
		t.count(conversation, from, t.group(m), m)
	}
}

// includes reports whether the figure needs a measurement, and the filters of the query that are not about agents select it.
func (t *Table) includes(m *Measurement) bool {
	q := t.query
	switch {
	case !slices.Contains(t.kinds, m.Kind), !t.includesClass(m), m.isWithdrawn(), id.FromBytes(m.Queue).OfLoadTest():
		return false
	case len(q.Queue) > 0 && !bytes.Equal(q.Queue, m.Queue):
		return false
	case m.Kind == Kind_ENTERED: // a total has the conversation once, from the first of its queues that the viewer sees
		return q.Entered && (q.OfQueues() || !slices.ContainsFunc(m.EarlierQueues, func(queue []byte) bool { return t.seen(id.FromBytes(queue)) }))
	}
	return m.Kind != Kind_ABANDONED || m.Value >= q.Short
}

// includesClass is the part of includes that is about the fields of classOf.
func (t *Table) includesClass(m *Measurement) bool {
	inbox := t.query.Inbox
	return (!t.metric.policy || len(m.Policy) > 0) && (len(inbox) == 0 || bytes.Equal(inbox, m.Inbox))
}

// wants reports whether the answer may have rows of a group.
func (x *Query) wants(key string) bool {
	return (x.Key == nil || *x.Key == key) && (len(x.Keys) == 0 || slices.Contains(x.Keys, key))
}

// hasValues reports whether the rows get sums and histograms.
func (t *Table) hasValues() bool { return t.metric.HasValues() && !t.query.CountsOnly }

// isWeighted reports whether a measurement stands for as many as its value says, and for no conversation.
func (x Kind) isWeighted() bool { return x == Kind_SOLVED || x == Kind_PROACTIVE_SHOWN }

// OfQueues reports whether each row of the answer is about one queue.
func (x *Query) OfQueues() bool { return len(x.Queue) > 0 || x.By == By_QUEUE }

// interval returns the number of the interval that contains the time.
func interval(bounds []int64, at int64) (n int, in bool) {
	n = sort.Search(len(bounds), func(i int) bool { return bounds[i] > at })
	return n - 1, n > 0 && n < len(bounds)
}

func (t *Table) seen(queue id.ID) bool {
	if t.scope.Sees == nil {
		return true
	}
	sees, known := t.sees[queue]
	if !known {
		sees = t.scope.Sees(queue)
		t.sees[queue] = sees
	}
	return sees
}

// hourKey returns the group of an hour of the day.
func hourKey(hour uint32) string { return string([]byte{'0' + byte(hour/10), '0' + byte(hour%10)}) }

// styles are the groups of a report by style.
var styles = map[centre.Style]string{centre.Style_LIVE: "live", centre.Style_LIVE_RETURN: "live_return", centre.Style_MESSAGING: "messaging"}

// ChatStyles returns the groups of a report by style, without that of tickets. The empty one has chats without a style.
func ChatStyles() []string { return append(slices.Sorted(maps.Values(styles)), "") }

// priorities are the groups of a report by priority, beside normal.
var priorities = map[int32]string{1: "urgent", 2: "high", 4: "low"}

// agents returns for whom a measurement counts.
func (x *Measurement) agents() [][]byte {
	if len(x.Wrote) > 0 {
		return x.Wrote
	}
	return [][]byte{x.Agent}
}

func agentKey(k Kind, agent id.ID) string {
	switch k {
	case Kind_PROGRAM_REPLIED:
		return id.Format(id.APIKey, agent)
	case Kind_BOT_RESOLVED, Kind_BOT_HANDED_OVER, Kind_BOT_RATED,
		Kind_TOOL_CALLED, Kind_TOOL_REJECTED, Kind_TOOL_CANCELLED:
		return id.Format(id.Bot, agent)
	case Kind_RULE_ACTED, Kind_RULE_SKIPPED, Kind_PROACTIVE_SHOWN:
		return id.Format(id.Rule, agent)
	}
	return id.Format(id.Agent, agent)
}

func (t *Table) group(m *Measurement) string {
	switch t.query.By {
	case By_QUEUE:
		return id.Format(id.Queue, id.FromBytes(m.Queue))
	case By_INBOX:
		return id.Format(id.Inbox, id.FromBytes(m.Inbox))
	case By_POLICY:
		return id.Format(id.Policy, id.FromBytes(m.Policy))
	case By_CHANNEL:
		return channel.Name(m.Channel)
	case By_PRIORITY:
		return cmp.Or(priorities[m.Priority], "normal")
	case By_TOPIC:
		return m.Topic
	case By_TOOL:
		return m.Tool
	case By_STYLE:
		if m.Ticket {
			return "ticket"
		}
		return styles[m.Style]
	}
	return ""
}

func (t *Table) count(conversation id.ID, from int64, key string, m *Measurement) {
	if !t.query.wants(key) {
		return
	}
	r := t.row(from, key)
	if m.Kind.isWeighted() {
		r.Count, r.Of = r.Count+uint64(m.Value), r.Of+uint64(m.Value)
		return
	}
	if slices.Contains(t.metric.of, m.Kind) {
		r.Of++
	}
	counted := t.metric.isCounted(m.Kind) && m.Value >= t.metric.good
	if t.metric.within {
		threshold := t.threshold(m)
		r.AddThreshold(threshold)
		counted = counted && t.lasted(m, m.Value) <= threshold
	}
	if !counted {
		if t.query.Missed {
			t.miss(conversation, m)
		}
		return
	}
	if r.Count++; t.query.Missed {
		return
	}
	if !t.hasValues() {
		t.find(&Counted{Conversation: conversation.Bytes(), At: m.At})
		return
	}
	value := t.value(m)
	t.find(&Counted{Conversation: conversation.Bytes(), At: m.At, Value: value})
	t.addValues(r, value)
}

// value returns the duration or the length that a measurement adds to the figure.
func (t *Table) value(m *Measurement) int64 {
	switch {
	case t.metric.Unit == Messages:
		return m.Messages
	case m.Kind == Kind_RESPONDED && t.query.ofAgents() && len(m.Agent) > 0:
		return t.lasted(m, m.Own)
	}
	return t.lasted(m, m.Value)
}

// lasted returns how much counts of a duration that ends with the measurement. A queue keeps only the last time for which it was opened or
// closed by hand, so none of them is considered.
func (t *Table) lasted(m *Measurement, ms int64) int64 {
	if !t.query.BusinessHours {
		return ms
	}
	return t.openFor(id.FromBytes(m.Queue), m.At, ms)
}

// openFor returns how much of a duration that ends at a time is within the business hours of a queue.
func (t *Table) openFor(queue id.ID, at, ms int64) int64 {
	hours, known := t.hours[queue]
	if !known {
		hours = t.scope.Config.Hours(queue, t.scope.Zone).Regular()
		t.hours[queue] = hours
	}
	return hours.Between(time.UnixMilli(at-ms), time.UnixMilli(at)).Milliseconds()
}

func (t *Table) row(from int64, key string) *row {
	at := rowKey{from, key}
	if t.rows[at] == nil {
		t.rows[at] = &row{From: from, Key: key}
	}
	return t.rows[at]
}

// miss keeps a conversation that misses the target of the figure.
func (t *Table) miss(conversation id.ID, m *Measurement) {
	c := &Counted{Conversation: conversation.Bytes(), At: m.At, Abandoned: m.Kind == Kind_ABANDONED}
	if t.metric.within {
		c.Value = t.lasted(m, m.Value)
	}
	t.find(c)
}

// find keeps a conversation if it may be on the page that the query asks for.
func (t *Table) find(c *Counted) {
	if t.query.Conversations == 0 || t.query.After != nil && compareCounted(c, t.query.After) <= 0 {
		return
	}
	if t.found = append(t.found, c); len(t.found) >= 1000+2*int(t.query.Conversations) {
		t.found = first(int(t.query.Conversations), t.found)
	}
}

func compareCounted(a, b *Counted) int {
	return cmp.Or(cmp.Compare(b.Value, a.Value), cmp.Compare(b.At, a.At), bytes.Compare(a.Conversation, b.Conversation))
}

// first returns the first conversations in the order of an answer. A measurement that counts in several groups is named once.
func first(most int, all []*Counted) []*Counted {
	slices.SortFunc(all, compareCounted)
	all = slices.CompactFunc(all, func(a, b *Counted) bool { return compareCounted(a, b) == 0 })
	return all[:min(most, len(all))]
}

// Len returns the number of rows so far.
func (t *Table) Len() int { return len(t.rows) }

// Answer returns what was counted.
func (t *Table) Answer() *Answer {
	return &Answer{Rows: t.Rows(), Conversations: first(int(t.query.Conversations), t.found)}
}

// Rows returns what was counted.
func (t *Table) Rows() []*Row {
	t.countPending()
	rows := make([]*Row, 0, len(t.rows))
	for _, r := range t.rows {
		r.putHistogram(t.extraBits, t.query.Packed)
		rows = append(rows, &r.Row)
	}
	slices.SortFunc(rows, compareRows)
	return rows
}

func compareRows(a, b *Row) int {
	return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.Key, b.Key))
}

// Merge adds up the answers of several nodes to a query.
func Merge(q *Query, answers ...*Answer) *Answer {
	if len(answers) == 1 {
		return answers[0]
	}
	all, t := &Answer{}, &Table{query: q, rows: map[rowKey]*row{}, extraBits: min(q.ExtraBits, MaxExtraBits)}
	for _, a := range answers {
		all.Shards, all.Conversations = append(all.Shards, a.Shards...), append(all.Conversations, a.Conversations...)
		for _, r := range a.Rows {
			sum := t.row(r.From, r.Key)
			sum.Count += r.Count
			sum.Of += r.Of
			sum.Sum += r.Sum
			sum.Longest = max(sum.Longest, r.Longest)
			sum.AddThreshold(r.Threshold)
			t.addHistogram(sum, slices.Collect(r.buckets()), r.ExtraBits)
		}
	}
	all.Rows, all.Conversations = t.Rows(), first(int(q.Conversations), all.Conversations)
	return all
}
