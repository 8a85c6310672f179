package reports

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/binary"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/report"
	"parley/gateway/protocol"
	"parley/index"
	"parley/internal/zone"
	"parley/service"
	"parley/service/wire"
)

// Groups are the values of by.
var Groups = map[string]report.By{
	"": report.By_NOTHING, "queue": report.By_QUEUE, "agent": report.By_AGENT, "topic": report.By_TOPIC, "label": report.By_LABEL, "style": report.By_STYLE, "hour": report.By_HOUR,
	"reason": report.By_REASON, "team": report.By_TEAM, "inbox": report.By_INBOX, "channel": report.By_CHANNEL, "priority": report.By_PRIORITY, "policy": report.By_POLICY,
	"attribute": report.By_ATTRIBUTE, "tool": report.By_TOOL,
}

var units = map[report.Unit]string{report.Count: "count", report.Duration: "duration", report.Share: "share", report.Messages: "messages"}

// maxCounted is how many conversations an answer names at most.
const maxCounted = 50

// reportOn returns one figure of the queues that a supervisor sees.
func reportOn(ctx context.Context, x *service.Exec, b *protocol.Report) (*protocol.ReportOK, *protocol.Error) {
	var counted []*report.Counted
	var tooNew bool
	ok, bad := Count(b, x.Backend.Config(), x.Now(), func(q *report.Query) (*report.Answer, bool) {
		tooNew = q.Since() > x.Backend.ClusterVersion()
		if tooNew {
			return &report.Answer{}, true
		}
		q.Viewer = x.Caller.ID.Bytes()
		if q.Conversations > 0 {
			q.Conversations++ // one more shows that others follow
		}
		a, partial := ask(ctx, x.Env, q)
		counted = a.Conversations
		return a, partial
	})
	if tooNew {
		return nil, service.Fault(entity.ErrClusterVersion)
	}
	if bad != nil {
		return nil, bad
	}
	if len(counted) > b.Conversations {
		counted = counted[:b.Conversations]
		ok.Next = nextCounted(counted[len(counted)-1])
	}
	for _, c := range counted {
		// A conversation may have moved to a queue that the caller does not see. A deleted one is listed only among the deleted ones.
		conv := id.FromBytes(c.Conversation)
		if v, err := x.View(ctx, conv); err == nil && v.DeletedAt == 0 {
			one := protocol.ReportConversation{
				Conv: id.Format(id.Conversation, conv), Number: v.Number,
				Inbox: id.Format(id.Inbox, id.FromBytes(v.Inbox)), At: c.At, Abandoned: c.Abandoned,
				Score: wire.Score(v.Score),
			}
			if x.Caller.Can(service.ConversationRead) {
				one.Name, one.Comment = conversation.Customer(v).Name, conversation.Shorten(v.Comment)
			}
			if report.Find(b.Metric).Unit == report.Messages {
				one.Messages = c.Value
			} else {
				one.TookMS = c.Value
			}
			ok.Conversations = append(ok.Conversations, one)
		}
	}
	return ok, nil
}

// ask is index.Report.Ask, with the thresholds that the service level had in the time of the query.
func ask(ctx context.Context, e *service.Env, q *report.Query) (a *report.Answer, partial bool) {
	var err error
	if report.Find(q.Metric).HasThreshold() && q.Within == 0 {
		q.PastThresholds, err = e.PastThresholds(ctx, q.Bounds[0])
	}
	a, partial = index.Report.Ask(ctx, e.Backend, q)
	return a, partial || err != nil
}

// nextCounted encodes the conversation behind which the next page begins.
func nextCounted(c *report.Counted) string {
	b := binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, uint64(c.Value)), uint64(c.At))
	return base64.RawURLEncoding.EncodeToString(append(b, c.Conversation...))
}

