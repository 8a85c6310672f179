package apitest_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/gateway/protocol"
)

// The browser of a merged chat learns nothing of another record's conversation, and is present
// again after an undo, also if its session has forgotten the closed conversation by then.
func TestTheCustomerOfAMergedChat(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		agent := h.agent(0)
		_, target := h.shopper()
		phone, source := h.talk()
		for _, conv := range []string{target, source} {
			done[protocol.Empty](agent, "pick", protocol.OfConv{Conv: conv})
		}
		records := protocol.MergeContacts{Contact: agent.row(target).Contact, With: agent.row(source).Contact}
		done[protocol.Empty](agent, "merge_contacts", records)

		for _, wait := range []time.Duration{time.Second, time.Minute} {
			done[protocol.Empty](agent, "merge_conversations", map[string]string{"conv": source, "into": target})
			sent := done[protocol.SendOK](phone, "send", protocol.Send{Conv: source, Text: "Still here"})
			if sent.Moved != nil {
				t.Errorf("the customer is led to %+v", sent.Moved)
			}
			h.pass(200 * time.Millisecond)
			pushed, _ := agent.received()
			if !slices.ContainsFunc(pushed, func(f frame) bool {
				raw, _ := json.Marshal(f)
				return strings.Contains(string(raw), "merged_from_conv") && strings.Contains(string(raw), "Still here")
			}) {
				t.Errorf("the agent of the target does not get the message: %v", pushed)
			}
			done[protocol.SendOK](agent, "send", protocol.Send{Conv: target, Text: "Only for Anna"})
			h.pass(wait)
			done[protocol.Empty](agent, "unmerge_conversation", protocol.OfConv{Conv: source})
			h.pass(200 * time.Millisecond)
			if row := agent.row(source); row.Status != "open" || !row.CustomerOnline {
				t.Errorf("undone after %v: status %s, online %v", wait, row.Status, row.CustomerOnline)
			}
		}
		frames, _ := phone.received()
		raw, _ := json.Marshal(frames)
		if told := string(raw); strings.Contains(told, target) || strings.Contains(told, "Anna") {
			t.Errorf("the customer was told %s", told)
		}
	})
}

func TestAMergeWhileTheCustomerIsTyping(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		agent := h.agent(0)
		customer, source := h.talk()
		form := protocol.Ticket{Email: "cy@example.org", Subject: "Boots", Text: "Where are they?"}
		target := done[protocol.StartOK](customer, "ticket", form).Conv
		done[protocol.Empty](agent, "pick", protocol.OfConv{Conv: source})
		typing := protocol.Typing{Conv: source, On: true}

		done[protocol.Empty](customer, "typing", typing)
		done[protocol.Empty](agent, "merge_conversations", map[string]string{"conv": source, "into": target})
		done[protocol.Empty](customer, "typing", typing) // the page may not know of the merge yet
		sent := done[protocol.SendOK](customer, "send", protocol.Send{Conv: source, Text: "Size 42"})
		if sent.Moved == nil || sent.Moved.Conv != target || agent.row(target).Last.Text != "Size 42" {
			t.Errorf("the message has gone to %+v", sent.Moved)
		}
	})
}
