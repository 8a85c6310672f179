package reports_test

import (
	"slices"
	"testing"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

// hire adds agents who serve some queues.
func (p *planner) hire(n int, queues ...id.ID) {
	for range n {
		p.imported++
		agent := id.ID{0: 9, 15: byte(p.imported)}
		a := &centre.Agent{Id: agent.Bytes(), Name: agent.String(), Login: agent.String(), Role: centre.Role_AGENT, Limit: -1}
		for _, queue := range queues {
			a.Queues = append(a.Queues, &centre.Member{Queue: queue.Bytes()})
		}
		p.Configure(&cfg.Command{Body: &cfg.Command_PutAgent{PutAgent: a}})
	}
}

func TestStaffingPlansQueuesTogetherThatShareTheirAgents(t *testing.T) {
	runPlanner(t, func(t *testing.T, p *planner) {
		support := gatewaytest.Queue
		p.putQueue(&centre.Queue{Id: billingQueue.Bytes(), Name: "Billing", Limit: 1, Hours: workingWeek()})
		p.answered(1, 10)
		together := protocol.Staffing{Together: true, Shrinkage: 0.5}
		p.hire(1, billingQueue)
		if got := p.staffing(support, together); got.Group != nil || got.Together != nil {
			t.Errorf("without shared agents: %q, %+v", got.Group, got.Together)
		}
		p.hire(10, support, billingQueue)
		if got := p.staffing(support, together); len(got.Group) != 2 || got.Together != nil {
			t.Errorf("one queue has no chats: %q, %+v", got.Group, got.Together)
		}
		p.add("live", 1, 30, inBilling, withAna)
		if got := p.staffing(support, together); got.Together != nil {
			t.Errorf("too few agents serve both queues: %+v", got.Together)
		}
		p.hire(7, support, billingQueue)
		if got := p.staffing(support, protocol.Staffing{}); len(got.Group) != 2 || got.Together != nil {
			t.Errorf("without together: %q, %+v", got.Group, got.Together)
		}

		got := p.staffing(support, together)
		p.expect(got, 10, 6)
		if got.Together == nil || !slices.Equal(got.Together.Queues, got.Group) {
			t.Fatalf("group %q, together %+v", got.Group, got.Together)
		}
		// Alone, the queues need 6 and 14 agents at 10:00, and one each at noon. Billing is closed on Sunday.
		for interval, want := range map[int]int{20: 17, 24: 1, 6*48 + 20: 6} {
			if i := got.Together.Intervals[interval]; i.Agents != want || i.Scheduled != float64(2*want) {
				t.Errorf("interval %d: %+v, want %d agents", interval, i, want)
			}
		}
	})
}
