package actornode

import (
	"context"

	"parley/actors"
	"parley/actors/calls/wire"
	"parley/cluster/journal"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/internal/cpushare"
)

const (
	maxHistory   = 1000    // maximum Limit
	historyBytes = 1 << 20 // size of the events in one answer to another node, unless a single event is larger
)

// History reads committed events. It blocks, so it must not be called from Done or a Sink.
//
// Errors: ErrNotHere, ErrBusy, ErrUnknown, *entity.Refusal invalid or not_found, and those of ctx.
func (n *Node) History(ctx context.Context, h actors.History) ([]event.Event, error) {
	t := n.types[h.Target.Kind]
	shard, known := n.shardOf(h.Target)
	switch {
	case t == nil:
		return nil, entity.ErrUnknownEntity
	case h.Limit < 1 || h.Limit > maxHistory:
		return nil, entity.ErrInvalid
	case !known:
		return nil, n.notHereError(h.Target)
	}
	if err := cpushare.Yield(ctx); err != nil { // exports and replays read many logs
		return nil, err
	}
	if n.shards[shard].Load() != nil {
		got := make(chan []journal.Event, 1)
		failed := make(chan error, 1)
		n.loaders.Do(func() {
			raw, err := n.readHistory(shard, h)
			if err != nil {
				failed <- err
				return
			}
			got <- raw
		})
		select {
		case raw := <-got:
			return actors.DecodeEvents(raw, t.Event)
		case err := <-failed:
			return nil, err
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	return n.remoteHistory(ctx, h, t, shard)
}

// TakeFirstEvents returns the events with which a conversation has just begun in a shard that this node leads, or nil if they are not
// in memory any more. Only one caller gets them. It does not block.
func (n *Node) TakeFirstEvents(conv id.ID) []event.Event {
	l := n.leaseOf(id.Ref{Kind: id.Conversation, ID: conv})
	if l == nil {
		return nil
	}
	events, _ := actors.DecodeEvents(l.TakeFirstEvents(conv), n.types[id.Conversation].Event) // History reports broken events
	return events
}

// remoteHistory reads from the node that leads the entity. Each response contains as many events as fit.
func (n *Node) remoteHistory(ctx context.Context, h actors.History, t *entity.Type, shard uint16) (all []event.Event, err error) {
	for {
		body, err := (&wire.Range{Public: h.Public, After: h.After, Before: h.Before, Limit: uint32(h.Limit)}).MarshalVT()
		if err != nil {
			return nil, err
		}
		answer, err := n.wait(ctx, actors.Request{Kind: actors.Log, Shard: shard, Target: h.Target, Body: body})
		if err != nil {
			return nil, err
		}
		var page wire.Events
		if page.UnmarshalVT(answer.Body) != nil {
			return nil, actors.ErrInternal
		}
		raw := make([]journal.Event, len(page.Events))
		for i, data := range page.Events {
			raw[i].Data = data
		}
		events, err := actors.DecodeEvents(raw, t.Event)
		if err != nil {
			return nil, err
		}
		if h.Before > 0 {
			all = append(events, all...)
		} else {
			all = append(all, events...)
		}
		if h.Limit -= len(events); !page.More || len(events) == 0 || h.Limit <= 0 {
			return all, nil
		}
		nextPage(&h, events)
	}
}

// nextPage changes the request so that it continues after a page.
func nextPage(h *actors.History, page []event.Event) {
	at := &page[len(page)-1]
	if h.Before > 0 {
		at = &page[0]
	}
	where := at.Seq
	if h.Public {
		where = at.Pub
	}
	if h.Before > 0 {
		h.Before = where
	} else {
		h.After = where
	}
}

// readHistory reads from the log of this node.
func (n *Node) readHistory(shard uint16, h actors.History) ([]journal.Event, error) {
	switch {
	case h.Public && h.Before > 0:
		return n.journal.EventsBeforeByPub(shard, h.Target, h.Before, h.Limit)
	case h.Public:
		return n.journal.EventsByPub(shard, h.Target, h.After+1, h.Limit)
	case h.Before > 0:
		return n.journal.EventsBefore(shard, h.Target, h.Before, h.Limit)
	default:
		return n.journal.Events(shard, h.Target, h.After+1, h.Limit)
	}
}

// serveLog answers a request of another node with as many events as fit.
func (n *Node) serveLog(r actors.Request) error {
	var w wire.Range
	if w.UnmarshalVT(r.Body) != nil || w.Limit < 1 || w.Limit > maxHistory {
		n.metrics.broken.Inc()
		return entity.ErrInvalid
	}
	h := actors.History{Target: r.Target, Public: w.Public, After: w.After, Before: w.Before, Limit: int(w.Limit)}
	n.loaders.Do(func() {
		raw, err := n.readHistory(r.Shard, h)
		if err != nil {
			n.log.Error("events cannot be read for another node", "entity", r.Target, "err", err)
			r.Done(actors.Response{Err: actors.ErrInternal})
			return
		}
		body, err := fitAnswer(raw, h.Before > 0).MarshalVT()
		r.Done(actors.Response{Body: body, Err: err})
	})
	return nil
}

// fitAnswer returns as many events as fit into a response, either the first ones or the last ones.
func fitAnswer(raw []journal.Event, last bool) *wire.Events {
	from, to, size := 0, len(raw), 0
	for i := range raw {
		at := i
		if last {
			at = len(raw) - 1 - i
		}
		if size += len(raw[at].Data); size > historyBytes && i > 0 {
			if last {
				from = at + 1
			} else {
				to = at
			}
			break
		}
	}
	w := &wire.Events{More: to-from < len(raw)}
	for _, e := range raw[from:to] {
		w.Events = append(w.Events, e.Data)
	}
	return w
}
