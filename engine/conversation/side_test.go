package conversation_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/rules"
)

const carrier = "desk@carrier.example"

func askCarrier(text string) *conv.Command {
	return &conv.Command{Body: &conv.Command_SidePost{SidePost: &conv.SidePost{
		Subject: "Parcel", Messages: []uint64{2},
		Message: &conv.Post{Text: text, People: &conv.MailPeople{To: []string{carrier}}},
	}}}
}

// carrierReply returns an answer to the first side conversation.
func (k *talk) carrierReply(from string, cc ...string) *conv.Command {
	people := &conv.MailPeople{From: from, To: []string{"help@shop.example"}, Cc: cc, Copies: cc}
	return &conv.Command{Body: &conv.Command_SideReply{SideReply: &conv.SideReply{
		Origin:  &conv.SideOrigin{Conversation: k.env().Self.ID.Bytes(), Id: 1},
		Message: &conv.Post{Text: "Found it", People: people},
	}}}
}

var sideBounce = &conv.Command{Body: &conv.Command_MailFailed{
	MailFailed: &conv.MailFailed{To: carrier, Side: 1},
}}

// sides leads to the events of a side conversation, and to a reply with added copies.
func sides(k *talk) {
	k.do(event.Agent(sue), askCarrier("Where is it?"))
	k.do(event.System, sideBounce)
	k.do(event.System, k.carrierReply(carrier, "depot@carrier.example"))
	k.advance(time.Millisecond)
	k.do(event.Agent(sue), &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{
		Text: "It is found", MayAddCopies: true,
		People: &conv.MailPeople{Cc: []string{"ida@example.org"}, Bcc: []string{"files@shop.example"}},
	}}})
}

func askedCarrier(t *testing.T) *talk {
	k := opened(t, centre.Style_MESSAGING)
	k.cfg.Mailboxes = sending
	k.do(event.Agent(ana), askCarrier(mentioning(sue)))
	return k
}

func TestASideConversationIsNoReplyAndMentionsNobody(t *testing.T) {
	before := opened(t, centre.Style_MESSAGING).s.View()
	k := askedCarrier(t)
	k.advance(time.Second)
	k.do(event.System, k.carrierReply(carrier))
	k.expect(t, []string{"Posted"}, []string{"agent.Mention"})
	v := k.s.View()
	if v.Answered || v.UnansweredSince != before.UnansweredSince || v.Pub != before.Pub ||
		v.LastAt != before.LastAt || len(v.Mentioned)+len(v.Copied) > 0 {
		t.Errorf("%v", v)
	}
}

func TestASideReplyWakesUnlessItIsAutomatic(t *testing.T) {
	for _, status := range []conv.Status{
		conv.Status_ON_HOLD, conv.Status_PENDING, conv.Status_SNOOZED, conv.Status_RESOLVED,
	} {
		k := askedCarrier(t)
		k.do(event.Agent(ana), say("I have asked"))
		k.do(event.Agent(ana), setStatus(status, ""))
		messages := k.s.View().Messages
		k.rules(on(rules.Trigger_STATUS, when("status is open"), reply("Welcome back")))

		automatic := k.carrierReply(carrier)
		automatic.GetSideReply().Automatic = true
		k.do(event.System, automatic)
		k.expect(t, []string{"Posted"}, nil)

		k.do(event.System, k.carrierReply(carrier))
		r, _ := k.reserve()
		k.do(fromAgent, offer(r, ana, k.s.View().N))
		k.is(t, conv.Status_OPEN, conv.Route_ASSIGNED, ana)
		if v := k.s.View(); v.UnansweredSince != 0 || v.Messages != messages {
			t.Errorf("after %v: %v", status, v)
		}
	}
}

