package conversation_test

import (
	"bytes"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protowire"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/rules"
	"parley/engine/stage"
)

// everyKind leads to every kind of event once.
func everyKind(t fataler) *talk {
	k := newTalk(t)
	k.cfg.Queues[support].MaxWaitMs = 3_600_000
	begin := start(centre.Style_LIVE_RETURN)
	begin.GetStart().Topic, begin.GetStart().Consent, begin.GetStart().Priority = "Orders", "I agree.", 2
	begin.GetStart().Attributes = []*centre.Value{textOf("plan", "free")}
	k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), begin)
	k.do(customer, connected(name("s2")))
	k.do(fromHost, disconnected(session))
	k.do(fromHost, disconnected(name("s2")))
	k.do(customer, connected(name("s3")))
	k.do(fromAgent, holds(r3))
	k.do(fromAgent, offer(r1, ana, 1))
	k.do(event.Agent(ana), decline(r1))
	k.do(fromAgent, offer(r2, bo, 2))
	k.do(event.Agent(bo), accept(r2))
	k.do(event.Agent(sue), note("be kind"))
	k.do(event.System, &conv.Command{Body: &conv.Command_KeepOriginal{KeepOriginal: &conv.Original{Hash: bytes.Repeat([]byte{8}, 32), Size: 900, Messages: []uint64{2}}}})
	k.do(event.System, &conv.Command{Body: &conv.Command_Quoted{Quoted: &conv.Quoted{Conversation: name("other").Bytes()}}})
	k.do(event.Agent(bo), deletion(k, k.do(event.Agent(bo), note(mentioning(sue))).Seq))
	masked := deletion(k, 2).GetDeleteMessage()
	masked.WithSubject = true
	k.do(event.Agent(bo), &conv.Command{Body: &conv.Command_RedactMessage{RedactMessage: &conv.Redaction{
		Message: masked, Ranges: []*conv.TextRange{{Start: 1, End: 3}}}}})
	k.do(event.Agent(bo), &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "See this", Answer: name("canned").Bytes(), Attachments: []*conv.Attachment{
		{Hash: bytes.Repeat([]byte{7}, 32), Size: 70_000, Name: "map.png", Type: "image/png", Width: 640, Height: 480}}}}})
	k.do(event.Agent(bo), relabel([]id.ID{refund, vip}, nil))
	k.do(event.Agent(bo), relabel(nil, []id.ID{vip}))
	k.do(event.Agent(bo), describe(numberOf("order", 4711), textOf("plan", "gold")))
	k.do(event.Agent(bo), acting(note("For billing"), assignTo(gone)))
	k.do(event.Agent(bo), invite(sue))
	k.do(event.Agent(sue), accept(k.granted()))
	k.do(event.Agent(sue), leave(id.ID{}))
	k.do(event.Agent(bo), invite(ana))
	k.do(event.Agent(ana), decline(k.granted()))
	k.do(customer, &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "Still there?", People: &conv.MailPeople{
		From: "per@example.org", FromName: "Per", InCopy: true, To: []string{"help@example.com"}, Cc: []string{"ida@example.org"}, ReplyTo: "per@example.net", Copies: []string{"per@example.org"}}}}})
	k.advance(5 * time.Minute)
	k.do(fromAgent, offer(name("relief"), ana, k.s.View().N))
	k.do(event.Agent(bo), say("Yes"))
	k.do(event.Agent(bo), invite(ana))
	k.granted()
	k.do(fromAgent, agentGone(r2))
	k.do(customer, say("Thanks"))
	_, reserve := k.reserve()
	if _, err := k.answered(reserve, "on_break", &agt.Reply{Presence: agt.Presence_BREAK}); err != nil {
		t.Fatalf("verdict: %v", err)
	}
	k.do(event.Agent(sue), reopen)
	r, _ := k.reserve()
	k.do(fromAgent, offer(r, sue, 4))
	silences(k)
	unreads(k)
	withBot(k).do(event.Agent(sue), backToBot)
	k.do(robin, say("Anything else?"))
	toolSteps(k)
	k.do(robin, handOver("Wants a map", id.ID{}))
	k.takes(sue)
	k.do(event.Agent(sue), resolve)
	k.do(customer, &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "One more", Via: "email", Quoted: "> Bye", Doubt: "forged"}}})
	r, _ = k.reserve()
	k.do(fromAgent, offer(r, sue, 5))
	k.do(fromHost, disconnected(name("s3")))
	k.advance(time.Minute)
	twoQueues(k)
	k.do(event.Agent(sue), transfer(sales, ""))
	k.do(event.Agent(sue), transfer(support, ""))
	k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), ticket("Boots", "Please write to me."))
	k.do(event.Entity(id.Ref{Kind: id.Conversation, ID: name("other")}), linked(name("other"), conv.Status_PENDING))
	k.do(event.Agent(sue), reopen)
	r, _ = k.reserve()
	k.do(fromAgent, offer(r, sue, 9))
	merges(k)
	mails(k)
	sides(k)
	k.rules(later(time.Second, on(rules.Trigger_ATTRIBUTE, when("attribute.since present"), reply("Welcome back"))), policy(when(), time.Hour, time.Hour, time.Minute))
	copied := customerAttributes(textOf("since", "2020-01-01"))
	copied.GetCustomerAttributes().Labels = [][]byte{vip.Bytes()}
	k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), copied)
	k.advance(time.Second)
	k.do(event.Agent(sue), setPriority(1))
	skilled(k).do(event.Agent(sue), setSkills(&centre.Requirement{Name: "German", Level: 3, ForMs: 60_000}))
	k.do(event.Agent(sue), setStatus(conv.Status_SNOOZED, "tomorrow"))
	k.do(event.Agent(sue), undoable)
	k.do(event.Agent(sue), reopen)
	k.cfg.Inboxes[inbox].RatingByEmail = true
	k.do(event.Agent(sue), resolve)
	k.do(event.Agent(sue), mute)
	k.do(customer, say("Hello?"))
	k.do(event.Agent(sue), unmute)
	k.do(customer, rate(3))
	deliveries(k)
	k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), setContact(name("signed in")))
	signedIn := event.Entity(id.Ref{Kind: id.Contact, ID: name("signed in")})
	k.do(signedIn, shownAs(name("signed in"), &conv.Record{Contact: name("main").Bytes(), Name: "Anna", Email: "anna@example.org"}))
	k.do(signedIn, banned(ana, false))
	k.advance(5 * 24 * time.Hour)
	k.do(event.Agent(sue), remove)
	k.do(event.Agent(sue), restore)
	k.do(event.Agent(sue), erase)
	return k
}

