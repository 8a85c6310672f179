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
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
)

// sending is an account that can send e-mail.
var sending = map[id.ID]*centre.Mailbox{inbox: {Id: inbox.Bytes(), Smtp: &centre.Smtp{Server: &centre.MailServer{Host: "mail.example"}, From: "help@shop.example"}}}

func transcript(to string) *conv.Command {
	return &conv.Command{Body: &conv.Command_Transcript{Transcript: &conv.Transcript{To: to}}}
}

// mailed answers an e-mail.
func (k *talk) mailed(m *conv.Mail, code entity.Code, reply *conv.Mail) {
	k.t.Helper()
	var data []byte
	if reply != nil {
		data, _ = reply.MarshalVT()
	}
	to := id.Ref{Kind: id.Mail, ID: inbox}
	if _, err := k.step(entity.Input{By: event.Entity(to), Answered: &entity.Answered{Seq: 1, Effect: entity.Send{Target: to, Body: m}, Code: code, Detail: "550 no such user", Reply: data}}); err != nil {
		k.t.Fatalf("verdict: %v", err)
	}
}

// unread is a conversation with an inbox that sends e-mail, whose customer has left before ana's answer.
func unread(t *testing.T) *talk {
	t.Helper()
	k := opened(t, centre.Style_LIVE_RETURN)
	k.cfg.Mailboxes = sending
	k.do(fromHost, disconnected(session))
	k.advance(time.Hour)
	k.do(event.Agent(ana), say("It is on its way"))
	return k
}

// keepOnlyMails forgets the other effects of the last step.
func (k *talk) keepOnlyMails() {
	k.last = slices.DeleteFunc(k.last, func(e entity.Send) bool { return e.Target.Kind != id.Mail })
}

func (k *talk) mail() *conv.Mail {
	for _, x := range k.last {
		if m, ok := x.Body.(*conv.Mail); ok {
			return m
		}
	}
	return nil
}

func TestF52UnreadRepliesAreMailedToWhoHasLeft(t *testing.T) {
	k := unread(t)
	k.advance(2*time.Minute - time.Millisecond)
	if m := k.mail(); m != nil {
		t.Fatalf("too early: %v", m)
	}
	k.advance(time.Millisecond)
	m := k.mail()
	if m == nil || m.To != k.s.View().Email || m.Upto != k.s.View().Pub || m.After >= m.Upto {
		t.Fatalf("e-mail %v", m)
	}
	k.do(event.Agent(ana), say("One more thing"))
	k.advance(time.Hour)
	if m := k.mail(); m != nil {
		t.Fatalf("another e-mail while the first is on its way: %v", m)
	}
	k.mailed(m, "", &conv.Mail{State: conv.MailState_MAIL_SENT, Upto: m.Upto, Messages: 1})
	k.advance(15*time.Minute - time.Millisecond)
	if m := k.mail(); m != nil {
		t.Fatalf("before the interval is over: %v", m)
	}
	k.advance(time.Millisecond)
	if next := k.mail(); next == nil || next.After != m.Upto || next.Upto != m.Upto+1 {
		t.Fatalf("the next e-mail is %v", next)
	}
}

func TestF52NoMailToWhoHasReadOrCannotGetOne(t *testing.T) {
	for _, tt := range []struct {
		name   string
		change func(k *talk)
	}{
		{"read", func(k *talk) { k.s.Mark(customer, 0, k.s.View().Pub) }},
		{"back", func(k *talk) { k.do(customer, connected(name("s9"))) }},
		{"turned off", func(k *talk) { k.cfg.Inboxes[inbox].MailUnreadOff = true }},
		{"no account", func(k *talk) { k.cfg.Mailboxes = nil }},
		{"banned", func(k *talk) { k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), banned(ana, false)) }},
	} {
		k := unread(t)
		tt.change(k)
		for range 3 {
			k.advance(time.Minute)
			if m := k.mail(); m != nil {
				t.Errorf("%s: %v", tt.name, m)
			}
		}
	}
}

