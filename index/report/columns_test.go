package report_test

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"google.golang.org/protobuf/proto"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/report"
	reportindex "parley/index/report"
	"parley/internal/seedtest"
	"parley/internal/zone"
)

func oneOf[T any](dice *rand.Rand, values ...T) T { return values[dice.IntN(len(values))] }

// rush is when the conversations begin. Most of them are before midnight.
var rush = firstDay.Add(-time.Hour)

// Any query has the answer of the recount, on days with several full blocks. The conversations come in any order, as
// an import has them, and their ratings, merges, labels and erasures come after their blocks were sealed.
func TestAnyQueryIsThatOfTheRecount(t *testing.T) {
	const conversations, contacts, shards = 5000, 300, 2
	m := newMadeCentre(seedtest.First(), 8, 96)
	m.mergePercent = 10
	var logs []*madeLog
	var all []report.Recounted
	for n := range conversations {
		at := rush.Add(time.Duration(m.IntN(3700)) * time.Second)
		logs = append(logs, m.conversation(n, at))
		all = append(all, report.RecountConversation(logs[n].ref.ID, logs[n].events))
	}
	for n := range contacts {
		l := m.contact(n, rush, 20*24*time.Hour)
		logs, all = append(logs, l), append(all, report.RecountContact(l.events)...)
	}
	options := reportindex.Options{
		Dir: "reports", FS: vfs.NewMem(), Now: time.Now,
		Config: func() *centre.Config { return m.config },
		Events: func(_ uint16, e id.Ref, from uint64, limit int) ([]journal.Event, error) {
			l := logs[slices.IndexFunc(logs, func(l *madeLog) bool { return l.ref == e })]
			return l.change(int(from)-1, int(from)-1+limit).Events, nil
		},
	}
	applied := make([]int, len(logs))
	var x *reportindex.Index
	for _, isLast := range []bool{false, false, true} {
		var err error
		x, err = reportindex.Open(options)
		must(t, err)
		var changes []feed.Change
		for n, l := range logs {
			before := len(l.events)
			if !isLast {
				before = applied[n] + m.IntN(before-applied[n]+1)
			}
			changes = append(changes, l.change(applied[n], before))
			applied[n] = before
			if n%25 == 24 {
				must(t, x.Apply(uint16(1+min(n/500, shards-1)), 1, changes))
				changes = nil
			}
		}
		if !isLast {
			must(t, x.Close())
		}
	}
	defer x.Close()
	for range 200 {
		q := m.anyQuery()
		sees := func(queue id.ID) bool { return m.config.Sees(id.FromBytes(q.Viewer), queue) }
		scope := report.Scope{Config: m.config, Zone: zone.OrUTC, Sees: sees}
		for page := range 2 {
			got, err := x.Report(t.Context(), q)
			must(t, err)
			want := report.CountRecounted(q, scope, all)
			want.Shards = q.Shards
			if !proto.Equal(got, want) {
				t.Fatalf("page %d of %v:\n%.2000v\nthe recount says\n%.2000v", page, q, got.String(), want.String())
			}
			if len(got.Conversations) == 0 {
				q.Keys, q.CountsOnly = someKeys(m.Rand, got.Rows), false
				continue
			}
			q.After = got.Conversations[len(got.Conversations)-1]
			if len(q.Hours) == 0 && q.By != report.By_NOTHING {
				q.Key = &oneOf(m.Rand, got.Rows...).Key
			}
		}
	}
}

func someKeys(dice *rand.Rand, rows []*report.Row) (keys []string) {
	for range min(3, len(rows)) {
		keys = append(keys, oneOf(dice, rows...).Key)
	}
	return keys
}

// anyQuery returns a valid query for the first two shards, with a few options.
func (m *madeCentre) anyQuery() *report.Query {
	metric := report.Find(oneOf(m.Rand,
		"volume", "waiting", "service_level", "abandoned", "first_response", "handling", "messages", "transfers",
		"satisfaction", "bot_resolved", "bot_handovers", "sla_attainment", "repeat_contacts", "demand", "served",
		"rating_response", "merged", "tool_calls", "tool_failures", "tool_rejections", "tool_cancellations",
	))
	q := &report.Query{
		Metric: metric.Name, Viewer: oneOf(m.Rand, supervisor, m.teamLead).Bytes(), Shards: []uint32{1, 2},
		Entered: m.percent(80), ExtraBits: oneOf[uint32](m.Rand, 0, report.MaxExtraBits), Packed: m.percent(80),
		Short: oneOf[int64](m.Rand, 0, 5000), Within: oneOf[int64](m.Rand, 0, 0, 15_000), BusinessHours: m.percent(10),
		Conversations: oneOf[uint32](m.Rand, 0, 3, 50), Missed: metric.HasTarget() && m.percent(40),
		CountsOnly: m.percent(15),
		PastThresholds: []*report.PastThreshold{
			{Queue: madeID(madeQueue, 1).Bytes(), Until: rush.UnixMilli() + 1_000_000, Ms: 5000},
		},
	}
	by := report.By(m.IntN(len(report.By_name)))
	if metric.Groups(by) {
		q.By = by
	}
	if q.By == report.By_ATTRIBUTE {
		q.Attribute = oneOf(m.Rand, "reason", "refund")
	}
	sometimes := func(by report.By, kind byte, of int) []byte {
		if !metric.Groups(by) || m.percent(80) {
			return nil
		}
		return madeID(kind, m.IntN(of)).Bytes()
	}
	q.Queue, q.Inbox = sometimes(report.By_QUEUE, madeQueue, m.queues), sometimes(report.By_INBOX, madeInbox, 4)
	q.Agent, q.Team = sometimes(report.By_AGENT, madeAgent, m.agents), sometimes(report.By_TEAM, madeTeam, 2)
	for _, filter := range []*report.AttributeFilter{
		{Key: "reason", Values: append([]string{""}, m.reasons[:10]...)}, {Key: "refund", Values: []string{"false"}},
	} {
		if metric.Groups(report.By_ATTRIBUTE) && m.percent(15) {
			q.Attributes = append(q.Attributes, filter)
		}
	}
	since := rush.Add(time.Duration(m.IntN(1000)) * time.Second)
	until := since.Add(oneOf(m.Rand, time.Minute, 2*time.Hour, 2*time.Hour))
	q.Bounds, _ = report.Bounds(since, until, oneOf(m.Rand, "", "15m"), time.UTC)
	switch {
	case metric == report.RepeatContacts && q.By != report.By_HOUR:
		q.Bounds, _ = report.Bounds(since, since.AddDate(0, 0, 30), "week", time.UTC)
	case q.By == report.By_HOUR:
		q.Bounds, q.Hours = report.Hours(since, until, time.UTC)
		q.Key = oneOf(m.Rand, nil, new("00"))
	}
	return q
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
