package backend

import (
	"context"
	"sort"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// Numbers translates positions between the numbers of agents and customers by reading the log. It may block. A hub.Follow
// answers most requests from memory, and needs Numbers for older positions only.
type Numbers struct {
	Backend Backend
	View    *conv.View // as of when it is asked: what lies behind its end is its end
}

// Seq returns the seq of a public number, 0 for 0.
func (n Numbers) Seq(ctx context.Context, pub uint64) uint64 {
	if pub == 0 {
		return 0
	}
	if e, ok := n.at(ctx, min(pub, n.View.Pub)); ok {
		return e.Seq
	}
	return 0
}

// Pub returns the last public number that is not behind the seq. That takes no read for the end, one for a public event, and otherwise
// a binary search.
func (n Numbers) Pub(ctx context.Context, seq uint64) uint64 {
	if seq >= n.View.Seq {
		return n.View.Pub
	}
	events, _ := n.Backend.History(ctx, actors.History{Target: n.target(), Before: seq + 1, Limit: 1})
	if len(events) == 1 && events[0].Pub > 0 {
		return events[0].Pub
	}
	behind := sort.Search(int(min(seq, n.View.Pub)), func(i int) bool {
		e, ok := n.at(ctx, uint64(i)+1)
		return !ok || e.Seq > seq
	})
	return uint64(behind)
}

// at reads the event with a public number.
func (n Numbers) at(ctx context.Context, pub uint64) (event.Event, bool) {
	events, err := n.Backend.History(ctx, actors.History{Target: n.target(), Public: true, After: pub - 1, Limit: 1})
	if err != nil || len(events) == 0 || events[0].Pub != pub {
		return event.Event{}, false
	}
	return events[0], true
}

func (n Numbers) target() id.Ref { return id.Ref{Kind: id.Conversation, ID: id.FromBytes(n.View.Id)} }
