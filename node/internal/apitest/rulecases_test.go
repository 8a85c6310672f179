package apitest_test

import (
	"testing"
	"time"

	"parley/gateway/protocol"
)

type conditions = []protocol.Condition
type actions = []protocol.Action

// putRule saves a rule that is named after its trigger.
func (l *wsClient) putRule(r protocol.Rule) {
	l.h.t.Helper()
	r.Name = r.On
	done[protocol.PutRuleOK](l, "put_rule", r)
	l.h.pass(time.Second)
}

func replyWith(text string) actions { return actions{{Do: "reply", Value: text}} }

// Rocket.Chat #23404 kept the first agent in a chat that had gone to another queue, and Chatwoot #15786 did not offer it when an agent came.
func TestARuleTransfersAnOpenChatOnlyIfItIsInAnotherQueue(t *testing.T) {
	withBackup(t, func(h *overflowCentre) {
		h.admin.putRule(protocol.Rule{On: "customer_message", All: conditions{{Field: "text", Op: "contains", Value: "invoice"}}, Actions: actions{{Do: "transfer", Value: h.backup}}})
		customer, conv := h.talk()
		done[protocol.Empty](h.marta, "pick", protocol.OfConv{Conv: conv})
		done[protocol.SendOK](customer, "send", protocol.Send{Conv: conv, Text: "My invoice"})
		if h.expect(5*time.Second, conv, "Backup"); h.marta.lastMe().Workload != 0 {
			t.Errorf("the first agent: %+v", h.marta.lastMe())
		}
		h.presence("accepting", h.jonas)
		done[protocol.SeqOK](h.jonas, "accept", protocol.OfOffer{Conv: conv, Offer: h.jonas.offered(conv)})
		done[protocol.SendOK](customer, "send", protocol.Send{Conv: conv, Text: "The invoice of May"})
		if h.pass(time.Second); h.admin.row(conv).Status != "open" {
			t.Errorf("in the queue that the rule names: %+v", h.admin.row(conv))
		}
	})
}
