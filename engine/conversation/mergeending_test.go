package conversation_test

import (
	"testing"
	"time"

	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/conv"
	"parley/engine/rules"
)

func TestErasingTheFirstOfAChainReopensNothing(t *testing.T) {
	w := newDuplicates(t, 3)
	w.merge(0, 1)
	w.settle()
	w.merge(1, 2)
	w.settle()
	w.serve(2)
	w.do(2, event.Agent(ana), resolve)
	w.do(0, event.Agent(sue), erase)
	w.expect(1, 2, -1)
	if v := w.view(2); v.Status != conv.Status_RESOLVED {
		t.Error(v)
	}
}

func TestARuleEndsNoUnansweredSource(t *testing.T) {
	k := awaitingCarrier(t, conv.Status_OPEN)
	k.takesSource(&conv.MergeSource{Unresolved: true, UnansweredSince: k.now.UnixMilli(), Priority: 1})
	k.rules(on(rules.Trigger_CUSTOMER_MESSAGE, when("text contains bye"), withStatus("resolved")))
	k.do(customer, say("Good bye"))
	v := k.s.View()
	if v.Status != conv.Status_RESOLVED || len(v.Merged) > 0 || v.Rank.GetPriority() != 0 {
		t.Error(v)
	}
}

func TestAParkedTargetTakesTheDeadlineOfItsSource(t *testing.T) {
	k := awaitingCarrier(t, conv.Status_RESOLVED)
	k.do(event.System, k.carrierReply(carrier))
	r, _ := k.reserve()
	k.do(fromAgent, offer(r, ana, k.s.View().N))
	k.do(event.Agent(ana), setStatus(conv.Status_ON_HOLD, ""))
	due := k.now.Add(time.Hour).UnixMilli()
	resolution := &conv.Clock{Target: conv.Target_RESOLUTION, NearAt: due - 1, Due: due}
	k.takesSource(&conv.MergeSource{Unresolved: true, Resolution: resolution})
	if _, c := conversation.Clocks(k.s.View(), k.cfg, inUTC); c.Due != due {
		t.Errorf("%v", c)
	}
}

func TestASourceOnHoldWakesIfItsAnswerIsInAnAbandonedTarget(t *testing.T) {
	w := newDuplicates(t, 2)
	w.serve(1)
	w.do(1, event.Agent(ana), setStatus(conv.Status_ON_HOLD, ""))
	w.merge(1, 0)
	w.settle()
	w.do(0, event.System, &conv.Command{Body: &conv.Command_SideReply{SideReply: &conv.SideReply{
		Origin:  &conv.SideOrigin{Conversation: w.all[1].Self.ID.Bytes(), Id: 1},
		Source:  w.all[1].Self.ID.Bytes(),
		Message: &conv.Post{Text: "Found it", People: &conv.MailPeople{From: carrier}},
	}}})
	w.do(0, customer, visitorEnds)
	w.expect(-1, -1)
	if v := w.view(1); v.Status != conv.Status_NEW || v.UnansweredSince != 0 {
		t.Error(v)
	}
}

func TestAnUndoPlansTheRatingThatTheMergeHasCancelled(t *testing.T) {
	k := answeredTicket(t, nil)
	k.do(event.Agent(ana), resolve)
	k.mergesInto(name("target"), "")
	k.undoesMerge()
	k.advance(time.Hour)
	k.grant(k.claim())
	k.expectRequests("planned", "cancelled merged", "planned", "checking", "asked")
}

func TestARestoredResolutionStartsNoRule(t *testing.T) {
	k := answeredTicket(t, nil)
	k.do(event.Agent(ana), resolve)
	k.rules(later(time.Minute, on(rules.Trigger_STATUS, when("status is resolved"), reply("Good bye"))))
	messages := k.s.View().Messages
	k.mergesInto(name("target"), "")
	k.undoesMerge()
	k.advance(2 * time.Minute)
	if k.s.View().Messages != messages {
		t.Error("the rule has written to the customer")
	}
}

// The effect of the redaction waits until the source has no unanswered effect.
func TestATargetAnswersTheErasureOfANoteAtOnce(t *testing.T) {
	k := askedCarrier(t)
	note := &conv.Relayed{Note: &conv.MessageCopy{Seq: k.s.View().Seq}, At: k.now.UnixMilli()}
	out, err := k.step(entity.Input{By: event.Entity(duplicate), Body: conversation.EraseRelayed(note)})
	if err != nil || out.Await != 0 || len(out.Effects) == 0 {
		t.Errorf("%+v, %v", out, err)
	}
}
