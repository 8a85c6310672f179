package apitest_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// overflowCentre has Sales, in which customers start, and Backup in another pool. Marta serves Sales, and Jonas serves only Backup.
type overflowCentre struct {
	*testCentre
	admin, marta, jonas    *wsClient
	sales, support, backup string
}

func withBackup(t *testing.T, f func(h *overflowCentre)) {
	inCentre(t, func(centre *testCentre) {
		h := &overflowCentre{testCentre: centre, admin: centre.agent(3), marta: centre.agent(0), jonas: centre.agent(1)}
		config := done[protocol.ConfigOK](h.admin, "config", protocol.Empty{})
		h.sales, h.support = config.Queues[0].ID, config.Queues[1].ID
		pool := done[protocol.VersionOK](h.admin, "put_pool", map[string]any{"name": "Other"}).ID
		h.backup = done[protocol.VersionOK](h.admin, "put_queue", map[string]any{"name": "Backup", "pool": pool}).ID
		h.member(1, h.backup, map[string]any{})
		h.member(1, h.sales, map[string]any{"gone": true})
		h.member(1, h.support, map[string]any{"gone": true})
		f(h)
	})
}

func (h *overflowCentre) member(person int, queue string, body map[string]any) {
	body["agent"], body["queue"] = id.Format(id.Agent, demo.People[person].ID), queue
	done[protocol.VersionOK](h.admin, "put_member", body)
}

func (h *overflowCentre) overflow(name string, steps ...protocol.OverflowStep) {
	h.changeQueue(name, func(q *protocol.Queue) { q.Overflow = &steps })
}

func (h *overflowCentre) presence(state string, agents ...*wsClient) {
	for _, a := range agents {
		done[protocol.Empty](a, "presence", protocol.SetPresence{State: state})
	}
	h.pass(3 * time.Second)
}

// expect checks after a time in which queue a conversation waits, and returns its explanation.
func (h *overflowCentre) expect(after time.Duration, conv, queue string) protocol.WhyOK {
	h.t.Helper()
	h.pass(after)
	why := done[protocol.WhyOK](h.admin, "why", protocol.OfConv{Conv: conv})
	if row := h.admin.row(conv); row.Queue.Name != queue || row.Status != "new" {
		h.t.Fatalf("it is %s in %s, want it waiting in %s: %s", row.Status, row.Queue.Name, queue, why.Text)
	}
	return why
}

// Declining does not restart the time, an open offer is not interrupted, and the longest wait does not end the conversation first (F66).
func TestOverflowAfterSomeTime(t *testing.T) {
	withBackup(t, func(h *overflowCentre) {
		h.changeQueue("Sales", func(q *protocol.Queue) {
			q.MaxWaitMS, q.Overflow = 20_000, &[]protocol.OverflowStep{{Queue: h.backup, AfterMS: 20_000}}
		})
		h.presence("accepting", h.marta, h.jonas)
		_, declined := h.talk()
		began := time.Now()
		h.pass(10 * time.Second)
		done[protocol.Empty](h.marta, "decline", protocol.Decline{Conv: declined, Offer: h.marta.offered(declined)})
		_, lapsed := h.talk()
		h.expect(9*time.Second, declined, "Sales")
		why := h.expect(2*time.Second, declined, "Backup")
		if len(why.Overflows) != 1 || !strings.HasPrefix(why.Text, "It overflowed from Sales to Backup, because it had waited") {
			t.Errorf("why: %+v", why)
		}
		done[protocol.SeqOK](h.jonas, "accept", protocol.OfOffer{Conv: declined, Offer: h.jonas.offered(declined)})
		if row := h.admin.row(declined); row.QueuedAt > began.UnixMilli() {
			t.Errorf("it has lost its age: %+v", row)
		}
		var moves []string
		for _, e := range done[struct{ Events []frame }](h.admin, "history", map[string]any{"conv": declined}).Events {
			var q protocol.QueuedBody
			if e.Ev == "queued" && json.Unmarshal(e.Body, &q) == nil && q.Overflow != nil {
				moves = append(moves, q.Overflow.From.Name+" to "+q.Queue.Name)
			}
		}
		if fmt.Sprint(moves) != "[Sales to Backup]" {
			t.Errorf("the timeline has %v", moves)
		}
		h.expect(15*time.Second, lapsed, "Sales")
		h.expect(5*time.Second, lapsed, "Backup")
	})
}

