package apitest_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
	"parley/service"
)

// The new name is in the list of customers, on the card and in the conversation.
func TestACustomerIsFoundAndRenamed(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		agent := h.agent(0)
		_, conv := h.shopper()
		h.talk()
		done[protocol.Empty](agent, "pick", protocol.OfConv{Conv: conv})
		h.pass(time.Second)
		found := done[protocol.ContactsOK](agent, "contacts", protocol.FindContacts{Query: "ANNA@"}).Contacts
		if len(found) != 1 || found[0].Name != "Anna" {
			t.Fatalf("found %+v", found)
		}
		done[protocol.Empty](agent, "edit_contact", protocol.EditContact{Contact: found[0].Contact, Name: "Zofia Nowak"})
		h.pass(time.Second)
		if found := done[protocol.ContactsOK](agent, "contacts", protocol.FindContacts{Query: "nowak"}).Contacts; len(found) != 1 || found[0].Email != "anna@example.org" {
			t.Errorf("by the new name: %+v", found)
		}
		if row := done[protocol.RowOK](agent, "view", protocol.OfConv{Conv: conv}).Row; row.Name != "Zofia Nowak" {
			t.Errorf("the conversation is with %s", row.Name)
		}
		for _, bad := range []protocol.EditContact{{Contact: found[0].Contact, Email: "nobody"}, {Contact: "ctc_1"}} {
			if f := agent.call("edit_contact", bad); f.Error == nil {
				t.Errorf("%+v is accepted", bad)
			}
		}
	})
}

// An inbox has its own limits for new conversations, and says so to whoever reaches one.
func TestF31AnInboxLimitsNewConversations(t *testing.T) {
	for setting, limits := range map[string]protocol.InboxConfig{
		"address_starts": {AddressStarts: new(int32(2))},
		"inbox_starts":   {InboxStarts: new(int32(2))},
		"visitor_starts": {VisitorStarts: new(int32(4))},
	} {
		t.Run(setting, func(t *testing.T) {
			nodetest.Bubble(t, func(t *testing.T) {
				r := newRig(t)
				limits.ID, limits.Name, limits.Style, limits.Queue, limits.Anonymous = inbox, "Shop", "messaging", id.Format(id.Queue, gatewaytest.Queue), true
				version := must[protocol.ConfigOK](t, r.call(r.as(service.Administrator), "config", protocol.Empty{})).Version
				must[protocol.VersionOK](t, r.call(r.as(service.Administrator), "put_inbox",
					protocol.PutInbox{InboxConfig: limits, Expect: version}))
				for n := range 3 {
					who := visitor(byte(n + 1))
					if setting == "visitor_starts" {
						who = visitor(1)
					}
					req := r.request("POST", "/api/v1/start", who, []byte(`{"text":"Hello"}`))
					req.Header.Set("Idempotency-Key", r.key())
					if req.RemoteAddr = "203.0.113.7:1234"; setting == "inbox_starts" {
						req.RemoteAddr = fmt.Sprintf("203.0.113.%d:1234", n+1)
					}
					a := r.do(req)
					if refused := a.code() == protocol.RateLimited && strings.Contains(string(a.body), "Too many conversations"); refused != (n == 2) {
						t.Errorf("start %d: %d %s", n, a.status, a.body)
					}
					if setting == "visitor_starts" && n < 2 {
						must[protocol.Empty](t, r.call(who, "end", protocol.OfConv{Conv: must[protocol.StartOK](t, a).Conv}))
						synctest.Wait() // the customer's record learns of the end after the answer
					}
				}
			})
		})
	}
}
