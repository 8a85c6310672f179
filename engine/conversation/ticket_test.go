package conversation_test

import (
	"errors"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/que"
	"parley/engine/rules"
)

var fromContact = event.Entity(id.Ref{Kind: id.Contact, ID: contact})

// A waiting chat becomes a ticket with everything that was written. It stays open without its customer, and the form counts once.
func TestF35AChatBecomesATicket(t *testing.T) {
	k := newTalk(t)
	k.cfg.Queues[support].MaxWaitMs = 60_000
	k.do(fromContact, start(centre.Style_LIVE))
	number, since := k.s.View().Number, k.now
	k.do(fromAgent, offer(r1, ana, 1))
	k.advance(time.Second)
	k.do(fromContact, ticket("Boots", "Please write to me."))
	k.expect(t, []string{"Posted", "OfferEnded", "KindSet", "Queued"}, k.sent())
	k.do(fromContact, ticket("Boots", "Please write to me."))
	k.do(customer, connected(name("s2")))
	if len(k.shown) > 0 {
		t.Errorf("the repeated form and the session led to %v", k.wrote())
	}
	k.advance(72 * time.Hour)
	v := k.s.View()
	if v.Kind != conv.Kind_KIND_TICKET || v.Subject != "Boots" || v.Email != "cy@example.com" || v.Number != number || v.Messages != 2 || v.Status != conv.Status_NEW ||
		v.CustomerConnected || !v.Rank.Ticket || v.Rank.SinceMs == since.UnixMilli() {
		t.Errorf("%v", v)
	}
	k.do(customer, end)
	if v := k.s.View(); v.Status != conv.Status_RESOLVED || v.CloseReason != conv.CloseReason_BY_CUSTOMER {
		t.Errorf("ended by its customer: %v", v)
	}
}

// The customer of a waiting ticket is back and chats instead, at the end of the line. Leaving again, they leave a ticket.
func TestF35ChatInsteadOfATicket(t *testing.T) {
	k := newTalk(t)
	k.cfg.Queues[support].Nobody = centre.Ticket
	k.cfg.Inboxes[inbox].Style = centre.Style_LIVE
	live := &conv.Command{Body: &conv.Command_Live{Live: &conv.Live{Session: name("s2").Bytes()}}}
	k.do(fromContact, start(centre.Style_LIVE))
	k.do(customer, disconnected(session))
	k.advance(time.Hour)
	if v := k.s.View(); v.Kind != conv.Kind_KIND_TICKET {
		t.Fatalf("%v", v)
	}
	k.do(customer, live)
	k.expect(t, []string{"KindSet", "CustomerConnected", "Queued"}, k.sent())
	if v := k.s.View(); v.Kind != conv.Kind_KIND_LIVE || v.Style != centre.Style_LIVE || !v.CustomerConnected || v.Rank.Ticket || v.Rank.SinceMs != k.now.UnixMilli() {
		t.Errorf("%v", v)
	}
	k.do(customer, live)
	k.expect(t, nil, nil)
	k.do(customer, disconnected(name("s2")))
	k.advance(time.Hour)
	if v := k.s.View(); v.Kind != conv.Kind_KIND_TICKET {
		t.Errorf("after leaving again: %v", v)
	}
	k.do(fromAgent, offer(r1, ana, k.s.View().N))
	k.do(event.Agent(ana), accept(r1))
	if _, err := k.try(customer, live); err != conversation.ErrAnswered {
		t.Errorf("an agent has the ticket: %v", err)
	}
}

// A ticket keeps its subject when its customer chats instead, and leaves before an agent is free.
func TestF35ATicketKeepsItsSubject(t *testing.T) {
	k := newTalk(t)
	k.cfg.Queues[support].Nobody = centre.Ticket
	k.cfg.Inboxes[inbox].Style = centre.Style_LIVE
	k.do(fromContact, start(centre.Style_LIVE))
	k.do(fromContact, ticket("Boots", "Please write to me."))
	k.do(customer, &conv.Command{Body: &conv.Command_Live{Live: &conv.Live{Session: name("s2").Bytes()}}})
	k.do(customer, disconnected(name("s2")))
	k.advance(time.Hour)
	if v := k.s.View(); v.Kind != conv.Kind_KIND_TICKET || v.Subject != "Boots" {
		t.Errorf("%v", v)
	}
}