func TestAReplyToAllInASideConversationLeavesOutTheCustomer(t *testing.T) {
	const own, tom = "anna@example.org", "tom@carrier.example"
	k := askedCarrier(t)
	k.do(fromContact, shownAs(contact, &conv.Record{Contact: name("main").Bytes(), Email: own}))
	k.do(event.System, k.carrierReply(own, "friend@example.org"))
	if s := k.s.View().Sides[0]; s.State != conv.SideThread_WAITING || s.To[0] != carrier {
		t.Errorf("after an e-mail of the customer: %v", s)
	}
	k.do(event.System, k.carrierReply(tom, "anna+parcel@example.org", "help+x@shop.example", carrier))
	if !k.shown[0].Body.(*conv.Event).GetPosted().Side.CustomerInCopy {
		t.Error("the agent is not warned")
	}
	forged := k.carrierReply("eve@example.net")
	forged.GetSideReply().Message.Doubt = conv.DoubtForged
	k.do(event.System, forged)
	if s := k.s.View().Sides[0]; !slices.Equal(slices.Concat(s.To, s.Cc), []string{tom, carrier}) {
		t.Errorf("%v", s)
	}
}

func TestAFailedSideMailTellsTheAgentAndIsNotTheCustomers(t *testing.T) {
	k := askedCarrier(t)
	mail := k.last[0].Body.(*conv.Mail)
	late := delayed(k.now.Add(time.Hour).UnixMilli())
	late.GetMailFailed().Side, late.GetMailFailed().Seq = mail.Side, mail.Seq
	k.do(event.System, late)
	k.do(event.System, sideBounce)
	k.expect(t, []string{"Mail"}, []string{"agent.Mention"})
	k.mailed(mail, "", &conv.Mail{State: conv.MailState_MAIL_SENT}) // to the other recipients
	v := k.s.View()
	if v.Sides[0].State != conv.SideThread_FAILED || v.EmailFailed || v.MailNext+v.MailFailedAt != 0 {
		t.Errorf("%v", v)
	}
}

func TestSideConversationsAreBoundedAndOnlyForStaff(t *testing.T) {
	k := askedCarrier(t)
	for range 19 {
		k.do(event.Agent(ana), askCarrier("Another"))
	}
	for _, tt := range []struct {
		by   event.Author
		cmd  *conv.Command
		want error
	}{
		{event.Agent(ana), askCarrier("One more"), conversation.ErrTooManySides},
		{event.Agent(ana), k.carrierReply(carrier), entity.ErrForbidden},
		{customer, askCarrier("Me too"), entity.ErrForbidden},
		{customer, k.carrierReply(carrier), entity.ErrForbidden},
	} {
		if _, err := k.try(tt.by, tt.cmd); !errors.Is(err, tt.want) {
			t.Errorf("%v: %v, want %v", tt.cmd, err, tt.want)
		}
	}
}

func TestATicketForALateAnswerCancelsTheRatingRequest(t *testing.T) {
	k := answeredTicket(t, nil)
	k.cfg.Inboxes[inbox].CloseMessagingMs = centre.Immediately
	k.do(event.Agent(ana), resolve)
	k.do(event.System, &conv.Command{Body: &conv.Command_SideTicket{SideTicket: &conv.SideTicket{}}})
	if _, err := k.answered(k.last[0], "", &ctc.Reply{Conversation: name("ticket").Bytes()}); err != nil {
		t.Fatal(err)
	}
	k.advance(2 * time.Hour)
	k.expectRequests("planned", "cancelled reopened")
}

func TestAClosedConversationKeepsTheAnswersToABlindCopyTogether(t *testing.T) {
	k := answeredTicket(t, nil)
	k.cfg.Inboxes[inbox].CloseMessagingMs = centre.Immediately
	k.do(event.Agent(ana), resolve)
	answer := k.carrierReply(carrier)
	answer.GetSideReply().Origin.Id = conversation.BlindCopySide
	k.do(event.System, answer)
	k.do(event.System, answer)
	if sides := k.s.View().Sides; len(sides) != 1 || sides[0].Id != 1 {
		t.Error(sides)
	}
}

func TestSomebodyWhoIsAddedAgainStaysInCopy(t *testing.T) {
	k := answeredTicket(t, nil)
	for _, address := range []string{"ida@example.org", "per@example.org", "ida@example.org"} {
		reply := say("Hello")
		reply.GetPost().MayAddCopies = true
		reply.GetPost().People = &conv.MailPeople{Cc: []string{address}}
		k.do(event.Agent(ana), reply)
		if got := k.s.View().Copies; !slices.Equal(got, []string{address}) {
			t.Errorf("after a copy to %s: %v", address, got)
		}
	}
}
