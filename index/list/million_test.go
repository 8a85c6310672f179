//go:build unix

package list

import (
	"context"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"syscall"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
)

// The history of these tests has a conversation every 30 s, in 200 queues with 2,000 agents and 20 labels.
const historyStep = 30_000

var (
	supervisor   = id.ID{0: 9}
	oneAgent     = nth(2, 3)
	retiredInbox = nth(5, 2) // has the oldest third
)

func nth(kind byte, n int) id.ID { return id.ID{0: kind, 14: byte(n >> 8), 15: byte(n)} }

// history returns an index with the postings of closed conversations, and without their records.
func history(t testing.TB, o Options, conversations int64) *Index {
	config := (&centre.Config{Agents: map[id.ID]*centre.Agent{
		supervisor: {Role: centre.Role_SUPERVISOR}, oneAgent: {Queues: []*centre.Member{{Queue: nth(1, 3).Bytes()}}},
	}}).Index()
	o.Now, o.Config = time.Now, func() *centre.Config { return config }
	x, err := Open(o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = x.Close() })
	dice := rand.New(rand.NewPCG(1, 1))
	for first := int64(0); first < conversations; first += maxUnsaved {
		b := x.store.Batch()
		for n := first; n < min(first+maxUnsaved, conversations); n++ {
			s, agent, customer := &x.shards[1+dice.IntN(id.DefaultShards-1)], dice.IntN(2000), dice.IntN(60_000)
			e := entry{
				status: conv.Status_CLOSED, times: listing.Times{Started: n * historyStep, Active: n*historyStep + dice.Int64N(600_000)}, lasted: dice.Uint32N(600),
				queue: x.ids.number(nth(1, agent%200)), owner: x.ids.number(nth(2, agent)), contact: nth(3, customer), labels: []uint32{x.ids.number(nth(4, dice.IntN(20)))},
			}
			if e.inbox = x.ids.number(nth(5, 1)); n < conversations/3 {
				e.inbox = x.ids.number(retiredInbox)
			}
			if e.agents = []uint32{e.owner}; dice.IntN(20) == 0 {
				e.times.Active += dice.Int64N(72 * time.Hour.Milliseconds())
			}
			if e.channel = uint8(conv.Channel_WEB); n%100 == 0 {
				e.channel, e.priority, e.missed = uint8(conv.Channel_EMAIL), 1, true
			}
			binary.BigEndian.PutUint64(e.id[:], dice.Uint64())
			binary.BigEndian.PutUint64(e.id[8:], dice.Uint64())
			p := postings{batch: b, shard: s.number, growth: map[term]size{}}
			p.add(&e, textOf(&conv.View{Number: uint64(n), Name: fmt.Sprint("Customer ", customer), Email: fmt.Sprint(customer, "@example.org"),
				Last: &conv.Posted{Text: "You are welcome. Is there anything else that I can do for you today?"}}))
			s.written(p.growth)
			s.mu.known = true
		}
		if err := b.CommitSoon(); err != nil {
			t.Fatal(err)
		}
	}
	return x
}

type namedQuery struct {
	name  string
	query *listing.Query
}

