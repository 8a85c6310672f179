package conversation_test

import (
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
)

func TestAnOverflowQueueThatDoesNotReplyHoldsNobodyUp(t *testing.T) {
	k := twoQueues(newTalk(t))
	k.cfg.Queues[support].Overflow = []*centre.OverflowStep{{Queue: sales.Bytes(), AfterMs: 60_000}}
	k.do(fromContact, start(centre.Style_LIVE))
	for _, step := range []struct {
		after time.Duration
		held  bool
	}{{time.Minute, true}, {5 * time.Second, false}} {
		if k.advance(step.after); k.s.View().Rank.Wait.Overflowing != step.held {
			t.Errorf("after %v more: %v", step.after, k.s.View().Rank)
		}
	}
}

func TestTheTimeWithAnAgentDoesNotRaiseThePriority(t *testing.T) {
	k := twoQueues(opened(t, centre.Style_LIVE))
	k.cfg.Queues[sales].RaiseAfterMs = 60_000
	k.advance(2 * time.Minute)
	if k.do(event.Agent(ana), transfer(sales, "")); k.s.View().Rank.Wait.Raised {
		t.Error("raised at once")
	}
	if k.advance(time.Minute); !k.s.View().Rank.Wait.Raised {
		t.Error("not raised after a minute")
	}
}

func TestACycleOfOverflowCanLeadThroughAFallback(t *testing.T) {
	a := &centre.Queue{Id: support.Bytes(), Fallback: sales.Bytes()}
	queues := map[id.ID]*centre.Queue{sales: {Id: sales.Bytes(), Fallback: support.Bytes()}}
	if cycle := centre.OverflowCycle(a, queues); cycle != nil {
		t.Error("fallbacks alone are a cycle")
	}
	queues[sales].Overflow = []*centre.OverflowStep{{Queue: support.Bytes()}}
	if cycle := centre.OverflowCycle(a, queues); len(cycle) != 3 {
		t.Errorf("%q", cycle)
	}
}
