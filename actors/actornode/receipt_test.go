package actornode_test

import (
	"context"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/actors"
	"parley/actors/actornode"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

var starter = ref(id.Contact, 1)

// startWithKey sends a start of one customer, always with the same key.
func (s *testCentre) startWithKey(text string) chan actors.Answer {
	got := make(chan actors.Answer, 1)
	start := &ctc.Start{Inbox: s.inbox.Bytes(), Name: "Cora", Key: key(777).Bytes(), Message: &conv.Post{Text: text}}
	s.node.Ask(actors.Ask{Target: starter, By: event.Customer(starter.ID), Key: key(777), Body: &ctc.Command{Body: &ctc.Command_Start{Start: start}},
		Done: func(a actors.Answer) { got <- a }})
	return got
}

// started returns the conversations on that customer's card.
func (s *testCentre) started() []*ctc.Line {
	s.t.Helper()
	v, err := s.node.View(context.Background(), starter)
	if err != nil {
		s.t.Fatal(err)
	}
	return v.(*ctc.View).Conversations
}

// A repeated start gets the first answer and another body is refused, whether the log has the answer or only a receipt.
func TestARepeatedStart(t *testing.T) {
	for _, c := range []struct {
		name    string
		version uint32
		entries int // of the contact
	}{{"with its answer", 3, 2}, {"with a receipt", entity.Version, 1}} {
		t.Run(c.name, func(t *testing.T) {
			options := func(o *actornode.Options) {
				realKinds(o)
				o.ClusterVersion = func() uint32 { return c.version }
			}
			shopBubble(t, 1, options, func(s *testCentre) {
				s.entries()
				first := (<-s.startWithKey("hello")).Reply.(*ctc.Reply)
				repeat := func(when string) {
					want(t, "another body "+when, (<-s.startWithKey("other")).Err, actors.ErrKeyReused)
					a := <-s.startWithKey("hello")
					if again, _ := a.Reply.(*ctc.Reply); a.Err != nil || a.Refusal != nil || !proto.Equal(again, first) {
						t.Errorf("%s: %v, want %v", when, a, first)
					}
					want(t, "conversations "+when, len(s.started()), 1)
				}
				repeat("at once")
				time.Sleep(2 * time.Second)
				entries := 0
				for _, name := range s.entries() {
					if name == "contact <nil>" || name == "contact marks" {
						entries++
					}
				}
				want(t, "entries", entries, c.entries)
				s.org(&cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{Id: s.inbox.Bytes(), Name: "site", Queue: s.queue.Bytes(), Style: centre.Style_LIVE_RETURN,
					VerifiedOnly: true}}})
				for range 2 {
					s.kill()
					repeat("after a crash, although a new start would be refused")
					repeat("once more")
				}
			})
		})
	}
}

// The node crashes after the contact has stored the start, and before the conversation exists.
func TestAStartThatIsRepeatedBeforeItsVerdict(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		s.proxy.set(func(p journal.Proposal, pass func(journal.Proposal) error) error {
			if p.Batch.Entity.Kind == id.Conversation {
				return journal.ErrBusy
			}
			return pass(p)
		})
		s.startWithKey("hello")
		time.Sleep(time.Second)
		s.kill()
		a := <-s.startWithKey("hello")
		reply, _ := a.Reply.(*ctc.Reply)
		if lines := s.started(); len(lines) != 1 || string(lines[0].Conversation) != string(reply.GetConversation()) {
			t.Fatalf("%v for the conversations %v", a, lines)
		}
		want(t, "messages", s.talk(id.Ref{Kind: id.Conversation, ID: id.FromBytes(reply.Conversation)}).Messages, 1)
	})
}

// The key of a start that the conversation has refused can be used again, also with another body.
func TestAStartThatTheConversationRefuses(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		s.proxy.set(func(p journal.Proposal, pass func(journal.Proposal) error) error {
			if p.Batch.Entity.Kind == id.Conversation {
				return journal.ErrTooLarge
			}
			return pass(p)
		})
		want(t, "the first start", show(<-s.startWithKey("hello")), "too_large")
		s.kill()
		want(t, "the second start", show(<-s.startWithKey("shorter")), "ok")
		want(t, "conversations", len(s.started()), 1)
	})
}
