//go:build unix

package list

import (
	"maps"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
)

var teamLead = id.ID{0: 10}

// busyCentre returns an index in which each agent has two open conversations in one of 200 queues. teamLead sees the queue of oneAgent, and
// supervises the members of another one.
func busyCentre(t testing.TB, agents int) *Index {
	team := &centre.Team{Supervisors: [][]byte{teamLead.Bytes()}}
	config := &centre.Config{Queues: map[id.ID]*centre.Queue{}, Teams: map[id.ID]*centre.Team{{0: 7}: team}, Agents: map[id.ID]*centre.Agent{
		supervisor: {Role: centre.Role_SUPERVISOR}, teamLead: {Role: centre.Role_SUPERVISOR, Access: "own_queues", Queues: []*centre.Member{{Queue: nth(1, 3).Bytes()}}},
	}}
	for n := range agents {
		config.Queues[nth(1, n%200)], config.Agents[nth(2, n)] = &centre.Queue{}, &centre.Agent{Queues: []*centre.Member{{Queue: nth(1, n%200).Bytes()}}}
		if n%200 == 4 {
			team.Members = append(team.Members, nth(2, n).Bytes())
		}
	}
	config = config.Index()
	x, err := Open(Options{Dir: "index", FS: vfs.NewMem(), Now: time.Now, Config: func() *centre.Config { return config }})
	must := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	must(err)
	t.Cleanup(func() { _ = x.Close() })
	for shard := range uint16(id.DefaultShards) {
		_, err := x.Cursor(shard)
		must(err)
	}
	for n := range 2 * agents {
		c := feed.Change{Entity: id.Ref{Kind: id.Conversation, ID: nth(6, n)}}
		for seq, body := range []*conv.Event{
			{Body: &conv.Event_Started{Started: &conv.Started{Contact: nth(3, n).Bytes(), Queue: nth(1, n/2%200).Bytes()}}},
			{Body: &conv.Event_Assigned{Assigned: &conv.Assigned{R: nth(8, n).Bytes(), Agent: nth(2, n/2).Bytes()}}},
		} {
			data, err := event.Encode(&event.Event{Seq: uint64(seq + 1), At: time.UnixMilli(int64(n + 1)), Body: body})
			must(err)
			c.Events = append(c.Events, journal.Event{Seq: uint64(seq + 1), Data: data})
		}
		must(x.Apply(uint16(1+n%(id.DefaultShards-1)), uint64(n+1), []feed.Change{c}))
	}
	must(x.save())
	return x
}

func openQueries() []namedQuery {
	return []namedQuery{
		{"own", &listing.Query{Viewer: oneAgent.Bytes(), Owner: oneAgent.Bytes(), Ended: new(false)}},
		{"parked", &listing.Query{Viewer: oneAgent.Bytes(), Owner: oneAgent.Bytes(), Parked: true}},
		{"of an agent's queue", &listing.Query{Viewer: oneAgent.Bytes()}},
		{"of a queue and a team", &listing.Query{Viewer: teamLead.Bytes(), Sort: listing.Sort_OLDEST_UNANSWERED, Ended: new(false)}},
		{"by queue", &listing.Query{Queue: nth(1, 3).Bytes()}},
		{"by customer", &listing.Query{Contact: nth(3, 7).Bytes()}},
		{"waiting", &listing.Query{Status: conv.Status_NEW}},
		{"bad ratings", &listing.Query{Score: 1}},
		{"unsent", &listing.Query{Unsent: true}},
		{"all", &listing.Query{}},
	}
}

func TestAListTestsWhatItSelects(t *testing.T) {
	x := busyCentre(t, 400)
	for _, c := range openQueries() {
		if s := run(t, x, c.query); s.tested > int(s.total())+2 {
			t.Errorf("%s: tested %d conversations for a total of %d", c.name, s.tested, s.total())
		}
	}
}

// BenchmarkOpen measures lists with their rows in a centre of 5,000 agents.
func BenchmarkOpen(b *testing.B) {
	x := busyCentre(b, 5000)
	for _, c := range openQueries() {
		run(b, x, c.query)
		for shard := range uint32(id.DefaultShards) {
			c.query.Shards = append(c.query.Shards, shard)
		}
		b.Run(c.name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				if _, err := x.Query(b.Context(), c.query); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}

func TestANewTargetRefreshesOnlyTheConversationsOfItsQueue(t *testing.T) {
	x := busyCentre(t, 200)
	old := x.opts.Config()
	queues := maps.Clone(old.Queues)
	queues[nth(1, 3)] = &centre.Queue{ResolveMs: 60_000}
	config := (&centre.Config{Version: old.Version + 1, Queues: queues, Agents: old.Agents}).Index()
	x.opts.Config = func() *centre.Config { return config }
	q := &listing.Query{Viewer: supervisor.Bytes(), Readable: true, Sla: listing.Sla_OVERDUE, Now: 120_000, Limit: 10}
	refreshed := 0
	for shard := range uint32(id.DefaultShards) {
		q.Shards = append(q.Shards, shard)
		x.shards[shard].markOutdatedDue(config)
		refreshed += len(x.shards[shard].mu.stale)
	}
	page, err := x.Query(t.Context(), q)
	if err != nil || page.Total != 2 || refreshed != 2 {
		t.Errorf("%d are overdue and %d were refreshed, want 2: %v", page.GetTotal(), refreshed, err)
	}
}
