//go:build unix

package search

import (
	"fmt"
	"math/rand/v2"
	"syscall"
	"testing"
	"time"

	index "github.com/blevesearch/bleve_index_api"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
)

// BenchmarkMillion measures what the start and a search cost among a million short conversations, without reading the hits of a page from the log.
// It reports CPU time, which other work on the machine changes little.
func BenchmarkMillion(b *testing.B) {
	supervisor, dice := id.ID{0: 9}, rand.New(rand.NewPCG(1, 1))
	config := (&centre.Config{Agents: map[id.ID]*centre.Agent{supervisor: {Role: centre.Role_SUPERVISOR}}}).Index()
	opts := Options{Dir: b.TempDir(), Now: time.Now}
	x, err := open(opts)
	if err != nil {
		b.Fatal(err)
	}
	defer func() { _ = x.Close() }()
	batch := index.NewBatch()
	for n := range 1_000_000 {
		text := fmt.Sprintf("hello word%d", dice.IntN(1000))
		v := &conv.View{Id: id.ID{13: byte(n >> 16), 14: byte(n >> 8), 15: byte(n)}.Bytes(), StartedAt: 1 + dice.Int64N(1e10), Queue: id.ID{15: byte(n % 20)}.Bytes()}
		if batch.Update((&dialogue{view: v, messages: []message{{words: text}}}).document(1, vocabulary{})); len(batch.IndexOps) == 25_000 {
			if err := x.open.store.persist(b.Context(), batch); err != nil {
				b.Fatal(err)
			}
			batch = index.NewBatch()
		}
	}
	cpu := func() time.Duration {
		var u syscall.Rusage
		_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u) // cannot fail with these arguments
		return time.Duration(u.Utime.Nano() + u.Stime.Nano())
	}
	if err := x.Close(); err != nil {
		b.Fatal(err)
	}
	began := cpu()
	reopened, err := open(opts)
	if err != nil {
		b.Fatal(err)
	}
	x = reopened
	opened := cpu()
	x.load()
	b.Logf("CPU time: %v to open the index, %v to read its records afterwards", opened-began, cpu()-opened)
	for _, c := range []struct {
		name   string
		clause *listing.Clause
	}{
		{"a word of all", &listing.Clause{Text: "hello"}},
		{"a rare word", &listing.Clause{Text: "word7"}},
		{"the beginning of 1000 words", &listing.Clause{Text: "wor", Begun: true}},
	} {
		b.Run(c.name, func(b *testing.B) {
			began := cpu()
			for b.Loop() {
				top := &page{search: &listing.Search{Viewer: supervisor.Bytes()}, most: 51, shards: [id.MaxShards]bool{1: true}}
				if err := x.scan(b.Context(), planOf(&listing.Search{Clauses: []*listing.Clause{c.clause}}, nil), &overlay{}, config, top); err != nil || top.total == 0 {
					b.Fatalf("%d hits: %v", top.total, err)
				}
			}
			b.ReportMetric(float64((cpu()-began).Milliseconds())/float64(b.N), "cpu-ms/op")
		})
	}
}
