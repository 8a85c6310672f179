package gateway_test

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"parley/gateway/protocol"
)

// putRule saves a rule that is named after its trigger.
func (l *wsClient) putRule(r protocol.Rule) {
	l.h.t.Helper()
	r.Name = r.On
	done[protocol.PutRuleOK](l, "put_rule", r)
	l.h.pass(time.Second)
}

func replyWith(text string) actions { return actions{{Do: "reply", Value: text}} }

// expectReplies checks all automatic replies that a customer has got.
func (l *wsClient) expectReplies(want ...string) {
	l.h.t.Helper()
	l.h.pass(time.Second)
	var got []string
	for _, f := range l.frames() {
		var m protocol.PublicMessage
		if f.Ev == "message" && json.Unmarshal(f.Body, &m) == nil && m.From.Kind == "system" {
			got = append(got, m.Text)
		}
	}
	if !slices.Equal(got, want) {
		l.h.t.Errorf("the customer got %q, want %q", got, want)
	}
}

// Chatwoot #8813 and Zammad #386 sent a message again for changes that the rule was not about.
func TestARuleAboutOneLabelIgnoresOtherLabels(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		admin := h.agent(3)
		shipped := done[protocol.VersionOK](admin, "put_label", protocol.Label{Name: "Shipped"}).ID
		done[protocol.VersionOK](admin, "put_label", protocol.Label{Name: "Boots"})
		admin.putRule(protocol.Rule{On: "label", All: conditions{{Field: "label", Op: "is", Value: shipped}}, Actions: replyWith("On its way")})
		admin.putRule(protocol.Rule{On: "label", All: conditions{{Field: "label", Op: "is_not", Value: shipped}}, Actions: replyWith("Delayed")})
		customer, conv := h.talk()
		for _, change := range []protocol.Relabel{{Add: []string{"Boots"}}, {Add: []string{"Shipped"}}, {Remove: []string{"Boots"}}, {Remove: []string{"Shipped"}}} {
			change.Conv = conv
			done[protocol.Empty](admin, "label", change)
		}
		customer.expectReplies("On its way", "Delayed")
	})
}

// FreeScout #3867 replied twice for one choice in a field, and Chatwoot #9333 did not match a checkbox.
func TestARuleAboutOneAttributeIgnoresOtherAttributes(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		admin := h.agent(3)
		for key, subject := range map[string]string{"paid": "conversation", "gift": "conversation", "member": "contact", "staff": "contact"} {
			done[protocol.VersionOK](admin, "put_attribute", protocol.Attribute{Key: key, Name: key, Type: "checkbox", Subject: subject})
			admin.putRule(protocol.Rule{On: "attribute", All: conditions{{Field: "attribute." + key, Op: "is", Value: "true"}}, Actions: replyWith(key)})
		}
		customer, conv := h.talk()
		contact := admin.row(conv).Contact
		for _, change := range [][3]string{{"conv", conv, "paid"}, {"contact", contact, "member"}, {"conv", conv, "gift"}, {"contact", contact, "staff"}} {
			done[json.RawMessage](admin, "set_attributes", map[string]any{change[0]: change[1], "values": map[string]bool{change[2]: true}})
			h.pass(time.Second)
		}
		customer.expectReplies("paid", "member", "gift", "staff")
	})
}

// Chatwoot #9224 answered conversations that agents had begun, and FreeScout #3670 a mailbox that answered each e-mail with a new one.
func TestRulesReplyOnlyToTicketsThatAPersonHasSent(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		admin := h.agent(3)
		_, chat := h.talk()
		admin.putRule(protocol.Rule{On: "started", Actions: replyWith("We have your message")})
		for _, test := range []struct {
			by                   *wsClient
			from, email, refusal string
		}{
			{h.customer(), "", "nora@parcels.example", ""},
			{h.customer(), "", "No-Reply@parcels.example", "no_reply_address"},
			{admin, chat, "cy@example.org", "forbidden"},
		} {
			conv := done[protocol.StartOK](test.by, "ticket", protocol.Ticket{Conv: test.from, Email: test.email, Subject: "Parcel", Text: "It is late."}).Conv
			replied, refusal := false, ""
			for _, e := range done[struct{ Events []frame }](admin, "history", protocol.OfConv{Conv: conv}).Events {
				var body struct{ Text, Code string }
				h.ok(json.Unmarshal(e.Body, &body))
				replied, refusal = replied || body.Text == "We have your message", refusal+body.Code
			}
			if replied != (test.refusal == "") || refusal != test.refusal {
				t.Errorf("%s: replied %v, refused %q", test.email, replied, refusal)
			}
		}
	})
}

// Chatwoot #13051 kept the old name, and Zammad #940 takes the family name for the first name.
func TestVariablesHaveTheCustomersPresentName(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		admin := h.agent(3)
		admin.putRule(protocol.Rule{On: "customer_message", Actions: replyWith("Hello {{customer.first_name|there}}")})
		customer, conv := h.talk()
		for _, name := range []string{"Anna Berg", "Berg, Hanna"} {
			done[json.RawMessage](admin, "edit_contact", protocol.EditContact{Contact: admin.row(conv).Contact, Name: name})
			h.pass(time.Second)
			done[protocol.SendOK](customer, "send", protocol.Send{Conv: conv, Text: "Hello?"})
		}
		customer.expectReplies("Hello there", "Hello Anna", "Hello Hanna")
	})
}

// LibreDesk #36 sent the name of a variable to customers.
func TestAReminderWithAnUnknownVariableIsRefused(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		for text, want := range map[string]string{"Still there, {{customer.name}}?": "", "Still there, {{contact.name}}?": "invalid"} {
			q := h.queueNamed("Sales")
			q.Reminder = &text
			if f := h.agent(3).call("put_queue", protocol.PutQueue{Queue: q}); codeOf(f) != want {
				t.Errorf("%s: %+v", text, f.Error)
			}
		}
	})
}

// Chatwoot #10063 asks for this.
func TestAWaitingCustomerGetsRepeatedMessagesUntilAnAgentComes(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		admin := h.agent(3)
		for n, text := range []string{"One", "Two", "Three"} {
			admin.putRule(protocol.Rule{On: "started", AfterMS: int64(n+1) * 10_000, All: conditions{{Field: "status", Op: "is", Value: "new"}}, Actions: replyWith(text)})
		}
		customer, conv := h.talk()
		h.pass(25 * time.Second)
		done[protocol.Empty](h.agent(1), "pick", protocol.OfConv{Conv: conv})
		h.pass(10 * time.Second)
		customer.expectReplies("One", "Two")
	})
}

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
