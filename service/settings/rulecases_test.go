package settings_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/gateway/protocol"
	. "parley/node/nodetest"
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

func TestRulesAndPoliciesTestTheLabelsOfTheCustomer(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		vip := Do[protocol.VersionOK](admin, "put_label", protocol.Label{Name: "Key account"}).ID
		Do[protocol.VersionOK](admin, "put_label", protocol.Label{Name: "Boots"})
		isVIP := conditions{{Field: "customer_label", Op: "is", Value: vip}}
		putRule(admin, protocol.Rule{On: "label", All: isVIP, Actions: replyWith("Promoted")})
		putRule(admin, protocol.Rule{On: "label", Actions: replyWith("Conversation labelled")})
		putRule(admin, protocol.Rule{On: "attribute", Actions: replyWith("Attribute set")})
		putRule(admin, protocol.Rule{On: "started", All: isVIP, Actions: replyWith("Welcome back")})
		Do[protocol.PutRuleOK](admin, "put_policy", protocol.Policy{Name: "Gold", All: isVIP, FirstReplyMS: 60_000})
		customer, conv := h.Talk()
		for _, label := range []string{"Key account", "Boots"} {
			Do[protocol.Empty](admin, "label", map[string]any{"contact": admin.Row(conv).Contact, "add": []string{label}})
			h.Pass(time.Second)
		}
		Do[protocol.Empty](admin, "label", map[string]any{"conv": conv, "add": []string{"Boots"}})
		expectReplies(customer, conv, "Promoted", "Conversation labelled")
		if got := admin.Row(conv).Policy; got != "Gold" {
			t.Errorf("the policy is %q", got)
		}
		if got := Do[protocol.TryRuleOK](admin, "try_rule", protocol.Rule{On: "started", All: isVIP, Actions: replyWith("Hi")}); got.Matched != 1 {
			t.Errorf("the trial: %+v", got)
		}
		Do[json.RawMessage](customer, "end", protocol.OfConv{Conv: conv})
		h.Pass(time.Second)
		next := Do[protocol.StartOK](customer, "start", protocol.Start{Text: "Me again"}).Conv
		expectReplies(customer, next, "Welcome back", "Promoted")
	})
}

func TestARuleForChatsLeavesTicketsAlone(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		putRule(h.Agent(3), protocol.Rule{On: "started", All: conditions{{Field: "kind", Op: "is", Value: "live"}}, Actions: replyWith("Hello")})
		customer, chat := h.Talk()
		expectReplies(customer, chat, "Hello")
		customer = h.Customer()
		expectReplies(customer, Do[protocol.StartOK](customer, "ticket", protocol.Ticket{Email: "nora@parcels.example", Subject: "Parcel", Text: "It is late."}).Conv)
	})
}

func TestNewConditionsNeedClusterVersion5(t *testing.T) {
	o := DemoOptions()
	o.ClusterVersion = 4
	RunWith(t, o, func(t *testing.T, h *Centre) {
		for c, want := range map[protocol.Condition]string{
			{Field: "text", Op: "contains", Value: "a"}: "", {Field: "text", Op: "has_word", Value: "a"}: "cluster_version",
			{Field: "text", Op: "not_contains", Value: "a"}: "cluster_version", {Field: "customer_label", Op: "present"}: "cluster_version",
		} {
			if a := h.Agent(3).Call("put_rule", protocol.Rule{Name: "New", On: "started", Any: conditions{c}, Actions: replyWith("Hi")}); a.Code() != want {
				t.Errorf("%v: %v", c, a.Error)
			}
		}
	})
}

func TestAConditionThatNeverMatchesGetsAWarning(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		Do[protocol.VersionOK](admin, "put_attribute", map[string]any{"key": "tier", "name": "Tier", "type": "choice", "subject": "contact", "choices": []string{"Gold"}})
		h.Pass(time.Second)
		saved := Do[protocol.PutRuleOK](admin, "put_rule", protocol.Rule{Name: "Odd", On: "started", Actions: replyWith("Hi"),
			All: conditions{{Field: "attribute.tier", Op: "is", Value: "gold"}, {Field: "topic", Op: "is", Value: "Moon"}, {Field: "email", Op: "is", Value: "@big.example"}}})
		policy := Do[protocol.PutRuleOK](admin, "put_policy", protocol.Policy{Name: "Odd", ResolveMS: 60_000, Any: conditions{{Field: "attribute.tier", Op: "is", Value: "Silver"}}})
		h.Pass(time.Second)
		var got []string
		for _, w := range append(saved.Warnings, policy.Warnings...) {
			got = append(got, w.Code+" "+w.Name)
		}
		if want := []string{"never_matches email", "never_matches topic", "never_matches attribute.tier"}; !slices.Equal(got, want) {
			t.Errorf("%q, want %q", got, want)
		}
		if listed := Do[protocol.RulesOK](admin, "rules", protocol.Empty{}).Rules[0].Problems; !slices.Equal(listed, saved.Warnings) {
			t.Errorf("listed %v", listed)
		}
	})
}

func TestAMaskedRoleReadsNoContactDetailsInRules(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		Do[protocol.VersionOK](admin, "put_attribute", protocol.Attribute{Key: "street", Name: "Street", Type: "text", Subject: "contact"})
		rita := hireWithRole(admin, &protocol.RoleConfig{Name: "Masked", Base: "administrator", Scope: "all", MaskContacts: new(true), Permissions: &[]string{"report.read", "audit.read"}})
		h.Pass(time.Second)
		const mention = "@agt_01234567890123456789012345678901"
		tests := conditions{{Field: "email", Op: "contains", Value: "secret"}, {Field: "subject", Op: "matches", Value: `(secret|b)@example\.org`},
			{Field: "attribute.street", Op: "is", Value: "Secret Lane 1"}, {Field: "subject", Op: "contains", Value: "refund to 0170 5550101"}}
		putRule(admin, protocol.Rule{On: "started", All: tests, Actions: actions{{Do: "note", Value: mention + " write to secret@example.org"}}})
		Do[protocol.PutRuleOK](admin, "put_policy", protocol.Policy{Name: "Gold", Any: tests, ResolveMS: 60_000})
		h.Pass(time.Second)
		for _, cmd := range []string{"rules", "policies", "audit"} {
			got := strings.ToLower(string(Do[json.RawMessage](h.SignIn(rita), cmd, protocol.Empty{})))
			if strings.Contains(got, "secret") || strings.Contains(got, "5550101") || !strings.Contains(got, "refund to") || cmd != "policies" && !strings.Contains(got, mention) {
				t.Errorf("%s: %s", cmd, got)
			}
			if got := string(Do[json.RawMessage](admin, cmd, protocol.Empty{})); !strings.Contains(got, "Secret Lane") {
				t.Errorf("%s without masking: %s", cmd, got)
			}
		}
	})
}
