package settings_test

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"parley/gateway/protocol"
	. "parley/service/internal/servicetest"
)

// putRule saves a rule that is named after its trigger.
func putRule(l *Client, r protocol.Rule) {
	l.T.Helper()
	r.Name = r.On
	Do[protocol.PutRuleOK](l, "put_rule", r)
	l.Pass(time.Second)
}

func replyWith(text string) actions { return actions{{Do: "reply", Value: text}} }

// history is the answer of the command history, with bodies that are not decoded.
type history struct {
	Events []struct {
		Ev   string
		Body json.RawMessage
	}
}

// messages returns the messages that a customer reads.
func messages(customer *Client, conv string) (all []protocol.PublicMessage) {
	for _, e := range Do[history](customer, "history", protocol.History{Conv: conv}).Events {
		if e.Ev == "message" {
			var m protocol.PublicMessage
			customer.NoError(json.Unmarshal(e.Body, &m))
			all = append(all, m)
		}
	}
	return all
}

// expectReplies checks all automatic replies that a customer has got.
func expectReplies(l *Client, conv string, want ...string) {
	l.T.Helper()
	l.Pass(time.Second)
	var got []string
	for _, m := range messages(l, conv) {
		if m.From.Kind == "system" {
			got = append(got, m.Text)
		}
	}
	if !slices.Equal(got, want) {
		l.T.Errorf("the customer got %q, want %q", got, want)
	}
}

// Chatwoot #8813 and Zammad #386 sent a message again for changes that the rule was not about.
func TestARuleAboutOneLabelIgnoresOtherLabels(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		shipped := Do[protocol.VersionOK](admin, "put_label", protocol.Label{Name: "Shipped"}).ID
		Do[protocol.VersionOK](admin, "put_label", protocol.Label{Name: "Boots"})
		putRule(admin, protocol.Rule{On: "label", All: conditions{{Field: "label", Op: "is", Value: shipped}}, Actions: replyWith("On its way")})
		putRule(admin, protocol.Rule{On: "label", All: conditions{{Field: "label", Op: "is_not", Value: shipped}}, Actions: replyWith("Delayed")})
		customer, conv := h.Talk()
		for _, change := range []protocol.Relabel{{Add: []string{"Boots"}}, {Add: []string{"Shipped"}}, {Remove: []string{"Boots"}}, {Remove: []string{"Shipped"}}} {
			change.Conv = conv
			Do[protocol.Empty](admin, "label", change)
		}
		expectReplies(customer, conv, "On its way", "Delayed")
	})
}

// FreeScout #3867 replied twice for one choice in a field, and Chatwoot #9333 did not match a checkbox.
func TestARuleAboutOneAttributeIgnoresOtherAttributes(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		for key, subject := range map[string]string{"paid": "conversation", "gift": "conversation", "member": "contact", "staff": "contact"} {
			Do[protocol.VersionOK](admin, "put_attribute", protocol.Attribute{Key: key, Name: key, Type: "checkbox", Subject: subject})
			putRule(admin, protocol.Rule{On: "attribute", All: conditions{{Field: "attribute." + key, Op: "is", Value: "true"}}, Actions: replyWith(key)})
		}
		customer, conv := h.Talk()
		contact := admin.Row(conv).Contact
		for _, change := range [][3]string{{"conv", conv, "paid"}, {"contact", contact, "member"}, {"conv", conv, "gift"}, {"contact", contact, "staff"}} {
			Do[json.RawMessage](admin, "set_attributes", map[string]any{change[0]: change[1], "values": map[string]bool{change[2]: true}})
			h.Pass(time.Second)
		}
		expectReplies(customer, conv, "paid", "member", "gift", "staff")
	})
}

// Chatwoot #9224 answered conversations that agents had begun, and FreeScout #3670 a mailbox that answered each e-mail with a new one.
func TestRulesReplyOnlyToTicketsThatAPersonHasSent(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		_, chat := h.Talk()
		putRule(admin, protocol.Rule{On: "started", Actions: replyWith("We have your message")})
		for _, test := range []struct {
			by                   *Client
			from, email, refusal string
		}{
			{h.Customer(), "", "nora@parcels.example", ""},
			{h.Customer(), "", "No-Reply@parcels.example", "no_reply_address"},
			{admin, chat, "cy@example.org", "forbidden"},
		} {
			conv := Do[protocol.StartOK](test.by, "ticket", protocol.Ticket{Conv: test.from, Email: test.email, Subject: "Parcel", Text: "It is late."}).Conv
			replied, refusal := false, ""
			for _, e := range Do[history](admin, "history", protocol.OfConv{Conv: conv}).Events {
				var body struct{ Text, Code string }
				h.NoError(json.Unmarshal(e.Body, &body))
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
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		putRule(admin, protocol.Rule{On: "customer_message", Actions: replyWith("Hello {{customer.first_name|there}}")})
		customer, conv := h.Talk()
		for _, name := range []string{"Anna Berg", "Berg, Hanna"} {
			Do[json.RawMessage](admin, "edit_contact", protocol.EditContact{Contact: admin.Row(conv).Contact, Name: name})
			h.Pass(time.Second)
			Do[protocol.SendOK](customer, "send", protocol.Send{Conv: conv, Text: "Hello?"})
		}
		expectReplies(customer, conv, "Hello there", "Hello Anna", "Hello Hanna")
	})
}

// LibreDesk #36 sent the name of a variable to customers.
func TestAReminderWithAnUnknownVariableIsRefused(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		for text, want := range map[string]string{"Still there, {{customer.name}}?": "", "Still there, {{contact.name}}?": "invalid"} {
			q := h.QueueNamed("Sales")
			q.Reminder = &text
			if f := h.Agent(3).Call("put_queue", protocol.PutQueue{Queue: q}); f.Code() != want {
				t.Errorf("%s: %+v", text, f.Error)
			}
		}
	})
}

// Chatwoot #10063 asks for this.
func TestAWaitingCustomerGetsRepeatedMessagesUntilAnAgentComes(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		for n, text := range []string{"One", "Two", "Three"} {
			putRule(admin, protocol.Rule{On: "started", AfterMS: int64(n+1) * 10_000, All: conditions{{Field: "status", Op: "is", Value: "new"}}, Actions: replyWith(text)})
		}
		customer, conv := h.Talk()
		h.Pass(25 * time.Second)
		Do[protocol.Empty](h.Agent(1), "pick", protocol.OfConv{Conv: conv})
		h.Pass(10 * time.Second)
		expectReplies(customer, conv, "One", "Two")
	})
}
