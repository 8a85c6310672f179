package apitest_test

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"parley/demo"
	"parley/gateway/protocol"
)

// A supervisor closes a queue: the chat and who waits already learn it within 2 s, and again when it opens by itself.
func TestAQueueIsShutByHand(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		page, _ := h.visitor(demo.OpenInbox, 77)
		done[protocol.Empty](h.agent(0), "presence", protocol.SetPresence{State: "not_accepting"})
		customer, conv := h.talk()
		ines, queue := h.agent(2), ""
		for _, q := range done[protocol.ConfigOK](ines, "config", protocol.Empty{}).Queues {
			if q.Name == "Sales" {
				queue = q.ID
			}
		}
		told := func() (last protocol.QueuePush) {
			for _, f := range customer.frames() {
				if f.Ev == "queue" && f.Conv == conv {
					last = protocol.QueuePush{}
					h.ok(json.Unmarshal(f.Body, &last))
				}
			}
			return last
		}
		until := time.Now().Add(time.Hour).UnixMilli()
		done[protocol.VersionOK](ines, "shut_queue", protocol.ShutQueue{Queue: queue, Until: until, Say: "A fire drill"})
		h.pass(2 * time.Second)
		if got := page.available(); got.State != "message" || got.OpensAt != until {
			t.Errorf("the chat shows %+v", got)
		}
		if got := told(); !got.Closed || got.Say != "A fire drill" || got.OpensAt != until {
			t.Errorf("who waits is told %+v", got)
		}
		seen := func(c *wsClient) protocol.QueueRow {
			done[protocol.Empty](c, "watch", protocol.Watch{View: "queues"})
			var p protocol.QueuesPush
			h.ok(json.Unmarshal(c.until(func(f frame) bool { return f.Ev == "queues" }).Body, &p))
			return p.Queues[slices.IndexFunc(p.Queues, func(q protocol.QueueRow) bool { return q.ID == queue })]
		}
		for i, manages := range map[int]bool{0: false, 2: true} {
			if q := seen(h.agent(i)); q.ByHand == nil || q.ByHand.By == nil || q.ByHand.By.Name != "Ines Vogt" || q.Manages != manages || !q.Closed {
				t.Errorf("agent %d sees %+v by %+v", i, q, q.ByHand)
			}
		}
		h.pass(time.Hour)
		if got := page.available(); got.State == "message" {
			t.Errorf("an hour later the chat shows %+v", got)
		}
		if got := told(); got.Closed || got.Say != "" {
			t.Errorf("an hour later who waits is told %+v", got)
		}
	})
}
