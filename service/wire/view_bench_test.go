package wire_test

import (
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/service/wire"
)

// BenchmarkFieldsOfAMessage measures how the fields of a conversation are copied: for each message to the view and the row, and less often
// to and from the head row.
func BenchmarkFieldsOfAMessage(b *testing.B) {
	customer, agent, config := id.ID{1}, id.ID{2}, &centre.Config{}
	s := conversation.New()
	for i, body := range []*conv.Event{
		{Body: &conv.Event_Started{Started: &conv.Started{Contact: customer.Bytes(), Inbox: id.ID{3}.Bytes(), Queue: id.ID{4}.Bytes(), Name: "Cy"}}},
		{Body: &conv.Event_Assigned{Assigned: &conv.Assigned{R: id.ID{5}.Bytes(), Agent: agent.Bytes()}}},
	} {
		s.Evolve(&event.Event{Seq: uint64(i + 1), At: time.UnixMilli(1), Body: body})
	}
	b.Run("view and row", func(b *testing.B) {
		before := s.View()
		message := &event.Event{Seq: 3, At: time.UnixMilli(2), By: event.Customer(customer), Body: &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "Hello"}}}}
		var d wire.Differ
		b.ReportAllocs()
		for b.Loop() {
			d.Row(centre.AgentReader, before, conversation.ApplyTo(before, message), config)
		}
	})
	b.Run("head row", func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			if err := s.LoadHead(s.Head()); err != nil {
				b.Fatal(err)
			}
		}
	})
}
