package conversation_test

import (
	"errors"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

var (
	remove  = &conv.Command{Body: &conv.Command_Delete{Delete: &conv.Delete{}}}
	restore = &conv.Command{Body: &conv.Command_Restore{Restore: &conv.Restore{}}}
)

// An open conversation ends before it is deleted. Two supervisors who delete the same one, or restore it, have one effect.
func TestT32ADeletedConversationIsClosed(t *testing.T) {
	for _, style := range []centre.Style{centre.Style_LIVE, centre.Style_MESSAGING} {
		k := opened(t, style)
		if _, err := k.try(event.Agent(ana), remove); !errors.Is(err, entity.ErrForbidden) {
			t.Errorf("an agent deletes: %v", err)
		}
		k.do(event.Agent(sue), remove)
		k.expect(t, []string{"Closed", "Deleted"}, []string{"agent.Release ENDED", "Ended to contact"})
		k.is(t, conv.Status_CLOSED, conv.Route_IDLE, id.ID{})
		k.do(event.Agent(sue), remove)
		k.expect(t, nil, nil)
		if k.s.View().Survey {
			t.Error("the customer is asked for a rating")
		}
		for _, cmd := range []*conv.Command{note("Why?"), reopen} {
			if _, err := k.try(event.Agent(ana), cmd); !errors.Is(err, entity.ErrUnknownEntity) {
				t.Errorf("%v: %v", cmd, err)
			}
		}
		if _, err := k.try(customer, rate(3)); !errors.Is(err, entity.ErrUnknownEntity) {
			t.Errorf("the customer rates it: %v", err)
		}
		k.do(event.Agent(sue), restore)
		if style == centre.Style_LIVE {
			k.expect(t, []string{"Restored"}, nil)
		} else {
			k.returnsTo(t, ana)
		}
		k.do(event.Agent(sue), restore)
		k.expect(t, nil, nil)
		k.do(event.Agent(sue), note("A mistake"))
	}
}

func TestT33RestoringIsPossibleFor30Days(t *testing.T) {
	k := opened(t, centre.Style_LIVE)
	k.do(event.Agent(sue), remove)
	k.advance(30 * 24 * time.Hour)
	if _, err := k.try(event.Agent(sue), restore); !errors.Is(err, entity.ErrUnknownEntity) {
		t.Errorf("%v", err)
	}
}