// Replies to a ticket are sent soon, and also to a customer who has the chat open and reads them.
func TestF52RepliesToATicketAreAlwaysMailed(t *testing.T) {
	k := begun(t, centre.Style_LIVE_RETURN)
	k.cfg.Mailboxes, k.cfg.Inboxes[inbox].MailUnreadOff = sending, true
	k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), &conv.Command{Body: &conv.Command_Ticket{Ticket: &conv.Ticket{Subject: "Boots"}}})
	k.do(fromAgent, offer(r1, ana, k.s.View().N))
	k.do(event.Agent(ana), accept(r1))
	k.do(customer, connected(name("s9")))
	for range 2 {
		k.do(event.Agent(ana), say("Here you are"))
		k.s.Mark(customer, 0, k.s.View().Pub)
		k.advance(20 * time.Second)
		m := k.mail()
		if m == nil || m.Upto != k.s.View().Pub {
			t.Fatalf("e-mail %v", m)
		}
		k.mailed(m, "", &conv.Mail{State: conv.MailState_MAIL_SENT, Upto: m.Upto, Messages: 1})
	}
}

func TestRepliesToATicketAreListedIfTheAccountIsRemoved(t *testing.T) {
	for _, tt := range []struct {
		name          string
		before, after map[id.ID]*centre.Mailbox
		listed        bool
	}{
		{"it was removed", sending, nil, true},
		{"the inbox only receives", nil, map[id.ID]*centre.Mailbox{inbox: {Imap: &centre.Imap{}}}, true},
		{"there never was one", nil, nil, false},
	} {
		k := begun(t, centre.Style_LIVE_RETURN)
		k.cfg.Mailboxes = tt.before
		k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), &conv.Command{Body: &conv.Command_Ticket{Ticket: &conv.Ticket{Subject: "Boots"}}})
		k.do(fromAgent, offer(r1, ana, k.s.View().N))
		k.do(event.Agent(ana), accept(r1))
		k.do(event.Agent(ana), say("Here you are"))
		k.cfg.Mailboxes = tt.after
		k.do(event.Agent(ana), say("And the bill"))
		k.advance(20 * time.Second)
		if m := k.mail(); m != nil {
			k.mailed(m, conversation.MailOff, nil)
		}
		if listed := listing.UnsentUntil(k.s.View()) != 0; listed != tt.listed {
			t.Errorf("%s: listed %v", tt.name, listed)
		}
	}
}

// A customer who left before the last answer gets it, although the conversation is closed by then.
func TestF52TheLastAnswerOfAClosedConversationIsMailed(t *testing.T) {
	k := opened(t, centre.Style_LIVE)
	k.cfg.Mailboxes = sending
	k.do(event.Agent(ana), say("Done, bye"))
	k.do(event.Agent(ana), resolve)
	k.is(t, conv.Status_CLOSED, conv.Route_IDLE, none)
	k.advance(2 * time.Minute)
	if k.mail() == nil {
		t.Fatal("no e-mail")
	}
}

func TestTheAnswerOfAMailServerIsMasked(t *testing.T) {
	k := unread(t)
	k.cfg.Inboxes[id.FromBytes(k.s.View().Inbox)].RedactPatterns = []string{"such"}
	k.cfg = k.cfg.Index()
	k.advance(2 * time.Minute)
	k.mailed(k.mail(), conversation.MailRefused, nil)
	if got := k.shown[0].Body.(*conv.Event).GetMail().GetDetail(); got != "550 no ▇▇▇▇ user" {
		t.Error(got)
	}
}

func TestAFailedAddressIsMarked(t *testing.T) {
	k := unread(t)
	k.advance(2 * time.Minute)
	k.mailed(k.mail(), conversation.MailRefused, nil)
	if e := k.shown[0].Body.(*conv.Event).GetMail(); e.State != conv.MailState_MAIL_FAILED || e.Detail != "550 no such user" || k.shown[0].Pub != 0 || !k.s.View().EmailFailed {
		t.Fatalf("%v, marked %v", e, k.s.View().EmailFailed)
	}
	k.advance(time.Hour)
	if m := k.mail(); m != nil {
		t.Errorf("sent again: %v", m)
	}
	k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), &conv.Command{Body: &conv.Command_SetContact{SetContact: &conv.SetContact{Contact: contact.Bytes(), Email: "new@example.org"}}})
	if k.s.View().EmailFailed {
		t.Error("the new address is marked")
	}
	k.do(fromHost, &conv.Command{Body: &conv.Command_MailFailed{MailFailed: &conv.MailFailed{To: "new@example.org", Detail: "mailbox full"}}})
	if !k.s.View().EmailFailed {
		t.Error("an e-mail came back, and its address is not marked")
	}
}

