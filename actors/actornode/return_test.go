package actornode_test

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
)

// The ways back of docs/internals/rules.md between the real entities, each over a crash in its middle.

func posts(text string) *conv.Command {
	return &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: text}}}
}

func (s *testCentre) writes(c id.Ref, customer int, text string) *conv.Reply {
	s.t.Helper()
	return s.must(c, event.Customer(ref(id.Contact, customer).ID), posts(text)).(*conv.Reply)
}

func (s *testCentre) accepts(c id.Ref, n int) {
	s.t.Helper()
	s.eventually("offered", 2*time.Second, func() bool { return id.FromBytes(s.talk(c).OfferedTo) == agentID(n) })
	s.must(c, event.Agent(agentID(n)), &conv.Command{Body: &conv.Command_Accept{Accept: &conv.Accept{R: s.talk(c).R}}})
}

// acceptsAll accepts all conversations in the order of their offers.
func (s *testCentre) acceptsAll(n int, open ...id.Ref) {
	s.t.Helper()
	for len(open) > 0 {
		next := 0
		s.eventually("one is offered", 2*time.Second, func() bool {
			next = slices.IndexFunc(open, func(c id.Ref) bool { return id.FromBytes(s.talk(c).OfferedTo) == agentID(n) })
			return next >= 0
		})
		s.accepts(open[next], n)
		open = slices.Delete(open, next, next+1)
	}
}

func (s *testCentre) resolves(c id.Ref, n int) {
	s.t.Helper()
	s.must(c, event.Agent(agentID(n)), &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}})
}

func (s *testCentre) presents(n int, p agt.Presence, reason string) {
	s.t.Helper()
	a := id.Ref{Kind: id.Agent, ID: agentID(n)}
	s.must(a, event.Agent(a.ID), &agt.Command{Body: &agt.Command_SetPresence{SetPresence: &agt.SetPresence{Presence: p, Reason: reason}}})
}

func (s *testCentre) signsOut(n int) {
	s.t.Helper()
	a := id.Ref{Kind: id.Agent, ID: agentID(n)}
	s.must(a, event.Agent(a.ID), &agt.Command{Body: &agt.Command_SignOut{SignOut: &agt.SignOut{All: true}}})
}

// inHand gives agent 0 a conversation whose customer waits for an answer, an answered one, and an open offer.
func (s *testCentre) inHand() (waits, answered, offered id.Ref) {
	s.t.Helper()
	s.accepting(0)
	waits = s.begin(1)
	s.accepts(waits, 0)
	answered = s.begin(2)
	s.accepts(answered, 0)
	s.must(answered, event.Agent(agentID(0)), posts("good day"))
	offered = s.begin(3)
	s.eventually("offered", time.Second, func() bool { return s.talk(offered).Route == conv.Route_OFFERED })
	return waits, answered, offered
}

// everybody lists the sessions of the first agents and of a conversation's customer.
func (s *testCentre) everybody(agents int, c id.Ref, customer int) (stop func()) {
	pairs := []actors.SessionPair{pair(id.Conversation, c.ID, key(5000+customer))}
	for n := range agents {
		pairs = append(pairs, pair(id.Agent, agentID(n), key(9000+n)))
	}
	return s.beat(pairs...)
}

func (s *testCentre) owner(c id.Ref) id.ID { return id.FromBytes(s.talk(c).Agent) }

func TestReturnToTheSameAgent(t *testing.T) { // T14
	centreBubble(t, 2, func(s *testCentre) {
		s.accepting(0)
		c := s.begin(1)
		s.accepts(c, 0)
		s.accepting(1)
		s.resolves(c, 0)
		s.presents(0, agt.Presence_NOT_ACCEPTING, "") // returns still come
		s.kill()
		s.writes(c, 1, "one more thing")
		s.eventually("with the same agent", time.Second, func() bool { return s.owner(c) == agentID(0) })
		s.kill()
		want(t, "status", s.talk(c).Status, conv.Status_OPEN)
		s.eventually("room taken", time.Second, func() bool { v := s.agent(0); return v.Workload == 1 && v.Reservations[0].Confirmed })
		want(t, "room of the other", s.agent(1).Workload, 0)
	})
}

