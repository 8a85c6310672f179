package agent_test

import (
	"errors"
	"testing"
	"time"

	"parley/engine/agent"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/routing"
	"parley/engine/stage"
)

func candidate(s *stage.Stage) routing.Candidate {
	return s.Machine.(*agent.Machine).Candidate(ana, s.Config)
}

func TestCandidate(t *testing.T) {
	s := ready(t)
	heavy := reserve(1, 100, sales)
	heavy.Weight = 2
	must(t, s, event.System, res(heavy))
	if c := candidate(s); c.Room > 0 || c.TicketRoom > 0 {
		t.Fatalf("%+v: an offer is open", c)
	}
	must(t, s, talk, confirm(1))
	c := candidate(s)
	if !c.Connected || !c.Accepting || c.Room != 1 || c.Version != view(s).Version || len(c.Queues) != 2 {
		t.Fatalf("%+v", c)
	}
	if q := c.Queues[0]; q.Queue != sales || q.Rank != 2 || q.Room != 0 {
		t.Fatalf("sales: %+v", q)
	}
	if q := c.Queues[1]; q.Queue != care || q.Rank != 1 || q.Room != routing.NoLimit {
		t.Fatalf("care: %+v", q)
	}
	must(t, s, event.Agent(ana), disconnect(1, 0))
	if c := candidate(s); c.Connected || !c.Accepting {
		t.Fatalf("%+v: lost, and nothing chosen", c)
	}
	s.Config.Agents[ana].Deactivated = true
	if c := candidate(s); len(c.Queues) != 0 {
		t.Fatalf("%+v: deactivated serves nothing", c)
	}
}

func TestLoadFollowsTheStrategy(t *testing.T) {
	s := ready(t)
	must(t, s, event.System, res(reserve(1, 100, sales)))
	must(t, s, talk, confirm(1))
	for strategy, want := range map[string]int{"": 0, centre.LongestIdle: 0, centre.LeastLoaded: 1, centre.MostRoom: -2} {
		s.Config.Queues[care].Strategy = strategy
		if q := candidate(s).Queues[1]; q.Load != want {
			t.Errorf("%q: %+v, want the load %d", strategy, q, want)
		}
	}
}

// An agent that looks available to the distributor grants a reservation. A limit above what an agent can hold is no additional
// capacity.
func TestCandidateIsFullWhenItRefuses(t *testing.T) {
	s := ready(t)
	s.Config.Settings.Limit = 1000
	for r := uint64(1); r <= 200; r++ {
		must(t, s, event.System, res(reserve(r, r, care)))
		must(t, s, talk, confirm(r))
	}
	if _, err := s.Command(event.System, res(reserve(201, 201, care))); !errors.Is(err, agent.ErrFull) {
		t.Fatalf("number 201: %v", err)
	}
	if c := candidate(s); c.Room > 0 || c.TicketRoom > 0 {
		t.Fatalf("room %d of an agent who refuses", c.Room)
	}
}

// Tickets and live conversations take no capacity from each other, and an offer is the only one at a time; that of a ticket gives way to a live conversation.
func TestTicketsHaveALimitOfTheirOwn(t *testing.T) {
	s := ready(t)
	hold := func(r uint64, ticket bool) {
		t.Helper()
		c := reserve(r, r, care)
		c.Ticket = ticket
		must(t, s, event.System, res(c))
		if c := candidate(s); !ticket && c.Room > 0 || c.TicketRoom > 0 {
			t.Fatalf("%+v: an offer is open", c)
		}
		must(t, s, talk, confirm(r))
	}
	hold(1, true)
	hold(2, true)
	if c := candidate(s); c.Room != 3 || c.TicketRoom != 0 {
		t.Fatalf("%+v: two tickets, and no live conversation", c)
	}
	third := reserve(3, 3, care)
	third.Ticket = true
	if _, err := s.Command(event.System, res(third)); !errors.Is(err, agent.ErrFull) {
		t.Fatalf("a third ticket: %v", err)
	}
	for r := uint64(4); r <= 6; r++ {
		hold(r, false)
	}
	if v := view(s); v.Workload != 3 || v.Limit != 3 || v.Tickets != 2 || v.TicketLimit != 2 {
		t.Fatalf("%v", v)
	}
	must(t, s, talk, release(1, agt.ReleaseWhy_ENDED))
	if c := candidate(s); c.Room != 0 || c.TicketRoom != 1 {
		t.Fatalf("%+v: a ticket has ended", c)
	}
	s.Config.Agents[ana].Limit = 0
	if c := candidate(s); c.TicketRoom > 0 {
		t.Fatalf("%+v: the agent gets no offers", c)
	}
}

// The idle time starts when the agent begins to accept, and when a conversation was last taken or ended.
func TestIdleSince(t *testing.T) {
	s := ready(t)
	at := func(want string, moved bool) {
		t.Helper()
		if got := candidate(s).IdleSince == s.Now.UnixMilli(); got != moved {
			t.Fatalf("%s: %v", want, got)
		}
		s.Advance(time.Second)
	}
	at("accepting begins", true)
	must(t, s, event.Agent(ana), presence(agt.Presence_BREAK, ""))
	at("a break", false)
	must(t, s, event.Agent(ana), presence(agt.Presence_ACCEPTING, ""))
	at("accepting begins anew", true)
	must(t, s, event.System, res(reserve(1, 100, care)))
	at("work taken", true)
	must(t, s, talk, confirm(1))
	at("accepted", false)
	must(t, s, event.System, res(reserve(2, 101, care)))
	at("more work taken", true)
	must(t, s, talk, release(2, agt.ReleaseWhy_DECLINED))
	at("declined", false)
	must(t, s, talk, release(1, agt.ReleaseWhy_ENDED))
	at("work ended", true)
}

func TestLeaseOfTheQueueWhenNoneIsGiven(t *testing.T) {
	s := ready(t)
	s.Config.Queues[care].OfferMs = 12_000
	r := reserve(1, 100, care)
	r.LeaseMs = 0
	out := must(t, s, event.System, res(r))
	if got := out.Effects[0].Body.(*conv.Command).GetOffer().LeaseMs; got != 12_000 || !s.Machine.Wake().Equal(s.Now.Add(17*time.Second)) {
		t.Fatalf("lease %d, wakes %s", got, s.Machine.Wake())
	}
	must(t, s, talk, confirm(1))
	r = reserve(2, 101, care)
	r.LeaseMs = 300_000
	must(t, s, event.System, res(r))
}

func TestWorkDoneIsTheLastFiftyOnceEach(t *testing.T) {
	s := ready(t)
	for n := uint64(1); n <= 60; n++ {
		conversation := n
		if n == 60 {
			conversation = 30 // had it before
		}
		must(t, s, event.System, res(reserve(n, conversation, care)))
		must(t, s, talk, confirm(n))
		must(t, s, talk, release(n, agt.ReleaseWhy_ENDED))
	}
	done := view(s).Done
	if len(done) != 49 || lowest(done[48].Conversation) != 30 || lowest(done[0].Conversation) != 11 {
		t.Fatalf("%d, first %d, last %d", len(done), lowest(done[0].Conversation), lowest(done[len(done)-1].Conversation))
	}
	if err := s.Check(); err != nil {
		t.Fatal(err)
	}
}