func TestOverflowWhenFull(t *testing.T) {
	withBackup(t, func(h *overflowCentre) {
		h.changeQueue("Sales", func(q *protocol.Queue) {
			q.MaxWaiting, q.Nobody, q.Overflow = new(int32(1)), new("ticket"), &[]protocol.OverflowStep{{Queue: h.backup, When: "full"}}
		})
		h.presence("accepting", h.marta, h.jonas)
		_, first := h.talk()
		h.pass(2 * time.Second)
		page, hello := h.visitor(demo.OpenInbox, 77)
		if hello.Availability.State != "chat" {
			t.Errorf("with a free agent in Backup: %+v", hello.Availability)
		}
		_, second := h.talk()
		if why := h.expect(time.Second, second, "Backup"); why.Overflows[0].When != "full" {
			t.Errorf("why: %+v", why)
		}
		h.expect(0, first, "Sales")
		if f := h.admin.call("transfer", protocol.Transfer{Conv: second, Queue: h.sales}); codeOf(f) != protocol.QueueFull {
			t.Errorf("a transfer that would come back: %+v", f)
		}
		done[protocol.Empty](h.admin, "transfer", protocol.Transfer{Conv: second, Queue: h.support})
		done[protocol.Empty](h.admin, "transfer", protocol.Transfer{Conv: second, Queue: h.sales})
		h.expect(time.Second, second, "Backup")
		h.presence("not_accepting", h.jonas)
		if h.pass(time.Second); !page.available().Ticket {
			t.Errorf("without agents in Backup: %+v", page.available())
		}
	})
}

func TestOverflowWhenFullComesBeforeTheLongestWait(t *testing.T) {
	withBackup(t, func(h *overflowCentre) {
		h.presence("accepting", h.jonas)
		h.changeQueue("Sales", func(q *protocol.Queue) {
			q.MaxWaitMS, q.Overflow = 60_000, &[]protocol.OverflowStep{{Queue: h.backup, When: "full", AfterMS: 600_000}}
		})
		_, overtaken := h.talk()
		h.pass(10 * time.Second)
		_, urgent := h.talk()
		done[json.RawMessage](h.admin, "set_priority", protocol.SetPriority{Conv: urgent, Priority: "urgent"})
		h.changeQueue("Sales", func(q *protocol.Queue) { q.MaxWaiting = new(int32(1)) })
		h.expect(45*time.Second, overtaken, "Sales")
		h.expect(6*time.Second, overtaken, "Backup")
	})
}

// Those who wait move when the queue closes, and new ones are not offered to its agents. The way leads through a queue that is closed too.
func TestOverflowWhenClosed(t *testing.T) {
	withBackup(t, func(h *overflowCentre) {
		closes := time.Now().UTC().Truncate(time.Minute).Add(2 * time.Minute)
		day := []string{closes.Add(-time.Hour).Format("15:04") + "-" + closes.Format("15:04")}
		hours := &protocol.Hours{Zone: "UTC", Week: &protocol.Week{Mon: day, Tue: day, Wed: day, Thu: day, Fri: day, Sat: day, Sun: day}}
		h.changeQueue("Sales", func(q *protocol.Queue) {
			q.Hours, q.Overflow = hours, &[]protocol.OverflowStep{{Queue: h.support, When: "closed"}}
		})
		h.changeQueue("Support", func(q *protocol.Queue) { q.Hours, q.Overflow = hours, &[]protocol.OverflowStep{{Queue: h.backup}} })
		h.presence("accepting", h.jonas)
		_, waiting := h.talk()
		h.expect(time.Until(closes)-time.Second, waiting, "Sales")
		h.expect(2*time.Second, waiting, "Backup")
		h.presence("accepting", h.marta)
		if _, hello := h.visitor(demo.OpenInbox, 77); hello.Availability.State == "message" || hello.Availability.OpensAt != 0 {
			t.Errorf("the widget is told %+v", hello.Availability)
		}
		_, late := h.talk()
		if why := h.expect(time.Second, late, "Backup"); len(why.Decisions) > 0 || why.Overflows[0].When != "closed" {
			t.Errorf("why: %+v", why)
		}
	})
}

func TestOverflowWhenClosedByHand(t *testing.T) {
	withBackup(t, func(h *overflowCentre) {
		h.overflow("Sales", protocol.OverflowStep{Queue: h.backup, When: "closed"})
		h.presence("accepting", h.jonas)
		_, conv := h.talk()
		h.expect(time.Minute, conv, "Sales")
		done[protocol.VersionOK](h.admin, "shut_queue", protocol.ShutQueue{Queue: h.sales, State: "closed"})
		h.expect(2*time.Second, conv, "Backup")
	})
}

