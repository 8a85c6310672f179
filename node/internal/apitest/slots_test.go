package apitest_test

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// lastMe returns the last state that an agent has got.
func (l *wsClient) lastMe() (me protocol.Me) {
	for _, f := range slices.Backward(l.frames()) {
		if f.Ev == "me" {
			l.h.ok(json.Unmarshal(f.Body, &me))
			break
		}
	}
	return me
}

// acceptingIn changes the queue Sales, gives its members one slot in it, and returns Jonas, who accepts.
func (h *testCentre) acceptingIn(change func(*protocol.Queue)) *wsClient {
	h.changeQueue("Sales", func(q *protocol.Queue) { q.Limit = 1; change(q) })
	h.pass(time.Second)
	jonas := h.agent(1)
	done[protocol.Empty](jonas, "presence", protocol.SetPresence{State: "accepting"})
	return jonas
}

func TestAutoAcceptAndWrapUp(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		jonas := h.acceptingIn(func(q *protocol.Queue) { q.AutoAccept, q.WrapUpMS = new(true), new(int64(20_000)) })
		boss := h.agent(2)
		has := func(conv string, wrapUps int) {
			t.Helper()
			h.pass(time.Second)
			me := jonas.lastMe()
			if len(me.Offers) > 0 || len(me.WrapUps) != wrapUps || me.Workload != 1 || conv != "" && me.Work[0].Conv != conv {
				t.Fatalf("%+v", me)
			}
		}
		_, first := h.talk()
		has(first, 0)
		_, second := h.talk()
		h.pass(time.Second)
		_, third := h.talk()
		if w := done[protocol.WhyOK](boss, "why", protocol.OfConv{Conv: first}); !w.Decisions[0].Automatic || !strings.Contains(w.Text, "accepted automatically") {
			t.Errorf("the first one: %+v", w)
		}

		done[protocol.ResolveOK](jonas, "resolve", protocol.Resolve{Conv: first})
		has("", 1)
		if w := done[protocol.WhyOK](boss, "why", protocol.OfConv{Conv: second}); w.Waits != "no_room" || !strings.Contains(passedOver(w.Passed), "Jonas wrap_up;") {
			t.Errorf("during the wrap-up: %+v", w)
		}
		done[protocol.Empty](jonas, "end_wrap_up", protocol.OfConv{Conv: first})
		has(second, 0)

		done[protocol.ResolveOK](jonas, "resolve", protocol.Resolve{Conv: second})
		h.pass(18 * time.Second)
		has("", 1)
		h.pass(time.Second)
		has(third, 0)
	})
}

func TestASilentCustomerIsRemindedAndFreesTheSlot(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		jonas := h.acceptingIn(func(q *protocol.Queue) {
			q.AutoAccept, q.InactiveMS, q.Reminder = new(true), new(int64(20_000)), new("Are you still there?")
		})
		anna, conv := h.talk()
		h.pass(time.Second)
		_, next := h.talk()
		done[protocol.SendOK](jonas, "send", protocol.Send{Conv: conv, Text: "Does it work now?"})
		h.pass(11 * time.Second)
		var m protocol.PublicMessage
		f := anna.event("message")
		if h.ok(json.Unmarshal(f.Body, &m)); m.Text != "Are you still there?" || m.From.Kind != "system" || m.From.Name == "" {
			t.Errorf("the reminder: %s", f.Body)
		}
		if last := jonas.row(conv).Last; last.Text != "Does it work now?" || last.By == nil {
			t.Errorf("the last message: %+v", last)
		}
		h.pass(10 * time.Second)
		if w := done[protocol.WhyOK](h.agent(2), "why", protocol.OfConv{Conv: conv}); !w.Inactive || jonas.row(conv).Status != "pending" || jonas.lastMe().Work[0].Conv != next {
			t.Errorf("after the time: %+v, %+v", w, jonas.lastMe())
		}
		done[protocol.SendOK](anna, "send", protocol.Send{Conv: conv, Text: "Sorry, yes"})
		h.pass(time.Second)
		if me := jonas.lastMe(); len(me.Work) != 2 {
			t.Errorf("after the return: %+v", me)
		}
	})
}

