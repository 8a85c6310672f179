package reports

import (
	"context"
	"iter"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/service"
)

// agentLogPage is the number of events that are read at once.
const agentLogPage = 250

// agentEvents yields the events of an agent from a time on (Unix milliseconds), oldest first. It finds the first one by a binary search,
// and ends after an error.
func agentEvents(ctx context.Context, x *service.Exec, agent id.ID, since int64) iter.Seq2[*event.Event, error] {
	target := id.Ref{Kind: id.Agent, ID: agent}
	return func(yield func(*event.Event, error) bool) {
		after, last, err := seqBefore(ctx, x, target, since)
		for err == nil && after < last {
			var events []event.Event
			if events, err = x.Backend.History(ctx, actors.History{Target: target, After: after, Limit: agentLogPage}); len(events) == 0 {
				break
			}
			for i := range events {
				if events[i].At.UnixMilli() >= since && !yield(&events[i], nil) {
					return
				}
			}
			after = events[len(events)-1].Seq
		}
		if err != nil {
			yield(nil, err)
		}
	}
}

// seqBefore returns a seq up to which all events are older than a time, at most half a page too low, and the seq of the last event.
func seqBefore(ctx context.Context, x *service.Exec, target id.Ref, at int64) (low, last uint64, _ error) {
	newest, err := x.Backend.History(ctx, actors.History{Target: target, Before: 1 << 62, Limit: 1})
	if err != nil || len(newest) == 0 || newest[0].At.UnixMilli() < at {
		return 0, 0, err
	}
	last = newest[0].Seq
	for high := last; high-low > agentLogPage/2; {
		middle := (low + high) / 2
		events, err := x.Backend.History(ctx, actors.History{Target: target, After: middle - 1, Limit: 1})
		if err != nil || len(events) == 0 {
			return 0, 0, err
		}
		if events[0].At.UnixMilli() < at {
			low = middle
		} else {
			high = middle
		}
	}
	return low, last, nil
}
