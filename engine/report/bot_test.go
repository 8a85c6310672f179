package report_test

import (
	"slices"
	"testing"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/report"
)

var robin = event.Bot(id.ID{0: 9})

func botAssigned(returned bool) *conv.Event {
	return &conv.Event{Body: &conv.Event_BotAssigned{BotAssigned: &conv.BotAssigned{Bot: robin.ID.Bytes(), Returned: returned}}}
}

func handedOver(why conv.Handover) *conv.Event {
	return &conv.Event{Body: &conv.Event_HandedOver{HandedOver: &conv.HandedOver{Bot: robin.ID.Bytes(), Why: why}}}
}

func resolvedBy(why conv.CloseReason) *conv.Event {
	return &conv.Event{Body: &conv.Event_Resolved{Resolved: &conv.Resolved{By: why}}}
}

func TestTheTimeWithABotCountsForNoAgent(t *testing.T) {
	l := newLog().after(0, customer, started()).after(0, customer, posted(false)).after(0, event.System, botAssigned(false)).after(1, robin, posted(false)).
		after(100, robin, resolvedBy(conv.CloseReason_BY_BOT)).after(100, customer, posted(false)).after(0, customer, reopened(true)).after(0, event.System, botAssigned(false)).
		after(100, robin, handedOver(conv.Handover_HANDOVER_BOT)).after(0, robin, queued(sales)).after(5, event.System, assigned(ana)).after(2, event.Agent(ana), posted(false)).
		after(3, event.Agent(ana), unassigned()).after(0, event.Agent(ana), botAssigned(true)).after(100, event.System, resolvedBy(conv.CloseReason_BY_TIMER)).after(1, customer, rated(3))
	all := same(t, l)
	for kind, want := range map[report.Kind][]int64{
		report.Kind_ANSWERED: {5}, report.Kind_RESPONDED: {7}, report.Kind_HELD: {5}, report.Kind_ENDED: {10}, report.Kind_REOPENED: nil, report.Kind_ABANDONED: nil,
		report.Kind_RATED: {0}, report.Kind_BOT_RATED: nil, // an agent has written
	} {
		if got := seconds(all, kind); !slices.Equal(got, want) {
			t.Errorf("%v: %v s, want %v", kind, got, want)
		}
	}
	if i := slices.IndexFunc(all, func(m *report.Measurement) bool { return m.Kind == report.Kind_ENDED }); all[i].Messages != 1 {
		t.Errorf("%v", all[i])
	}
}
