package planning_test

import (
	"testing"
	"time"

	"parley/engine/event"
	"parley/engine/msg/conv"
	"parley/engine/planning"
	"parley/engine/simulation"
)

func TestAMergeIsNoAbandonment(t *testing.T) {
	p := &planning.Period{Since: since, Until: since.Add(10 * time.Minute)}
	var log []event.Event
	record := func(bodies ...*conv.Event) *planning.Chat {
		for _, body := range bodies {
			at := since.Add(time.Duration(len(log)) * time.Second)
			log = append(log, event.Event{Seq: uint64(len(log) + 1), At: at, Body: body})
		}
		return planning.Record(log, all, p.Until, p.Until)
	}
	start := &conv.Started{Inbox: simulation.ID(1).Bytes(), Queue: sales.Bytes()}
	queued := &conv.Event{Body: &conv.Event_Queued{Queued: &conv.Queued{Queue: sales.Bytes()}}}
	merged := &conv.Event{Body: &conv.Event_Closed{Closed: &conv.Closed{Reason: conv.CloseReason_MERGED}}}
	if record(&conv.Event{Body: &conv.Event_Started{Started: start}}, queued, merged) != nil {
		t.Error("a chat that was merged while it waited is recorded")
	}
	undone := &conv.Event{Body: &conv.Event_Reopened{Reopened: &conv.Reopened{Unmerged: true}}}
	p.Chats = []*planning.Chat{record(undone, queued)}
	got := p.Actual(settings(nil)).Total
	if got.Waiting != 1 || got.Abandoned != 0 {
		t.Errorf("after an undo: %+v", got)
	}
}
