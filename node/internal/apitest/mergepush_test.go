package apitest_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"parley/gateway/protocol"
)

func TestAMergeReachesThePhoneOfTheTargetsAgent(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		phone, agent, lead := h.pocket(0, "marta"), h.agent(0), h.agent(2)
		_, target := h.shopper()
		customer, source := h.talk()
		done[protocol.Empty](agent, "pick", protocol.OfConv{Conv: target})
		done[protocol.SendOK](agent, "send", protocol.Send{Conv: target, Text: "One moment"})
		number := agent.row(target).Number
		records := protocol.MergeContacts{Contact: lead.row(target).Contact, With: lead.row(source).Contact}
		done[protocol.Empty](lead, "merge_contacts", records)
		merge := protocol.MergeConversations{Conv: source, Into: target}
		heard := func() []pushed {
			h.pass(2 * time.Minute)
			return phone.heard()
		}

		done[protocol.Empty](agent, "merge_conversations", merge)
		if told := heard(); len(told) != 0 {
			t.Errorf("of an own merge: %+v", told)
		}
		done[protocol.Empty](agent, "unmerge_conversation", protocol.OfConv{Conv: source})

		done[protocol.Empty](lead, "merge_conversations", merge)
		told := heard()
		if len(told) != 1 || told[0].Title != "A conversation was merged into yours" ||
			told[0].Tag != target || !strings.HasPrefix(told[0].URL, fmt.Sprintf("/c/%d?", number)) {
			t.Errorf("of a colleague's merge: %+v", told)
		}

		// A later message is a note in the target, because it is of another record.
		for _, status := range []string{"open", "on_hold"} {
			done[protocol.SendOK](agent, "send", protocol.Send{Conv: target, Text: "Which size?"})
			if status != "open" {
				done[any](agent, "set_status", protocol.SetStatus{Conv: target, Status: status})
				h.pass(time.Second)
			}
			done[protocol.SendOK](customer, "send", protocol.Send{Conv: source, Text: "Size 42"})
			told = heard()
			if len(told) != 1 || told[0].Body != fmt.Sprintf("#%d", number) || told[0].Tag != target {
				t.Errorf("of a later message while the target is %s: %+v", status, told)
			}
		}
	})
}
