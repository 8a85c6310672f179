package agent_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"parley/engine/agent"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/stage"
)

func expect(conversation uint64, length time.Duration) *agt.Command {
	return &agt.Command{Body: &agt.Command_Expect{Expect: &agt.Expect{
		Conversation: stage.ID(conversation).Bytes(), ForMs: length.Milliseconds(), Queue: care.Bytes()}}}
}

// notifiedConversations lists the conversations that are informed that the agent is back.
func notifiedConversations(out entity.Outcome) (list []id.ID) {
	for _, e := range out.Effects {
		if b := e.Body.(*conv.Command).GetOwnerBack(); b != nil && id.FromBytes(b.Agent) == ana && e.Subject == e.Target.ID {
			list = append(list, e.Target.ID)
		}
	}
	return list
}

func wantTold(t *testing.T, out entity.Outcome, conversations ...uint64) {
	t.Helper()
	var want []id.ID
	for _, c := range conversations {
		want = append(want, stage.ID(c))
	}
	if got := notifiedConversations(out); fmt.Sprint(got) != fmt.Sprint(want) {
		t.Fatalf("told %v, want %v", got, want)
	}
}

func TestWhoComesBackTellsWhoeverExpectsThem(t *testing.T) {
	s := ready(t)
	must(t, s, event.Agent(ana), presence(agt.Presence_BREAK, "lunch"))
	wantTold(t, must(t, s, talk, expect(100, time.Hour)))
	must(t, s, talk, expect(101, time.Hour))
	if again := must(t, s, talk, expect(101, time.Hour)); len(again.Events) != 0 {
		t.Fatalf("a repeat writes %v", again.Events)
	}
	wantTold(t, must(t, s, event.Agent(ana), presence(agt.Presence_CALL, "")))
	out := must(t, s, event.Agent(ana), presence(agt.Presence_NOT_ACCEPTING, "")) // returns still come
	wantTold(t, out, 100, 101)
	if v := out.Reply.(*agt.Reply).Version; v != view(s).Version {
		t.Fatalf("reply of version %d, state %d", v, view(s).Version)
	}
	wantTold(t, must(t, s, event.Agent(ana), presence(agt.Presence_ACCEPTING, "")))
	wantTold(t, must(t, s, talk, expect(102, time.Hour)), 102) // connected already: at once
	if err := s.Check(); err != nil {
		t.Fatal(err)
	}
}

func TestConnectedAgainTellsWhoeverExpectsThem(t *testing.T) {
	for name, grace := range map[string]time.Duration{"within the grace": time.Second, "after it": time.Minute} {
		t.Run(name, func(t *testing.T) {
			s := ready(t)
			must(t, s, event.Agent(ana), disconnect(1, 0))
			must(t, s, talk, expect(100, time.Hour))
			s.Advance(grace)
			s.Wake()
			wantTold(t, must(t, s, talk, expect(101, time.Hour)))
			out := must(t, s, event.Agent(ana), connect(2))
			wantTold(t, out, 100, 101)
			if v := out.Reply.(*agt.Reply).Version; v != view(s).Version {
				t.Fatalf("reply of version %d, state %d", v, view(s).Version)
			}
			wantTold(t, must(t, s, event.Agent(ana), connect(3)))
		})
	}
	s := ready(t)
	must(t, s, event.Agent(ana), presence(agt.Presence_BREAK, "lunch"))
	must(t, s, event.Agent(ana), disconnect(1, 0))
	must(t, s, talk, expect(100, time.Hour))
	wantTold(t, must(t, s, event.Agent(ana), connect(2))) // customers do not return to an agent on a break
}

func TestExpectingIsBounded(t *testing.T) {
	s := begin()
	s.Config.Settings.Limit, s.Config.Agents[ana].Limit = 100, -1
	for n := range uint64(60) {
		must(t, s, talk, expect(100+n, time.Hour+time.Duration(n)*time.Minute))
	}
	must(t, s, talk, expect(200, 48*time.Hour)) // for a day at most
	s.Advance(time.Hour + 30*time.Minute)
	out := must(t, s, event.Agent(ana), connect(1))
	if got := notifiedConversations(out); len(got) != 30 { // ten are dropped because of the maximum number, and the next twenty-one because of their age
		t.Fatalf("%d told", len(got))
	}
	if err := s.Check(); err != nil {
		t.Fatal(err)
	}
	s = begin()
	must(t, s, talk, expect(100, 48*time.Hour))
	s.Advance(24 * time.Hour)
	must(t, s, talk, release(9, agt.ReleaseWhy_GONE))
	wantTold(t, must(t, s, event.Agent(ana), connect(1)))
}

