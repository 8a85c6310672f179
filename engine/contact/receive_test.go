package contact_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// receive returns a message of a messaging channel with a file. Its key is its text.
func receive(text string) *ctc.Command {
	p := &conv.Post{
		Text: text, Via: "api", From: &conv.ExternalAddress{Channel: name("pigeon").Bytes(), Id: "42"},
		Attachments: []*conv.Attachment{{Hash: make([]byte, 32), Size: 1}},
	}
	return &ctc.Command{Body: &ctc.Command_Receive{Receive: &ctc.Receive{Start: &ctc.Start{Inbox: desk.Bytes(), Key: name(text).Bytes(), Message: p}}}}
}

// received sends a message, and returns the effect whose verdict the answer awaits.
func (k *card) received(text string) entity.Send {
	k.t.Helper()
	if out := k.do(customer, receive(text)); len(out.Effects) != 1 || out.Await != k.effects {
		k.t.Fatalf("%v", out)
	}
	return k.last[0]
}

func TestMessagesThatMeetAClosedConversationBeginOneMore(t *testing.T) {
	k := newCard(t)
	closed := k.received("one").Target
	two, three := k.received("two"), k.received("three")
	repeated := k.received("two")
	if two.Target != closed || three.Target != closed || repeated.Body.(*conv.Command).GetReceive().Message != nil || len(k.wrote) != 0 {
		t.Fatalf("%v, %v, %v", two, three, repeated)
	}
	next := k.answered(two, conversation.ErrEnded.Code, nil).Effects[0]
	behind := k.answered(three, conversation.ErrEnded.Code, nil).Effects[0]
	start := next.Body.(*conv.Command).GetStart()
	if start.Message.Text != "two" || id.FromBytes(start.Previous) != closed.ID || behind.Target != next.Target || behind.Body.(*conv.Command).GetReceive().Message.Text != "three" {
		t.Fatalf("%v, then %v", next, behind)
	}
	for _, e := range []entity.Send{next, behind} {
		if from, hashes := e.Body.(*conv.Command).EarlierAttachments(); id.FromBytes(from) != closed.ID || len(hashes) != 1 {
			t.Errorf("the file of %v is not copied", e)
		}
	}
	if _, err := k.step(entity.Input{By: event.System, Answered: &entity.Answered{Effect: repeated}}); !errors.Is(err, conversation.ErrEnded) {
		t.Errorf("the repetition is answered with the closed conversation: %v", err)
	}
	if r := k.answered(k.received("two"), "", nil).Reply.(*ctc.Reply); id.FromBytes(r.Conversation) != next.Target.ID {
		t.Errorf("the next repetition is answered with %v", r)
	}
}

func TestARefusedMessageMayComeAgain(t *testing.T) {
	k := newCard(t)
	k.answered(k.received("one"), conversation.ErrUnknownInbox.Code, nil)
	if e := k.received("one"); e.Body.(*conv.Command).GetStart() == nil {
		t.Errorf("after a refused start: %v", e)
	}
	if out := k.answered(k.received("two"), conversation.ErrBanned.Code, nil); len(out.Effects) > 0 {
		t.Errorf("the message of a banned customer goes on: %v", out)
	}
	if e := k.received("two"); e.Body.(*conv.Command).GetReceive().Message == nil {
		t.Errorf("after a refused message: %v", e)
	}
}

func TestOnlyTheNewestMessagesAreRemembered(t *testing.T) {
	k := newCard(t)
	k.seldom = true
	for i := range 1001 {
		k.received(fmt.Sprint(i))
	}
	k.check()
	if k.received("1"); len(k.wrote) != 0 || len(k.rows) != 1+1000 {
		t.Errorf("a repetition writes %v, and there are %d rows", k.wrote, len(k.rows))
	}
}

func TestOldMessagesAreForgotten(t *testing.T) {
	k := newCard(t)
	for _, text := range []string{"one", "two", "three"} {
		k.now = k.now.Add(20 * 24 * time.Hour)
		k.received(text)
	}
	if k.received("two"); len(k.wrote) != 0 || len(k.rows) != 1+2 {
		t.Errorf("a repetition writes %v, and there are %d rows", k.wrote, len(k.rows))
	}
	k.now = k.now.Add(20 * 24 * time.Hour)
	if k.do(event.System, &ctc.Command{Body: &ctc.Command_Erase{Erase: &ctc.Erase{At: k.now.UnixMilli()}}}); len(k.rows) != 1 {
		t.Errorf("after the erasure there are %d rows", len(k.rows))
	}
}
