package actornode

import (
	"context"
	"time"

	"parley/actors/shardactor"
)

// shardsWithin is how long a question for monitoring waits for the actors of the shards.
const shardsWithin = time.Second

// Top returns the busiest and the most delayed actors of this node, at most this many of each. A shard that does
// not answer within a second is listed as delayed, and its entities are missing. Top blocks.
func (n *Node) Top(ctx context.Context, most int) (top shardactor.Top) {
	own := map[*shardactor.Shard]shardactor.ActorLoad{}
	answers := askShards(ctx, n, func(l *shardactor.Shard, done func(shardactor.Top)) {
		own[l] = l.Load() // before the question is in its mailbox
		l.Top(most, done)
	})
	for l, load := range own {
		entities, answered := answers[l]
		if !answered {
			load.Wait = max(load.Wait, shardsWithin)
		}
		top.Add(load, most)
		top.Merge(entities, most)
	}
	return top
}

// askShards puts a question to each shard that this node leads, and returns the answers that come in time.
func askShards[T any](ctx context.Context, n *Node, ask func(*shardactor.Shard, func(T))) map[*shardactor.Shard]T {
	ctx, cancel := context.WithTimeout(ctx, shardsWithin)
	defer cancel()
	type answer struct {
		from  *shardactor.Shard
		value T
	}
	led := n.led()
	got := make(chan answer, len(led))
	for _, l := range led {
		ask(l, func(value T) { got <- answer{l, value} })
	}
	answers := map[*shardactor.Shard]T{}
	for range led {
		select {
		case a := <-got:
			answers[a.from] = a.value
		case <-ctx.Done():
			return answers
		}
	}
	return answers
}

// led returns the shards that this node leads.
func (n *Node) led() (all []*shardactor.Shard) {
	for i := range n.shards {
		if l := n.shards[i].Load(); l != nil {
			all = append(all, l)
		}
	}
	return all
}
