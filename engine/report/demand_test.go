package report_test

import (
	"testing"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/report"
)

func TestDemandCountsWhereAnAgentWasNeeded(t *testing.T) {
	waiting := func() *log { return newLog().after(0, customer, started()).after(0, customer, queued(sales)) }
	overflow, byHand, program := queued(support), assigned(bo), event.Program(id.ID{0: 8})
	overflow.GetQueued().Overflow, byHand.GetAssigned().Queue = &conv.Overflow{From: sales.Bytes()}, support.Bytes()
	for _, c := range []struct {
		name string
		log  *log
		want [2]uint64 // chats of Sales and Support that began to wait in the first minute
	}{
		{"still waiting", waiting(), [2]uint64{1, 0}},
		{"answered much later", waiting().after(3600, event.System, assigned(ana)), [2]uint64{1, 0}},
		{"abandoned", waiting().after(90, customer, closed()), [2]uint64{1, 0}},
		{"left a ticket", waiting().after(9, customer, kindSet(conv.Kind_KIND_TICKET)).after(0, customer, queued(sales)), [2]uint64{1, 0}},
		{"closed by a rule at once", waiting().after(0, event.System, closed()), [2]uint64{}},
		{"answered by a program", waiting().after(1, program, posted(false)).after(1, program, resolved()), [2]uint64{}},
		{"resolved by a bot", newLog().after(0, customer, started()).after(0, event.System, botAssigned(false)).after(9, event.System, resolvedBy(conv.CloseReason_BY_BOT)), [2]uint64{}},
		{"overflow", waiting().after(90, event.System, overflow).after(5, event.System, assigned(bo)), [2]uint64{0, 1}},
		{"given to an agent of another queue", waiting().after(90, event.System, byHand), [2]uint64{0, 1}},
		{"transferred by an agent, and back", waiting().after(5, event.System, assigned(ana)).after(5, event.Agent(ana), unassigned()).after(0, event.Agent(ana), queued(support)).
			after(5, event.System, assigned(bo)).after(5, event.Agent(bo), unassigned()).after(0, event.Agent(bo), queued(sales)).after(5, event.System, assigned(ana)), [2]uint64{1, 1}},
	} {
		t.Run(c.name, func(t *testing.T) {
			var got [2]uint64
			for i, queue := range []id.ID{sales, support} {
				q := &report.Query{Metric: report.Demand.Name, By: report.By_STYLE, Queue: queue.Bytes(), Bounds: []int64{start, start + 60_000}}
				for _, r := range report.CountRecounted(q, report.Scope{}, []report.Recounted{{Measured: same(t, c.log)}}).Rows {
					if r.Key != "ticket" {
						got[i] += r.Count
					}
				}
			}
			if got != c.want {
				t.Errorf("%v, want %v", got, c.want)
			}
		})
	}
}