// Count makes a report of what count returns for its query. partial is as in index.Query.Ask.
func Count(b *protocol.Report, config *centre.Config, now time.Time, count func(*report.Query) (a *report.Answer, partial bool)) (*protocol.ReportOK, *protocol.Error) {
	at := zone.OrUTC(config.Settings.GetZone())
	q, bad := reportQuery(b, config, at)
	if bad != nil {
		return nil, bad
	}
	a, partial := count(q)
	if len(a.Rows) > report.MaxRows {
		return nil, tooManyRows(len(a.Rows)).Say("This report has more than %d rows. Choose a shorter time or longer intervals.", report.MaxRows)
	}
	return reportOf(q, a.Rows, partial, config, now), nil
}

// reportOf returns the answer that has the rows of a query.
func reportOf(
	q *report.Query, rows []*report.Row, partial bool, config *centre.Config, now time.Time,
) *protocol.ReportOK {
	metric, at := report.Find(q.Metric), zone.OrUTC(config.Settings.GetZone())
	ok := &protocol.ReportOK{Partial: partial, Rows: []protocol.ReportRow{},
		Definition: protocol.ReportDefinition{Metric: metric.Name, Unit: units[metric.Unit], Text: metric.Means, Zone: at.String()}}
	if metric.HasThreshold() {
		ok.Definition.Goal, ok.Definition.WithinMS = commonTarget(q, config)
	}
	for _, r := range filled(q, rows, now.UnixMilli()) {
		ok.Rows = append(ok.Rows, reportRow(q, metric, r, config, now.UnixMilli()))
	}
	return ok
}

// commonTarget returns the present goal and threshold of the service level. Each is zero unless all queues of the query have the same.
func commonTarget(q *report.Query, c *centre.Config) (goal int32, withinMS int64) {
	goals, thresholds := map[int32]bool{}, map[int64]bool{}
	for i, queue := range c.Queues {
		if i.OfLoadTest() {
			continue
		}
		if (id.FromBytes(q.Queue) == i || len(q.Queue) == 0 && !queue.Archived) && (len(q.Viewer) == 0 || c.Sees(id.FromBytes(q.Viewer), i)) {
			goal, withinMS = queue.ServiceLevelTarget(), queue.ServiceLevelThreshold().Milliseconds()
			goals[goal], thresholds[withinMS] = true, true
		}
	}
	if len(goals) > 1 {
		goal = 0
	}
	if len(thresholds) > 1 {
		withinMS = 0
	}
	return goal, cmp.Or(q.Within, withinMS)
}

// filled adds the intervals until now in which nothing happened. A report by groups has no row for them.
func filled(q *report.Query, rows []*report.Row, now int64) (all []*report.Row) {
	if q.By != report.By_NOTHING {
		return rows
	}
	for _, from := range q.Bounds[:len(q.Bounds)-1] {
		switch {
		case len(rows) > 0 && rows[0].From == from:
			all, rows = append(all, rows[0]), rows[1:]
		case from <= now:
			all = append(all, &report.Row{From: from})
		}
	}
	return all
}

func tooManyRows(n int) *protocol.Error {
	return service.Invalid("interval").With("rows", n).With("most", report.MaxRows)
}

// isReported reports whether programs can ask for a metric.
func isReported(m *report.Metric) bool {
	return m == report.Occupancy || slices.Contains(report.Metrics, m)
}

