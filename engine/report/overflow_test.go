package report_test

import (
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/report"
	"parley/engine/stage"
)

// An overflow counts in both queues, and is no transfer.
func TestOverflowCountsInBothQueues(t *testing.T) {
	from, to := stage.ID(1), stage.ID(2)
	var events []event.Event
	var progress report.Progress
	var measured []*report.Measurement
	for i, body := range []*conv.Event{
		{Body: &conv.Event_Started{Started: &conv.Started{Queue: from.Bytes()}}},
		{Body: &conv.Event_Queued{Queued: &conv.Queued{Queue: from.Bytes()}}},
		{Body: &conv.Event_Queued{Queued: &conv.Queued{Queue: to.Bytes(), Overflow: &conv.Overflow{From: from.Bytes()}}}},
	} {
		events = append(events, event.Event{Seq: uint64(i + 1), Body: body})
		out, _ := progress.Apply(&events[i])
		measured = append(measured, out...)
	}
	if len(measured) != 3 || measured[1].Kind != report.Kind_OVERFLOWED_OUT || id.FromBytes(measured[1].Queue) != from ||
		measured[2].Kind != report.Kind_OVERFLOWED_IN || id.FromBytes(measured[2].Queue) != to {
		t.Errorf("measured %v", measured)
	}
	recounted, _ := report.Recount(events)
	if !slices.EqualFunc(measured, recounted, func(a, b *report.Measurement) bool { return proto.Equal(a, b) }) {
		t.Errorf("measured %v, recounted %v", measured, recounted)
	}
}
