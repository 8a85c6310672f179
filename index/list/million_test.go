//go:build unix

package list

import (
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

// BenchmarkMillion measures what a query costs with a million closed conversations in 20 queues, without reading the rows of its page. It reports
// CPU time, which other work on the machine changes little.
func BenchmarkMillion(b *testing.B) {
	supervisor, dice := id.ID{0: 9}, rand.New(rand.NewPCG(1, 1))
	config := (&centre.Config{Agents: map[id.ID]*centre.Agent{supervisor: {Role: centre.Role_SUPERVISOR}}}).Index()
	x, err := Open(Options{Dir: "index", FS: vfs.NewMem(), Now: time.Now, Config: func() *centre.Config { return config }})
	if err != nil {
		b.Fatal(err)
	}
	defer x.Close()
	for n := range int64(1_000_000) {
		s, agent, customer := &x.shards[1+dice.IntN(id.DefaultShards-1)], id.ID{0: 2, 15: byte(dice.IntN(200))}, dice.IntN(100_000)
		e := entry{status: conv.Status_CLOSED, times: listing.Times{Started: n * 30_000, Active: n*30_000 + dice.Int64N(600_000)}, lasted: dice.Uint32N(600),
			queue: x.ids.number(id.ID{0: 1, 15: byte(dice.IntN(20))}), owner: x.ids.number(agent), agents: x.agents.number([]id.ID{agent})}
		binary.BigEndian.PutUint64(e.id[:], uint64(n))
		e.id[15] = byte(n)
		s.mu.closed.add(e, textOf(&conv.View{Number: uint64(n), Name: fmt.Sprint("Customer ", customer), Email: fmt.Sprint(customer, "@example.org"),
			Last: &conv.Posted{Text: "You are welcome. Is there anything else that I can do for you today?"}}))
		s.mu.known = true
	}
	cpu := func() time.Duration {
		var u syscall.Rusage
		_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u) // cannot fail with these arguments
		return time.Duration(u.Utime.Nano() + u.Stime.Nano())
	}
	for _, c := range []struct {
		name  string
		query *listing.Query
	}{
		{"first page", &listing.Query{}},
		{"later page", &listing.Query{Sort: listing.Sort_NEWEST_START, After: &listing.Position{Rank: -500_000 * 30_000}}},
		{"by queue", &listing.Query{Queue: id.ID{0: 1, 15: 3}.Bytes()}},
		{"sorted by name", &listing.Query{Column: listing.Column_NAME}},
		{"sorted by start", &listing.Query{Column: listing.Column_STARTED}},
		{"sorted by agent", &listing.Query{Column: listing.Column_SERVED}},
		{"with a text", &listing.Query{Text: "4711@example.org"}},
		{"with a word", &listing.Query{Text: "emma"}},
	} {
		b.Run(c.name, func(b *testing.B) {
			c.query.Viewer, c.query.Readable, c.query.Limit = supervisor.Bytes(), true, 50
			began := cpu()
			for b.Loop() {
				f, top := x.filter(c.query), x.newPage(c.query)
				for n := range x.shards {
					x.shards[n].scan(&f, top)
				}
			}
			b.ReportMetric(float64((cpu()-began).Milliseconds())/float64(b.N), "cpu-ms/op")
		})
	}
}
