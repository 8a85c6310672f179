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
	"parley/engine/webhook"
)

var (
	duplicate   = id.Ref{Kind: id.Conversation, ID: name("duplicate")}
	visitorEnds = &conv.Command{Body: &conv.Command_End{End: &conv.End{}}}
)

func (k *talk) takesSource(s *conv.MergeSource) {
	k.t.Helper()
	s.Conversation, s.By = duplicate.ID.Bytes(), bo.Bytes()
	add := &conv.Command_AddSource{AddSource: &conv.AddSource{Source: s}}
	k.do(event.Entity(duplicate), &conv.Command{Body: add})
}

func (k *talk) undoesMerge() {
	k.t.Helper()
	k.do(event.Agent(sue), unmerge)
	if _, err := k.answered(k.last[0], "", nil); err != nil {
		k.t.Fatalf("verdict: %v", err)
	}
}

// serve lets Ana take a conversation and reply.
func (w *duplicates) serve(i int) {
	w.do(i, fromAgent, offer(r1, ana, 1))
	w.do(i, event.Agent(ana), accept(r1))
	w.do(i, event.Agent(ana), say("We will get back to you."))
}

func TestALaterMessageOutlivesAnAbandonedTarget(t *testing.T) {
	w := newDuplicates(t, 2)
	w.serve(1)
	w.do(1, event.Agent(ana), resolve)
	w.merge(1, 0)
	w.expect(-1, 0)
	w.do(1, customer, say("It broke again"))
	w.settle()
	w.do(0, customer, visitorEnds)
	w.expect(-1, -1)
	if v := w.view(1); v.Status != conv.Status_NEW || v.UnansweredSince == 0 {
		t.Errorf("the source owes no reply: %v", v)
	}
}

func TestTheVisitorEndsOnlyAnsweredSources(t *testing.T) {
	w := newDuplicates(t, 3)
	w.merge(1, 0)
	w.settle()
	w.serve(0)
	w.merge(2, 0)
	w.expect(-1, 0, 0)
	w.do(0, customer, visitorEnds)
	w.expect(-1, 0, -1)
}

func TestASourceOnHoldIsUnfinished(t *testing.T) {
	w := newDuplicates(t, 2)
	w.serve(1)
	w.do(1, event.Agent(ana), setStatus(conv.Status_ON_HOLD, ""))
	w.do(0, event.Agent(sue), resolve)
	w.merge(1, 0)
	w.expect(-1, 0)
	if v := w.view(0); v.Status != conv.Status_NEW {
		t.Errorf("the target sleeps: %v", v)
	}
	w.do(0, customer, visitorEnds)
	w.expect(-1, -1)
	if v := w.view(1); v.Status != conv.Status_ON_HOLD {
		t.Errorf("the source is not on hold again: %v", v)
	}
}

func TestAnUndoRestoresASnooze(t *testing.T) {
	w := newDuplicates(t, 2)
	w.serve(1)
	w.do(1, event.Agent(ana), setStatus(conv.Status_SNOOZED, "tomorrow"))
	until := w.view(1).SnoozedUntil
	w.merge(1, 0)
	w.expect(-1, 0)
	w.do(1, event.Agent(sue), unmerge)
	w.expect(-1, -1)
	if v := w.view(1); v.Status != conv.Status_SNOOZED || v.SnoozedUntil != until {
		t.Error(v)
	}
}

func TestThePeopleOfASourceDoNotJoinTheTarget(t *testing.T) {
	w := newDuplicates(t, 2)
	w.merge(1, 0)
	w.settle()
	for i, address := range []string{"boss@example.org", "friend@example.org"} {
		mail := say("Hello")
		mail.GetPost().People = &conv.MailPeople{Copies: []string{address}}
		w.do(i, customer, mail)
	}
	w.settle()
	if got := w.view(0).Copies; !slices.Equal(got, []string{"boss@example.org"}) {
		t.Error(got)
	}
}

func TestTheTargetFollowsWhatItsSourceGivesUp(t *testing.T) {
	w := newDuplicates(t, 2)
	w.serve(0)
	w.do(1, event.Agent(sue), setPriority(1))
	w.merge(1, 0)
	w.do(1, event.Agent(sue), setPriority(2))
	w.settle()
	w.do(1, event.Agent(sue), erase)
	w.expect(-1, 0)
	if v := w.view(0); v.Rank.Priority != 2 || v.UnansweredSince != 0 {
		t.Error(v)
	}
}

