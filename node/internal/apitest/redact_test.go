package apitest_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/protocol"
)

const (
	cardNumber = "4000 0566 5566 5556"
	maskedCard = "▇▇▇▇ ▇▇▇▇ ▇▇▇▇ 5556"
)

// maskCards lets the inbox of testCentre.customer mask card numbers and show what is being typed.
func (h *testCentre) maskCards(admin *wsClient) {
	inboxes := done[protocol.ConfigOK](admin, "config", protocol.Empty{}).Inboxes
	i := inboxes[slices.IndexFunc(inboxes, func(i protocol.InboxConfig) bool { return i.ID == id.Format(id.Inbox, demo.OpenInbox) })]
	i.Redact, i.Peek = &[]string{"card"}, true
	done[any](admin, "put_inbox", i)
	h.pass(time.Second)
}

func TestNoPageGetsACardNumber(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		ana := h.agent(0)
		h.maskCards(h.agent(3))
		customer, conv := h.talk()
		done[any](ana, "pick", protocol.OfConv{Conv: conv})
		h.pass(time.Second)
		done[any](customer, "peek", protocol.Peek{Conv: conv, Text: "It is " + cardNumber[:12]})
		done[any](customer, "visit", protocol.Visit{Conv: conv, Page: "https://shop.example/", Title: "Search " + cardNumber})
		h.pass(time.Second)
		done[any](customer, "send", protocol.Send{Conv: conv, Text: "Here " + cardNumber})
		done[any](ana, "stream", protocol.Stream{Conv: conv, Text: "Is it " + cardNumber + " or " + cardNumber[:12]})
		h.pass(time.Second)
		for page, texts := range map[*wsClient][]string{
			customer: {"Here " + maskedCard, "Is it " + maskedCard + ` or "`},
			ana:      {"Here " + maskedCard, "It is ▇▇▇▇ ▇▇▇▇ ▇▇", "Search " + maskedCard},
		} {
			all, _ := json.Marshal(page.frames())
			for _, want := range texts {
				if !strings.Contains(string(all), want) || strings.Contains(string(all), " 0566") {
					t.Errorf("want %q and no number in %s", want, all)
				}
			}
		}
	})
}

func TestACardWithoutAConversationFollowsTheInboxOfItsUserID(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		h.maskCards(h.agent(3))
		admin, user := "Bearer "+h.token(3), protocol.OfSiteID{Inbox: id.Format(id.Inbox, demo.OpenInbox), SiteID: "u-1"}
		must[protocol.VersionOK](t, h.rest("put_attribute", json.RawMessage(`{"key":"plan","name":"Plan","subject":"contact","type":"text"}`), "", admin))
		mia := must[protocol.PutContactOK](t, h.rest("put_contact", protocol.PutContact{Inbox: user.Inbox, SiteID: user.SiteID}, "", admin)).Contact
		must[protocol.Empty](t, h.rest("edit_contact", map[string]any{"contact": mia, "name": cardNumber}, "", admin))
		must[protocol.Empty](t, h.rest("set_attributes", map[string]any{"contact": mia, "values": protocol.Values{"plan": cardNumber}}, "", admin))
		if c := must[protocol.CardOK](t, h.rest("find_contact", user, "", admin)).Contact; c.Name != maskedCard || c.Attributes["plan"] != maskedCard {
			t.Errorf("the card is %+v", c)
		}
	})
}

func TestARefusedPatternIsExplained(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		inbox, admin := done[protocol.ConfigOK](h.agent(3), "config", protocol.Empty{}).Inboxes[0], "Bearer "+h.token(3)
		for pattern, want := range map[string]string{
			"a(": "a( is not valid: missing closing ).", "a{500}": "a{500} is too complex", "a*": "a* matches the empty text", strings.Repeat("a", 201): "200 characters",
		} {
			inbox.RedactPatterns = &[]string{"fine", pattern}
			if a := h.rest("put_inbox", inbox, "", admin); a.detail("field") != "redact_patterns" || !strings.Contains(string(a.body), want) || strings.Contains(string(a.body), "%!") {
				t.Errorf("%s: %s", pattern, a.body)
			}
		}
	})
}

// The hash that is stored with a key would otherwise allow to find the masked digits by trial.
func TestAKeyDoesNotDependOnMaskedDigits(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		h.maskCards(h.agent(3))
		_, conv := h.talk()
		r, bearer := &rig{t: t, Rig: h.node}, "Bearer "+h.token(0)
		note := func(text string) answer {
			return r.callKey(bearer, "once", "note", protocol.Send{Conv: conv, Text: text})
		}
		if first, second := must[protocol.SendOK](t, note(cardNumber)), must[protocol.SendOK](t, note("4000 5566 0566 5556")); first != second {
			t.Errorf("%+v, then %+v", first, second)
		}
		if code := note("Something else").code(); code != protocol.KeyReused {
			t.Errorf("another text: %q", code)
		}
	})
}