// pageQueries are those whose cost must follow the size of the page and the limit of the counts.
func pageQueries(conversations int64) []namedQuery {
	middle := conversations / 2 * historyStep
	return []namedQuery{
		{"first page", &listing.Query{}},
		{"later page", &listing.Query{Sort: listing.Sort_NEWEST_START, After: &listing.Position{Rank: -middle}}},
		{"oldest first", &listing.Query{Column: listing.Column_STARTED}},
		{"of an agent's queue", &listing.Query{Viewer: oneAgent.Bytes()}},
		{"an agent's own", &listing.Query{Viewer: oneAgent.Bytes(), Mine: true}},
		{"by queue", &listing.Query{Queue: nth(1, 3).Bytes()}},
		{"by an old inbox", &listing.Query{Inbox: retiredInbox.Bytes()}},
		{"by channel", &listing.Query{Channel: conv.Channel_EMAIL}},
		{"by priority", &listing.Query{Priority: new(int32(1))}},
		{"by the normal priority", &listing.Query{Priority: new(int32)}},
		{"breached", &listing.Query{Sla: listing.Sla_BREACHED}},
		{"overdue", &listing.Query{Sla: listing.Sla_OVERDUE}},
		{"grouped by inbox", &listing.Query{Column: listing.Column_INBOX}},
		{"by agent", &listing.Query{Owner: oneAgent.Bytes()}},
		{"by another agent", &listing.Query{Viewer: oneAgent.Bytes(), Owner: nth(2, 4).Bytes()}},
		{"by customer", &listing.Query{Contact: nth(3, 7).Bytes()}},
		{"by label", &listing.Query{Labels: [][]byte{nth(4, 7).Bytes()}}},
		{"by time", &listing.Query{Since: middle, Until: middle + time.Hour.Milliseconds()}},
		{"no such queue", &listing.Query{Queue: nth(1, 999).Bytes()}},
		{"no such label", &listing.Query{Labels: [][]byte{nth(4, 999).Bytes()}}},
		{"no such status", &listing.Query{Status: conv.Status_SNOOZED}},
		{"no such time", &listing.Query{Since: 4 * middle}},
		{"no bad rating", &listing.Query{Score: 1}},
		{"none deleted", &listing.Query{Deleted: true}},
	}
}

// run answers a query without reading the rows of its page.
func run(t testing.TB, x *Index, q *listing.Query) *scan {
	if q.Readable, q.Limit = true, 50; q.Viewer == nil {
		q.Viewer = supervisor.Bytes()
	}
	s := x.newScan(q)
	for n := range x.shards {
		if _, err := s.shard(context.Background(), &x.shards[n]); err != nil {
			t.Fatal(err)
		}
	}
	return s
}

func TestAPageReadsLittleOfTheHistory(t *testing.T) {
	const conversations = 20_000
	x := history(t, Options{Dir: "index", FS: vfs.NewMem()}, conversations)
	for _, c := range pageQueries(conversations) {
		c.query.CountLimit = 100
		if s := run(t, x, c.query); s.read > conversations/20 {
			t.Errorf("%s: read %d postings for %d rows", c.name, s.read, len(s.page.rows))
		}
	}
	if s := run(t, x, &listing.Query{}); s.total() != conversations || s.read > conversations/20 {
		t.Errorf("read %d postings for an exact total of %d", s.read, s.total())
	}
}

// BenchmarkMillion measures what a query costs with a million closed conversations. It reports CPU time, which other work on the machine changes little.
func BenchmarkMillion(b *testing.B) {
	const conversations = 1_000_000
	cpu := func() time.Duration {
		var u syscall.Rusage
		_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u) // cannot fail with these arguments
		return time.Duration(u.Utime.Nano() + u.Stime.Nano())
	}
	began := cpu()
	x := history(b, Options{Dir: b.TempDir()}, conversations)
	b.Logf("the postings of a conversation took %v of CPU", (cpu()-began)/conversations)
	for _, c := range append(pageQueries(conversations),
		namedQuery{"sorted by name", &listing.Query{Column: listing.Column_NAME}},
		namedQuery{"sorted by agent", &listing.Query{Column: listing.Column_SERVED}},
		namedQuery{"with a text", &listing.Query{Text: "4711@example.org"}},
	) {
		for _, c.query.CountLimit = range []uint32{0, 10_000} {
			b.Run(fmt.Sprint(c.name, "/count_limit=", c.query.CountLimit), func(b *testing.B) {
				began, read := cpu(), 0
				for b.Loop() {
					read = run(b, x, c.query).read
				}
				b.ReportMetric(float64((cpu()-began).Microseconds())/1000/float64(b.N), "cpu-ms/op")
				b.ReportMetric(float64(read), "postings/op")
			})
		}
	}
}
