package report_test

import (
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"google.golang.org/protobuf/proto"

	"parley/cluster/feed"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/report"
	reportindex "parley/index/report"
	"parley/internal/seedtest"
	"parley/internal/zone"
)

func openAt(t *testing.T, m *madeCentre, now func() time.Time) *reportindex.Index {
	t.Helper()
	x, err := reportindex.Open(reportindex.Options{
		Dir: "reports", FS: vfs.NewMem(), Now: now,
		Config: func() *centre.Config { return m.config },
	})
	must(t, err)
	t.Cleanup(func() { must(t, x.Close()) })
	return x
}

// Queries between commits have the answers of the recount while cached blocks grow and change,
// the shard is dropped, and days leave the cache.
func TestCachesFollowTheCommits(t *testing.T) {
	m := newMadeCentre(seedtest.First(), 32, 96)
	lead := m.config.Agents[m.teamLead]
	lead.Queues = append(lead.Queues, &centre.Member{Queue: madeID(madeQueue, 5).Bytes()})
	var days atomic.Int32 // the purger reads the clock too
	x := openAt(t, m, func() time.Time { return rush.AddDate(0, 0, int(days.Load())) })
	logs := make([]*madeLog, 600)
	for n := range logs {
		logs[n] = m.conversation(n, rush.Add(time.Duration(m.IntN(3700))*time.Second))
	}
	applied := make([]int, len(logs))
	for step := range 40 {
		switch step {
		case 10:
			must(t, x.Drop(1))
			clear(applied)
		case 20, 25, 30, 35:
			days.Add(1)
		}
		var all []report.Recounted
		for n, l := range logs {
			before := min(applied[n]+m.IntN(2), len(l.events))
			must(t, x.Apply(1, 1, []feed.Change{l.change(applied[n], before)}))
			applied[n] = before
			all = append(all, report.RecountConversation(l.ref.ID, l.events[:before]))
		}
		queries := m.wall([]uint32{1}, firstDay.Add(10*time.Minute))
		for range 10 {
			queries = append(queries, m.anyQuery().CloneFor([]uint32{1}))
		}
		for _, q := range queries {
			got, err := x.Report(t.Context(), q)
			must(t, err)
			sees := func(queue id.ID) bool { return m.config.Sees(id.FromBytes(q.Viewer), queue) }
			want := report.CountRecounted(q, report.Scope{Config: m.config, Zone: zone.OrUTC, Sees: sees}, all)
			want.Shards = q.Shards
			if !proto.Equal(got, want) {
				t.Fatalf("step %d, %v:\n%.2000v\nthe recount says\n%.2000v", step, q, got.String(), want.String())
			}
		}
	}
}

// A query that runs during commits reads the blocks, columns and ordinals of one moment.
func TestQueriesDuringCommits(t *testing.T) {
	m, now := newMadeCentre(seedtest.First(), 8, 96), firstDay
	x := openAt(t, m, func() time.Time { return now })
	const conversations = 1000
	var changes []feed.Change
	for n := range conversations {
		changes = append(changes, m.conversation(n, now.Add(time.Duration(n)*time.Second)).change(0, 1))
	}
	var writer sync.WaitGroup
	defer writer.Wait()
	writer.Go(func() {
		for n := range changes {
			if err := x.Apply(1, 1, changes[n:n+1]); err != nil {
				t.Error(err)
			}
		}
	})
	q := &report.Query{
		Metric: "volume", Viewer: supervisor.Bytes(), Shards: []uint32{1}, Conversations: 1,
		Bounds: []int64{now.UnixMilli(), now.Add(time.Hour).UnixMilli()},
	}
	for count := uint64(0); count < conversations && !t.Failed(); {
		got, err := x.Report(t.Context(), q)
		must(t, err)
		if len(got.Rows) == 0 {
			continue
		}
		count = got.Rows[0].Count
		newest := id.FromBytes(got.Conversations[0].Conversation)
		if newest != changes[count-1].Entity.ID {
			t.Fatalf("the newest of %d conversations is %v", count, newest)
		}
	}
}
