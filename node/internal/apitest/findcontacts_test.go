package apitest_test

import (
	"encoding/json"
	"net/mail"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

// searchCases are customers and the queries that have to find them.
type searchCases struct {
	Name  struct{ Customer, Query string }
	Merge struct{ Keep, With, Query string }
}

func readSearchCases(t *testing.T) (cases searchCases) {
	t.Helper()
	data, err := os.ReadFile("testdata/customers.json")
	if err == nil {
		err = json.Unmarshal(data, &cases)
	}
	if err != nil {
		t.Fatal(err)
	}
	return cases
}

// expectFound checks that a query finds only the customer with a name, or nobody if that is empty.
func (h *hrCentre) expectFound(who, query, name string) []protocol.ContactRow {
	h.t.Helper()
	synctest.Sleep(time.Second) // the index follows the log
	found := must[protocol.ContactsOK](h.t, h.ask(who, "contacts", protocol.FindContacts{Query: query})).Contacts
	if len(found) != min(len(name), 1) || name != "" && found[0].Name != name {
		h.t.Errorf("%q finds %+v, want %q", query, found, name)
	}
	return found
}

// writes lets somebody send an e-mail to an inbox, and returns the contact.
func (h *hrCentre) writes(inbox id.ID, from string) string {
	h.t.Helper()
	sender, err := mail.ParseAddress(from)
	if err != nil {
		h.t.Fatal(err)
	}
	h.mail(inbox, sender.Address, sender.Name, nil)
	return h.record(sender.Address).String()
}

func TestACustomerIsFoundBySomeWordsOfTheName(t *testing.T) {
	withHRAt(t, 0, func(h *hrCentre) {
		c := readSearchCases(h.t).Name
		h.mail(gatewaytest.Inbox, "mj@web-shop.example", c.Customer, nil)
		h.mail(gatewaytest.Inbox, "yt@web.example", "山田太郎", nil)
		for _, query := range []string{
			c.Query, "maria garcia", "García, María", "Maria García-López", "lop mar", "arcía Ló",
			"Maria <mj@web-shop.example>",
		} {
			h.expectFound(h.agent, query, c.Customer)
		}
		h.expectFound(h.agent, "太郎 山田", "山田太郎")
		for _, query := range []string{"Maria Falk", "Maria Question", "aria arcía", ", ;"} {
			h.expectFound(h.agent, query, "")
		}
	})
}

func TestAMergedCustomerIsFoundByEachAddress(t *testing.T) {
	withHRAt(t, 0, func(h *hrCentre) {
		c := readSearchCases(h.t).Merge
		tom := h.writes(gatewaytest.Inbox, c.Keep)
		home := h.writes(gatewaytest.Inbox, c.With)
		withoutConversation := protocol.ArchivedCustomer{ID: "7", Name: "T. Falk", Email: "falk@club.example"}
		h.expect("", h.admin, "import_customers", protocol.ImportCustomers{
			Customers: []protocol.ArchivedCustomer{withoutConversation},
		})
		imported := h.expectFound(h.admin, withoutConversation.Email, withoutConversation.Name)[0].Contact
		for _, other := range []string{home, imported, h.writes(hrInbox, "Tom Rask <rask@hr.example>")} {
			h.expect("", h.admin, "merge_contacts", protocol.MergeContacts{Contact: tom, With: other})
		}
		for _, query := range []string{c.Query, "tom@ho", "tom@work.example", "Falk home.example"} {
			h.expectFound(h.agent, query, "Tom Falk")
		}
		for _, query := range []string{"rask@hr.example", "Tom Rask", withoutConversation.Email} {
			h.expectFound(h.admin, query, "Tom Falk")
			h.expectFound(h.agent, query, "")
		}

		role := id.ID{1: 7, 15: 9}
		h.expect("", h.admin, "put_role", protocol.RoleConfig{
			ID: id.Format(id.Role, role), Name: "Partner", Base: "agent", Scope: "queues", MaskContacts: new(true),
		})
		ana := gatewaytest.People()[0]
		ana.CustomRole = role.Bytes()
		h.Node.Put(ana)
		h.expectFound(h.agent, "Falk", "Tom Falk")
		h.expectFound(h.agent, c.Query, "")
		if rows := must[protocol.ListOK](h.t, h.ask(h.agent, "list", protocol.List{Text: "home"})).Rows; len(rows) > 0 {
			h.t.Errorf("a masked agent finds conversations by an address: %+v", rows)
		}

		h.expect("", h.admin, "separate_contacts", protocol.SeparateContacts{Contact: tom, From: home})
		h.expectFound(h.admin, c.Query, "Tom")
	})
}
