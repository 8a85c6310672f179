package apitest_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
)

// figures are the counts of conversations on the wall, by queue and by agent.
type figures map[string]int

// recount counts the figures as docs/reference/reports.md defines them, from the log of each conversation.
func recount(h *testCentre, convs []string) figures {
	out := figures{}
	for _, name := range convs {
		c, err := id.Parse(id.Conversation, name)
		h.ok(err)
		events, err := h.node.History(h.t.Context(), actors.History{Target: id.Ref{Kind: id.Conversation, ID: c}, Limit: 1000})
		h.ok(err)
		var queue, owner, asked id.ID
		waits, had := false, false
		var age int64       // when the customer began to wait, kept when the conversation comes back to the queue
		var since time.Time // of its first wait
		late := func(until time.Time) {
			if q := h.node.Config().Queue(queue); waits && !had && until.Sub(since) > q.ServiceLevelThreshold() {
				out["late "+q.GetName()]++
			}
		}
		ended := func(at time.Time) {
			late(at)
			if waits && !had {
				out["abandoned "+h.node.Config().Queue(queue).GetName()]++
			}
			waits, owner, asked = false, id.ID{}, id.ID{}
		}
		for i := range events {
			switch b := events[i].Body.(*conv.Event).Body.(type) {
			case *conv.Event_Started, *conv.Event_Reopened:
				age = events[i].At.UnixMilli()
			case *conv.Event_Queued:
				if queue = id.FromBytes(b.Queued.Queue); !waits && !had {
					since = events[i].At
				}
				waits = true
			case *conv.Event_Offered:
				asked = id.FromBytes(b.Offered.Agent)
			case *conv.Event_Invited:
				if b.Invited.Unattended { // an offer, because the owner does not reply
					asked = id.FromBytes(b.Invited.Agent)
				}
			case *conv.Event_OfferEnded, *conv.Event_InvitationEnded:
				asked = id.ID{}
			case *conv.Event_Assigned:
				if len(b.Assigned.R) == 0 {
					continue
				}
				late(events[i].At)
				if !had && waits {
					out["answered "+h.node.Config().Queue(queue).GetName()]++
				}
				waits, had, owner, asked = false, true, id.FromBytes(b.Assigned.Agent), id.ID{}
			case *conv.Event_Unassigned: // also ends an offer to relieve the owner
				owner, asked = id.ID{}, id.ID{}
			case *conv.Event_StatusSet:
				owner = id.ID{}
			case *conv.Event_Resolved, *conv.Event_Closed:
				ended(events[i].At)
			}
		}
		late(time.Now())
		if oldest := "oldest in " + h.node.Config().Queue(queue).GetName(); waits && (out[oldest] == 0 || int(age) < out[oldest]) {
			out[oldest] = int(age)
		}
		if waits {
			out["waiting "+h.node.Config().Queue(queue).GetName()]++
		}
		if !owner.IsZero() {
			out["in hand of "+h.node.Config().Agent(owner).GetName()]++
		}
		if !asked.IsZero() {
			out["offered to "+h.node.Config().Agent(asked).GetName()]++
		}
	}
	return out
}

// shown reads the figures in the frames to a page.
func shown(l *wsClient) figures {
	out := figures{}
	put := func(name string, n int) {
		delete(out, name)
		if n != 0 {
			out[name] = n
		}
	}
	got, _ := l.received()
	for _, f := range got {
		var queues protocol.QueuesPush
		var agents protocol.AgentsPush
		switch f.Ev {
		case "queues":
			l.h.ok(json.Unmarshal(f.Body, &queues))
		case "agents":
			l.h.ok(json.Unmarshal(f.Body, &agents))
		}
		for _, q := range queues.Queues {
			put("waiting "+q.Name, q.Waiting)
			put("answered "+q.Name, q.Assigned)
			put("abandoned "+q.Name, q.Ended)
			put("late "+q.Name, q.Late)
			put("oldest in "+q.Name, int(q.OldestSince))
		}
		for _, a := range agents.Agents {
			put("in hand of "+a.Name, a.Workload-a.Offered)
			put("offered to "+a.Name, a.Offered)
		}
	}
	return out
}

