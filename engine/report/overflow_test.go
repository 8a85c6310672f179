package report_test

import (
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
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
	isDemand := func(m *report.Measurement) bool { return m.Kind == report.Kind_DEMANDED }
	if measured = slices.DeleteFunc(measured, isDemand); len(measured) != 4 || measured[1].Kind != report.Kind_OVERFLOWED_OUT || id.FromBytes(measured[1].Queue) != from ||
		measured[2].Kind != report.Kind_OVERFLOWED_IN || id.FromBytes(measured[2].Queue) != to {
		t.Errorf("measured %v", measured)
	}
	recounted, _ := report.Recount(events)
	if !slices.EqualFunc(measured, slices.DeleteFunc(recounted, isDemand), func(a, b *report.Measurement) bool { return proto.Equal(a, b) }) {
		t.Errorf("measured %v, recounted %v", measured, recounted)
	}
}

// Each queue in which a conversation was counts it once, whatever has moved it. So does a total, for whoever sees one of these queues.
func TestVolumeCountsConversationsThatCameFromAnotherQueue(t *testing.T) {
	third, byHand := id.ID{0: 1, 15: 3}, assigned(bo)
	byHand.GetAssigned().Queue = third.Bytes()
	measured := same(t, newLog().after(0, customer, started()).after(0, customer, queued(support)).after(5, event.System, queued(sales)).
		after(5, event.System, queued(support)).after(5, event.System, byHand))
	for _, c := range []struct {
		name  string
		query *report.Query
		sees  func(id.ID) bool
		rows  int
	}{
		{"the total", &report.Query{}, nil, 1},
		{"by queue", &report.Query{By: report.By_QUEUE}, nil, 3},
		{"one queue", &report.Query{Queue: support.Bytes()}, nil, 1},
		{"the total without the first queue", &report.Query{}, func(queue id.ID) bool { return queue != sales }, 1},
	} {
		c.query.Metric, c.query.Entered, c.query.Bounds = "volume", true, []int64{start, start + 60_000}
		rows := report.CountRecounted(c.query, report.Scope{Config: &centre.Config{}, Sees: c.sees}, []report.Recounted{{Measured: measured}}).Rows
		if len(rows) != c.rows || slices.ContainsFunc(rows, func(r *report.Row) bool { return r.Count != 1 }) {
			t.Errorf("%s: %v, want %d rows with one conversation", c.name, rows, c.rows)
		}
	}
}
