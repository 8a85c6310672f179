package conversation_test

import (
	"slices"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/rules"
)

// awaitingCarrier has a reply to the customer, and then a status unless that is open.
func awaitingCarrier(t *testing.T, status conv.Status) *talk {
	k := askedCarrier(t)
	k.do(event.Agent(ana), say("I have asked"))
	if status != conv.Status_OPEN {
		k.do(event.Agent(ana), setStatus(status, ""))
	}
	k.advance(time.Second)
	return k
}

func TestRulesAreSilentUntilAWokenConversationHasAnAgent(t *testing.T) {
	other := id.Ref{Kind: id.Conversation, ID: name("duplicate")}
	for cause, wake := range map[string]func(*talk){
		"answer": func(k *talk) { k.do(event.System, k.carrierReply(carrier)) },
		"merge": func(k *talk) {
			add := &conv.AddSource{Source: &conv.MergeSource{
				Conversation: other.ID.Bytes(), Number: 8, Attempt: 5, By: bo.Bytes(),
				UnansweredSince: k.now.UnixMilli(),
			}}
			k.do(event.Entity(other), &conv.Command{Body: &conv.Command_AddSource{AddSource: add}})
		},
	} {
		k := awaitingCarrier(t, conv.Status_ON_HOLD)
		k.cfg.Agent(ana).Deactivated = true
		k.cfg.Queues[support].MaxWaitMs = time.Minute.Milliseconds()
		k.rules(on(rules.Trigger_STATUS, nil, reply("News")))
		messages := k.s.View().Messages
		wake(k)
		for _, e := range k.shown {
			if cause == "answer" && e.Body.(*conv.Event).GetQueued().GetWaitUntil() != 0 {
				t.Error("the longest wait would close the conversation")
			}
		}
		k.do(fromAgent, offer(name("next"), bo, k.s.View().N))
		k.do(event.Agent(bo), accept(name("next")))
		k.is(t, conv.Status_OPEN, conv.Route_ASSIGNED, bo)
		if k.s.View().Messages != messages {
			t.Errorf("%s: a rule has written to the customer", cause)
		}
		k.do(event.Agent(bo), setStatus(conv.Status_PENDING, ""))
		if k.s.View().Messages != messages+1 {
			t.Errorf("%s: rules stay silent", cause)
		}
	}
}

func TestRulesAreSilentAfterAnUndoneMerge(t *testing.T) {
	k := begun(t, centre.Style_MESSAGING).rules(on(rules.Trigger_STATUS, nil, reply("News")))
	w := &duplicates{t: t}
	w.add(k.cfg)
	w.add(k.cfg)
	w.merge(0, 1)
	w.settle()
	w.do(0, event.Agent(sue), unmerge)
	w.settle()
	if v := w.view(0); v.Status != conv.Status_NEW || v.Messages != 1 {
		t.Errorf("%v", v)
	}
}

func TestAnAnswerAfterTheResolutionStartsNoClock(t *testing.T) {
	k := awaitingCarrier(t, conv.Status_RESOLVED)
	k.cfg.Queues[support].ResolveMs = time.Hour.Milliseconds()
	k.do(event.System, k.carrierReply(carrier))
	if _, c := conversation.Clocks(k.s.View(), k.cfg, inUTC); c.Due != 0 {
		t.Errorf("%v", c)
	}
	k.advance(time.Second)
	k.do(customer, say("Any news?"))
	if _, c := conversation.Clocks(k.s.View(), k.cfg, inUTC); c.Since != k.now.UnixMilli() {
		t.Errorf("after the customer's message: %v", c)
	}
}

func TestTheCustomersAnswerAfterTheirThanksStartsTheClocks(t *testing.T) {
	k := awaitingCarrier(t, conv.Status_OPEN)
	k.do(customer, say("Thanks"))
	k.do(event.Agent(ana), resolve)
	k.advance(time.Second)
	k.cfg.Queues[support].ResolveMs = time.Hour.Milliseconds()
	reply := k.carrierReply("cy@example.org")
	reply.GetSideReply().Customer = []string{"cy@example.org"}
	k.do(event.System, reply)
	if _, c := conversation.Clocks(k.s.View(), k.cfg, inUTC); c.Due == 0 {
		t.Error(k.s.View())
	}
}

func TestAnAnswerTakesTheConversationFromALostOwner(t *testing.T) {
	k := awaitingCarrier(t, conv.Status_OPEN)
	k.cfg.Queues[support].AgentLost = "on_next_message"
	k.do(fromAgent, agentGone(r1))
	k.do(event.System, k.carrierReply(carrier))
	if !slices.Contains(k.wrote(), "Unassigned") {
		t.Error(k.wrote())
	}
}