// The figures on the wall are the same as those of a slow recount of the log, whatever customers and agents do.
func TestFiguresAreThoseOfTheLog(t *testing.T) {
	for seed := range uint64(3) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			inCentre(t, func(h *testCentre) {
				r := rand.New(rand.NewPCG(seed, 1))
				// Nobody has waited for exactly so long after a step.
				for _, name := range []string{"Sales", "Support"} {
					h.changeQueue(name, func(q *protocol.Queue) { q.ReplyMS = new(int64(10_500)) })
				}
				supervisor := h.agent(2)
				done[protocol.Empty](supervisor, "watch", protocol.Watch{View: "queues"})
				done[protocol.Empty](supervisor, "watch", protocol.Watch{View: "agents"})
				convs := h.busy(r, supervisor, 120, func(convs []string) { h.agree(supervisor, convs) })
				if f := recount(h, convs); f["answered Sales"] < 3 || f["abandoned Sales"] < 1 || f["late Sales"] < 3 {
					t.Errorf("the steps lead to nothing: %v", f)
				}
			})
		})
	}
}

// busy lets customers, two agents and a supervisor do whatever comes to mind, and calls check after every tenth step. It returns the
// conversations.
func (h *testCentre) busy(r *rand.Rand, supervisor *wsClient, steps int, check func(convs []string)) (convs []string) {
	agents := [2]*wsClient{h.agent(0), h.agent(1)}
	var customers []*wsClient
	for step := range steps {
		a := agents[r.IntN(len(agents))]
		if len(convs) < 2 || r.IntN(8) == 0 && len(convs) < 12 {
			l, c := h.talk()
			customers, convs = append(customers, l), append(convs, c)
		}
		n := r.IntN(len(convs))
		of := protocol.OfConv{Conv: convs[n]}
		switch r.IntN(15) { // commands that are not possible are refused
		case 0:
			a.call("presence", protocol.SetPresence{State: "accepting"})
		case 1, 2, 3:
			cmd := []string{"accept", "accept", "decline"}[r.IntN(3)]
			got, _ := a.received()
			for _, c := range convs {
				for i := len(got) - 1; i >= 0; i-- {
					if got[i].Ev == "me" {
						if o := got[i].offer(c); o != "" {
							a.call(cmd, protocol.OfOffer{Conv: c, Offer: o})
						}
						break
					}
				}
			}
		case 4:
			a.call("resolve", of)
		case 5:
			a.call("unassign", of)
		case 6:
			a.call("pick", of)
		case 7:
			supervisor.call("resolve", of)
		case 8:
			customers[n].call("end", of)
		case 9:
			if ok := customers[n].call("send", protocol.Send{Conv: of.Conv, Text: "And"}); ok.Error == nil {
				var sent protocol.SendOK
				h.ok(json.Unmarshal(ok.OK, &sent))
				if sent.Moved != nil {
					customers, convs = append(customers, customers[n]), append(convs, sent.Moved.Conv)
				}
			}
		case 10:
			status := []string{"pending", "on_hold", "snoozed", "open"}[r.IntN(4)]
			a.call("set_status", protocol.SetStatus{Conv: of.Conv, Status: status})
		case 11:
			a.call("send", protocol.Send{Conv: of.Conv, Text: "Yes"})
		case 12:
			queues := h.node.Config().Queues
			to := slices.SortedFunc(maps.Keys(queues), func(a, b id.ID) int { return strings.Compare(queues[a].Name, queues[b].Name) })[r.IntN(len(queues))]
			a.call("transfer", protocol.Transfer{Conv: of.Conv, Queue: id.Format(id.Queue, to), Anyway: true})
		case 13, 14:
			customers[n].call("rate", protocol.Rate{Conv: of.Conv, Score: []string{"bad", "good"}[r.IntN(2)]})
		}
		h.pass(time.Second)
		if step%10 == 9 {
			check(convs)
		}
	}
	return convs
}

// agree waits until a page has the figures of the log, because they are sent every two seconds.
func (h *testCentre) agree(page *wsClient, convs []string) {
	h.t.Helper()
	var want, got figures
	for range 10 {
		if want, got = recount(h, convs), shown(page); maps.Equal(want, got) {
			return
		}
		h.pass(time.Second)
	}
	h.t.Fatalf("shown %v,\nthe log says %v", got, want)
}

// A page gets its first figures at once, not with the next update for the others.
func TestFirstFiguresDoNotWait(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		first, second := h.agent(0), h.agent(2)
		done[protocol.Empty](first, "watch", protocol.Watch{View: "queues"})
		h.pass(3 * time.Second)
		done[protocol.Empty](second, "watch", protocol.Watch{View: "queues"})
		h.pass(300 * time.Millisecond)
		got, _ := second.received()
		if !slices.ContainsFunc(got, func(f frame) bool { return f.Ev == "queues" }) {
			t.Error("no figures after 300 ms")
		}
	})
}
