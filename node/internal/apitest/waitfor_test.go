package apitest_test

import (
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/protocol"
)

func (l *wsClient) why(conv string) protocol.WhyOK {
	l.h.t.Helper()
	l.h.pass(time.Second)
	return done[protocol.WhyOK](l, "why", protocol.OfConv{Conv: conv})
}

// A new conversation waits for the customer's last agent while that agent is busy, but not for long, and never for an absent one (F64).
func TestLastAgentFirst(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		h.changeQueue("Sales", func(q *protocol.Queue) { q.LastAgentMS, q.Limit = new(int64(20_000)), 1 })
		marta, jonas, boss := h.agent(0), h.agent(1), h.agent(2)
		customer, conv := h.talk()
		done[protocol.Empty](jonas, "pick", protocol.OfConv{Conv: conv})
		again := func() {
			done[protocol.Empty](customer, "end", protocol.OfConv{Conv: conv})
			h.pass(time.Second)
			key, start := h.key(), protocol.Start{Text: "Me again"}
			first := customer.callKey(key, "start", start)
			if repeat := customer.callKey(key, "start", start); codeOf(first) != "" || codeOf(repeat) != "" {
				t.Fatalf("%+v, and repeated %+v", first, repeat)
			}
			conv = customer.event("started").Conv
		}
		expect := func(when, agent, criterion string) {
			t.Helper()
			if w := boss.why(conv); len(w.Decisions) != 1 || w.Decisions[0].Agent.Name != agent || w.Decisions[0].Criterion != criterion {
				t.Fatalf("%s: %+v", when, w)
			}
		}
		done[protocol.Empty](marta, "presence", protocol.SetPresence{State: "accepting"})
		h.pass(time.Second)
		done[protocol.Empty](jonas, "presence", protocol.SetPresence{State: "accepting"})
		again()
		expect("Marta has been idle longer", "Jonas Berger", "last_agent")

		done[protocol.Empty](customer, "end", protocol.OfConv{Conv: conv})
		_, other := h.talk()
		done[protocol.Empty](jonas, "pick", protocol.OfConv{Conv: other})
		again()
		if w := boss.why(conv); w.Waits != "last_agent" || w.WaitsFor.Name != "Jonas Berger" || len(w.Decisions) > 0 {
			t.Fatalf("Jonas is busy: %+v", w)
		}
		h.pass(19 * time.Second)
		expect("after 20 s", "Marta Kowalczyk", "only_one")

		done[protocol.Empty](jonas, "presence", protocol.SetPresence{State: "not_accepting"})
		again()
		expect("Jonas does not accept", "Marta Kowalczyk", "only_one")
	})
}

func TestWaitForABetterRank(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		marta, jonas, admin := h.agent(0), h.agent(1), h.agent(3)
		h.changeQueue("Sales", func(q *protocol.Queue) {
			q.RankWaitMS = new(int64(10_000))
			for person := range 2 {
				done[protocol.VersionOK](admin, "put_member", map[string]any{"queue": q.ID, "agent": id.Format(id.Agent, demo.People[person].ID), "rank": 1 + person})
			}
		})
		done[protocol.Empty](marta, "presence", protocol.SetPresence{State: "accepting"})
		done[protocol.Empty](jonas, "presence", protocol.SetPresence{State: "accepting"})
		h.pass(time.Second)
		_, first := h.talk()
		_, second := h.talk()
		if w := admin.why(second); w.Waits != "better_rank" || w.WaitsFor.Name != "Marta Kowalczyk" {
			t.Fatalf("beside Marta's offer: %+v", w)
		}
		done[protocol.SeqOK](marta, "accept", protocol.OfOffer{Conv: first, Offer: marta.offered(first)})
		marta.offered(second)
		began := time.Now()
		_, third := h.talk()
		if jonas.offered(third); time.Since(began).Round(time.Second) != 10*time.Second {
			t.Errorf("Jonas was asked after %v", time.Since(began))
		}
	})
}

func TestPriorityRises(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		h.changeQueue("Sales", func(q *protocol.Queue) { q.RaiseAfterMS = new(int64(60_000)) })
		marta, boss := h.agent(0), h.agent(2)
		old, conv := h.talk()
		h.pass(30 * time.Second)
		_, urgent := h.talk()
		done[protocol.Empty](boss, "set_priority", map[string]any{"conv": urgent, "priority": "urgent"})
		if h.pass(28 * time.Second); boss.why(conv).Raised {
			t.Error("it was raised early")
		}
		if h.pass(time.Second); !boss.why(conv).Raised {
			t.Error("it was not raised")
		}
		done[protocol.Empty](marta, "presence", protocol.SetPresence{State: "accepting"})
		if h.pass(3 * time.Second); old.queued().Position != 1 {
			t.Errorf("its customer is told %+v", old.queued())
		}
		if w := boss.why(conv); len(w.Decisions) != 1 || !w.Decisions[0].Raised {
			t.Errorf("it is not first: %+v", w)
		}
	})
}