// An agent creates a ticket from a conversation that has ended. Each knows the status of the other, and is not affected by it.
func TestF32LinkedTicket(t *testing.T) {
	k := opened(t, centre.Style_LIVE)
	k.do(fromAgent, offer(r1, ana, 1))
	k.do(event.Agent(ana), accept(r1))
	k.do(event.Agent(ana), resolve)
	if _, err := k.try(event.Agent(ana), &conv.Command{Body: &conv.Command_CreateTicket{CreateTicket: &conv.CreateTicket{Subject: "Boots", Text: "Look", Assignee: bo.Bytes()}}}); err != nil {
		t.Fatal(err)
	}
	asked := k.last[0]
	begin := asked.Body.(*ctc.Command).GetStart()
	if _, err := k.answered(asked, "", &ctc.Reply{Conversation: name("new").Bytes(), Number: 258}); err != nil {
		t.Fatal(err)
	}
	k.do(event.Entity(id.Ref{Kind: id.Conversation, ID: name("new")}), linked(name("new"), conv.Status_RESOLVED))
	if v := k.s.View(); v.Status != conv.Status_CLOSED || len(v.Links) != 1 || v.Links[0].Number != 258 || v.Links[0].Status != conv.Status_RESOLVED {
		t.Errorf("%v", v)
	}

	other := newTalk(t)
	other.do(fromContact, started(func(c *conv.Start) {
		c.Message, c.Kind, c.Subject, c.Created = begin.Message, begin.Kind, begin.Subject, begin.Created
	}))
	v := other.s.View()
	if v.Status != conv.Status_ON_HOLD || id.FromBytes(v.LastAgent) != bo || v.Pub == 0 || v.Messages != 0 || len(conversation.Mentions(&conv.Posted{Text: begin.Message.Text, Note: true})) != 1 || v.Links[0].Status != conv.Status_CLOSED {
		t.Errorf("%v", v)
	}
	if _, err := other.try(customer, say("Any news?")); !errors.Is(err, entity.ErrUnknownEntity) {
		t.Errorf("the customer writes into a ticket that has only a note: %v", err)
	}
	other.do(event.Agent(bo), say("We are on it."))
	other.do(customer, say("Any news?"))
	if other.sent()[0] == "" || other.s.View().Status == conv.Status_ON_HOLD {
		t.Errorf("the customer's message led to %v", other.sent())
	}
}

// Whoever leaves while waiting is answered by e-mail, if the queue is set so and there is an address.
func TestT11WhoLeavesIsAnsweredByMail(t *testing.T) {
	for _, tt := range []struct {
		nobody, email string
		want          conv.Kind
	}{{centre.Ticket, "cy@example.org", conv.Kind_KIND_TICKET}, {centre.Ticket, "", conv.Kind_KIND_LIVE}, {"", "cy@example.org", conv.Kind_KIND_LIVE}} {
		k := newTalk(t)
		k.cfg.Queues[support].Nobody = tt.nobody
		k.do(fromContact, started(func(c *conv.Start) { c.Email = tt.email }))
		k.do(fromHost, disconnected(session))
		k.advance(time.Hour)
		if v := k.s.View(); v.Kind != tt.want || v.Status != conv.Status_NEW || v.Activity == conv.Activity_CUSTOMER_GONE && tt.want == conv.Kind_KIND_TICKET {
			t.Errorf("%+v: %v", tt, v)
		}
	}
}

func TestARuleLeavesATicketWithAnAbsentAgent(t *testing.T) {
	refuses := func(k *talk) *conv.View {
		_, reserve := k.reserve()
		if _, err := k.answered(reserve, "offline", &agt.Reply{Presence: agt.Presence_OFFLINE}); err != nil {
			t.Fatal(err)
		}
		return k.s.View()
	}
	begin := func(trigger rules.Trigger, kind conv.Kind, version uint32) *talk {
		k := newTalk(t).rules(on(trigger, nil, assignTo(ana)))
		k.version = version
		k.do(fromContact, started(func(s *conv.Start) { s.Kind = kind }))
		return k
	}
	labelled := func(k *talk) *talk {
		k.do(event.Agent(sue), &conv.Command{Body: &conv.Command_Label{Label: &centre.LabelChange{Add: [][]byte{vip.Bytes()}}}})
		return k
	}

	k := begin(rules.Trigger_STARTED, conv.Kind_KIND_TICKET, 4)
	k.is(t, conv.Status_NEW, conv.Route_IDLE, id.ID{}) // no colleague is offered it meanwhile
	if v := refuses(k); v.Status != conv.Status_ON_HOLD || id.FromBytes(v.LastAgent) != ana || k.last[0].Body.(*agt.Command).GetMention() == nil {
		t.Errorf("a new ticket: %v, sent %v", v, k.sent())
	}
	k.expect(t, []string{"SeekEnded", "Posted", "StatusSet", "Assigned"}, k.sent())

	k = labelled(begin(rules.Trigger_LABEL, conv.Kind_KIND_TICKET, 5))
	if v := refuses(k); v.Status != conv.Status_ON_HOLD || id.FromBytes(v.LastAgent) != ana || k.last[0].Body.(*que.Command).GetRemove() == nil {
		t.Errorf("a ticket in the queue: %v, sent %v", v, k.sent())
	}
	for _, k := range []*talk{labelled(begin(rules.Trigger_LABEL, conv.Kind_KIND_TICKET, 4)), begin(rules.Trigger_STARTED, conv.Kind_KIND_LIVE, 5)} {
		refuses(k)
		k.is(t, conv.Status_NEW, conv.Route_QUEUED, id.ID{})
	}
}