func delayed(next int64) *conv.Command {
	return &conv.Command{Body: &conv.Command_MailFailed{MailFailed: &conv.MailFailed{To: "cy@example.org", Detail: "no answer", Next: next}}}
}

// A conversation shows that an e-mail is not sent yet, once in its timeline, until it is.
func TestADelayedEmailIsShown(t *testing.T) {
	k := unread(t)
	k.advance(2 * time.Minute)
	m := k.mail()
	for i, detail := range []string{"no answer", ""} {
		k.do(fromHost, delayed(int64(i)+7))
		if e := k.shown[0].Body.(*conv.Event).GetMail(); e.State != conv.MailState_MAIL_DELAYED || e.Detail != detail || k.shown[0].Pub != 0 || k.s.View().MailNext != int64(i)+7 || k.s.View().EmailFailed {
			t.Errorf("%v in %v", e, k.s.View())
		}
	}
	k.mailed(m, "", &conv.Mail{State: conv.MailState_MAIL_SENT, Upto: m.Upto, Messages: 1})
	if k.s.View().MailNext != 0 {
		t.Error("it is sent, and shown as delayed")
	}
}

var sendNow = &conv.Command{Body: &conv.Command_SendMail{SendMail: &conv.SendMail{}}}

func TestALateEmailIsSentNow(t *testing.T) {
	k := unread(t)
	k.advance(2 * time.Minute)
	late := k.mail()
	k.do(event.Agent(ana), sendNow)
	if len(k.last) > 0 {
		t.Errorf("nothing is late, and there are effects: %v", k.last)
	}
	k.do(fromHost, delayed(k.now.Add(time.Hour).UnixMilli()))
	k.do(fromHost, &conv.Command{Body: &conv.Command_MailFailed{MailFailed: &conv.MailFailed{To: "other@example.org", Detail: "an earlier one came back"}}})
	if _, err := k.step(entity.Input{By: customer, Body: sendNow}); !errors.Is(err, entity.ErrForbidden) {
		t.Errorf("the customer: %v", err)
	}
	k.do(event.Agent(ana), sendNow)
	hurry := k.mail()
	if hurry.GetKind() != conv.MailKind_HURRY || k.s.View().MailNext != k.now.UnixMilli() {
		t.Fatalf("the effect is %v, the next attempt at %d", hurry, k.s.View().MailNext)
	}
	k.mailed(hurry, "", nil)
	if k.s.View().MailNext == 0 {
		t.Error("it counts as sent before it is")
	}
	for _, detail := range []string{"no answer", ""} {
		k.do(fromHost, delayed(k.now.Add(time.Hour).UnixMilli()))
		if e := k.shown[0].Body.(*conv.Event).GetMail(); e.Detail != detail {
			t.Errorf("the timeline has %q, want %q", e.Detail, detail)
		}
	}
	k.mailed(late, "", &conv.Mail{State: conv.MailState_MAIL_SENT, Upto: late.Upto, Messages: 1})
	if v := k.s.View(); v.MailNext != 0 || v.MailFailedAt != 0 {
		t.Errorf("after it was sent: %v", v)
	}
}

