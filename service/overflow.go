package service

import (
	"context"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/que"
	"parley/engine/queue"
	"parley/internal/zone"
)

// Conditions returns a function that reads the condition of each queue once. A queue that cannot be read is neither full nor unstaffed.
func (x *Exec) Conditions(ctx context.Context, config *centre.Config) func(id.ID) centre.Condition {
	known := map[id.ID]centre.Condition{}
	return func(q id.ID) centre.Condition {
		if _, ok := known[q]; !ok {
			digest, _ := Load[*que.Digest](ctx, x.Backend, id.Ref{Kind: id.Queue, ID: q})
			known[q] = queue.Condition(config.Queue(q), config.Hours(q, zone.OrUTC), digest, x.Now())
		}
		return known[q]
	}
}
