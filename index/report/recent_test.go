package report_test

import (
	"slices"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"google.golang.org/protobuf/proto"
	"pgregory.net/rapid"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/report"
	reportindex "parley/index/report"
)

var (
	salesLead = id.ID{0: 2, 15: 8}
	teams     = []id.ID{{0: 7, 15: 1}, {0: 7, 15: 2}}
)

// withTeams returns a centre in which salesLead sees one queue and supervises the first team. The second team has all agents.
func withTeams(members []id.ID) *centre.Config {
	return (&centre.Config{
		Queues: map[id.ID]*centre.Queue{sales: {}, support: {}},
		Agents: map[id.ID]*centre.Agent{
			supervisor: {Role: centre.Role_SUPERVISOR}, agents[0]: {}, agents[1]: {Queues: []*centre.Member{{Queue: support.Bytes()}}},
			salesLead: {Role: centre.Role_SUPERVISOR, Access: "own_queues", Queues: []*centre.Member{{Queue: sales.Bytes()}}},
		},
		Teams: map[id.ID]*centre.Team{
			teams[0]: {Id: teams[0].Bytes(), Members: id.ListBytes(members), Supervisors: [][]byte{salesLead.Bytes()}},
			teams[1]: {Id: teams[1].Bytes(), Members: id.ListBytes(agents)},
		},
	}).Index()
}

// Repeated reports share summaries, while events come late, ratings change, and so do teams and thresholds.
func TestRepeatedReportsAreThoseOfTheRecount(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		l, config := &centreLog{shard: 7, now: firstDay, events: map[id.ID][]event.Event{}}, withTeams(agents[:1])
		ahead := rapid.SampledFrom([]time.Duration{0, 6 * time.Second, -time.Minute}).Draw(t, "clock")
		x, err := reportindex.Open(reportindex.Options{Dir: "reports", FS: vfs.NewMem(), Config: func() *centre.Config { return config },
			Now: func() time.Time { return l.now.Add(ahead) }})
		if err != nil {
			t.Fatal(err)
		}
		defer x.Close()
		for range 30 {
			applied := len(l.changes)
			l.now = l.now.Add(rapid.SampledFrom([]time.Duration{time.Millisecond, 5 * time.Second, 70 * time.Second}).Draw(t, "later"))
			l.happen(t, id.ID{0: 5, 15: rapid.ByteMax(3).Draw(t, "conversation")})
			if err := x.Apply(l.shard, l.Index(), l.changes[applied:]); err != nil {
				t.Fatal(err)
			}
			switch n := rapid.IntRange(0, 9).Draw(t, "change"); n {
			case 5, 6:
				config = withTeams(agents[n-5:])
			case 7:
				config = (&centre.Config{Queues: map[id.ID]*centre.Queue{sales: {ReplyMs: 1}, support: {}}, Agents: config.Agents, Teams: config.Teams}).Index()
			}
			viewer := rapid.SampledFrom([]id.ID{supervisor, salesLead}).Draw(t, "viewer")
			q := &report.Query{Viewer: viewer.Bytes(), Shards: []uint32{uint32(l.shard)},
				By:    rapid.SampledFrom([]report.By{report.By_NOTHING, report.By_QUEUE, report.By_INBOX}).Draw(t, "by"),
				Queue: rapid.SampledFrom([]id.ID{{}, support}).Draw(t, "queue").Bytes(), Team: rapid.SampledFrom([]id.ID{{}, teams[0], teams[1]}).Draw(t, "team").Bytes()}
			q.Inbox = rapid.SampledFrom([]id.ID{{}, sales}).Draw(t, "inbox").Bytes()
			since := firstDay.UnixMilli() + rapid.Int64Range(0, 20_000).Draw(t, "since")
			q.Bounds = []int64{since, since + 100_000, since + time.Hour.Milliseconds()}
			var all []report.Recounted
			for c, events := range l.events {
				measured, _ := report.Recount(events)
				all = append(all, report.Recounted{Conversation: c, Measured: measured})
			}
			for _, q.Metric = range []string{"service_level", "satisfaction", "first_response", "volume"} {
				q.Entered = q.Metric == "volume"
				got, err := x.Report(t.Context(), q)
				want := report.CountRecounted(q, report.Scope{Config: config, Sees: func(queue id.ID) bool { return config.Sees(viewer, queue) }}, all).Rows
				if err != nil || !slices.EqualFunc(got.Rows, want, func(a, b *report.Row) bool { return proto.Equal(a, b) }) {
					t.Fatalf("%v: %v, %v\nthe recount says %v", q, got, err, want)
				}
			}
		}
	})
}

func TestABurstIsCountedAtOnce(t *testing.T) {
	const chats = 1500
	l := &centreLog{now: firstDay, events: map[id.ID][]event.Event{}}
	x, _ := openOccupancy(t, vfs.NewMem(), config, func() time.Time { return l.now })
	for n := range chats {
		l.write(id.ID{1, byte(n >> 8), byte(n)}, customer, &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: sales.Bytes()}}})
	}
	if err := x.Apply(1, 1, l.changes); err != nil {
		t.Fatal(err)
	}
	q := &report.Query{Metric: "volume", Viewer: supervisor.Bytes(), Shards: []uint32{1}, Bounds: []int64{l.now.UnixMilli(), l.now.UnixMilli() + 1}}
	for range 2 {
		if got, err := x.Report(t.Context(), q); err != nil || len(got.Rows) != 1 || got.Rows[0].Count != chats {
			t.Fatal(got, err)
		}
	}
}

// BenchmarkToday asks for today's figure of one of 200 queues, late in a day with 500,000 conversations.
func BenchmarkToday(b *testing.B) {
	const chats = 500_000
	now, config := firstDay.Add(24*time.Hour-time.Second), withTeams(nil)
	for n := range 200 {
		queue := id.ID{0: 1, 15: byte(n)}
		config.Queues[queue], config.Agents[id.ID{0: 6, 15: byte(n)}] = &centre.Queue{}, &centre.Agent{Queues: []*centre.Member{{Queue: queue.Bytes()}}}
	}
	x, _ := openOccupancy(b, vfs.Default, (&centre.Config{Queues: config.Queues, Agents: config.Agents}).Index(), func() time.Time { return now })
	q := &report.Query{Metric: "volume", By: report.By_QUEUE, Viewer: salesLead.Bytes(), Bounds: []int64{firstDay.UnixMilli(), firstDay.AddDate(0, 0, 1).UnixMilli()}}
	for shard := range uint16(id.DefaultShards) {
		l := &centreLog{now: firstDay, events: map[id.ID][]event.Event{}}
		for n := range chats / id.DefaultShards {
			l.write(id.ID{1, byte(n >> 8), byte(n)}, customer, &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: id.ID{0: 1, 15: byte(n % 200)}.Bytes()}}})
			l.now = l.now.Add(24 * time.Hour / chats * id.DefaultShards)
		}
		if err := x.Apply(shard, 1, l.changes); err != nil {
			b.Fatal(err)
		}
		q.Shards = append(q.Shards, uint32(shard))
	}
	ask := func() {
		if got, err := x.Report(b.Context(), q); err != nil || len(got.Rows) != 1 || got.Rows[0].Count != chats/200 {
			b.Fatal(got, err)
		}
	}
	began := time.Now()
	ask()
	b.Logf("the first report took %v", time.Since(began))
	for b.Loop() {
		ask()
	}
}
