package gateway_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/gateway"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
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

// many is a backend with a list of 10,000 conversations, each of another customer, the newest first.
type many struct{ gateway.Backend }

func (many) Shards() uint16 { return id.DefaultShards }

func (many) Query(_ context.Context, list actors.Query) []event.Message {
	q := list.For(nil).(*listing.Query)
	from := 0
	if q.After != nil {
		from = int(q.After.Rank) + 1
	}
	p := &listing.Page{Total: 10_000, Version: listing.FieldsVersion, Shards: make([]uint32, id.DefaultShards-1)}
	for n := from; n < min(from+int(q.Limit), 10_000); n++ {
		c := id.ID{14: byte(n >> 8), 15: byte(n), 0: 1}.Bytes()
		p.Rows = append(p.Rows, &listing.Row{View: &conv.View{Id: c, Contact: c, Name: fmt.Sprintf("Customer %05d", n)}, Rank: int64(n)})
	}
	p.More = from+len(p.Rows) < 10_000
	return []event.Message{p}
}

func TestTheOldestOf10000CustomersIsFound(t *testing.T) {
	bubble(t, func(t *testing.T) {
		n := gatewaytest.Start(t, gatewaytest.Options{})
		r := newRigOn(t, many{n})
		r.backend = n
		find := func(query string) (names []string, requests int) {
			q := protocol.FindContacts{Query: query}
			for requests = 1; ; requests++ {
				time.Sleep(time.Second)
				page := must[protocol.ContactsOK](t, r.call(r.as(service.Agent), "contacts", q))
				for _, c := range page.Contacts {
					names = append(names, c.Name)
				}
				if q.After = page.Next; q.After == "" {
					return names, requests
				}
			}
		}
		if names, requests := find("customer 09999"); !slices.Equal(names, []string{"Customer 09999"}) || requests > 6 {
			t.Errorf("%d requests find %v", requests, names)
		}
		if names, _ := find("customer 0123"); len(names) != 10 {
			t.Errorf("found %v", names)
		}
	})
}

// An inbox has its own limits for new conversations, and says so to whoever reaches one.
func TestF31AnInboxLimitsNewConversations(t *testing.T) {
	for setting, limits := range map[string]protocol.InboxConfig{"address_starts": {AddressStarts: ptr(2)}, "inbox_starts": {InboxStarts: ptr(2)}, "visitor_starts": {VisitorStarts: ptr(4)}} {
		t.Run(setting, func(t *testing.T) {
			bubble(t, func(t *testing.T) {
				r := newRig(t)
				limits.ID, limits.Name, limits.Style, limits.Queue, limits.Anonymous = inbox, "Shop", "messaging", id.Format(id.Queue, gatewaytest.Queue), true
				version := must[protocol.ConfigOK](t, r.call(r.as(service.Administrator), "config", protocol.Empty{})).Version
				must[protocol.VersionOK](t, r.call(r.as(service.Administrator), "put_inbox", protocol.PutInbox{InboxConfig: limits, Expected: protocol.Expected{Expect: version}}))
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

func ptr(n int32) *int32 { return &n }
