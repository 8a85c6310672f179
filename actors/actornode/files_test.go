package actornode_test

import (
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// A message with attachments writes rows that refer to them. Replicas fetch these files, and the sweep keeps them.
func TestPostsNameTheirAttachments(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		c := s.begin(1)
		shard := id.ShardOf(id.Conversation, c.ID, id.DefaultShards)
		hash, size, err := s.node.Files().Put(c.ID, strings.NewReader("a picture"), 100)
		if err != nil || !s.node.Files().Nameable(c.ID, hash) {
			t.Fatalf("put: %v", err)
		}
		before, err := s.host.NamedFiles(shard)
		if err != nil || len(before) != 0 {
			t.Fatalf("named before it was sent: %v %v", before, err)
		}
		s.must(c, event.Customer(ref(id.Contact, 1).ID), &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "look", Attachments: []*conv.Attachment{
			{Hash: hash[:], Size: size, Name: "a.png", Type: "image/png"}}}}})
		named, err := s.host.NamedFiles(shard)
		if err != nil || len(named) != 1 || named[0] != (journal.FileRef{Conv: c.ID, Hash: hash}) {
			t.Errorf("named: %v %v", named, err)
		}
	})
}

// writeOn sends a message with an attachment to a closed conversation and returns the conversation that it started.
func (s *testCentre) writeOn(c id.Ref, customer id.ID, hash [32]byte, size int64) id.Ref {
	s.t.Helper()
	r := s.must(c, event.Customer(customer), &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "look", Attachments: []*conv.Attachment{
		{Hash: hash[:], Size: size, Name: "a.png", Type: "image/png"}}}}}).(*conv.Reply)
	if !r.Moved {
		s.t.Fatalf("the message stayed in the closed conversation: %v", r)
	}
	return id.Ref{Kind: id.Conversation, ID: id.FromBytes(r.Conversation)}
}

// When a message starts a new conversation, its attachment is copied before an event of that conversation refers to it.
func TestAttachmentsAreCopiedBeforeTheyAreNamed(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		c, customer := s.begin(1), ref(id.Contact, 1).ID
		hash, size, err := s.node.Files().Put(c.ID, strings.NewReader("a picture"), 100)
		if err != nil {
			t.Fatal(err)
		}
		s.must(c, event.Customer(customer), &conv.Command{Body: &conv.Command_End{End: &conv.End{}}})
		next := s.writeOn(c, customer, hash, size)
		shard := id.ShardOf(id.Conversation, next.ID, id.DefaultShards)
		if named, err := s.host.NamedFiles(shard); err != nil || len(named) != 1 {
			t.Fatalf("named: %v %v", named, err)
		}
		if missing, err := s.host.MissingFiles(shard); err != nil || len(missing) != 0 {
			t.Errorf("missing: %v %v", missing, err)
		}
	})
}

// An attachment that no node has does not block its message forever.
func TestALostAttachmentHoldsNoMessageBack(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		c, customer := s.begin(1), ref(id.Contact, 1).ID
		s.must(c, event.Customer(customer), &conv.Command{Body: &conv.Command_End{End: &conv.End{}}})
		post := &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "look", Attachments: []*conv.Attachment{{Hash: make([]byte, 32), Size: 1, Name: "a", Type: "text/plain"}}}}}
		got := make(chan actors.Answer, 1)
		s.node.Ask(actors.Ask{Target: c, By: event.Customer(customer), Key: key(777), Body: post, Deadline: 2 * time.Minute, Done: func(a actors.Answer) { got <- a }})
		if a := <-got; a.Err != nil || a.Refusal != nil || !a.Reply.(*conv.Reply).Moved {
			t.Errorf("answered %v %v %v", a.Reply, a.Refusal, a.Err)
		}
	})
}
