package conversation_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

var ratedContact = event.Entity(id.Ref{Kind: id.Contact, ID: contact})

// answeredTicket returns a ticket whose reply has been sent, if it has an address.
func answeredTicket(t *testing.T, change func(*conv.Start)) *talk {
	t.Helper()
	k := ticketWithUnsentReply(t, change)
	k.advance(20 * time.Second)
	if k.s.View().Email != "" && k.s.View().Kind == conv.Kind_KIND_TICKET {
		k.mailed(k.mail(), "", nil)
	}
	return k
}

// ticketWithUnsentReply returns a ticket with ana's reply, in an inbox that asks for ratings by e-mail.
func ticketWithUnsentReply(t *testing.T, change func(*conv.Start)) *talk {
	t.Helper()
	k := newTalk(t)
	k.cfg.Mailboxes = sending
	k.cfg.Inboxes[inbox].RatingByEmail = true
	begin := start(centre.Style_MESSAGING)
	begin.GetStart().Kind, begin.GetStart().Message.Via = conv.Kind_KIND_TICKET, "email"
	if change != nil {
		change(begin.GetStart())
	}
	k.do(ratedContact, begin)
	k.do(fromAgent, offer(r1, ana, 1))
	k.do(event.Agent(ana), accept(r1))
	k.do(event.Agent(ana), say("Done"))
	return k
}

// claim returns the effect of the last step that asks the contact.
func (k *talk) claim() entity.Send {
	k.t.Helper()
	for _, e := range k.last {
		if c, _ := e.Body.(*ctc.Command); c.GetClaimRating() != nil {
			return e
		}
	}
	k.t.Fatalf("the contact is not asked: %v", k.last)
	return entity.Send{}
}

func (k *talk) grant(claim entity.Send) {
	k.t.Helper()
	if _, err := k.answered(claim, "", &ctc.Reply{}); err != nil {
		k.t.Fatalf("verdict: %v", err)
	}
}

func (k *talk) expectRequests(want ...string) {
	k.t.Helper()
	var got []string
	for _, e := range k.log {
		if r := e.Body.(*conv.Event).GetRatingRequest(); r != nil {
			got = append(got, strings.TrimSpace(strings.ToLower(r.State.String())+" "+r.Reason))
		}
	}
	if !slices.Equal(got, want) {
		k.t.Fatalf("the requests are %q, want %q", got, want)
	}
}

func (k *talk) rateByLink(score int32, want error) {
	k.t.Helper()
	c := rate(score)
	c.GetRate().ByLink = true
	c.GetRate().Comment = ""
	if _, err := k.step(entity.Input{By: event.System, Body: c}); !errors.Is(err, want) {
		k.t.Fatalf("got %v, want %v", err, want)
	}
}

func TestF39ATicketIsRatedByLinkFor14Days(t *testing.T) {
	k := answeredTicket(t, nil)
	k.cfg.Inboxes[inbox].CloseMessagingMs = centre.Immediately
	k.cfg.Inboxes[inbox].Rating = false
	k.do(event.Agent(ana), resolve)
	k.advance(time.Hour - time.Millisecond)
	k.expectRequests("planned")
	k.rateByLink(3, conversation.ErrNotAsked)
	k.advance(time.Millisecond)
	k.grant(k.claim())
	if m := k.mail(); m.GetKind() != conv.MailKind_RATING || m.To != k.s.View().Email {
		t.Fatalf("e-mail %v", m)
	}
	k.advance(conversation.RatingValidFor)
	k.rateByLink(4, conversation.ErrScore)
	k.rateByLink(3, nil)
	if v := k.s.View(); v.Score != 3 || v.Status != conv.Status_CLOSED || k.shown[0].By != customer {
		t.Fatalf("%v by %v", v, k.shown[0].By)
	}
	k.advance(time.Millisecond)
	k.rateByLink(1, conversation.ErrRatingOver)
	k.do(event.Agent(sue), erase)
	k.rateByLink(1, entity.ErrUnknownEntity)
}

func TestF39ABanEndsTheLink(t *testing.T) {
	for _, closeAfter := range []int64{centre.Immediately, (48 * time.Hour).Milliseconds()} {
		k := answeredTicket(t, nil)
		k.cfg.Inboxes[inbox].CloseMessagingMs = closeAfter
		k.do(event.Agent(ana), resolve)
		k.advance(time.Hour)
		k.grant(k.claim())
		k.do(ratedContact, banned(ana, false))
		k.do(ratedContact, banned(ana, true))
		k.expectRequests("planned", "checking", "asked", "cancelled banned")
		k.rateByLink(1, conversation.ErrNotAsked)
		if conversation.TakesRatingLink(k.s.View()) {
			t.Error("the page still shows the form")
		}
	}
}

func TestF39TheRequestFollowsTheLastReply(t *testing.T) {
	k := ticketWithUnsentReply(t, nil)
	k.cfg.Inboxes[inbox].RatingDelayMs = centre.Immediately
	k.do(event.Agent(ana), resolve)
	k.advance(19 * time.Second)
	k.expectRequests("planned")
	k.advance(time.Second)
	if m := k.mail(); m.GetKind() != conv.MailKind_UNREAD {
		t.Fatalf("e-mail %v", m)
	}
	reply := k.mail()
	k.advance(time.Hour)
	k.expectRequests("planned")
	k.mailed(reply, "", nil)
	k.advance(time.Millisecond)
	k.grant(k.claim())
	k.mailed(k.mail(), conversation.MailRefused, nil)
	k.expectRequests("planned", "checking", "asked", "failed undelivered")
}

