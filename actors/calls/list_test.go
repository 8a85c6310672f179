package calls_test

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/actornode"
	"parley/actors/internal/threenodes"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/index"
)

// fakeIndex is an index with one conversation in each shard, and counts who was asked.
type fakeIndex struct {
	mu    sync.Mutex
	asked []uint32
}

func (s *fakeIndex) Query(_ context.Context, q *listing.Query) (*listing.Page, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.asked = append(s.asked, q.Shards...)
	p := &listing.Page{Shards: q.Shards, Total: uint64(len(q.Shards)), More: len(q.Shards) > int(q.Limit)}
	for _, shard := range q.Shards[:min(len(q.Shards), int(q.Limit))] {
		p.Rows = append(p.Rows, &listing.Row{View: &conv.View{Id: []byte{byte(shard)}}, Rank: int64(shard)})
	}
	return p, nil
}

// A list asks each shard's leader once and merges the answers. While a node is down, its shards are missing, and the list
// reports this.
func TestListOfAllNodes(t *testing.T) {
	shelves := map[id.ID]*fakeIndex{}
	put := func(n *threenodes.Node, o *actornode.Options) {
		s := &fakeIndex{}
		shelves[n.ID], o.Queries = s, []actors.QueryHandler{index.List.Handler(s.Query)}
	}
	threenodes.Run(t, threenodes.Options{Seed: 11, Before: put}, func(c *threenodes.Cluster) {
		a := c.Nodes[0]
		list := func() (*listing.Page, bool) {
			return index.List.Ask(context.Background(), a.Actors, &listing.Query{Limit: 5})
		}
		p, partial := list()
		if partial || p.Total != id.DefaultShards-1 || len(p.Rows) != 5 || !p.More {
			t.Fatalf("%d of %d rows, more %v, partial %v", len(p.Rows), p.Total, p.More, partial)
		}
		for n, r := range p.Rows {
			if r.Rank != int64(n+1) {
				t.Errorf("row %d has rank %d", n, r.Rank)
			}
		}
		var asked []uint32
		for _, s := range shelves {
			asked = append(asked, s.asked...)
		}
		slices.Sort(asked)
		if len(asked) != id.DefaultShards-1 || len(slices.Compact(asked)) != id.DefaultShards-1 {
			t.Errorf("%d shards were asked", len(asked))
		}

		c.Lead(5, c.Nodes[2])
		c.Net.Freeze(c.Nodes[2].ID)
		c.Net.Freeze(c.Nodes[1].ID) // otherwise the two others may elect new leaders while the list waits
		began := time.Now()
		if p, partial = list(); !partial || p.Total >= id.DefaultShards-1 {
			t.Errorf("a node is silent: total %d, partial %v", p.Total, partial)
		}
		if took := time.Since(began); took > 3*time.Second {
			t.Errorf("a silent node was waited for %v", took)
		}
		c.Net.Thaw(c.Nodes[1].ID)
		c.Eventually("others lead its shards", 10*time.Second, func() bool { p, partial := list(); return !partial && p.Total == id.DefaultShards-1 })
		c.Net.Thaw(c.Nodes[2].ID)
	})
}

func TestAListIsCompleteWhileLeadersChange(t *testing.T) {
	put := func(_ *threenodes.Node, o *actornode.Options) {
		o.Queries = []actors.QueryHandler{index.List.Handler((&fakeIndex{}).Query)}
	}
	threenodes.Run(t, threenodes.Options{Seed: 12, Before: put}, func(c *threenodes.Cluster) {
		for round := range 6 {
			from, to := c.Nodes[round%3], c.Nodes[(round+1)%3]
			c.Lead(5, from)
			if err := from.Host.Transfer(5, to.ID); err != nil {
				t.Fatal(err)
			}
			for range 100 {
				p, partial := index.List.Ask(context.Background(), c.Nodes[0].Actors, &listing.Query{Limit: 5})
				if partial || p.Total != id.DefaultShards-1 {
					t.Fatalf("round %d: total %d, partial %v", round, p.Total, partial)
				}
			}
		}
	})
}

// A node that has just taken a shard over may answer without it, although everybody knows it as the leader.
func TestAListAsksALeaderAgainThatWasNotReady(t *testing.T) {
	var notReady atomic.Int64
	put := func(_ *threenodes.Node, o *actornode.Options) {
		read := func(ctx context.Context, q *listing.Query) (*listing.Page, error) {
			if slices.Contains(q.Shards, 5) && notReady.Add(-1) >= 0 {
				return &listing.Page{}, nil
			}
			return (&fakeIndex{}).Query(ctx, q)
		}
		o.Queries = []actors.QueryHandler{index.List.Handler(read)}
	}
	threenodes.Run(t, threenodes.Options{Seed: 13, Before: put}, func(c *threenodes.Cluster) {
		c.Lead(5, c.Nodes[1])
		for failures, wantPartial := range []bool{false, false, false, true} {
			notReady.Store(int64(failures))
			if _, partial := index.List.Ask(context.Background(), c.Nodes[0].Actors, &listing.Query{Limit: 5}); partial != wantPartial {
				t.Errorf("after %d answers without the shard, partial is %v", failures, partial)
			}
		}
	})
}