func TestAPartOfAStoredMessageIsMasked(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		admin, ana, boss := h.agent(3), h.agent(0), h.agent(2)
		h.pass(time.Second) // the feeds begin
		customer, conv := h.talk()
		done[any](ana, "pick", protocol.OfConv{Conv: conv})
		seq := done[protocol.SendOK](ana, "send", protocol.Send{Conv: conv, Text: "👋 Use hunter now", OriginalText: "hunter jetzt"}).Seq
		public := customer.until(func(f frame) bool { return f.Ev == "message" && strings.Contains(string(f.Body), "hunter") }).Seq
		anaID := id.Format(id.Agent, demo.People[0].ID)
		whisper := done[protocol.SendOK](boss, "note", protocol.Send{Conv: conv, Text: "Careful", To: anaID}).Seq
		mention := done[protocol.SendOK](boss, "note", protocol.Send{Conv: conv, Text: "@" + anaID}).Seq
		colleague := h.agent(1)
		done[any](ana, "invite", protocol.Invite{Conv: conv, Agent: id.Format(id.Agent, demo.People[1].ID), Note: "hunter"})
		mask := func(who *wsClient, seq uint64, ranges ...protocol.TextRange) string {
			return codeOf(who.call("redact_message", protocol.RedactMessage{Conv: conv, Seq: seq, Ranges: ranges}))
		}
		start := protocol.TextRange{End: 6}
		for name, code := range map[string]string{
			"no range": mask(ana, seq), "empty": mask(ana, seq, protocol.TextRange{}), "too long": mask(ana, seq, protocol.TextRange{End: 17}),
			"field": mask(ana, seq, protocol.TextRange{Field: "name", End: 1}), "no seq": mask(ana, 0, start), "no message": mask(ana, 1, start),
			"later seq": mask(ana, 999, start), "note to somebody else": mask(colleague, whisper, start), "mention": mask(ana, mention, start),
		} {
			if code != protocol.Invalid {
				t.Errorf("%s: %q", name, code)
			}
		}

		if code := mask(ana, mention+1, start) + mask(ana, seq, protocol.TextRange{Start: 6, End: 12}, protocol.TextRange{Field: "original_text", End: 6}); code != "" {
			t.Fatal(code)
		}
		c, _ := id.Parse(id.Conversation, conv)
		if h.node.Keeps(convRef(c), "hunter") {
			t.Error("the conversation has the text")
		}
		var told protocol.PublicRedacted
		h.ok(json.Unmarshal(customer.until(func(f frame) bool { return f.Ev == "message_redacted" }).Body, &told))
		if told.Seq != public || !slices.Equal(told.Ranges, []protocol.TextRange{{Field: "text", Start: 6, End: 12}}) {
			t.Errorf("the customer is told %+v", told)
		}
		h.pass(10 * time.Second)
		const want = "👋 Use ▇▇▇▇▇▇ now"
		type streamEvent struct {
			Type string
			Data struct{ Text string }
		}
		stream := done[struct{ Events []streamEvent }](admin, "events", protocol.ReadEvents{Types: []string{"message.created", "message.redacted"}})
		if got := fmt.Sprint(stream.Events); got != "[{message.created {Hello}} {message.created {"+want+"}} {message.redacted {}}]" {
			t.Errorf("the event stream has %s", got)
		}
		if last := done[protocol.ListOK](ana, "list", protocol.List{}).Rows[0].Last; last.Text != want {
			t.Errorf("the list has %+v", last)
		}
		receipts := done[protocol.ErasuresOK](admin, "erasures", protocol.Erasures{Redactions: true}).Erasures
		if len(receipts) != 2 || !receipts[0].Done || len(done[protocol.ErasuresOK](admin, "erasures", protocol.Erasures{}).Erasures) != 0 {
			t.Errorf("receipts: %+v", receipts)
		}
		if log := admin.call("audit", protocol.Empty{}).OK; strings.Count(string(log), "redacted_message") != 2 {
			t.Errorf("audit log: %s", log)
		}

		done[any](admin, "erase", protocol.OfConv{Conv: conv})
		if h.pass(10 * time.Second); h.node.Keeps(convRef(c), "jetzt") {
			t.Error("an erasure has left the rest of the message")
		}
	})
}
