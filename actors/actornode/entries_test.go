package actornode_test

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
)

// entries names each batch of the log since the last call by its entity and first event.
func (s *testCentre) entries() (names []string) {
	s.proxy.mu.Lock()
	defer s.proxy.mu.Unlock()
	for _, b := range s.proxy.batches {
		name := b.Entity.Kind.String()
		for _, raw := range b.Events {
			name += fmt.Sprintf(" %T", bodyOf(s.t, b.Entity.Kind, raw))
		}
		if len(b.Events) == 0 {
			name += " marks"
		}
		names = append(names, name)
	}
	s.proxy.batches = nil
	return names
}

func bodyOf(t *testing.T, k id.Kind, raw journal.Event) any {
	t.Helper()
	body := map[id.Kind]func() event.Message{
		id.Conversation: func() event.Message { return &conv.Event{} },
		id.Agent:        func() event.Message { return &agt.Event{} },
		id.Queue:        func() event.Message { return &que.Event{} },
	}[k]
	if body == nil {
		return nil
	}
	e, err := event.Decode(raw.Data, body)
	if err != nil {
		t.Fatal(err)
	}
	switch b := e.Body.(type) {
	case *conv.Event:
		return b.Body
	case *agt.Event:
		return b.Body
	case *que.Event:
		return b.Body
	}
	return nil
}

// A routed conversation costs at most 10 log entries from Created to Released and one per message while both sides are
// connected. Entries of the contact (one) and of the shard are not counted. At most four entries are in sequence between
// Queued and the offer frame.
func TestEntriesPerConversation(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		s.accepting(0)
		synctest.Wait()
		s.entries()
		decided := s.metric("parley_decisions_total")
		c := s.begin(1)
		s.eventually("offered", time.Second, func() bool { return s.talk(c).Route == conv.Route_OFFERED })
		time.Sleep(200 * time.Millisecond)
		a := event.Agent(agentID(0))
		s.must(c, a, &conv.Command{Body: &conv.Command_Accept{Accept: &conv.Accept{R: s.talk(c).R}}})
		const messages = 5
		for range messages {
			s.must(c, a, &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "good day"}}})
		}
		s.must(c, a, &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}})
		time.Sleep(time.Second)
		names := s.entries()
		count := map[id.Kind]int{}
		for _, n := range names {
			t.Log(n)
			for _, k := range []id.Kind{id.Conversation, id.Agent, id.Queue, id.Contact, id.Shard} {
				if len(n) >= len(k.String()) && n[:len(k.String())] == k.String() {
					count[k]++
				}
			}
		}
		routed := count[id.Conversation] + count[id.Agent] + count[id.Queue] - messages
		if routed > 10 {
			t.Errorf("%d entries from Created to Released, at most 10", routed)
		}
		if count[id.Contact] > 1 {
			t.Errorf("%d entries of the contact, at most 1", count[id.Contact])
		}
		if n := s.metric("parley_decisions_total") - decided - messages; n > 14 {
			t.Errorf("%v decisions, at most 14: one for each entry, one verdict, and a margin of two", n)
		}
		offered := slices.IndexFunc(names, func(n string) bool { return n == "conversation *conv.Event_Offered" })
		series := 0
		for _, n := range names[:offered+1] {
			switch n {
			case "queue *que.Event_Waiting", "agent *agt.Event_Reserved", "conversation *conv.Event_Offered":
				series++
			}
		}
		want(t, "in series from Queued to the offer, Queued apart", series, 3)
	})
}