// The replies of all e-mails that have failed are sent again, once, however often somebody asks.
func TestRepliesWhoseEmailHasFailedAreSentAgain(t *testing.T) {
	k := unread(t)
	k.advance(2 * time.Minute)
	first := k.mail()
	k.mailed(first, conversation.MailGivenUp, nil)
	k.do(event.Agent(ana), say("Has it come?"))
	k.advance(15 * time.Minute)
	second := k.mail()
	k.mailed(second, conversation.MailRejected, nil)
	if at := k.s.View().MailFailedAt; at != k.now.UnixMilli() {
		t.Errorf("failed at %d", at)
	}
	k.cfg.Mailboxes = nil
	if _, err := k.step(entity.Input{By: event.Agent(ana), Body: sendNow}); !errors.Is(err, conversation.ErrMailOff) {
		t.Errorf("without an account: %v", err)
	}
	k.cfg.Mailboxes = sending
	k.do(event.Agent(ana), sendNow)
	again := k.mail()
	if again.GetAfter() != first.After || again.GetUpto() != second.Upto || k.s.View().MailFailedAt != 0 {
		t.Fatalf("%v after %v and %v", again, first, second)
	}
	k.do(event.Agent(ana), sendNow)
	if m := k.mail(); m.GetKind() != conv.MailKind_HURRY {
		t.Errorf("sent twice: %v", m)
	}
	k.mailed(again, "", &conv.Mail{State: conv.MailState_MAIL_SENT, Upto: again.Upto, Messages: 2})
	k.advance(time.Hour)
	if m := k.mail(); m != nil || k.s.View().MailFailedAt != 0 {
		t.Errorf("after it was sent: %v", m)
	}
}

// replied has ana write n replies, and returns the e-mail with them.
func (k *talk) replied(n int) *conv.Mail {
	for range n {
		k.do(event.Agent(ana), say("More"))
	}
	k.advance(15 * time.Minute)
	return k.mail()
}

func (k *talk) delivered(m *conv.Mail, upto uint64) {
	k.t.Helper()
	k.mailed(m, "", &conv.Mail{State: conv.MailState_MAIL_SENT, Upto: upto, Messages: 1})
}

func TestRepliesThatWereDeliveredAreNotSentAgain(t *testing.T) {
	k := unread(t)
	first := k.replied(0)
	k.mailed(first, conversation.MailRejected, nil)
	between := k.replied(3)
	k.delivered(between, between.Upto)
	long := k.replied(12)
	k.mailed(long, conversation.MailRejected, nil)
	last := k.replied(1) // still on its way
	is := func(m *conv.Mail, after, upto uint64) *conv.Mail {
		t.Helper()
		if m == nil || m.After != after || m.Upto != upto {
			t.Fatalf("%v, want the replies after %d up to %d", m, after, upto)
		}
		return m
	}

	k.do(event.Agent(ana), sendNow)
	if k.keepOnlyMails(); len(k.last) != 2 {
		t.Fatalf("effects: %v", k.last)
	}
	one, two := is(k.last[0].Body.(*conv.Mail), first.After, first.Upto), is(k.last[1].Body.(*conv.Mail), long.After, long.Upto)
	k.delivered(last, last.Upto)
	k.mailed(one, conversation.MailRejected, nil)
	k.delivered(two, two.Upto-2)
	k.delivered(is(k.mail(), two.Upto-2, two.Upto), two.Upto)

	k.do(event.Agent(ana), sendNow)
	if k.keepOnlyMails(); len(k.last) != 1 {
		t.Fatalf("effects: %v", k.last)
	}
	k.delivered(is(k.mail(), first.After, first.Upto), first.Upto)
	if m, v := k.replied(0), k.s.View(); m != nil || v.MailFailedAt != 0 || v.MailNext != 0 {
		t.Fatalf("after all were sent: %v in %v", m, v)
	}
	is(k.replied(1), last.Upto, last.Upto+1)
}

func TestManyFailuresLoseNoReply(t *testing.T) {
	k := unread(t)
	var failed []*conv.Mail
	for range 34 {
		m := k.replied(1)
		k.mailed(m, conversation.MailRejected, nil)
		failed = append(failed, m)
		m = k.replied(1)
		k.delivered(m, m.Upto)
	}
	k.do(event.Agent(ana), sendNow)
	if m := k.mail(); len(k.last) != 32 || m.After != failed[0].After || m.Upto != failed[2].Upto {
		t.Errorf("%d e-mails, the first is %v", len(k.last), m)
	}
}

