package apitest_test

import (
	"encoding/json"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

// comesBack connects as the customer of a secret and returns the answer.
func (h *testCentre) comesBack(inbox id.ID, secret byte) frame {
	h.t.Helper()
	l, _, err := h.dial("")
	h.ok(err)
	return l.call("hello", protocol.Hello{Role: "customer", Inbox: id.Format(id.Inbox, inbox), Secret: gatewaytest.Secret(secret)})
}

// A ban closes the conversation and ends the connection of the customer at once, on every gateway. Whoever comes back is told why.
func TestABanActsAtOnce(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		agent, boss := h.agent(0), h.agent(2)
		customer, conv := h.talk()
		secret := byte(len(h.clients)) // the customer is the newest one
		done[protocol.Empty](agent, "pick", protocol.OfConv{Conv: conv})
		contact := done[protocol.RowOK](agent, "view", protocol.OfConv{Conv: conv}).Row.Contact
		until := time.Now().Add(time.Hour).UnixMilli()
		began := time.Now()
		ban := done[protocol.BanOK](agent, "ban", protocol.PutBan{Contact: contact, Until: until, Reason: "spam", Device: true}).Ban
		bye := customer.until(func(f frame) bool { return f.Ev == "bye" })
		if took := time.Since(began); took > time.Second || string(bye.Body) == "" {
			t.Errorf("%s after %s", bye.Body, took)
		}
		for _, inbox := range []id.ID{demo.OpenInbox, demo.ShopInbox} {
			if f := h.comesBack(inbox, secret); codeOf(f) != protocol.Banned || f.Error.Details["until"] != float64(until) {
				t.Errorf("hello is answered with %+v", f.Error)
			}
		}
		visitor := "Visitor " + id.Format(id.Inbox, demo.OpenInbox) + ":" + gatewaytest.Secret(secret)
		if a := h.rest("start", protocol.Start{Text: "Me again"}, "", visitor); a.code() != protocol.Banned {
			t.Errorf("over REST: %d %s", a.status, a.body)
		}
		if row := done[protocol.RowOK](agent, "view", protocol.OfConv{Conv: conv}).Row; row.Status != "closed" || row.CloseReason != "banned" {
			t.Errorf("the conversation is %s, %s", row.Status, row.CloseReason)
		}
		list := done[protocol.BansOK](boss, "bans", protocol.Page{})
		if len(list.Bans) != 1 || list.Bans[0].Ban != ban || list.Bans[0].By.ID == "" || !list.Bans[0].Device {
			t.Errorf("the list is %+v", list)
		}
		done[protocol.Empty](boss, "unban", protocol.Unban{Ban: ban})
		h.pass(time.Second)
		if f := h.comesBack(demo.OpenInbox, secret); f.Error != nil {
			t.Errorf("after the end of the ban: %+v", f.Error)
		}
	})
}

// The browser of a customer who has signed in is known, also if they have begun no conversation since.
func TestABanIncludesTheBrowserThatHasSignedIn(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		inbox := id.Format(id.Inbox, demo.OpenInbox)
		must[protocol.VersionOK](t, h.rest("put_identity_key", protocol.PutIdentityKey{Inbox: inbox, Secret: siteSecret}, "", "Bearer "+h.token(3)))
		visitor, _ := h.hello(protocol.Hello{Inbox: inbox, Secret: gatewaytest.Secret(200)})
		conv := done[protocol.StartOK](visitor, "start", protocol.Start{Text: "Where is my order?"}).Conv
		if _, f := h.hello(protocol.Hello{Inbox: inbox, Secret: gatewaytest.Secret(201), Former: gatewaytest.Secret(200), Identity: identity(t, inbox, "u-1842", 1)}); f.Error != nil {
			t.Fatal(f.Error)
		}
		agent := h.agent(0)
		done[protocol.Empty](agent, "pick", protocol.OfConv{Conv: conv})
		done[protocol.BanOK](agent, "ban", protocol.PutBan{Contact: agent.row(conv).Contact, Reason: "spam", Device: true})
		h.pass(time.Second)
		if f := h.comesBack(demo.ShopInbox, 201); codeOf(f) != protocol.Banned {
			t.Errorf("in another inbox: %q", codeOf(f))
		}
	})
}

// A start that is refused does not count.
func TestABrowserBeginsOnlySoManyConversations(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		customer := h.customer()
		begun := 0
		for range 11 {
			f := customer.call("start", protocol.Start{Text: "Hello"})
			if codeOf(f) == protocol.RateLimited {
				break
			}
			begun++
			if begun == 1 {
				for range 3 {
					h.pass(4 * time.Second)
					if f := customer.call("start", protocol.Start{Text: "Hello"}); codeOf(f) != "conversation_open" {
						t.Errorf("a second one beside it: %q", codeOf(f))
					}
				}
			}
			customer.call("end", protocol.OfConv{Conv: conversationOf(h, f)})
			h.pass(4 * time.Second) // the limit of an address allows one in three seconds
		}
		if begun != 10 {
			t.Errorf("%d conversations", begun)
		}
		h.pass(3 * time.Minute)
		if f := customer.call("start", protocol.Start{Text: "Hello"}); f.Error != nil {
			t.Errorf("later: %v", f.Error)
		}
	})
}

func conversationOf(h *testCentre, f frame) string {
	var ok protocol.StartOK
	h.ok(json.Unmarshal(f.OK, &ok))
	return ok.Conv
}
