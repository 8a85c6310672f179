package calls_test

import (
	"context"
	"sync"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/actornode"
	"parley/actors/internal/threenodes"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/index"
	"parley/internal/cpushare"
)

// One caller keeps all nodes busy with long lists, which it sends to each of them. The nodes that answer for their shards know the
// caller, so the short list of somebody else is answered at once, and no node works on two lists at a time.
func TestCallersTakeTurnsOnAllNodes(t *testing.T) {
	const long = 100
	schedulers := map[id.ID]*cpushare.Scheduler{}
	put := func(n *threenodes.Node, o *actornode.Options) {
		var core sync.Mutex
		o.QueryCPU = cpushare.New(cpushare.Options{Cores: 1, PerCaller: 4, Now: time.Now})
		schedulers[n.ID] = o.QueryCPU
		o.Queries = []actors.QueryHandler{index.List.Handler(func(ctx context.Context, q *listing.Query) (*listing.Page, error) {
			for range q.Limit { // each row takes a millisecond
				if err := cpushare.Yield(ctx); err != nil {
					return nil, err
				}
				if !core.TryLock() {
					t.Error("a node works on two lists at once")
					break
				}
				time.Sleep(time.Millisecond)
				core.Unlock()
			}
			return &listing.Page{Shards: q.Shards}, nil
		})}
	}
	threenodes.Run(t, threenodes.Options{Seed: 11, Before: put}, func(c *threenodes.Cluster) {
		for n, node := range c.Nodes {
			c.Lead(uint16(n+1), node)
		}
		list := func(at *threenodes.Node, by cpushare.Caller, rows uint32) {
			partial := false
			err := schedulers[at.ID].Run(context.Background(), by, func(ctx context.Context) {
				_, partial = index.List.Ask(ctx, at.Actors, &listing.Query{Limit: rows})
			})
			if err != nil || partial {
				t.Errorf("a list of %d rows: partial %v, %v", rows, partial, err)
			}
		}
		timed := func() time.Duration {
			began := time.Now()
			list(c.Nodes[0], cpushare.Caller{2}, 1)
			return time.Since(began)
		}
		quiet := timed()
		var greedy sync.WaitGroup
		for n := range 24 {
			greedy.Go(func() { list(c.Nodes[n%3], cpushare.Caller{1}, long) })
		}
		time.Sleep(long * time.Millisecond / 2)
		if busy := timed(); busy > quiet+10*time.Millisecond {
			t.Errorf("a short list took %v beside long ones, and %v without them", busy, quiet)
		}
		greedy.Wait()
	})
}
