package routing_test

import (
	"testing"

	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
	"parley/engine/routing"
	"parley/engine/stage"
)

func TestStats(t *testing.T) {
	p := routing.NewPool()
	enter := func(queue id.ID, c, attempt uint64, rank *conv.Rank) {
		w := &que.Waiting{Conversation: stage.ID(c).Bytes(), N: attempt, Rank: rank}
		p.Apply(queue, &que.Event{Body: &que.Event_Waiting{Waiting: w}})
	}
	leave := func(queue id.ID, c, attempt uint64, why que.LeftWhy, again bool) {
		left := &que.Left{Conversation: stage.ID(c).Bytes(), N: attempt, Why: why, Again: again}
		p.Apply(queue, &que.Event{Body: &que.Event_Left{Left: left}})
	}
	enter(sales, 1, 1, &conv.Rank{SinceMs: 500})
	enter(sales, 1, 2, &conv.Rank{SinceMs: 500}) // after a declined offer
	enter(sales, 2, 1, &conv.Rank{SinceMs: 400, Priority: 4})
	enter(sales, 3, 1, &conv.Rank{SinceMs: 300, Ticket: true})
	enter(sales, 4, 1, &conv.Rank{SinceMs: 200, Owner: stage.ID(1).Bytes()})
	enter(sales, 5, 1, &conv.Rank{SinceMs: 100})
	leave(sales, 5, 1, que.LeftWhy_ASSIGNED, false)
	enter(sales, 5, 2, &conv.Rank{SinceMs: 100, Again: true})
	leave(sales, 5, 2, que.LeftWhy_ENDED, true)
	enter(sales, 6, 1, &conv.Rank{SinceMs: 50})
	enter(care, 6, 2, &conv.Rank{SinceMs: 50}) // a transfer, of which its new queue learns first
	leave(sales, 6, 1, que.LeftWhy_TRANSFERRED, false)
	leave(care, 6, 2, que.LeftWhy_ENDED, false)

	full, onBreak := free(2, sales), free(3, sales, care)
	full.Room = 0
	onBreak.Accepting = false
	for _, c := range []routing.Candidate{free(1, sales), full, onBreak} {
		p.PutCandidate(c)
	}

	got := p.Stats()
	for queue, want := range map[id.ID]routing.QueueStats{
		sales: {
			Live: routing.Backlog{Count: 2, Oldest: 400}, Tickets: routing.Backlog{Count: 1, Oldest: 300},
			Agents: 2, Flow: routing.Flow{Started: 4, Assigned: 1},
		},
		care: {Flow: routing.Flow{Started: 1, Abandoned: 1}},
	} {
		if *got[queue] != want {
			t.Errorf("got %+v, want %+v", *got[queue], want)
		}
	}
}