// A conversation moves when the last agent leaves, but not into a queue that nobody serves either.
func TestOverflowWhenUnstaffed(t *testing.T) {
	withBackup(t, func(h *overflowCentre) {
		h.overflow("Sales", protocol.OverflowStep{Queue: h.backup, When: "unstaffed"})
		h.presence("accepting", h.marta, h.jonas)
		_, first := h.talk()
		h.expect(5*time.Second, first, "Sales")
		h.presence("not_accepting", h.marta)
		h.expect(0, first, "Backup")

		h.presence("not_accepting", h.jonas)
		_, second := h.talk()
		if why := h.expect(20*time.Second, second, "Sales"); !why.Blocked {
			t.Errorf("why: %+v", why)
		}
		h.presence("accepting", h.jonas)
		h.expect(15*time.Second, second, "Backup")
	})
}

// A conversation that no queue of the overflow takes is still offered in its own one, and ends after the longest wait.
func TestBlockedOverflow(t *testing.T) {
	withBackup(t, func(h *overflowCentre) {
		h.changeQueue("Sales", func(q *protocol.Queue) {
			q.MaxWaitMS, q.Overflow = 40_000, &[]protocol.OverflowStep{{Queue: h.backup, AfterMS: 5000}}
		})
		h.presence("accepting", h.marta)
		_, first := h.talk()
		_, second := h.talk()
		h.expect(10*time.Second, second, "Sales")
		for _, conv := range []string{first, second} {
			done[protocol.Empty](h.marta, "decline", protocol.Decline{Conv: conv, Offer: h.marta.offered(conv)})
		}
		h.expect(29*time.Second, second, "Sales")
		if h.pass(2 * time.Second); h.admin.row(second).Status != "closed" {
			t.Errorf("after the longest wait: %+v", h.admin.row(second))
		}
	})
}

func TestOverflowBeforeFallback(t *testing.T) {
	withBackup(t, func(h *overflowCentre) {
		h.changeQueue("Sales", func(q *protocol.Queue) {
			q.Fallback, q.Overflow = &h.support, &[]protocol.OverflowStep{{Queue: h.backup, When: "unstaffed"}}
		})
		_, conv := h.talk()
		for _, person := range []int{0, 2, 3} {
			h.member(person, h.sales, map[string]any{"gone": true})
		}
		if why := h.expect(2*time.Second, conv, "Backup"); len(why.Overflows) != 1 {
			t.Errorf("why: %+v", why)
		}
		h.member(1, h.backup, map[string]any{"gone": true})
		h.expect(2*time.Second, conv, "Support")
	})
}

func TestOverflowIsChecked(t *testing.T) {
	withBackup(t, func(h *overflowCentre) {
		h.overflow("Sales", protocol.OverflowStep{Queue: h.support})
		h.overflow("Support", protocol.OverflowStep{Queue: h.backup, AfterMS: 1000})
		for to, want := range map[string]string{
			h.sales: "overflow_cycle Backup → Sales → Support → Backup", h.backup: "overflow_cycle Backup → Backup", id.Format(id.Queue, id.ID{1}): "unknown_reference does not exist",
		} {
			f := h.admin.call("put_queue", map[string]any{"id": h.backup, "name": "Backup", "overflow": []protocol.OverflowStep{{Queue: to, When: "full"}}})
			if code, text, _ := strings.Cut(want, " "); codeOf(f) != code || !strings.Contains(fmt.Sprint(f.Error), text) {
				t.Errorf("got %+v, want %s", f.Error, want)
			}
		}
	})
}

func TestACustomerWhoIsAboutToOverflowIsNotSentAway(t *testing.T) {
	withBackup(t, func(h *overflowCentre) {
		h.overflow("Sales", protocol.OverflowStep{Queue: h.backup, AfterMS: 20_000})
		h.presence("accepting", h.jonas)
		customer, conv := h.talk()
		h.pass(5 * time.Second)
		for _, f := range customer.frames() {
			if f.Ev == "queue" && strings.Contains(string(f.Body), "unstaffed") {
				t.Errorf("with a free agent in Backup the customer is told %s", f.Body)
			}
		}
		if h.presence("not_accepting", h.jonas); !customer.queued().Unstaffed {
			t.Errorf("without an agent in Backup: %+v", customer.queued())
		}
		if h.presence("accepting", h.jonas); customer.queued().Unstaffed {
			t.Errorf("with the agent back: %+v", customer.queued())
		}
		h.expect(10*time.Second, conv, "Backup")
	})
}
