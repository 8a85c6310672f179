package actornode_test

import (
	"testing"
	"time"

	"parley/actors"
	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
)

func (s *testCentre) mark(c id.Ref, customer int, delivered, seen uint64) {
	s.node.Mark(c.ID, actors.Volatile{By: event.Customer(ref(id.Contact, customer).ID), Kind: "marks", DeliveredPub: delivered, SeenPub: seen})
}

// marked returns the customer's mark as a read shows it.
func (s *testCentre) marked(c id.Ref) (delivered, seen uint64) {
	m := s.talk(c).Marks.GetOf()["c"]
	return m.GetDelivered(), m.GetSeen()
}

// rowsOf counts the batches that wrote the conversation's marks since the last call: alone, and together with events.
func (s *testCentre) rowsOf(c id.Ref) (alone, riding int) {
	s.proxy.mu.Lock()
	defer s.proxy.mu.Unlock()
	for _, b := range s.proxy.batches {
		for _, r := range b.Rows {
			switch {
			case b.Entity != c || string(r.Rest) != "m" || r.Sub != journal.SubRows:
			case len(b.Events) > 0:
				riding++
			default:
				alone++
			}
		}
	}
	s.proxy.batches = nil
	return alone, riding
}

// Marks are sent to subscribers at once and written later: with the next batch, or alone 5 s after the first of them. Clients
// send marks again that were lost in a crash.
func TestMarks(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		c := s.begin(1)
		s.rowsOf(c)
		s.mark(c, 1, 1, 0)
		time.Sleep(4900 * time.Millisecond)
		s.mark(c, 1, 2, 1)
		alone, riding := s.rowsOf(c)
		want(t, "written early", alone+riding, 0)
		delivered, seen := s.marked(c)
		want(t, "delivered, at once", delivered, 2)
		want(t, "seen, at once", seen, 1)
		time.Sleep(200 * time.Millisecond)
		if alone, riding = s.rowsOf(c); alone != 1 || riding != 0 {
			t.Errorf("after 5 s: %d alone, %d riding", alone, riding)
		}
		s.kill()
		delivered, seen = s.marked(c)
		want(t, "delivered, after a crash", delivered, 2)
		want(t, "seen, after a crash", seen, 1)

		s.mark(c, 1, 2, 2)
		s.kill()
		_, seen = s.marked(c)
		want(t, "seen, lost with a crash", seen, 1)

		s.mark(c, 1, 2, 2)
		s.writes(c, 1, "one more")
		time.Sleep(10 * time.Second)
		if alone, riding = s.rowsOf(c); alone != 0 || riding != 1 {
			t.Errorf("with a message: %d alone, %d riding", alone, riding)
		}
		s.mark(c, 1, 1, 1) // never back
		time.Sleep(6 * time.Second)
		if alone, riding = s.rowsOf(c); alone+riding != 0 {
			t.Errorf("an old mark is written: %d, %d", alone, riding)
		}
	})
}

// A batch without a waiting caller is lost, and its state is being loaded again when the marks are due. Later marks are
// written nevertheless.
func TestMarksOverALostBatch(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		c := s.begin(1)
		defer s.everybody(0, c, 1)()
		release := make(chan struct{})
		s.proxy.set(func(p journal.Proposal, pass func(journal.Proposal) error) error {
			if p.Batch.Entity != c {
				return pass(p)
			}
			b := *p.Batch
			b.Version += 1000
			p.Batch = &b
			go func() { <-release; _ = pass(p) }()
			return nil
		})
		s.send(c, event.Customer(ref(id.Contact, 1).ID), posts("one more"))
		time.Sleep(100 * time.Millisecond)
		s.mark(c, 1, 1, 0)
		time.Sleep(4970 * time.Millisecond)
		s.proxy.slower(time.Second)
		s.proxy.set(nil)
		close(release)
		time.Sleep(2 * time.Second)
		s.proxy.slower(0)
		s.rowsOf(c)
		s.mark(c, 1, 2, 2)
		time.Sleep(6 * time.Second)
		alone, _ := s.rowsOf(c)
		want(t, "written", alone, 1)
	})
}

// Marks reach subscribers without a write to the log.
func TestMarksArePushed(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		c := s.begin(1)
		g := &viewRecorder{}
		defer s.node.Subscribe(c, g)()
		time.Sleep(time.Millisecond)
		s.mark(c, 1, 2, 1)
		time.Sleep(time.Millisecond)
		g.mu.Lock()
		defer g.mu.Unlock()
		if len(g.marks) != 1 || g.marks[0].SeenPub != 1 {
			t.Errorf("pushed %v", g.marks)
		}
	})
}

// A follower would repeat marks to the next leader, so they wait longer while there is one.
func TestMarksOfAFollowedConversation(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		s.accepting(0)
		c := s.begin(1)
		s.accepts(c, 0)
		defer s.everybody(1, c, 1)()
		cancel := s.node.Subscribe(c, &viewRecorder{})
		s.rowsOf(c)
		for n := range uint64(6) {
			s.writes(c, 1, "one more")
			s.mark(c, 1, s.talk(c).Pub, n)
			time.Sleep(actors.MarksDelay / 3)
		}
		alone, _ := s.rowsOf(c)
		want(t, "batches of marks during a dialogue", alone, 0)
		cancel()
		time.Sleep(6 * time.Second)
		alone, _ = s.rowsOf(c)
		want(t, "when the last follower has left", alone, 1)
	})
}

// A deadline may depend on marks, and a new leader would not wait for a follower to repeat them.
func TestMarksAreWrittenBeforeADeadline(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		s.accepting(0)
		c := s.begin(1)
		defer s.everybody(1, c, 1)()
		defer s.node.Subscribe(c, &viewRecorder{})()
		s.offeredTo(c, time.Second, id.ID{}) // the offer has a deadline
		s.rowsOf(c)
		s.mark(c, 1, s.talk(c).Pub, 1)
		time.Sleep(6 * time.Second)
		alone, _ := s.rowsOf(c)
		want(t, "batches of marks", alone, 1)
	})
}