func reportQuery(b *protocol.Report, config *centre.Config, at *time.Location) (*report.Query, *protocol.Error) {
	r := service.Reader{}
	q := &report.Query{
		Metric: b.Metric, By: service.Word(&r, "by", b.By, Groups),
		Queue: r.OptionalID(id.Queue, "queue", b.Queue),
		Agent: r.Principal("agent", b.Agent), Within: b.WithinMS,
		Team: r.Team(b.Team, config).GetId(), Short: b.ShortMS,
		BusinessHours: b.BusinessHours, Key: b.Key,
		Conversations: uint32(min(max(b.Conversations, 0), maxCounted)), Missed: b.Missed,
		Inbox: r.OptionalID(id.Inbox, "inbox", b.Inbox), Entered: b.Metric == "volume",
		ExtraBits: report.MaxExtraBits, Packed: true,
	}
	metric := report.Find(b.Metric)
	switch {
	case !isReported(metric):
		r.Fail("metric")
	case metric.NoAgent && (q.By == report.By_AGENT || len(q.Agent) > 0):
		r.Fail("agent")
	case len(q.Team) > 0 && !metric.Groups(report.By_TEAM):
		return nil, service.Invalid("team").Say("The figure %s counts for no agent, so it cannot be filtered by team.", metric.Name)
	case len(q.Inbox) > 0 && !metric.Groups(report.By_INBOX):
		return nil, service.Invalid("inbox").Say("The figure %s is not counted by inbox.", metric.Name)
	case !metric.Groups(q.By):
		r.Fail("by")
	case b.Since < 0:
		r.Fail("since")
	case b.Until <= b.Since:
		return nil, service.Invalid("until").Say("The time of a report has to end after it begins.")
	case b.WithinMS < 0:
		r.Fail("within_ms")
	case b.ShortMS < 0:
		r.Fail("short_ms")
	case b.Key != nil && b.By == "":
		r.Fail("key")
	case b.Conversations < 0 || b.Conversations > maxCounted:
		r.Fail("conversations")
	case b.Missed && !metric.HasTarget():
		r.Fail("missed")
	}
	if c := r.Cursor(b.After, 8+8+16); c != nil { // from nextCounted
		q.After = &report.Counted{Value: int64(binary.BigEndian.Uint64(c)), At: int64(binary.BigEndian.Uint64(c[8:])), Conversation: c[16:]}
	}
	if !report.HasInterval(b.Interval) || q.By == report.By_HOUR && b.Interval != "" {
		r.Fail("interval")
	}
	if r.Err != nil {
		return nil, r.Explained()
	}
	bad := setAttributes(q, b, config)
	if bad != nil {
		return nil, bad
	}
	since, until := time.UnixMilli(b.Since), time.UnixMilli(b.Until)
	if q.By == report.By_HOUR {
		q.Bounds, q.Hours = report.Hours(since, until, at)
		if q.Hours == nil {
			return nil, service.Invalid("since").Say("A report by hour covers at most ten years.")
		}
		return q, nil
	}
	bounds, n := report.Bounds(since, until, b.Interval, at)
	if bounds == nil {
		return nil, tooManyRows(n).Say("This report has %d rows, and at most %d are possible. Choose a shorter time or longer intervals.", n, report.MaxRows)
	}
	q.Bounds = bounds
	return q, nil
}

func reportRow(q *report.Query, m *report.Metric, r *report.Row, c *centre.Config, now int64) protocol.ReportRow {
	row := protocol.ReportRow{From: r.From, Key: r.Key, Name: groupName(q.By, r.Key, c), Count: r.Count, Incomplete: r.From <= now && now < q.End(r.From)}
	switch m.Unit {
	case report.Share:
		row.Of, row.WithinMS = &r.Of, max(r.Threshold, 0)
		if m.HasThreshold() && q.By == report.By_QUEUE {
			queue, _ := id.Parse(id.Queue, r.Key)
			row.Goal = c.Queue(queue).ServiceLevelTarget()
		}
	case report.Duration:
		row.MeanMS, row.MedianMS, row.P90MS, row.LongestMS = int64(r.Mean()), r.Median(), r.Percentile(90), r.Longest
	case report.Messages:
		if r.Count > 0 {
			row.Messages = &protocol.Lengths{Mean: r.Mean(), Median: r.Median(), P90: r.Percentile(90), Longest: r.Longest}
		}
	}
	return row
}

func groupName(by report.By, key string, c *centre.Config) string {
	switch by {
	case report.By_QUEUE:
		i, _ := id.Parse(id.Queue, key)
		return c.Queue(i).GetName()
	case report.By_AGENT:
		i, _ := id.Parse(service.PrincipalKind(key), key)
		return wire.Named(i, c).Name
	case report.By_INBOX:
		i, _ := id.Parse(id.Inbox, key)
		return c.Inbox(i).GetName()
	case report.By_POLICY:
		i, _ := id.Parse(id.Policy, key)
		return c.Rules[i].GetName()
	case report.By_TEAM:
		i, _ := id.Parse(id.Team, key)
		return c.Teams[i].GetName()
	case report.By_LABEL:
		i, _ := id.Parse(id.Label, key)
		return c.Labels[i].GetName()
	}
	return ""
}