func TestReturnToNobody(t *testing.T) { // T15: at the head, before everybody who waits
	centreBubble(t, 2, func(s *testCentre) {
		s.accepting(0)
		c := s.begin(1)
		s.accepts(c, 0)
		s.resolves(c, 0)
		s.signsOut(0)
		earlier := s.begin(2)
		time.Sleep(5 * time.Second)
		s.writes(c, 1, "one more thing")
		s.eventually("waits", time.Second, func() bool { return s.talk(c).Route == conv.Route_QUEUED })
		synctest.Wait() // the queue knows it too
		s.kill()
		s.accepting(1)
		s.accepts(c, 1)
		s.accepts(earlier, 1)
	})
}

func TestReturnDuringABreak(t *testing.T) { // T15: two minutes, then the head of the queue
	centreBubble(t, 2, func(s *testCentre) {
		s.accepting(0)
		c := s.begin(1)
		s.accepts(c, 0)
		s.accepting(1)
		s.resolves(c, 0)
		s.presents(0, agt.Presence_BREAK, "lunch")
		s.writes(c, 1, "one more thing")
		s.kill()
		defer s.everybody(2, c, 1)()
		time.Sleep(119 * time.Second)
		want(t, "route", s.talk(c).Route, conv.Route_IDLE)
		s.eventually("the other is asked", 3*time.Second, func() bool { return id.FromBytes(s.talk(c).OfferedTo) == agentID(1) })
	})
}

// Customers who write while no agent is signed in return when the agent has capacity: some at once, the others later.
func TestReturnsOfANight(t *testing.T) { // T15
	centreBubble(t, 2, func(s *testCentre) {
		s.accepting(0)
		var all []id.Ref
		for n := range 30 {
			c := s.begin(n + 1)
			s.accepts(c, 0)
			s.resolves(c, 0)
			all = append(all, c)
			time.Sleep(100 * time.Millisecond)
		}
		s.signsOut(0)
		time.Sleep(30 * time.Minute)
		for n, c := range all {
			s.writes(c, n+1, "are you there?")
		}
		time.Sleep(10 * time.Second)
		s.connects(0)
		time.Sleep(3 * time.Second)
		pairs := []actors.SessionPair{pair(id.Agent, agentID(0), key(9000))}
		defer s.beat(pairs...)()
		for served := 0; served < len(all); served++ {
			s.eventually("the next returns", time.Second, func() bool { return int(s.agent(0).Workload) == min(4, len(all)-served) })
			time.Sleep(time.Second)
			if v := s.agent(0); v.Workload > v.Limit {
				t.Fatalf("%d conversations with a limit of %d", v.Workload, v.Limit)
			}
			next := id.Ref{Kind: id.Conversation, ID: id.FromBytes(s.agent(0).Reservations[0].Conversation)}
			s.resolves(next, 0)
		}
	})
}

// A higher limit lets more customers return, although the agent accepts no new conversations.
func TestReturnsWithAHigherLimit(t *testing.T) { // T15
	for name, limited := range map[string]func(to int32) *cfg.Command{
		"of the centre": func(to int32) *cfg.Command {
			return &cfg.Command{Body: &cfg.Command_PutSettings{PutSettings: &centre.Settings{Name: "shop", Limit: to}}}
		},
		"of the queue": func(to int32) *cfg.Command {
			return &cfg.Command{Body: &cfg.Command_PutQueue{PutQueue: &centre.Queue{Id: named("queue").Bytes(), Name: "support", Pool: named("pool").Bytes(), Limit: to}}}
		},
	} {
		t.Run(name, func(t *testing.T) {
			centreBubble(t, 1, func(s *testCentre) {
				s.org(limited(3))
				s.accepting(0)
				var all []id.Ref
				for n := range 4 {
					c := s.begin(n + 1)
					s.accepts(c, 0)
					s.resolves(c, 0)
					all = append(all, c)
				}
				s.signsOut(0)
				for n, c := range all {
					s.writes(c, n+1, "are you there?")
				}
				time.Sleep(time.Second)
				s.connects(0)
				defer s.beat(pair(id.Agent, agentID(0), key(9000)))()
				time.Sleep(2 * time.Second)
				want(t, "in hand", s.agent(0).Workload, 3)
				s.org(limited(4))
				s.eventually("the next returns", time.Second, func() bool { return s.agent(0).Workload == 4 })
			})
		})
	}
}