// silences leads to the events about a silent customer.
func silences(k *talk) {
	q := k.cfg.Queues[support]
	q.InactiveMs, q.Reminder = 20_000, "Are you there?"
	k.do(event.Agent(sue), say("Does it work?"))
	k.advance(10 * time.Second)
	q.InactiveMs = 0
	k.advance(10 * time.Second)
}

// deliveries leads to the events of a messaging channel.
func deliveries(k *talk) {
	channel := name("pigeon")
	k.cfg.Integrations = map[id.ID]*centre.Integration{channel: {Id: channel.Bytes(), Kind: &centre.Integration_Connector{Connector: &centre.Connector{}}}}
	k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), &conv.Command{Body: &conv.Command_Receive{Receive: &conv.Receive{Message: &conv.Post{
		Text: "By pigeon", Additions: []*conv.Addition{{Kind: conv.Addition_FORWARD, End: 2}},
		Via: "api", From: &conv.ExternalAddress{Channel: channel.Bytes(), Id: "4917", Alias: "DE.7"}, SentAt: k.now.UnixMilli() - 1000}}}})
	r, _ := k.reserve()
	k.do(fromAgent, offer(r, sue, k.s.View().N))
	seq := k.do(event.Agent(sue), say("Coo")).Seq
	if _, err := k.answered(k.last[0], "", &conv.Delivery{State: conv.DeliveryState_DELIVERY_FAILED, Detail: "The loft is closed."}); err != nil {
		k.t.Fatalf("verdict: %v", err)
	}
	k.do(event.Agent(sue), &conv.Command{Body: &conv.Command_Resend{Resend: &conv.Resend{Seq: seq}}})
	k.advance(time.Minute)
	k.do(event.Agent(sue), resolve)
}

// unreads leads to the event about a reply that the customer has not seen.
func unreads(k *talk) {
	plain := *k.cfg
	k.cfg.Integrations = map[id.ID]*centre.Integration{name("webhook"): {Kind: &centre.Integration_Webhook{Webhook: &centre.Webhook{Events: []string{"*"}}}}}
	k.cfg.Index()
	k.do(event.Agent(sue), say("Did you see it?"))
	k.advance(20 * time.Second)
	*k.cfg = plain
}

// mails leads to the events about e-mails.
func mails(k *talk) {
	k.cfg.Mailboxes = sending
	k.do(event.Agent(sue), say("Bye"))
	k.do(event.Agent(sue), transcript("me@shop.example"))
	m := k.mail()
	k.do(fromHost, delayed(k.now.Add(time.Minute).UnixMilli()))
	k.mailed(m, "", &conv.Mail{State: conv.MailState_MAIL_SENT, Upto: 12, Messages: 7})
}

// The encoding of every kind of event, and the state that they lead to, are those of the release.
func TestGolden(t *testing.T) {
	var log []event.Event
	for _, e := range everyKind(t).log {
		log = append(log, *e)
	}
	stage.Golden(t, conversation.Type(), log, "conversation")
}

// When a node rewrites the head row of a newer one, it keeps the unknown fields.
func TestUnknownFieldsSurviveARewrite(t *testing.T) {
	newer := protowire.AppendTag(opened(t, centre.Style_LIVE).s.Head(), 4711, protowire.BytesType)
	newer = protowire.AppendBytes(newer, []byte("from the future"))
	s := conversation.New()
	if err := s.LoadHead(newer); err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(s.Head(), newer) {
		t.Fatal("a field was lost")
	}
}

// An erased event is counted, but has no content.
func TestErasedEventsOnlyCount(t *testing.T) {
	k := opened(t, centre.Style_LIVE)
	before := k.s.View()
	k.s.Evolve(&event.Event{Seq: before.Seq + 1, Pub: before.Pub + 1, At: k.now, Erased: "asked by the customer"})
	if v := k.s.View(); v.Seq != before.Seq+1 || v.Pub != before.Pub+1 || v.Messages != before.Messages {
		t.Fatalf("%v", v)
	}
}

func TestRowsOfAnotherKindAreRefused(t *testing.T) {
	s := conversation.New()
	if s.LoadRow([]byte("x"), nil, false) == nil || s.LoadRow([]byte("m"), []byte{0xff}, false) == nil || s.LoadHead([]byte{0xff}) == nil {
		t.Fatal("broken rows are errors")
	}
}

func TestTypeCreatesByStartOnly(t *testing.T) {
	ty := conversation.Type()
	if !ty.Creates(start(centre.Style_LIVE)) || ty.Creates(say("x")) || ty.Kind != id.Conversation {
		t.Fatal("type")
	}
	if _, ok := ty.New().(*conversation.State); !ok {
		t.Fatal("state")
	}
}
