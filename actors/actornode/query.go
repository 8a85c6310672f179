package actornode

import (
	"context"
	"maps"
	"slices"
	"time"

	"parley/actors"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/internal/backoff"
	"parley/internal/cpushare"
	"parley/internal/dispatch"
	"parley/internal/panics"
)

// Query sends a query once to each node, for the shards that the node leads, and returns the answers in no particular order. Shards
// without a leader are left out, and so are nodes that fail or do not answer in time. This node works on the query until ctx ends. The
// others are not told of that, and stop when the time for their answer is over. Query blocks, so it must not be called from Done or a Sink.
//
// If a shard is missing, the query is repeated when the shard gets another leader, and twice in any case. Its leader may
// not have been ready, or the request may have followed another of that node's shards to its new leader.
func (n *Node) Query(ctx context.Context, q actors.Query) []event.Message {
	end := n.options.Now().Add(transferWithin)
	for delay := firstRepeat; ctx.Err() == nil; delay *= 4 {
		leaders, began := n.leaders(q.FirstShard), n.options.Now()
		answers := n.queryLeaders(ctx, q, leaders)
		missing, now := n.missingElsewhere(q, answers, leaders), n.options.Now()
		if len(missing) == 0 {
			return answers
		}
		repeats := now.Sub(began) < q.Within && now.Add(delay).Before(end) // a silent node is not asked again
		until := end
		if repeats {
			until = now.Add(delay)
		}
		if !n.awaitNewLeader(ctx, missing, leaders, until) && (!repeats || ctx.Err() != nil) {
			return answers
		}
		delay = min(delay, transferWithin)
	}
	return nil
}

// A query waits for a shard's next leader until transferWithin after its start, and looks for one every leaderLook. A
// node without a replica of the shard learns of it from a heartbeat, which comes every second. The first one
// may have left before the new leader took over.
const (
	transferWithin = 2500 * time.Millisecond
	firstRepeat    = 200 * time.Millisecond
	leaderLook     = 20 * time.Millisecond
)

// missingElsewhere returns the shards of a query that are in none of the answers. It leaves out those that this node has
// answered for and still leads, because its own index is incomplete then.
func (n *Node) missingElsewhere(q actors.Query, answers []event.Message, asked map[id.ID][]uint32) (shards []uint32) {
	if n.options.Calls == nil {
		return nil
	}
	for shard := uint32(q.FirstShard); shard < uint32(n.Shards()); shard++ {
		covers := func(a event.Message) bool { return slices.Contains(q.Covered(a), shard) }
		own := n.shards[shard].Load() != nil && slices.Contains(asked[id.ID{}], shard)
		if !own && !slices.ContainsFunc(answers, covers) {
			shards = append(shards, shard)
		}
	}
	return shards
}

// awaitNewLeader reports whether one of the shards gets another leader than the one that was asked, before end.
func (n *Node) awaitNewLeader(ctx context.Context, shards []uint32, asked map[id.ID][]uint32, end time.Time) bool {
	for left := end.Sub(n.options.Now()); left > 0 && ctx.Err() == nil; left -= leaderLook {
		for node, led := range n.leaders(0) {
			isNew := func(shard uint32) bool { return slices.Contains(led, shard) && !slices.Contains(asked[node], shard) }
			if slices.ContainsFunc(shards, isNew) {
				return true
			}
		}
		cpushare.Wait(ctx, func() { backoff.Sleep(ctx, leaderLook) })
	}
	return false
}

