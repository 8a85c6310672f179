package report_test

import (
	"slices"
	"testing"
	"time"

	"parley/cluster/feed"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/report"
	reportindex "parley/index/report"
)

// BenchmarkWall measures a centre of 5,000 agents in 200 queues after 3,000 conversations:
// the feed with one event in each commit, and the reports on the wall of a supervisor who sees one queue.
// BenchmarkLargeCentre has such reports at the end of a day.
func BenchmarkWall(b *testing.B) {
	m := newMadeCentre(1, benchQueues, benchAgents)
	began := firstDay.Add(6 * time.Hour)
	x, err := reportindex.Open(reportindex.Options{
		Dir: b.TempDir(), Now: func() time.Time { return began }, Config: func() *centre.Config { return m.config },
	})
	must(b, err)
	defer x.Close()
	var shards []uint32
	for shard := range uint32(id.DefaultShards - 1) {
		shards = append(shards, shard+1)
	}
	const together = 1000
	apply := func(c feed.Change) {
		shard := shards[int(c.Entity.ID[4])%len(shards)]
		must(b, x.Apply(uint16(shard), 1, []feed.Change{c}))
	}
	started := 0
	for ; started < 3*together; started += together {
		for _, c := range m.changes(started, together, began) {
			apply(c)
		}
	}

	b.Run("five reports", func(b *testing.B) {
		b.ReportAllocs()
		queries := m.wall(shards, began.Add(time.Hour))
		for b.Loop() {
			for _, q := range queries {
				_, err := x.Report(b.Context(), q)
				must(b, err)
			}
		}
	})
	b.Run("an event", func(b *testing.B) {
		b.ReportAllocs()
		var changes []feed.Change
		for b.Loop() {
			if len(changes) == 0 {
				b.StopTimer()
				changes = m.changes(started, together, began)
				started += together
				b.StartTimer()
			}
			apply(changes[0])
			changes = changes[1:]
		}
	})
}

// wall returns the reports on the wall of the team lead.
func (m *madeCentre) wall(shards []uint32, now time.Time) []*report.Query {
	query := func(metric string, team []byte, since time.Time) *report.Query {
		return &report.Query{
			Metric: metric, By: report.By_QUEUE, Team: team, Viewer: m.teamLead.Bytes(), Shards: shards,
			Bounds: []int64{since.UnixMilli(), now.UnixMilli()},
		}
	}
	today, team := now.Truncate(24*time.Hour), madeID(madeTeam, 0).Bytes()
	return []*report.Query{
		query("service_level", nil, today),
		query("service_level", nil, now.Add(-30*time.Minute)),
		query("abandoned", nil, today),
		query("satisfaction", team, today),
		query("satisfaction", team, now.Add(-time.Hour)),
	}
}

// changes generates conversations that begin a second apart, and returns their single events by time.
func (m *madeCentre) changes(first, count int, began time.Time) []feed.Change {
	type timed struct {
		at     time.Time
		change feed.Change
	}
	var all []timed
	for n := first; n < first+count; n++ {
		l := m.conversation(n, began.Add(time.Duration(n)*time.Second))
		for i, e := range l.events {
			all = append(all, timed{e.At, l.change(i, i+1)})
		}
	}
	slices.SortStableFunc(all, func(a, b timed) int { return a.at.Compare(b.at) })
	changes := make([]feed.Change, len(all))
	for n, one := range all {
		changes[n] = one.change
	}
	return changes
}
