package conversation_test

import (
	"slices"
	"testing"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

func TestAnUndoKeepsValuesThatOthersHaveSet(t *testing.T) {
	config := centreConfig()
	config.Attributes = attributes
	w, agent := &duplicates{t: t}, event.Agent(sue)
	for range 3 {
		w.add(config)
	}
	w.do(1, agent, relabel([]id.ID{vip, refund}, nil))
	w.do(1, agent, describe(numberOf("order", 1), textOf("plan", "gold")))
	w.do(2, agent, relabel([]id.ID{refund}, nil))
	w.merge(1, 0)
	w.settle()
	w.merge(2, 0)
	w.settle()
	w.do(0, agent, describe(numberOf("order", 2)))

	w.do(1, agent, unmerge)
	w.expect(-1, -1, 0)
	v := w.view(0)
	onlyOrder := len(v.Attributes) == 1 && v.Attributes[0].Key == "order"
	if !slices.Equal(id.ListFromBytes(v.Labels), []id.ID{refund}) || !onlyOrder {
		t.Errorf("labels %x, attributes %v", v.Labels, v.Attributes)
	}
	w.do(2, agent, unmerge)
	w.expect(-1, -1, -1)
	if v := w.view(0); len(v.Labels) > 0 {
		t.Errorf("after both have left: labels %x", v.Labels)
	}
}

func TestAnUndoRestoresTheStatusOfATargetThatWaitsForAnAgent(t *testing.T) {
	for _, status := range []conv.Status{conv.Status_PENDING, conv.Status_RESOLVED} {
		for _, ownMessage := range []bool{false, true} {
			w := mistake(t, conv.Status_PENDING)
			w.do(bens, event.Agent(ana), setStatus(status, ""))
			w.do(annas, anna, say("It broke again"))
			w.settle()
			want := status
			if ownMessage {
				w.do(bens, customer, say("Any news?"))
				want = conv.Status_NEW
			}
			w.do(annas, event.Agent(sue), unmerge)
			w.expect(-1, -1)
			if v := w.view(bens); v.Status != want || (v.UnansweredSince != 0) != ownMessage {
				t.Errorf("%v with a message of his own (%v): %v", status, ownMessage, v)
			}
		}
	}
}