func TestOffersOfAnAgent(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		jonas := h.acceptingIn(func(q *protocol.Queue) { q.OfferMS = 5_000 })
		boss, marta := h.agent(2), h.agent(0)
		began := time.Now().UnixMilli()
		_, declined := h.talk()
		offer := jonas.offered(declined)
		h.pass(2 * time.Second)
		done[protocol.Empty](jonas, "decline", protocol.Decline{Conv: declined, Offer: offer})
		done[protocol.Empty](marta, "presence", protocol.SetPresence{State: "accepting"})
		done[protocol.SeqOK](marta, "accept", protocol.OfOffer{Conv: declined, Offer: marta.offered(declined)})
		h.pass(time.Second)
		middle := time.Now().UnixMilli()
		_, missed := h.talk()
		h.pass(16 * time.Second)
		done[protocol.Empty](jonas, "pick", protocol.OfConv{Conv: missed}) // accepts the second offer
		h.pass(time.Second)

		ask := protocol.Offers{Agent: id.Format(id.Agent, demo.People[1].ID), Since: began, Until: time.Now().UnixMilli()}
		got := done[protocol.OffersOK](boss, "offers", ask)
		if got.Accepted != 1 || got.Declined != 1 || got.Lapsed != 1 || got.Withdrawn != 0 || len(got.Offers) != 3 || got.Partial ||
			!reflect.DeepEqual(got.Exclusions, []protocol.Exclusion{{Reason: "passed_over", Count: 1}}) {
			t.Fatalf("%+v", got)
		}
		if o := got.Offers[2]; o.Conv != declined || o.Outcome != "declined" || o.Queue.Name != "Sales" || o.OpenMS/1000 != 2 {
			t.Errorf("the first offer: %+v", o)
		}
		ask.Since, ask.Until = middle, middle+1_000
		if got := done[protocol.OffersOK](boss, "offers", ask); len(got.Offers) != 1 || got.Offers[0].Outcome != "lapsed" || len(got.Exclusions) != 0 {
			t.Errorf("an offer that ends after the period: %+v", got)
		}
		for want, bad := range map[string]protocol.Offers{
			"unknown_agent": {Agent: id.Format(id.Agent, id.ID{1: 1}), Until: 1},
			"invalid":       {Agent: ask.Agent, Until: middle},
		} {
			if f := boss.call("offers", bad); codeOf(f) != want {
				t.Errorf("%+v: %+v, want %s", bad, f, want)
			}
		}

		admin := h.agent(3)
		for _, a := range done[protocol.ConfigOK](admin, "config", protocol.Empty{}).Agents {
			if a.Name == demo.People[2].Name {
				a.Access = new("own_queues")
				a.Queues = slices.DeleteFunc(a.Queues, func(m protocol.Member) bool { return m.Queue == got.Offers[0].Queue.ID })
				done[protocol.VersionOK](admin, "put_agent", protocol.PutAgent{AgentConfig: a})
			}
		}
		h.pass(time.Second)
		if got := done[protocol.OffersOK](h.agent(2), "offers", ask); len(got.Offers) != 0 {
			t.Errorf("a supervisor of the agent's other queue gets %+v", got)
		}
	})
}

// Asterisk #1006 offered calls during the wrap-up to an agent of several queues.
func TestWrapUpHoldsTheSlotInAllQueues(t *testing.T) {
	withBackup(t, func(h *overflowCentre) {
		h.member(1, h.sales, map[string]any{})
		for _, a := range done[protocol.ConfigOK](h.admin, "config", protocol.Empty{}).Agents {
			if a.Name == demo.People[1].Name {
				a.Limit = new(int32(1))
				done[protocol.VersionOK](h.admin, "put_agent", protocol.PutAgent{AgentConfig: a})
			}
		}
		h.changeQueue("Sales", func(q *protocol.Queue) { q.WrapUpMS = new(int64(30_000)) })
		h.presence("accepting", h.jonas)
		_, first := h.talk()
		done[protocol.SeqOK](h.jonas, "accept", protocol.OfOffer{Conv: first, Offer: h.jonas.offered(first)})
		_, second := h.talk()
		done[protocol.Empty](h.admin, "transfer", protocol.Transfer{Conv: second, Queue: h.backup})
		done[protocol.ResolveOK](h.jonas, "resolve", protocol.Resolve{Conv: first})
		h.presence("not_accepting", h.jonas)
		h.presence("accepting", h.jonas)
		if why := h.expect(23*time.Second, second, "Backup"); len(why.Decisions) > 0 {
			t.Errorf("during the wrap-up: %+v", why)
		}
		if why := h.expect(2*time.Second, second, "Backup"); len(why.Decisions) != 1 {
			t.Errorf("after the wrap-up: %+v", why)
		}
	})
}
