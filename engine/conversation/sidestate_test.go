package conversation_test

import (
	"slices"
	"testing"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/msg/conv"
)

func TestWhoeverHasAskedIsToldOncePerMail(t *testing.T) {
	k := begun(t, centre.Style_MESSAGING)
	k.cfg.Mailboxes = sending
	k.do(event.Agent(ana), askCarrier("Where is it?"))
	k.do(event.System, sideBounce)
	k.expect(t, []string{"Mail"}, []string{"agent.Mention"})
	answer := k.carrierReply(carrier)
	k.do(event.System, answer)
	k.expect(t, []string{"Posted"}, []string{"agent.Mention"})
	answer.GetSideReply().Further = true
	k.do(event.System, answer)
	k.expect(t, []string{"Posted"}, nil)
}

func TestADoubtfulAnswerHidesNoFailure(t *testing.T) {
	k := askedCarrier(t)
	answer := k.carrierReply("eve@example.net")
	answer.GetSideReply().Message.Doubt = conv.DoubtForged
	k.do(event.System, answer)
	k.do(event.System, sideBounce)
	answer.GetSideReply().Message.Doubt = conv.DoubtOtherSender
	k.do(event.System, answer)
	if s := k.s.View().Sides[0]; s.State != conv.SideThread_FAILED {
		t.Errorf("%v", s)
	}
}

func TestAContinuedSideConversationKnowsItsPeople(t *testing.T) {
	const home, friend = "anna@home.example", "friend@home.example"
	for _, from := range []string{carrier, home, "no-reply@carrier.example"} {
		k := awaitingCarrier(t, conv.Status_ON_HOLD)
		answer := k.carrierReply(from, home, friend)
		c := answer.GetSideReply()
		c.Origin.Conversation = name("source").Bytes()
		c.Thread = &conv.SideThread{Subject: "Box", To: []string{carrier}}
		c.Customer, c.Copied = []string{home}, []string{friend}
		k.do(event.System, answer)
		v, p := k.s.View(), k.shown[0].Body.(*conv.Event).GetPosted()
		next := slices.Concat(v.Sides[1].To, v.Sides[1].Cc)
		if !p.Side.CustomerInCopy || !slices.Equal(next, []string{carrier}) {
			t.Errorf("from %s: %v, next to %v", from, p.Side, next)
		}
		if (v.UnansweredSince != 0) != (from == home) {
			t.Errorf("from %s: unanswered since %d", from, v.UnansweredSince)
		}
	}
}

func TestASideSubjectGoesWithItsMessage(t *testing.T) {
	for _, what := range []string{"first message", "question", "deletion"} {
		k := askedCarrier(t)
		k.do(event.System, k.carrierReply(carrier))
		answer, cmd := k.log[len(k.log)-1], deletion(k, k.s.View().Sides[0].Sent)
		r := &conv.Redaction{Message: cmd.GetDeleteMessage(), Ranges: []*conv.TextRange{{End: 1}}}
		if what == "first message" {
			r.Message = &conv.MessageRef{Seq: 2, WithSubject: true}
		}
		if what != "deletion" {
			cmd = &conv.Command{Body: &conv.Command_RedactMessage{RedactMessage: r}}
		}
		k.do(event.Agent(sue), cmd)
		inRow := k.s.View().Sides[0].Subject
		inLog := conversation.Redacted(answer, r).GetPosted().GetSide().GetSubject()
		if inRow == "Parcel" || inLog != inRow {
			t.Errorf("%s: %q and %q", what, inRow, inLog)
		}
	}
}
