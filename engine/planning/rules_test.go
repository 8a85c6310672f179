package planning_test

import (
	"slices"
	"testing"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/planning"
	"parley/engine/rules"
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
	for name, action := range map[string]*act.Action{"resolve": setStatus("resolved"), "close": setStatus("closed"), "park": setStatus("on_hold")} {
		t.Run(name, func(t *testing.T) {
			c := withRule(rules.Trigger_AGENT_MESSAGE, 60_000, action)
			p := history(t, c, 6, all)
			actual, unchanged := p.Actual(c).Total, replay(t, p, c).Total
			if !slices.Equal(describe(unchanged), describe(actual)) {
				t.Errorf("with the rule: %v, want %v", describe(unchanged), describe(actual))
			}
			later, without := replay(t, p, withRule(rules.Trigger_AGENT_MESSAGE, 120_000, action)).Total, replay(t, p, settings(nil)).Total
			if later.Occupancy() < actual.Occupancy()+0.02 || without.Occupancy() < later.Occupancy()+0.02 || without.Answered < actual.Answered/2 {
				t.Errorf("actual %v, with a longer delay %v, without the rule %v", describe(actual), describe(later), describe(without))
			}
		})
	}
}

// The wrap-up shows in which queue the chats end.
func TestPastTransfersOfARuleAreNotReplayedWithoutIt(t *testing.T) {
	p := history(t, withRule(rules.Trigger_AGENT_MESSAGE, 1000, &act.Action{Do: act.Do_TRANSFER, Id: support.Bytes()}), 4, all)
	short := replay(t, p, settings(nil)).Total
	long := replay(t, p, settings(func(c *centre.Config) { c.Queues[sales].WrapUpMs = 120_000 })).Total
	if long.Occupancy() < short.Occupancy()+0.1 {
		t.Errorf("chats do not end in sales: %v with its wrap-up, %v without", describe(long), describe(short))
	}
}

func TestCustomersWhoseWaitARuleHasEndedStayWithoutIt(t *testing.T) {
	c := withRule(rules.Trigger_STARTED, 1000, setStatus("resolved"))
	p := history(t, c, 4, all)
	if actual, f := p.Actual(c).Queues[sales], replay(t, p, settings(nil)).Queues[sales]; actual.Abandonment() < 0.5 || f.Abandonment() > 0.3 {
		t.Errorf("actual %v, without the rule %v", describe(actual), describe(f))
	}
}

func TestChatsThatARuleEndsAtTheirStartAreOutsideTheServiceLevel(t *testing.T) {
	c := withRule(rules.Trigger_STARTED, 0, setStatus("closed"))
	closed, served := history(t, c, 4, all), history(t, settings(nil), 4, all)
	chats := served.Actual(c).Queues[sales].Chats()
	for name, s := range map[string]planning.Summary{"actual": closed.Actual(c), "unchanged": replay(t, closed, c), "added": replay(t, served, c)} {
		if f := s.Queues[sales]; f == nil || f.Chats() != chats || f.Answered+f.Abandoned != 0 || s.Total.ServiceLevel() != s.Queues[support].ServiceLevel() {
			t.Fatalf("%s: %+v", name, f)
		}
	}
	if s := replay(t, closed, settings(nil)); s.Queues[sales].Answered < chats/2 || s.Total.Occupancy() < closed.Actual(c).Total.Occupancy()+0.2 {
		t.Errorf("without the rule: %v", describe(s.Total))
	}
}
