package search

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	index "github.com/blevesearch/bleve_index_api"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/internal/benchcost"
)

// BenchmarkErasure erases conversations of 40 words. It also measures a search, which has to read each of the files that make erasures cheap.
func BenchmarkErasure(b *testing.B) {
	for _, size := range []int{50_000, 250_000} {
		b.Run(fmt.Sprint(size), func(b *testing.B) {
			must := func(err error) {
				if err != nil {
					b.Fatal(err)
				}
			}
			supervisor, dice := id.ID{0: 9}, rand.New(rand.NewPCG(1, 1))
			config := (&centre.Config{Agents: map[id.ID]*centre.Agent{supervisor: {Role: centre.Role_SUPERVISOR}}}).Index()
			x, err := open(Options{Dir: b.TempDir(), Now: time.Now, Config: func() *centre.Config { return config },
				Events: func(uint16, id.Ref, uint64, int) ([]journal.Event, error) { return nil, nil }})
			must(err)
			defer x.Close()
			_, err = x.Cursor(1)
			must(err)
			idOf := func(n int) id.ID { return id.ID{0: 1, 13: byte(n >> 16), 14: byte(n >> 8), 15: byte(n)} }
			batch := index.NewBatch()
			for n := range size {
				d := &dialogue{view: &conv.View{Id: idOf(n).Bytes(), StartedAt: 1}, messages: []message{{words: benchcost.Text(dice, 40)}}}
				if batch.Update(d.document(1, x.vocabulary)); len(batch.IndexOps) == 1000 {
					must(x.open.store.persist(b.Context(), batch))
					batch = index.NewBatch()
				}
			}
			tombstone, err := event.Encode(&event.Event{Seq: 1, Erased: "on request", Body: &conv.Event{}})
			must(err)
			erase := func() {
				c := id.Ref{Kind: id.Conversation, ID: idOf(dice.IntN(size))}
				must(x.Apply(1, 1, []feed.Change{{Index: 1, Entity: c, Events: []journal.Event{{Seq: 1, Data: tombstone}}}}))
				x.restUntil = time.Time{}
				if must(x.round()); x.Erasing() {
					b.Fatal("the files are not cleaned")
				}
			}
			erase() // it waits for the merges that the filling has left
			b.Run("erase", func(b *testing.B) { benchcost.Run(b, func() {}, erase) })
			b.Run("search the beginning of words", func(b *testing.B) {
				benchcost.Run(b, func() {}, func() {
					top := &page{search: &listing.Search{Viewer: supervisor.Bytes()}, most: 51, shards: [id.MaxShards]bool{1: true}}
					must(x.scan(b.Context(), planOf(&listing.Search{Clauses: []*listing.Clause{{Text: "ka", Begun: true}}}, nil), &overlay{}, config, top))
					b.ReportMetric(float64(top.total), "hits")
					b.ReportMetric(float64(len(x.open.store.view.segments)), "files")
				})
			})
		})
	}
}
