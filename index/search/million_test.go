//go:build unix

package search

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	index "github.com/blevesearch/bleve_index_api"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
)

// BenchmarkMillion measures the memory of an index of a million short conversations of 2,000 agents, and what a search costs without reading the
// hits of a page from the log. It reports CPU time, which other work on the machine changes little.
func BenchmarkMillion(b *testing.B) {
	const count, year = 1_000_000, 365 * 24 * 3600 * 1000
	supervisor, dice := id.ID{0: 9}, rand.New(rand.NewPCG(1, 1))
	config := (&centre.Config{Agents: map[id.ID]*centre.Agent{supervisor: {Role: centre.Role_SUPERVISOR}}}).Index()
	opts := Options{Dir: b.TempDir(), Now: time.Now}
	x, err := open(opts)
	if err != nil {
		b.Fatal(err)
	}
	defer func() { _ = x.Close() }()
	batch, known, words := index.NewBatch(), vocabulary{}, rand.NewZipf(dice, 1.1, 1, 1999)
	for n := range int64(count) {
		var text strings.Builder
		for range 4 {
			fmt.Fprintf(&text, "hello word%s ", strings.Map(func(r rune) rune { return r - '0' + 'a' }, fmt.Sprint(words.Uint64())))
		}
		agent := dice.IntN(2000)
		v := &conv.View{Id: binary.BigEndian.AppendUint64(make([]byte, 8), uint64(n)), StartedAt: 1 + n*year/count, Status: conv.Status_CLOSED,
			Queue: id.ID{0: 1, 15: byte(agent % 200)}.Bytes(), LastAgent: id.ID{0: 2, 14: byte(agent >> 8), 15: byte(agent)}.Bytes()}
		v.LastAt = v.StartedAt + dice.Int64N(3600_000)
		if batch.Update((&dialogue{view: v, messages: []message{{words: text.String()}}}).document(1, known)); len(batch.IndexOps) == 12_500 {
			if err := x.open.store.persist(b.Context(), batch); err != nil {
				b.Fatal(err)
			}
			batch = index.NewBatch()
		}
	}
	if err := x.Close(); err != nil {
		b.Fatal(err)
	}
	x = nil
	began, before := cpuTime(), heapBytes()
	if x, err = open(opts); err != nil {
		b.Fatal(err)
	}
	x.load()
	b.Logf("the start takes %v of CPU time, and %.2f bytes of memory for each conversation", cpuTime()-began, (heapBytes()-before)/count)
	hello := []*listing.Clause{{Text: "hello"}}
	for _, c := range []struct {
		name   string
		search *listing.Search
	}{
		{"a word of all", &listing.Search{Clauses: hello}},
		{"a rare word", &listing.Search{Clauses: []*listing.Clause{{Text: "wordbcd"}}}},
		{"the beginning of 1000 words", &listing.Search{Clauses: []*listing.Clause{{Text: "wor", Begun: true}}}},
		{"half a year", &listing.Search{Clauses: hello, Since: year / 4, Until: 3 * year / 4}},
		{"a late page", &listing.Search{Clauses: hello, After: &listing.Position{Rank: -year / 2}}},
	} {
		b.Run(c.name, func(b *testing.B) {
			c.search.Viewer = supervisor.Bytes()
			began := cpuTime()
			for b.Loop() {
				top := &page{search: c.search, most: 51, shards: [id.MaxShards]bool{1: true}}
				if err := x.scan(b.Context(), planOf(c.search, []string{"en"}), &overlay{}, config, top); err != nil || len(top.records) != top.most {
					b.Fatalf("%d hits: %v", top.total, err)
				}
			}
			b.ReportMetric(float64((cpuTime()-began).Milliseconds())/float64(b.N), "cpu-ms/op")
		})
	}
	b.Run("a sample for questions", func(b *testing.B) {
		x.changes.shards[1].known = true
		q := &listing.QuestionsQuery{
			Viewer: supervisor.Bytes(), Since: 1, Shards: []uint32{1}, PerShard: listing.MaxSample,
		}
		began := cpuTime()
		for b.Loop() {
			records, err := x.sampleFor(b.Context(), q, config, &listing.Questions{})
			if err != nil || len(records) != listing.MaxSample {
				b.Fatalf("%d conversations: %v", len(records), err)
			}
		}
		b.ReportMetric(float64((cpuTime()-began).Milliseconds())/float64(b.N), "cpu-ms/op")
	})
}

func cpuTime() time.Duration {
	var u syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u) // cannot fail with these arguments
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

func heapBytes() float64 {
	var m runtime.MemStats
	runtime.GC()
	runtime.GC() // empties the pools
	runtime.ReadMemStats(&m)
	return float64(m.HeapAlloc)
}
