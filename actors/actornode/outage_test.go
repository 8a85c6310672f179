package actornode_test

import (
	"testing"
	"time"

	"parley/actors"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/routing"
)

func (r *rig) downFor(d time.Duration) {
	r.stop()
	time.Sleep(d)
	r.start()
}

func (s *testCentre) disconnects(n int) {
	s.t.Helper()
	s.must(ref(id.Agent, n), event.Agent(agentID(n)), &agt.Command{Body: &agt.Command_Disconnected{Disconnected: &agt.Disconnected{Session: key(9000 + n).Bytes()}}})
}

func (s *testCentre) closesTab(c id.Ref, customer int) {
	s.t.Helper()
	s.must(c, event.Customer(ref(id.Contact, customer).ID), &conv.Command{Body: &conv.Command_Disconnected{Disconnected: &conv.Disconnected{Session: key(5000 + customer).Bytes()}}})
}

func (s *testCentre) queueHas(q *centre.Queue) {
	s.t.Helper()
	q.Id, q.Name, q.Pool = s.queue.Bytes(), "support", s.pool.Bytes()
	s.org(&cfg.Command{Body: &cfg.Command_PutQueue{PutQueue: q}})
}

// Clients pause for up to 30 s between their attempts, and the grace follows that.
func TestGraceBeginsAgainAfterAnOutage(t *testing.T) {
	for name, reported := range map[string]bool{"the sessions ended unnoticed": false, "the graces were running": true} {
		t.Run(name, func(t *testing.T) {
			centreBubble(t, 1, func(s *testCentre) {
				s.accepting(0)
				c := s.begin(1)
				s.accepts(c, 0)
				if reported {
					s.disconnects(0)
					s.closesTab(c, 1)
				}
				s.downFor(time.Hour)
				time.Sleep(59 * time.Second)
				want(t, "presence after 59 s", s.agent(0).Presence, agt.Presence_ACCEPTING)
				want(t, "owner", s.owner(c), agentID(0))
				time.Sleep(2 * time.Second)
				want(t, "presence after 61 s", s.agent(0).Presence, agt.Presence_OFFLINE)
				time.Sleep(28 * time.Second)
				want(t, "customer after 89 s", s.talk(c).Activity, conv.Activity_ACTIVE)
				time.Sleep(2 * time.Second)
				want(t, "customer after 91 s", s.talk(c).Activity, conv.Activity_CUSTOMER_GONE)
			})
		})
	}
}

func TestLeavingAfterAnOutageHasTheUsualGrace(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		s.accepting(0)
		s.downFor(time.Minute)
		time.Sleep(time.Second)
		s.disconnects(0)
		time.Sleep(31 * time.Second)
		want(t, "presence", s.agent(0).Presence, agt.Presence_OFFLINE)
	})
}

func TestAnOutageMissesNoOfferAndKeepsTheTurn(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		s.queueHas(&centre.Queue{Misses: 1})
		s.accepting(0)
		first := s.begin(1)
		time.Sleep(time.Second)
		s.begin(2)
		s.downFor(time.Minute)
		defer s.everybody(1, first, 1)()
		time.Sleep(2 * time.Second)
		want(t, "presence", s.agent(0).Presence, agt.Presence_ACCEPTING)
		want(t, "the first customer is offered to", id.FromBytes(s.talk(first).OfferedTo), agentID(0))
		time.Sleep(time.Minute)
		want(t, "presence after a later offer has lapsed", s.agent(0).Presence, agt.Presence_BREAK)
	})
}

func TestTheTurnIsKeptIfTheQueueLearnsLastOfAHiddenOffer(t *testing.T) {
	for _, late := range []time.Duration{time.Second, 10 * time.Second} {
		centreBubble(t, 1, func(s *testCentre) {
			s.accepting(0)
			next := s.begin(1)
			defer s.everybody(1, next, 1)()
			time.Sleep(time.Second)
			if second := s.begin(2); late > routing.OfferWithin { // the agent does not wait for ever
				next = second
			}
			s.node.LocalShards().NodeLost()
			time.Sleep(28 * time.Second)
			s.proxy.set(func(p journal.Proposal, pass func(journal.Proposal) error) error {
				if p.Batch.Entity.Kind == id.Queue {
					return journal.ErrBusy
				}
				return pass(p)
			})
			time.Sleep(time.Second + late)
			s.proxy.set(nil)
			time.Sleep(time.Second)
			want(t, "the next customer is offered to", id.FromBytes(s.talk(next).OfferedTo), agentID(0))
		})
	}
}

