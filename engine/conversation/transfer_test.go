package conversation_test

import (
	"errors"
	"testing"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// twoQueues adds the queue sales, which stranger serves.
func twoQueues(k *talk) *talk {
	k.cfg.Queues[sales] = &centre.Queue{Id: sales.Bytes(), Priority: 3}
	k.cfg.Agents[stranger].Queues = []*centre.Member{{Queue: sales.Bytes()}}
	return k
}

func TestT22Transfer(t *testing.T) {
	k := twoQueues(opened(t, centre.Style_LIVE_RETURN))
	since := k.s.View().Rank.SinceMs
	k.do(event.Agent(ana), transfer(sales, "He wants a discount"))
	k.expect(t, []string{"Posted", "Transferred", "Unassigned", "Queued"}, []string{"agent.Release UNASSIGNED", "queue.Enqueue 2"})
	k.is(t, conv.Status_NEW, conv.Route_QUEUED, id.ID{})
	k.waitsIn(t, sales)
	if k.s.View().Rank.SinceMs != since {
		t.Error("the customer waits from the end")
	}
	k.do(event.Agent(stranger), transfer(support, ""))
	k.expect(t, []string{"Transferred", "Queued"}, []string{"queue.Remove 2 TRANSFERRED", "queue.Enqueue 3", "agent.NoteDeed"})
	k.do(event.Agent(ana), transfer(support, ""))
	k.expect(t, nil, nil)
}

func TestT22TransferWhileOffered(t *testing.T) {
	k := twoQueues(begun(t, centre.Style_LIVE_RETURN))
	k.do(fromAgent, offer(r1, ana, 1))
	k.do(event.Agent(sue), transfer(sales, ""))
	k.expect(t, []string{"Transferred", "OfferEnded", "Queued"}, []string{"agent.Release MOVED", "queue.Remove 1 TRANSFERRED", "queue.Enqueue 2", "agent.NoteDeed"})
	k.waitsIn(t, sales)
	if _, err := k.try(event.Agent(ana), accept(r1)); err == nil {
		t.Error("the old offer was accepted")
	}
}

func TestT22Refusals(t *testing.T) {
	empty := name("empty")
	for _, tt := range []struct {
		name  string
		begin *talk
		by    id.ID
		queue id.ID
		want  error
	}{
		{"of a colleague", opened(t, centre.Style_LIVE), bo, sales, conversation.ErrNotOwner},
		{"by a supervisor", opened(t, centre.Style_LIVE), sue, sales, nil},
		{"of another queue", begun(t, centre.Style_LIVE), stranger, sales, conversation.ErrNotMember},
		{"to nowhere", opened(t, centre.Style_LIVE), ana, name("none"), entity.ErrInvalid},
		{"to a queue without members", opened(t, centre.Style_LIVE), ana, empty, entity.ErrInvalid},
		{"after the end", resolved(t, centre.Style_LIVE_RETURN), ana, sales, conversation.ErrEnded},
	} {
		k := twoQueues(tt.begin)
		k.cfg.Queues[empty] = &centre.Queue{Id: empty.Bytes()}
		if _, err := k.try(event.Agent(tt.by), transfer(tt.queue, "")); !errors.Is(err, tt.want) {
			t.Errorf("%s: %v, want %v", tt.name, err, tt.want)
		}
	}
}
