package conversation_test

import (
	"errors"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/conv"
)

// silent returns a conversation whose owner, ana, has just written, in a queue that frees the slot after 4 minutes.
func silent(t *testing.T, reminder string) *talk {
	k := opened(t, centre.Style_LIVE)
	k.cfg.Queues[support].InactiveMs, k.cfg.Queues[support].Reminder = 240_000, reminder
	k.do(event.Agent(ana), say("Does it work now?"))
	k.expect(t, []string{"Posted"}, nil)
	return k
}

func TestT23ASilentCustomerIsRemindedAndParked(t *testing.T) {
	k := silent(t, "Are you there?")
	k.advance(2*time.Minute - time.Second)
	k.expect(t, nil, nil)
	k.advance(time.Second)
	k.expect(t, []string{"Posted"}, nil)
	e := k.log[len(k.log)-1]
	if p := e.Body.(*conv.Event).GetPosted(); p.Text != "Are you there?" || e.Pub == 0 || e.By != event.System {
		t.Errorf("reminder %+v", e)
	}
	if _, err := k.try(customer, deletion(k, e.Seq)); !errors.Is(err, entity.ErrForbidden) {
		t.Errorf("the customer deletes the reminder: %v", err)
	}
	k.advance(2*time.Minute - time.Second)
	k.is(t, conv.Status_OPEN, conv.Route_ASSIGNED, ana)
	k.advance(time.Second)
	k.expect(t, []string{"StatusSet"}, []string{"agent.Release PARKED"})
	if v := k.s.View(); v.Status != conv.Status_PENDING {
		t.Errorf("%v", v)
	}

	k.do(customer, say("Sorry, yes"))
	r, _ := k.reserve()
	k.do(fromAgent, offer(r, ana, k.s.View().N))
	k.is(t, conv.Status_OPEN, conv.Route_ASSIGNED, ana)
}

func TestT23WithoutAReminder(t *testing.T) {
	k := silent(t, "")
	k.advance(4*time.Minute - time.Second)
	k.expect(t, nil, nil)
	k.advance(time.Second)
	k.expect(t, []string{"StatusSet"}, []string{"agent.Release PARKED"})
}

func TestT23EachMessageOfTheAgentStartsTheTimeAgain(t *testing.T) {
	k := silent(t, "Are you there?")
	k.advance(2 * time.Minute)
	k.advance(time.Minute)
	k.do(event.Agent(ana), say("Take your time"))
	k.advance(time.Minute)
	k.expect(t, nil, nil)
	k.do(event.Agent(ana), note("A note does not count"))
	k.advance(time.Minute)
	k.expect(t, []string{"Posted"}, nil)
}

func TestT23NobodyIsRemindedWhileAnAgentHasToWrite(t *testing.T) {
	for name, change := range map[string]func(k *talk){
		"the customer has answered": func(k *talk) { k.do(customer, say("No")) },
		"another agent has got it": func(k *talk) {
			k.do(event.Agent(sue), assign(bo))
			r, _ := k.reserve()
			k.do(fromAgent, offer(r, bo, k.s.View().N))
		},
		"the setting was removed": func(k *talk) { k.cfg.Queues[support].InactiveMs = 0 },
	} {
		t.Run(name, func(t *testing.T) {
			k := silent(t, "Are you there?")
			change(k)
			messages := k.s.View().Messages
			k.advance(2 * time.Minute)
			k.advance(2 * time.Minute)
			if v := k.s.View(); v.Messages != messages || v.Status != conv.Status_OPEN {
				t.Errorf("%v", v)
			}
		})
	}
}