func TestAnOutageEndsNoWaitAndParksNobody(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		s.queueHas(&centre.Queue{MaxWaitMs: 120_000, InactiveMs: 120_000})
		s.accepting(0)
		time.Sleep(2 * time.Second) // the queue learns that it is staffed
		_, answered, _ := s.inHand()
		s.begin(4) // may get the next offer, which would keep it too
		time.Sleep(time.Second)
		waiting := s.begin(5)
		s.downFor(3 * time.Minute)
		time.Sleep(5 * time.Second)
		want(t, "the waiting conversation", s.talk(waiting).Status, conv.Status_NEW)
		want(t, "the answered conversation", s.talk(answered).Status, conv.Status_OPEN)
	})
}

func TestAnOutageAddsAtMostFiveMinutes(t *testing.T) {
	centreBubble(t, 2, func(s *testCentre) {
		s.accepting(0)
		c := s.begin(1)
		s.accepts(c, 0)
		s.accepting(1)
		s.disconnects(0)
		s.closesTab(c, 1)
		defer s.beat(actors.TurnedAway, pair(id.Agent, agentID(1), key(9001)))()
		time.Sleep(3*time.Minute + 2*time.Second)
		want(t, "owner", s.owner(c), agentID(0))
		want(t, "offers of the unattended conversation", len(s.talk(c).Invitations), 1)
		time.Sleep(2*time.Minute + 27*time.Second)
		want(t, "the connected agent who ignores them", s.agent(1).Presence, agt.Presence_BREAK)
		want(t, "presence before the limit", s.agent(0).Presence, agt.Presence_ACCEPTING)
		time.Sleep(2 * time.Second)
		want(t, "presence after it", s.agent(0).Presence, agt.Presence_OFFLINE)
		want(t, "customer before the limit", s.talk(c).Activity, conv.Activity_ACTIVE)
		time.Sleep(30 * time.Second)
		want(t, "customer after it", s.talk(c).Activity, conv.Activity_CUSTOMER_GONE)
	})
}

func TestAnAgentWhomAnOutageLetsInLateMissesNoOffer(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		s.accepting(0)
		s.begin(1)
		time.Sleep(time.Second)
		s.disconnects(0)
		s.node.Beat([]actors.SessionPair{actors.TurnedAway})
		time.Sleep(28 * time.Second)
		s.connects(0)
		time.Sleep(2 * time.Second)
		want(t, "open offers", len(s.agent(0).Reservations), 0)
		want(t, "missed offers", s.agent(0).Misses, 0)
	})
}

// A hand-over is an interruption too, so it must not make a short limit a long one, or double a long one.
func TestAnInterruptedWaitStillEnds(t *testing.T) {
	for longest, added := range map[time.Duration]time.Duration{time.Minute: time.Minute, 8 * time.Minute: 5 * time.Minute} {
		centreBubble(t, 1, func(s *testCentre) {
			s.queueHas(&centre.Queue{MaxWaitMs: longest.Milliseconds(), PullOnly: true})
			s.accepting(0)
			time.Sleep(2 * time.Second) // the queue learns that it is staffed
			c := s.begin(1)
			defer s.everybody(1, c, 1)()
			time.Sleep(longest - time.Second)
			s.node.LocalShards().NodeLost()
			time.Sleep(added)
			want(t, "before the added time is over", s.talk(c).Status, conv.Status_NEW)
			time.Sleep(3 * time.Second)
			want(t, "after it", s.talk(c).Status, conv.Status_CLOSED)
		})
	}
}

func TestOffersLapseAlthoughALinkKeepsFlapping(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		s.queueHas(&centre.Queue{Misses: 1})
		s.accepting(0)
		defer s.everybody(1, s.begin(1), 1)()
		flap := func(d time.Duration) {
			for range d / (10 * time.Second) {
				time.Sleep(10 * time.Second)
				s.node.LocalShards().NodeLost()
			}
		}
		flap(5 * time.Minute)
		want(t, "presence after five minutes", s.agent(0).Presence, agt.Presence_ACCEPTING)
		flap(2 * time.Minute)
		want(t, "presence after seven", s.agent(0).Presence, agt.Presence_BREAK)

		time.Sleep(time.Minute)
		s.accepting(0)
		flap(time.Minute)
		want(t, "presence in the next series", s.agent(0).Presence, agt.Presence_ACCEPTING)
	})
}

func TestAFullDiskMissesNoOffer(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		s.queueHas(&centre.Queue{Misses: 1, MaxWaitMs: 45_000})
		s.accepting(0)
		c := s.begin(1)
		defer s.everybody(1, c, 1)()
		time.Sleep(time.Second)
		s.proxy.set(func(journal.Proposal, func(journal.Proposal) error) error { return journal.ErrDiskFull })
		time.Sleep(time.Minute)
		s.proxy.set(nil)
		time.Sleep(5 * time.Second)
		want(t, "presence", s.agent(0).Presence, agt.Presence_ACCEPTING)
		want(t, "the customer is offered to", id.FromBytes(s.talk(c).OfferedTo), agentID(0))
	})
}
