package apitest_test

import (
	"encoding/json"
	"testing"
	"time"

	"parley/demo"
	"parley/gateway/protocol"
)

// offersChat reports whether a page may offer to turn its ticket into a chat.
func (l *wsClient) offersChat() bool {
	last := protocol.ChatAvailabilityPush{Available: true}
	for _, f := range l.frames() {
		if f.Ev == "chat_availability" {
			l.h.ok(json.Unmarshal(f.Body, &last))
		}
	}
	return last.Available
}

// The customer of a ticket is told about the queue in which it waits, not about that of the inbox.
func TestChatAvailabilityFollowsTheQueueOfATicket(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		done[protocol.Empty](h.agent(0), "presence", protocol.SetPresence{State: "accepting"})
		var support string
		h.changeQueue("Sales", func(q *protocol.Queue) { q.PullOnly = new(true) })
		h.changeQueue("Support", func(q *protocol.Queue) { support, q.PullOnly = q.ID, new(true) })
		h.pass(10 * time.Second)
		page, _ := h.visitor(demo.OpenInbox, 77)
		ticket := protocol.Ticket{Email: "anna@example.org", Subject: "Tent", Text: "It leaks"}
		conv := done[protocol.StartOK](page, "ticket", ticket).Conv
		expect := func(when string, want bool) {
			t.Helper()
			h.pass(2 * time.Second)
			if got := page.offersChat(); got != want {
				t.Errorf("%s: %t, want %t", when, got, want)
			}
		}
		expect("both queues are open", true)

		done[any](h.agent(3), "transfer", map[string]string{"conv": conv, "queue": support})
		opens := time.Now().UTC().Truncate(time.Minute).Add(2 * time.Minute)
		h.changeQueue("Support", func(q *protocol.Queue) {
			day := []string{opens.Format("15:04") + "-" + opens.Add(time.Hour).Format("15:04")}
			week := &protocol.Week{Mon: day, Tue: day, Wed: day, Thu: day, Fri: day, Sat: day, Sun: day}
			q.Hours = &protocol.Hours{Zone: "UTC", Week: week}
		})
		expect("the ticket's queue is closed", false)
		if code := codeOf(page.call("live", protocol.OfConv{Conv: conv})); code != "queue_closed" {
			t.Errorf("live: %q", code)
		}
		page, hello := h.visitor(demo.OpenInbox, 77)
		expect("on the next page", false)
		if hello.Availability.State == "message" {
			t.Error("the queue of the inbox is closed too")
		}
		h.pass(time.Until(opens))
		expect("opening time", true)
		done[any](page, "live", protocol.OfConv{Conv: conv})
		h.pass(4 * time.Second)
		page.until(func(f frame) bool {
			var place protocol.QueuePush
			return f.Ev == "queue" && json.Unmarshal(f.Body, &place) == nil && place.Position == 1
		})
	})
}