func TestNothingIsSentNowToABannedCustomer(t *testing.T) {
	k := unread(t)
	k.mailed(k.replied(0), conversation.MailRejected, nil)
	k.replied(1)
	k.do(fromHost, delayed(k.now.Add(time.Hour).UnixMilli()))
	k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), banned(ana, false))
	k.do(event.Agent(sue), sendNow)
	if m, v := k.mail(), k.s.View(); m != nil || listing.UnsentUntil(v) != 0 {
		t.Errorf("%v in %v", m, v)
	}
}

func TestABanAfterTheEndDropsRepliesThatHaveFailed(t *testing.T) {
	k := opened(t, centre.Style_LIVE)
	k.cfg.Mailboxes = sending
	k.do(event.Agent(ana), say("Done, bye"))
	k.do(event.Agent(ana), resolve)
	k.mailed(k.replied(0), conversation.MailRejected, nil)
	k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), banned(ana, false))
	k.do(event.Agent(sue), sendNow)
	if m, v := k.mail(), k.s.View(); m != nil || listing.UnsentUntil(v) != 0 {
		t.Errorf("%v in %v", m, v)
	}
}

func TestF37F38WhoGetsATranscript(t *testing.T) {
	for _, tt := range []struct {
		name string
		by   event.Author
		to   string
		want string
		err  error
	}{
		{"customer", customer, "", "cy@example.org", nil},
		{"customer, by name", customer, "customer", "cy@example.org", nil},
		{"customer, elsewhere", customer, "victim@example.org", "", entity.ErrForbidden},
		{"customer, to the agent", customer, "agent", "", entity.ErrForbidden},
		{"agent to the customer", event.Agent(ana), "customer", "cy@example.org", nil},
		{"agent to the assigned agent", event.Agent(sue), "agent", "ana@shop.example", nil},
		{"agent elsewhere", event.Agent(ana), "tax@office.example", "tax@office.example", nil},
		{"two addresses", event.Agent(ana), "a@b.example, c@d.example", "", conversation.ErrAddress},
		{"a header", event.Agent(ana), "a@b.example\r\nBcc: c@d.example", "", conversation.ErrAddress},
		{"an unfinished address", event.Agent(ana), "lager@nordlicht", "", conversation.ErrAddress},
		{"agent of another queue", event.Agent(stranger), "customer", "", entity.ErrForbidden},
	} {
		k := opened(t, centre.Style_LIVE_RETURN)
		k.cfg.Mailboxes, k.cfg.Agents[ana].Email = sending, "ana@shop.example"
		_, err := k.step(entity.Input{By: tt.by, Body: transcript(tt.to)})
		if !errors.Is(err, tt.err) || k.mail().GetTo() != tt.want {
			t.Errorf("%s: %v %v", tt.name, k.mail(), err)
		}
		if told := len(k.shown) > 0 && k.shown[0].Pub > 0; told != (err == nil && tt.by == customer) {
			t.Errorf("%s: the customer is told %v", tt.name, told)
		}
	}
}

func TestTranscriptsAreLimited(t *testing.T) {
	k := opened(t, centre.Style_LIVE_RETURN)
	if _, err := k.step(entity.Input{By: customer, Body: transcript("")}); !errors.Is(err, conversation.ErrMailOff) {
		t.Fatalf("without an account: %v", err)
	}
	k.cfg.Mailboxes = sending
	for range 5 {
		k.do(customer, transcript(""))
	}
	if _, err := k.step(entity.Input{By: event.Agent(ana), Body: transcript("x@y.example")}); !errors.Is(err, conversation.ErrTooManyTranscripts) {
		t.Fatalf("the sixth: %v", err)
	}
	k.advance(time.Hour)
	k.do(customer, transcript(""))
	k.do(event.Agent(ana), resolve)
	k.advance(48 * time.Hour)
	if _, err := k.step(entity.Input{By: customer, Body: transcript("")}); !errors.Is(err, conversation.ErrTranscriptOver) {
		t.Fatalf("two days later: %v", err)
	}
	k.do(event.Agent(ana), transcript("customer"))
}
