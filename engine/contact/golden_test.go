package contact_test

import (
	"bytes"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protowire"

	"parley/engine/contact"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/idn"
	"parley/engine/stage"
)

func everyKind(t fataler) *card {
	k := newCard(t)
	k.do(customer, startIn(shop, "k1", func(c *ctc.Start) { c.Device, c.Network = name("phone").Bytes(), name("office").Bytes() }))
	first := k.last[0]
	k.answered(k.last[1], "", &idn.Reply{Contacts: [][]byte{name("a").Bytes()}})
	source := from(id.Conversation, first.Target.ID)
	merged := ended(source.ID.Bytes())
	merged.GetEnded().Merged = true
	k.do(source, merged)
	k.do(source, &ctc.Command{Body: &ctc.Command_Resumed{Resumed: &ctc.Resumed{Conversation: source.ID.Bytes()}}})
	k.do(from(id.Conversation, first.Target.ID), ended(first.Target.ID.Bytes()))
	k.do(customer, startIn(shop, "k2"))
	k.answered(k.last[0], "unknown_inbox", nil)
	k.do(from(id.Conversation, first.Target.ID), startIn(shop, "k3", func(c *ctc.Start) { c.After = first.Target.ID.Bytes() }))
	k.received("Hello")
	k.do(from(id.Conversation, first.Target.ID), &ctc.Command{Body: &ctc.Command_ClaimRating{ClaimRating: &ctc.ClaimRating{}}})
	k.do(event.Agent(ana), updateCard("Cyrus", "cyrus@example.org"))
	k.do(event.Agent(ana), relabel(vip))
	k.do(customer, since("2026-12-31"))
	k.do(event.System, &ctc.Command{Body: &ctc.Command_Import{Import: &ctc.Import{Identified: &ctc.Identified{
		Banned: true, Addresses: []*ctc.Address{{Channel: conv.Channel_WHATSAPP, Inbox: shop.Bytes(), Id: "DE.17", Alias: "4915550101"}},
	}}}})
	k.do(from(id.Contact, name("anonymous")), takeOver("anonymous", "old talk"))
	k.do(event.Agent(ana), mergeWith("laptop"))
	k.do(event.Agent(ana), separateFrom("laptop"))
	k.do(from(id.Contact, name("main")), followTo("main", true))
	k.do(from(id.Contact, name("main")), followTo("", true))
	k.do(customer, joinTo(name("other")))
	k.do(customer, signIn("phone", "token", time.Minute))
	return k
}

// The encoding of every kind of event, and the rows that they lead to, are those of the release.
func TestGolden(t *testing.T) {
	k := everyKind(t)
	k.do(event.System, &ctc.Command{Body: &ctc.Command_Forget{Forget: &ctc.Forget{Conversation: k.s.View().Conversations[0].Conversation}}})
	k.do(event.System, &ctc.Command{Body: &ctc.Command_Erase{Erase: &ctc.Erase{At: k.now.UnixMilli()}}})
	k.do(event.Agent(ana), updateCard("Cyrus", ""))
	var log []event.Event
	for _, e := range k.log {
		log = append(log, *e)
	}
	stage.Golden(t, contact.Type(), log, "contact")
}

func TestUnknownFieldsSurviveARewrite(t *testing.T) {
	k := everyKind(t)
	newer := protowire.AppendBytes(protowire.AppendTag(k.s.Head(), 4711, protowire.BytesType), []byte("from the future"))
	s := contact.New()
	if err := s.LoadHead(newer); err != nil || !bytes.Equal(s.Head(), newer) {
		t.Fatalf("a field was lost, %v", err)
	}
}

func TestBrokenRowsAreErrors(t *testing.T) {
	s := contact.New()
	line := append([]byte("c"), make([]byte, 16)...)
	if s.LoadHead([]byte{0xff}) == nil || s.LoadRow([]byte("x"), nil, false) == nil || s.LoadRow(line, []byte{0xff}, false) == nil {
		t.Fatal("no error")
	}
}

func TestErasedEventsOnlyCount(t *testing.T) {
	k := everyKind(t)
	before := k.s.Head()
	k.s.Evolve(&event.Event{Seq: 99, At: k.now, Erased: "asked by the customer"})
	if !bytes.Equal(k.s.Head(), before) || !k.s.Wake().IsZero() {
		t.Fatal("changed")
	}
}

// The conversation accepts the command that the contact sends.
func TestTheConversationTakesTheStart(t *testing.T) {
	k := newCard(t)
	k.do(customer, startIn(shop, "k1"))
	ty := conversation.Type()
	if cmd := k.last[0].Body; !ty.Creates(cmd) || cmd.(*conv.Command).GetStart() == nil {
		t.Fatalf("%v creates nothing", cmd)
	}
	if !contact.Type().Creates(startIn(shop, "k1")) || contact.Type().Creates(ended(nil)) {
		t.Fatal("only a start creates a card")
	}
}
