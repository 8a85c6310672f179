package shardactor

import (
	"testing"
	"time"

	"parley/engine/id"
	"parley/engine/routing"
)

func TestAnAgentAwaitsTheOlderOfTwoOffers(t *testing.T) {
	d := &distributor{offerOf: map[id.ID]*openOffer{}, offerTo: map[id.ID][]*openOffer{}}
	agent, lapses := id.ID{9}, time.Unix(100, 0)
	d.noteOffer(id.ID{1}, agent, lapses)
	d.noteOffer(id.ID{2}, agent, lapses.Add(time.Minute))
	d.noteOffer(id.ID{2}, id.ID{}, time.Time{})
	for _, after := range []time.Duration{-time.Second, 0, routing.OfferWithin} {
		if got := d.awaitsRequeue(agent, lapses.Add(after)); got != (after == 0) {
			t.Errorf("%v after the lapse the agent waits: %v", after, got)
		}
	}
}
