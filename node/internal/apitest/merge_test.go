package apitest_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"parley/gateway/protocol"
)

// Agents see one customer with all conversations. The customer's browsers go on as before, and learn nothing of each other.
func TestF80TwoRecordsAreOneCustomerForAgents(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		agent := h.agent(0)
		_, known := h.shopper()
		phone, unknown := h.talk()
		for _, conv := range []string{known, unknown} {
			done[protocol.Empty](agent, "pick", protocol.OfConv{Conv: conv})
		}
		main, other := agent.row(known).Contact, agent.row(unknown).Contact
		from := mark(phone)
		done[protocol.Empty](agent, "merge_contacts", protocol.MergeContacts{Contact: main, With: other})
		h.pass(time.Second)

		if row := agent.row(unknown); row.Contact != main || row.Name != "Anna" || row.Email != "anna@example.org" {
			t.Errorf("the conversation is with %q, %s", row.Name, row.Contact)
		}
		for _, contact := range []string{main, other} {
			card := done[protocol.CardOK](agent, "card", protocol.OfContact{Contact: contact})
			if card.Contact.ID != main || len(card.Conversations) != 2 || len(card.Merged) != 1 || card.Merged[0].Contact != other || card.Merged[0].UndoUntil == 0 {
				t.Errorf("the card is %+v", card)
			}
		}
		if l := done[protocol.ListOK](agent, "list", protocol.List{Contact: main}); len(l.Rows) != 2 {
			t.Errorf("%d conversations are listed", len(l.Rows))
		}
		if found := done[protocol.ContactsOK](agent, "contacts", protocol.FindContacts{}).Contacts; len(found) != 1 || found[0].Contact != main {
			t.Errorf("customers: %+v", found)
		}
		done[protocol.SendOK](phone, "send", protocol.Send{Conv: unknown, Text: "Still here"})
		if f := phone.call("history", protocol.History{Conv: known}); codeOf(f) != protocol.NotFound {
			t.Errorf("the phone reads the other conversation: %+v", f)
		}
		got, closed := phone.received()
		if raw, _ := json.Marshal(got[from:]); closed != 0 || strings.Contains(string(raw), "nna") || strings.Contains(string(raw), main) {
			t.Errorf("the phone is closed with %d, and was told %s", closed, raw)
		}

		done[protocol.Empty](agent, "edit_contact", protocol.EditContact{Contact: other, Name: "Zofia"})
		h.pass(time.Second)
		if row := agent.row(unknown); row.Name != "Zofia" {
			t.Errorf("after a new name the conversation is with %q", row.Name)
		}
		done[protocol.Empty](agent, "separate_contacts", protocol.SeparateContacts{Contact: main, From: other})
		h.pass(time.Second)
		if row := agent.row(unknown); row.Contact != other || row.Name != "" {
			t.Errorf("undone: the conversation is with %q, %s", row.Name, row.Contact)
		}
		if card := done[protocol.CardOK](agent, "card", protocol.OfContact{Contact: main}); len(card.Conversations) != 1 || card.Contact.Name != "Zofia" {
			t.Errorf("undone: the card is %+v", card)
		}
	})
}

// Whoever is banned stays banned as the same customer with another browser.
func TestF80ABanHoldsForTheMergedCustomer(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		agent := h.agent(0)
		first, one := h.talk()
		second, two := h.talk()
		for _, conv := range []string{one, two} {
			done[protocol.Empty](agent, "pick", protocol.OfConv{Conv: conv})
		}
		main, other := agent.row(one).Contact, agent.row(two).Contact
		done[protocol.Empty](agent, "merge_contacts", protocol.MergeContacts{Contact: main, With: other})
		done[protocol.BanOK](agent, "ban", protocol.PutBan{Contact: main, Reason: "spam"})
		for _, l := range []*wsClient{first, second} {
			l.until(func(f frame) bool { return f.Ev == "bye" })
		}
		h.pass(time.Second)
		if row := agent.row(two); row.CloseReason != "banned" {
			t.Errorf("the other conversation is %s, %s", row.Status, row.CloseReason)
		}
	})
}
