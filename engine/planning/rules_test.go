package planning_test

import (
	"slices"
	"testing"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/planning"
	"parley/engine/rules"
	"parley/internal/seedtest"
)

// withRule returns the settings with one rule for the chats of sales.
func withRule(on rules.Trigger, afterMs int64, a *act.Action) *centre.Config {
	return settings(func(c *centre.Config) {
		c.Rules = map[id.ID]*rules.Rule{sales: {Id: sales.Bytes(), On: on, AfterMs: afterMs, Actions: []*act.Action{a},
			All: []*rules.Condition{{Field: "topic", Op: "is_not", Value: "Repair"}}}}
	})
}

func setStatus(status string) *act.Action { return &act.Action{Do: act.Do_SET_STATUS, Status: status} }

func TestPastActionsOfARuleAreNotReplayedWithoutIt(t *testing.T) {
	for _, status := range []string{"resolved", "closed", "on_hold"} {
		t.Run(status, func(t *testing.T) {
			c := withRule(rules.Trigger_AGENT_MESSAGE, 60_000, setStatus(status))
			delayed := withRule(rules.Trigger_AGENT_MESSAGE, 180_000, setStatus(status))
			seedtest.CheckMedians(t, seeds(), func(seed uint64, expect seedtest.Expect) {
				p := history(t, seed, c, 3, all)
				actual, unchanged := p.Actual(c).Total, replay(t, p, c).Total
				if !slices.Equal(describe(unchanged), describe(actual)) {
					t.Errorf("seed %d, with the rule: %v, want %v", seed, describe(unchanged), describe(actual))
				}
				later, without := replay(t, p, delayed).Total, replay(t, p, settings(nil)).Total
				expect("occupancy that a longer delay adds", later.Occupancy()-actual.Occupancy(), 0.02, 0.3)
				expect("occupancy that no rule adds to that", without.Occupancy()-later.Occupancy(), 0.02, 0.4)
				expect("still answered without it", float64(without.Answered)/float64(actual.Answered), 0.75, 1.05)
			})
		})
	}
}

// The wrap-up shows in which queue the chats end.
func TestPastTransfersOfARuleAreNotReplayedWithoutIt(t *testing.T) {
	c := withRule(rules.Trigger_AGENT_MESSAGE, 1000, &act.Action{Do: act.Do_TRANSFER, Id: support.Bytes()})
	seedtest.CheckMedians(t, seeds(), func(seed uint64, expect seedtest.Expect) {
		p := history(t, seed, c, 4, all)
		short := replay(t, p, settings(nil)).Total
		long := replay(t, p, settings(func(c *centre.Config) { c.Queues[sales].WrapUpMs = 120_000 })).Total
		expect("occupancy that a wrap-up in sales adds", long.Occupancy()-short.Occupancy(), 0.08, 0.3)
	})
}

func TestCustomersWhoseWaitARuleHasEndedStayWithoutIt(t *testing.T) {
	c := withRule(rules.Trigger_STARTED, 1000, setStatus("resolved"))
	seedtest.CheckMedians(t, seeds(), func(seed uint64, expect seedtest.Expect) {
		p := history(t, seed, c, 4, all)
		expect("abandonment with the rule", p.Actual(c).Queues[sales].Abandonment(), 0.5, 1)
		expect("abandonment without it", replay(t, p, settings(nil)).Queues[sales].Abandonment(), 0, 0.3)
	})
}

func TestChatsThatARuleEndsAtTheirStartAreOutsideTheServiceLevel(t *testing.T) {
	c := withRule(rules.Trigger_STARTED, 0, setStatus("closed"))
	seedtest.CheckMedians(t, seeds(), func(seed uint64, expect seedtest.Expect) {
		closed, served := history(t, seed, c, 4, all), history(t, seed, settings(nil), 4, all)
		chats, actual := served.Actual(c).Queues[sales].Chats(), closed.Actual(c)
		for name, s := range map[string]planning.Summary{
			"actual": actual, "unchanged": replay(t, closed, c), "added": replay(t, served, c),
		} {
			f := s.Queues[sales]
			if f == nil || f.Chats() != chats || f.Answered+f.Abandoned != 0 ||
				s.Total.ServiceLevel() != s.Queues[support].ServiceLevel() {
				t.Fatalf("seed %d, %s: %+v", seed, name, f)
			}
		}
		s := replay(t, closed, settings(nil))
		expect("answered without the rule", float64(s.Queues[sales].Answered)/float64(chats), 0.5, 1)
		expect("occupancy that this adds", s.Total.Occupancy()-actual.Total.Occupancy(), 0.2, 1)
	})
}