func TestAgentLost(t *testing.T) { // T21, and T9 for what was only offered
	centreBubble(t, 2, func(s *testCentre) {
		waits, answered, offered := s.inHand()
		s.kill() // nobody is listed any more: 30 s for clients to connect, then the grace period
		stop := s.beat(pair(id.Conversation, waits.ID, key(5001)), pair(id.Conversation, answered.ID, key(5002)), pair(id.Conversation, offered.ID, key(5003)))
		defer stop()
		time.Sleep(59 * time.Second)
		want(t, "within the grace", s.owner(waits), agentID(0))
		s.eventually("given up", 3*time.Second, func() bool { v := s.talk(waits); return v.Route == conv.Route_QUEUED && v.Rank.Head })
		want(t, "the answered one stays", s.owner(answered), agentID(0))
		s.eventually("the offer is back", 3*time.Second, func() bool { return s.talk(offered).Route == conv.Route_QUEUED })
		list, err := s.node.History(context.Background(), actors.History{Target: id.Ref{Kind: id.Agent, ID: agentID(0)}, Limit: 1000})
		if err != nil {
			t.Fatal(err)
		}
		offline := 0
		for _, e := range list {
			if e.Body.(*agt.Event).GetWentOffline() != nil {
				offline++
			}
		}
		want(t, "went offline", offline, 1)
		s.writes(answered, 2, "are you there")
		s.eventually("at their next line", time.Second, func() bool { return s.talk(answered).Route == conv.Route_QUEUED })
		s.eventually("room", time.Second, func() bool { return s.agent(0).Workload == 0 })
		s.accepting(1)
		s.acceptsAll(1, waits, answered, offered)
	})
}

func TestCustomerGone(t *testing.T) { // T11
	centreBubble(t, 1, func(s *testCentre) {
		s.accepting(0)
		c := s.begin(1)
		s.kill()
		defer s.beat(pair(id.Agent, agentID(0), key(9000)))()
		time.Sleep(89 * time.Second) // clients have 30 s to connect after the restart
		want(t, "within the grace", s.talk(c).Status, conv.Status_NEW)
		s.eventually("closed", 4*time.Second, func() bool { return s.talk(c).Status == conv.Status_CLOSED })
		want(t, "reason", s.talk(c).CloseReason, conv.CloseReason_ABANDONED)
		time.Sleep(time.Second)
		want(t, "nothing to do", s.agent(0).Workload, 0)
	})
}

func TestCustomerGoneWithoutAgents(t *testing.T) { // T11: the message was kept, behind those who are there
	centreBubble(t, 1, func(s *testCentre) {
		early := s.begin(1)
		s.kill()
		time.Sleep(8 * time.Hour)
		want(t, "kept", s.talk(early).Status, conv.Status_NEW)
		late := s.begin(2)
		time.Sleep(time.Second) // the queue has both
		s.accepting(0)
		s.accepts(late, 0)
		s.accepts(early, 0)
	})
}

func TestClosesByItself(t *testing.T) { // T17, then T18
	centreBubble(t, 1, func(s *testCentre) {
		s.accepting(0)
		c := s.begin(1)
		s.accepts(c, 0)
		s.resolves(c, 0)
		until := time.Now().Add(2 * time.Hour)
		time.Sleep(time.Hour)
		s.kill()
		time.Sleep(time.Until(until) - time.Second)
		want(t, "before its time", s.talk(c).Status, conv.Status_RESOLVED)
		s.eventually("closed", 3*time.Second, func() bool { return s.talk(c).Status == conv.Status_CLOSED })
		r := s.writes(c, 1, "hello again")
		want(t, "moved", r.Moved, true)
		next := id.Ref{Kind: id.Conversation, ID: id.FromBytes(r.Conversation)}
		want(t, "linked", id.FromBytes(s.talk(next).Previous), c.ID)
		want(t, "independent", s.talk(c).Status, conv.Status_CLOSED)
		want(t, "first line", s.talk(next).Messages, 1)
	})
}