// Customers who wrote in the night return up to the agent's limit, those who have waited longest first, and the others when
// the agent has capacity again.
func TestT15ReturnsStayWithinTheLimits(t *testing.T) {
	s := begin()
	for n := range uint64(30) {
		must(t, s, talk, expect(100+n, time.Hour))
		s.Advance(time.Second)
	}
	wantTold(t, must(t, s, event.Agent(ana), connect(1)), 100, 101, 102)
	for n := range uint64(3) {
		c := reserve(1+n, 100+n, care)
		c.Returning, c.WithinLimits = true, true
		must(t, s, talk, res(c))
	}
	c := reserve(4, 103, care)
	c.Returning, c.WithinLimits = true, true
	if _, err := s.Command(talk, res(c)); !errors.Is(err, agent.ErrFull) {
		t.Fatalf("beyond the limit: %v", err)
	}
	wantTold(t, must(t, s, talk, expect(103, time.Hour)))
	wantTold(t, must(t, s, talk, release(1, agt.ReleaseWhy_ENDED)), 103)
	s.Config.Agents[ana].Limit = 5
	s.Config.Settings.Limit = 5
	wantTold(t, s.Wake(), 104, 105, 106)
	back := entity.Send{Body: &conv.Command{Body: &conv.Command_OwnerBack{OwnerBack: &conv.OwnerBack{Agent: ana.Bytes()}}}}
	for _, code := range []entity.Code{"offer_void", entity.CodeParked} { // somebody else has accepted it, so the capacity is for the next one
		out, err := s.Do(entity.Input{By: event.System, Answered: &entity.Answered{Effect: back, Code: code}})
		if err != nil {
			t.Fatal(err)
		}
		want := map[entity.Code]uint64{"offer_void": 107, entity.CodeParked: 108}
		wantTold(t, out, want[code])
	}
	if err := s.Check(); err != nil {
		t.Fatal(err)
	}
}

// The distributor is usually faster than a conversation that expects the agent. Its offer yields, unless the agent has read it.
func TestT15AReturnTakesThePlaceOfAnOfferThatJustCame(t *testing.T) {
	for _, read := range []bool{false, true} {
		s := ready(t)
		s.Config.Agents[ana].Limit = 1
		must(t, s, event.System, res(reserve(1, 50, care)))
		if read {
			s.Advance(10 * time.Second)
		}
		c := reserve(2, 100, care)
		c.Returning, c.WithinLimits = true, true
		out, err := s.Command(talk, res(c))
		if read {
			if !errors.Is(err, agent.ErrFull) {
				t.Fatalf("an offer that the agent has read ended: %v", err)
			}
			continue
		}
		if err != nil {
			t.Fatal(err)
		}
		withdrawn := slices.ContainsFunc(out.Effects, func(e entity.Send) bool {
			w := e.Body.(*conv.Command).GetWithdraw()
			return w != nil && e.Target.ID == stage.ID(50) && id.FromBytes(w.R) == stage.ID(1)
		})
		if !withdrawn {
			t.Fatalf("effects %v", out.Effects)
		}
	}
}

func TestT15AReturnDoesNotCountOnAnOfferThatIsAcceptedAutomatically(t *testing.T) {
	s := ready(t)
	s.Config.Agents[ana].Limit = 1
	s.Config.Queues[care].AutoAccept = true
	must(t, s, event.System, res(reserve(1, 50, care)))
	c := reserve(2, 100, care)
	c.Returning, c.WithinLimits = true, true
	if _, err := s.Command(talk, res(c)); !errors.Is(err, agent.ErrFull) {
		t.Fatalf("a second conversation at a limit of 1: %v", err)
	}
}

func TestLapsesNobodySawAreNoMisses(t *testing.T) {
	s := ready(t)
	for r := uint64(1); r <= 3; r++ {
		must(t, s, talk, res(reserve(r, 99+r, care)))
	}
	must(t, s, event.Agent(ana), disconnect(1, 0))
	for r := uint64(1); r <= 3; r++ {
		must(t, s, talk, release(r, agt.ReleaseWhy_LAPSED))
	}
	must(t, s, event.Agent(ana), connect(2))
	if v := view(s); v.Presence != agt.Presence_ACCEPTING || v.Misses != 0 || v.Workload != 0 {
		t.Fatalf("view %v", v)
	}
}

func goneForGood(t *testing.T, out entity.Outcome, rs ...uint64) {
	t.Helper()
	var got []uint64
	for _, e := range out.Effects {
		if g := e.Body.(*conv.Command).GetAgentGone(); g.GetForGood() {
			got = append(got, lowest(g.R))
		}
	}
	if fmt.Sprint(got) != fmt.Sprint(rs) {
		t.Fatalf("gone for good: %v, want %v", got, rs)
	}
}

func TestT28WhatADeactivatedAgentHolds(t *testing.T) {
	s := ready(t)
	must(t, s, event.System, res(reserve(1, 100, care)))
	must(t, s, talk, confirm(1))
	must(t, s, event.System, res(reserve(2, 101, sales)))
	must(t, s, event.Agent(ana), disconnect(1, 0))
	s.Advance(30 * time.Second)
	goneForGood(t, s.Wake()) // connection lost, may come back
	s.Config.Agents[ana].Deactivated = true
	goneForGood(t, s.Wake(), 1, 2)
	must(t, s, talk, release(1, agt.ReleaseWhy_GONE))
	must(t, s, talk, release(2, agt.ReleaseWhy_GONE))
	goneForGood(t, s.Wake())
}

func TestT28WhatIsHeldOfAQueueTheyServeNoLonger(t *testing.T) {
	s := ready(t)
	must(t, s, event.System, res(reserve(1, 100, care)))
	must(t, s, talk, confirm(1))
	must(t, s, event.System, res(reserve(2, 101, sales)))
	s.Config.Agents[ana].Queues = s.Config.Agents[ana].Queues[:1] // the queue Sales
	out := s.Wake()
	goneForGood(t, out, 1)
	if len(out.Events) != 0 || view(s).Presence != agt.Presence_ACCEPTING {
		t.Fatalf("events %v", out.Events)
	}
	delete(s.Config.Queues, care) // a copy of the configuration that lacks the queue proves nothing
	goneForGood(t, s.Wake())
}