func TestF39NoRequestFollowsAFailedReply(t *testing.T) {
	k := ticketWithUnsentReply(t, nil)
	k.cfg.Inboxes[inbox].RatingDelayMs = centre.Immediately
	k.do(event.Agent(ana), resolve)
	k.advance(20 * time.Second)
	k.mailed(k.mail(), conversation.MailRejected, nil)
	k.returnsTo(t, ana)
	k.do(event.Agent(ana), resolve)
	k.advance(time.Millisecond)
	k.expectRequests("planned", "cancelled reopened", "skipped undelivered")
}

func TestF39AFollowUpCancelsTheRequest(t *testing.T) {
	k := answeredTicket(t, nil)
	k.cfg.Inboxes[inbox].CloseMessagingMs = centre.Immediately
	k.do(event.Agent(ana), resolve)
	k.do(customer, say("Not yet"))
	k.grant(k.last[0])
	k.advance(2 * time.Hour)
	k.expectRequests("planned", "cancelled reopened")
}

func TestF39ACommentStaysOnlyWithItsScore(t *testing.T) {
	k := answeredTicket(t, nil)
	k.do(event.Agent(ana), resolve)
	k.advance(time.Hour)
	k.grant(k.claim())
	first := rate(1)
	first.GetRate().ByLink = true
	first.GetRate().Comment = "Slow"
	k.do(event.System, first)
	for i, want := range []string{"Slow", ""} {
		score := int32(i + 1)
		k.rateByLink(score, nil)
		if v := k.s.View(); v.Score != score || v.Comment != want {
			t.Fatalf("score %d with %q", v.Score, v.Comment)
		}
	}
}

func TestF39AProgramCannotReplaceTheCustomersRating(t *testing.T) {
	k := answeredTicket(t, nil)
	program := event.Program(id.ID{77})
	k.cfg.APIKeys = map[id.ID]*centre.APIKey{
		program.ID: {Id: program.ID.Bytes(), Role: centre.Role_SUPERVISOR},
	}
	k.do(event.Agent(ana), resolve)
	k.do(program, rate(2))
	k.do(program, rate(3))
	k.do(customer, rate(1))
	_, err := k.step(entity.Input{By: program, Body: rate(3)})
	if !errors.Is(err, conversation.ErrRatingOver) {
		t.Fatalf("got %v", err)
	}
}

func TestF39WhatCancelsARequest(t *testing.T) {
	for reason, cancel := range map[string]func(k *talk){
		"reopened": func(k *talk) { k.do(customer, say("Not yet")) },
		"rated":    func(k *talk) { k.do(customer, rate(3)) },
		"muted":    func(k *talk) { k.do(event.Agent(ana), mute) },
		"deleted":  func(k *talk) { k.do(event.Agent(sue), remove) },
		"banned":   func(k *talk) { k.do(ratedContact, banned(ana, false)) },
	} {
		k := answeredTicket(t, nil)
		k.do(event.Agent(ana), resolve)
		cancel(k)
		k.advance(2 * time.Hour)
		k.expectRequests("planned", "cancelled "+reason)

		k = answeredTicket(t, nil)
		k.do(event.Agent(ana), resolve)
		k.advance(time.Hour)
		claim := k.claim()
		cancel(k)
		k.grant(claim)
		k.expectRequests("planned", "checking", "cancelled "+reason)
	}
}

func TestF39WhoIsNeverAskedByEmail(t *testing.T) {
	forged := func(s *conv.Start) { s.Message.Doubt = conv.DoubtForged }
	for _, tt := range []struct {
		change func(*conv.Start)
		want   string
	}{
		{func(s *conv.Start) { s.Email = "no-reply@example.org" }, "automatic_sender"},
		{func(s *conv.Start) { s.Message.Automatic = true }, "automatic_sender"},
		{func(s *conv.Start) { s.Email = "" }, "no_address"},
		{forged, "unconfirmed_sender"},
	} {
		k := answeredTicket(t, tt.change)
		k.do(event.Agent(ana), resolve)
		k.expectRequests("skipped " + tt.want)
	}

	k := answeredTicket(t, forged)
	confirmed := say("Thanks")
	confirmed.GetPost().Via, confirmed.GetPost().MailId = "email", "2@example.org"
	k.do(customer, confirmed)
	k.do(event.Agent(ana), resolve)
	k.cfg.Inboxes[inbox].RatingByEmail = false
	k.advance(time.Hour)
	k.expectRequests("planned", "skipped turned_off")
}

func TestF39TheIntervalLimitsTheChatOnlyOnRequest(t *testing.T) {
	for _, limited := range []bool{false, true} {
		k := answeredTicket(t, func(s *conv.Start) {
			s.Kind, s.Message.Via = conv.Kind_KIND_LIVE, ""
			s.RatingAskedAt = began.Add(-time.Hour).UnixMilli()
		})
		k.cfg.Inboxes[inbox].RatingIntervalInChat = limited
		k.do(event.Agent(ana), resolve)
		if k.s.View().Survey == limited {
			t.Errorf("limited %t: %v", limited, k.s.View())
		}
		if limited {
			k.expectRequests("skipped asked_recently")
		}
	}
}
