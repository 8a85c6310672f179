package conversation_test

import (
	"slices"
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

// The queue of the overflow is closed for three days. When it opens, it does not answer, as if none of its agents had arrived yet.
func TestABlockedOverflowAsksLessOftenUntilItsQueueOpens(t *testing.T) {
	k := twoQueues(newTalk(t))
	opens := k.now.Add(72*time.Hour + 7*time.Minute).UnixMilli()
	k.cfg.Queues[sales].Override = &centre.Override{Since: 1, Until: opens}
	k.cfg.Queues[support].Overflow = []*centre.OverflowStep{{Queue: sales.Bytes(), AfterMs: 60_000}}
	k.do(fromContact, start(centre.Style_MESSAGING))
	var asked []int64
	for len(asked) < 200 && k.now.UnixMilli() < opens+30*60_000 {
		k.advance(time.UnixMilli(k.s.View().Rank.Wait.ReviewAt).Sub(k.now))
		if k.s.View().Rank.Wait.Overflowing {
			asked = append(asked, k.now.UnixMilli())
		}
	}
	if n := slices.IndexFunc(asked, func(at int64) bool { return at >= opens }); n < 72 || n > 120 || asked[n] > opens+1000 || len(asked)-n < 6 {
		t.Errorf("%d attempts, of which %d were before the opening at %d: %v", len(asked), n, opens, asked)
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
