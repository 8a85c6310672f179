package report_test

import (
	"flag"
	"sync"
	"testing"
	"time"

	"parley/cluster/feed"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/report"
	reportindex "parley/index/report"
)

var (
	benchConversations = flag.Int("conversations", 1_000_000, "of BenchmarkLargeCentre, 200,000 for each day")
	benchDir           = flag.String("index", "", "a folder that keeps the index of BenchmarkLargeCentre")
)

const perDay, benchAgents, benchQueues = 200_000, 5000, 200

// BenchmarkLargeCentre asks one node about the whole history of 5,000 agents in 200 queues.
func BenchmarkLargeCentre(b *testing.B) {
	m, days := newMadeCentre(1, benchQueues, benchAgents), max(*benchConversations/perDay, 1)
	now, dir := firstDay.AddDate(0, 0, days), *benchDir
	if dir == "" {
		dir = b.TempDir()
	}
	x, err := reportindex.Open(reportindex.Options{
		Dir: dir, Now: func() time.Time { return now }, Config: func() *centre.Config { return m.config },
	})
	must(b, err)
	defer x.Close()
	var shards []uint32
	day := sync.OnceValue(m.day)
	for shard := uint16(1); shard < id.DefaultShards; shard++ {
		shards = append(shards, uint32(shard))
		filled, err := x.Cursor(shard)
		must(b, err)
		if filled == 0 {
			m.fill(b, x, shard, day(), days)
		}
		must(b, x.Apply(shard, 1, nil))
	}
	query := func(by report.By, metric string) *report.Query {
		return &report.Query{
			Metric: metric, By: by, Viewer: supervisor.Bytes(), Shards: shards,
			Bounds:  []int64{firstDay.UnixMilli(), now.UnixMilli()},
			Entered: true, ExtraBits: report.MaxExtraBits, Packed: true, MaxRows: report.MaxGroups,
		}
	}
	run := func(name string, queries ...*report.Query) {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				for _, q := range queries {
					got, err := x.Report(b.Context(), q)
					must(b, err)
					if len(report.Merge(q, got).Rows) == 0 || len(got.Shards) != len(shards) {
						b.Fatal("no complete answer to", q)
					}
				}
			}
		})
	}
	byReason, missed := query(report.By_ATTRIBUTE, "volume"), query(report.By_NOTHING, "satisfaction")
	byReason.Attribute = "reason"
	missed.Missed, missed.Conversations = true, 50
	run("service level by queue", query(report.By_QUEUE, "service_level"))
	run("sla by queue", query(report.By_QUEUE, "sla_attainment"))
	run("handling by queue", query(report.By_QUEUE, "handling"))
	run("handling by agent", query(report.By_AGENT, "handling"))
	run("volume by reason", byReason)
	run("bad ratings", missed)
	run("occupancy", query(report.By_NOTHING, "occupancy"))

	// The overview, without a previous period: the history has none.
	ofAgents := []string{"sla_attainment", "first_response", "handling", "satisfaction", "occupancy"}
	ofQueues := []string{
		"volume", "service_level", "sla_attainment", "waiting", "abandoned", "handling",
		"satisfaction",
	}
	heatMap := query(report.By_NOTHING, "volume")
	heatMap.Bounds, _ = report.Bounds(now.AddDate(0, 0, -35), now, "hour", time.UTC)
	overview := []*report.Query{heatMap, byReason}
	for by, metrics := range map[report.By][]string{
		report.By_NOTHING: append([]string{"first_response", "occupancy"}, ofQueues...),
		report.By_INBOX:   ofQueues, report.By_QUEUE: ofQueues, report.By_AGENT: ofAgents,
	} {
		for _, metric := range metrics {
			q := query(by, metric)
			overview = append(overview, q)
			isPaged := by == report.By_QUEUE || by == report.By_AGENT
			if isPaged && report.Find(metric).HasValues() { // only a page of groups gets values
				page := query(by, metric)
				q.CountsOnly, page.Keys = true, firstKeys(b, x, q)
				overview = append(overview, page)
			}
		}
	}
	run("overview", overview...)

	wall := query(report.By_QUEUE, "service_level")
	wall.Viewer, wall.Bounds = m.teamLead.Bytes(), []int64{now.AddDate(0, 0, -1).UnixMilli(), now.UnixMilli()}
	run("a day on the dashboard of one queue", wall)
	ratings := wall.CloneFor(shards)
	ratings.Metric, ratings.Team = "satisfaction", madeID(madeTeam, 0).Bytes()
	run("a day on the dashboard of one team", ratings)
}

// firstKeys returns the groups of a page of the overview.
func firstKeys(b *testing.B, x *reportindex.Index, q *report.Query) (keys []string) {
	got, err := x.Report(b.Context(), q)
	must(b, err)
	for _, row := range got.Rows[:min(15, len(got.Rows))] {
		keys = append(keys, row.Key)
	}
	return keys
}

// day generates the conversations of a day, in a part for each shard.
func (m *madeCentre) day() [][]report.Recounted {
	parts := make([][]report.Recounted, id.DefaultShards-1)
	for n := range perDay {
		l := m.conversation(n, firstDay.Add(6*time.Hour+time.Duration(n)*(16*time.Hour/perDay)))
		parts[n%len(parts)] = append(parts[n%len(parts)], report.RecountConversation(l.ref.ID, l.events))
	}
	return parts
}

// fill writes the conversations and the agents of a shard. It leaves the cursor at 0.
// Each day has another part, so that the store cannot compress repetitions.
func (m *madeCentre) fill(b *testing.B, x *reportindex.Index, shard uint16, parts [][]report.Recounted, days int) {
	shards := len(parts)
	must(b, x.Drop(shard))
	for n := range days {
		must(b, x.PutMeasured(shard, parts[(int(shard)+n)%shards], n))
	}
	var shifts feed.Change
	for n := int(shard) - 1; n < benchAgents; n += shards {
		if n/shards%20 == 0 { // encoding the events takes longer than measuring them
			l := m.shifts(days)
			shifts = l.change(0, len(l.events))
		}
		shifts.Entity = id.Ref{Kind: id.Agent, ID: madeID(madeAgent, n)}
		must(b, x.Apply(shard, 0, []feed.Change{shifts}))
	}
}
