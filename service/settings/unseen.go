package settings

import (
	"cmp"
	"context"
	"slices"

	"parley/engine/id"
	"parley/engine/listing"
	"parley/gateway/protocol"
	"parley/index"
	"parley/service"
)

// unseenQueues names the queues whose open conversations nobody sees. It gives no counts, because
// the caller has no access to these conversations either.
func unseenQueues(
	ctx context.Context, x *service.Exec, _ *protocol.Empty,
) (*protocol.UnseenQueuesOK, *protocol.Error) {
	c := x.Backend.Config()
	ok := &protocol.UnseenQueuesOK{Queues: []protocol.Named{}}
	unseen := slices.DeleteFunc(c.UnseenQueues(), func(queue id.ID) bool {
		return x.Caller.Key != nil && !c.Sees(x.Caller.ID, queue)
	})
	if len(unseen) == 0 {
		return ok, nil
	}
	open := &listing.Query{All: true, Ended: new(false), Backlog: true, Limit: 1}
	page, partial := index.List.Ask(ctx, x.Backend, open)
	for _, b := range page.Backlog {
		queue := id.FromBytes(b.Queue)
		if slices.Contains(unseen, queue) {
			named := protocol.Named{ID: id.Format(id.Queue, queue), Name: c.Queue(queue).Name}
			ok.Queues = append(ok.Queues, named)
		}
	}
	slices.SortFunc(ok.Queues, func(a, b protocol.Named) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	ok.Queues, ok.Partial = slices.Compact(ok.Queues), partial
	return ok, nil
}