// queryLeaders asks each leader once.
func (n *Node) queryLeaders(ctx context.Context, q actors.Query, leaders map[id.ID][]uint32) []event.Message {
	own := leaders[id.ID{}]
	leaders = maps.Clone(leaders)
	delete(leaders, id.ID{})
	answers := make([]event.Message, len(leaders), len(leaders)+1)
	waiting, caller := cpushare.Detach(ctx)
	var asked panics.Group
	next := 0
	for _, shards := range leaders {
		answer := &answers[next]
		next++
		asked.Go(func() { *answer = n.queryRemote(waiting, q, caller, shards) })
	}
	if h := n.queries[q.Kind]; h != nil && len(own) > 0 {
		answers = append(answers, n.queryLocal(ctx, h, q.For(own), own))
	}
	if len(leaders) > 0 {
		cpushare.Wait(ctx, asked.Wait)
	}
	return slices.DeleteFunc(answers, func(a event.Message) bool { return a == nil })
}

// leaders returns the shards from one on, grouped by their leader. The zero ID stands for this node. Shards without a leader are left out.
func (n *Node) leaders(first uint16) map[id.ID][]uint32 {
	of := map[id.ID][]uint32{}
	for shard := first; shard < n.Shards(); shard++ {
		if n.shards[shard].Load() != nil {
			of[id.ID{}] = append(of[id.ID{}], uint32(shard))
		} else if n.options.Calls != nil {
			if node, _ := n.options.Calls.Leader(shard); !node.IsZero() {
				of[node] = append(of[node], uint32(shard))
			}
		}
	}
	return of
}

// queryLocal answers for those of the shards that this node leads. It returns nil if the handler fails, and before the configuration
// is known, which decides what the viewer may read.
func (n *Node) queryLocal(ctx context.Context, h *actors.QueryHandler, query event.Message, shards []uint32) event.Message {
	if !n.configLoaded() || ctx.Err() != nil {
		return nil
	}
	led := slices.DeleteFunc(slices.Clone(shards), func(s uint32) bool { return s >= id.MaxShards || n.shards[s].Load() == nil })
	answer, err := h.Answer(ctx, query, led)
	if err != nil {
		if ctx.Err() == nil {
			n.log.Error("an index cannot be read", "query", h.Name, "err", err)
		}
		return nil
	}
	return answer
}

// queryRemote returns the answer of another node, or nil. The request is addressed to the first shard. If that shard has a new
// leader, that node answers for those of the shards that it leads.
func (n *Node) queryRemote(ctx context.Context, q actors.Query, caller cpushare.Caller, shards []uint32) event.Message {
	body, err := q.For(shards).MarshalVT()
	if err != nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, q.Within)
	defer cancel()
	got, err := n.wait(ctx, actors.Request{Kind: q.Kind, Shard: uint16(shards[0]), By: event.Author{ID: id.ID(caller)}, Body: body, Query: true, Within: q.Within})
	if err != nil {
		return nil
	}
	answer := q.NewAnswer()
	if answer.UnmarshalVT(got.Body) != nil {
		n.metrics.broken.Inc()
		return nil
	}
	return answer
}

// serveQuery answers a query of another node. The cluster's own queries name no caller, and do not wait for a turn.
func (n *Node) serveQuery(h *actors.QueryHandler, r actors.Request) error {
	query, shards, ok := h.Decode(r.Body)
	if !ok {
		n.metrics.broken.Inc()
		return entity.ErrInvalid
	}
	ctx, cancel := context.WithTimeout(context.Background(), r.Within)
	serve := func(ctx context.Context) {
		answer := n.queryLocal(ctx, h, query, shards)
		if answer == nil {
			r.Done(actors.Response{Err: actors.ErrInternal})
			return
		}
		body, err := answer.MarshalVT()
		r.Done(actors.Response{Body: body, Err: err})
	}
	if r.By.ID.IsZero() {
		n.queriers.Do(func() {
			defer cancel()
			serve(ctx)
		})
		return nil
	}
	// The query waits on its own goroutine. Among the queriers, it would wait behind all queries of a greedy caller.
	n.dispatcher.Go(dispatch.Func(func() {
		defer cancel()
		if n.options.QueryCPU.RunPart(ctx, cpushare.Caller(r.By.ID), serve) != nil {
			r.Done(actors.Response{Err: actors.ErrBusy})
		}
	}))
	return nil
}