func TestABreachCountsOnce(t *testing.T) {
	t.Run("before the merge", func(t *testing.T) {
		k := promised(t, policy(nil, time.Hour, time.Hour, 0))
		now := k.now.UnixMilli()
		overdue := &conv.MergeSource{
			UnansweredSince: now - 3000,
			Reply:           &conv.Clock{Target: conv.Target_FIRST_REPLY, NearAt: now - 2000, Due: now - 1000},
		}
		k.takesSource(overdue)
		k.results("")
		remove := &conv.Command_RemoveSource{RemoveSource: overdue}
		k.do(event.Entity(duplicate), &conv.Command{Body: remove})
		k.results("")
		k.do(event.Agent(ana), say("In time"))
		k.results("FIRST_REPLY MET")
	})
	t.Run("during the merge", func(t *testing.T) {
		k := promised(t, policy(nil, time.Minute, time.Minute, 0))
		k.mergesInto(name("target"), "")
		k.advance(time.Hour)
		k.undoesMerge()
		k.results("")
	})
}

func TestNoRuleRepliesToAMergeOrItsUndoing(t *testing.T) {
	k := opened(t, centre.Style_MESSAGING)
	k.do(event.Agent(ana), say("Done"))
	k.rules(
		on(rules.Trigger_STATUS, when("status is new"), reply("We have got your request.")),
		on(rules.Trigger_STATUS, when("status is open"), reply("We are working on it.")))
	before := k.s.View().Messages
	returnsSilently := func(after string) {
		r, _ := k.reserve()
		k.do(fromAgent, offer(r, ana, k.s.View().N))
		if v := k.s.View(); v.Messages != before || v.Status != conv.Status_OPEN {
			t.Fatalf("after %s: %v", after, v)
		}
	}
	k.mergesInto(name("target"), "")
	k.undoesMerge()
	returnsSilently("an undo")
	k.do(event.Agent(ana), resolve)
	k.takesSource(&conv.MergeSource{Unresolved: true})
	returnsSilently("a merge")

	k.do(event.Agent(ana), resolve)
	k.rules(on(rules.Trigger_STATUS, when("status is resolved"), reply("Goodbye.")))
	k.mergesInto(name("target"), "")
	k.undoesMerge()
	if v := k.s.View(); v.Messages != before || v.Status != conv.Status_RESOLVED {
		t.Errorf("after the undo of a resolved source: %v", v)
	}
}

func TestAnUndoRestoresAResolution(t *testing.T) {
	k := answeredTicket(t, nil)
	k.do(event.Agent(ana), resolve)
	k.advance(time.Hour)
	k.grant(k.claim())
	before, closeAt := k.s.View(), k.s.Wake()
	k.mergesInto(name("target"), "")
	k.advance(time.Minute)
	k.undoesMerge()
	if wrote := k.wrote(); !slices.Equal(wrote, []string{"Unmerged", "Resolved"}) {
		t.Errorf("wrote %v", wrote)
	}
	if hook := webhook.TypeOf(k.log[len(k.log)-1]); hook != "" {
		t.Errorf("webhooks get %s", hook)
	}
	v := k.s.View()
	if v.Status != conv.Status_RESOLVED || v.EndedAt != before.EndedAt || v.ReopenedAt != 0 ||
		v.CloseReason != before.CloseReason || !k.s.Wake().Equal(closeAt) {
		t.Errorf("got  %v\nwant %v", v, before)
	}
	k.advance(closeAt.Sub(k.now))
	k.expectRequests("planned", "checking", "asked")
	if v := k.s.View(); v.Status != conv.Status_CLOSED {
		t.Errorf("it has not closed: %v", v)
	}
}

func TestALinkOfARatingOutlivesAMerge(t *testing.T) {
	k := answeredTicket(t, nil)
	k.do(event.Agent(ana), resolve)
	k.advance(time.Hour)
	k.grant(k.claim())
	k.mergesInto(name("target"), "")
	k.rateByLink(3, nil)
	if v := k.s.View(); v.Score != 3 || !conversation.TakesRatingLink(v) || len(k.last) != 0 {
		t.Errorf("%v with the effects %v", v, k.last)
	}
}
