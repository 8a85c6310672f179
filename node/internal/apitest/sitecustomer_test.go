package apitest_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

// contactEvents returns the type, the customer and the field into of the events about customers since a time.
func contactEvents(t *testing.T, h *testCentre, auth string, since time.Time, types ...string) (lines []string) {
	t.Helper()
	h.pass(time.Second)
	page := must[struct {
		Events []struct {
			Type string
			Data protocol.ContactData
		}
	}](t, h.rest("events", protocol.ReadEvents{Since: since.UnixMilli(), Types: types}, "", auth))
	for _, e := range page.Events {
		lines = append(lines, strings.TrimSpace(e.Type+" "+e.Data.Contact+" "+e.Data.Into))
	}
	return lines
}

// What a program stores under a user id is what the agents see when that user signs in.
func TestAProgramStoresACustomerByUserID(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		inbox, admin := id.Format(id.Inbox, demo.OpenInbox), "Bearer "+h.token(3)
		key := "Bearer " + must[protocol.CreateAPIKeyOK](t, h.rest("create_api_key", protocol.CreateAPIKey{Name: "CRM", Role: "supervisor"}, "", admin)).Token
		must[protocol.VersionOK](t, h.rest("put_identity_key", protocol.PutIdentityKey{Inbox: inbox, Secret: siteSecret}, "", admin))
		must[protocol.VersionOK](t, h.rest("put_attribute", json.RawMessage(`{"key":"seats","name":"Seats","subject":"contact","type":"number"}`), "", admin))
		user := protocol.OfSiteID{Inbox: inbox, SiteID: "u-1842"}
		put := func(b protocol.PutContact) answer {
			b.Inbox, b.SiteID = user.Inbox, user.SiteID
			return h.rest("put_contact", b, "", key)
		}
		h.pass(time.Second) // the feeds begin
		if a := put(protocol.PutContact{Name: "Mia", Attributes: protocol.Values{"seats": "many"}}); a.code() != protocol.Invalid {
			t.Errorf("a text for a number: %s", a.body)
		}
		if a := h.rest("find_contact", user, "", key); a.code() != protocol.NotFound {
			t.Errorf("a refused request has created the customer: %s", a.body)
		}

		mia := must[protocol.PutContactOK](t, put(protocol.PutContact{Name: "Mia", Email: "Mia@example.org"})).Contact
		h.pass(time.Second)
		since := time.Now()
		for range 2 {
			if again := must[protocol.PutContactOK](t, put(protocol.PutContact{Attributes: protocol.Values{"seats": 3}})).Contact; again != mia {
				t.Errorf("%s is a second record beside %s", again, mia)
			}
		}
		if got := contactEvents(t, h, key, since); !slices.Equal(got, []string{"contact.updated " + mia}) {
			t.Errorf("the changes are %q", got)
		}
		c := must[protocol.CardOK](t, h.rest("find_contact", user, "", key)).Contact
		if c.ID != mia || c.SiteID != user.SiteID || c.Name != "Mia" || c.Email != "mia@example.org" || c.EmailProven || c.Attributes["seats"] != 3.0 {
			t.Errorf("the card is %+v", c)
		}

		visitor, _ := h.hello(protocol.Hello{Inbox: inbox, Secret: gatewaytest.Secret(200)})
		conv := done[protocol.StartOK](visitor, "start", protocol.Start{Text: "Hello"}).Conv
		anonymous := must[protocol.RowOK](t, h.rest("view", protocol.OfConv{Conv: conv}, "", key)).Row.Contact
		h.hello(protocol.Hello{Inbox: inbox, Secret: gatewaytest.Secret(210), Former: gatewaytest.Secret(200), Identity: identity(t, inbox, user.SiteID, 1)})
		h.pass(time.Second)
		if card := must[protocol.CardOK](t, h.rest("find_contact", user, "", key)); card.Contact.ID != mia || len(card.Conversations) != 1 {
			t.Errorf("after signing in, the card is %+v", card)
		}
		if c := must[protocol.CardOK](t, h.rest("card", protocol.OfContact{Contact: anonymous}, "", key)).Contact; c.MergedInto != mia {
			t.Errorf("the visitor's card is %+v", c)
		}

		_, conv = h.talk()
		other := must[protocol.RowOK](t, h.rest("view", protocol.OfConv{Conv: conv}, "", key)).Row.Contact
		must[protocol.Empty](t, h.rest("merge_contacts", protocol.MergeContacts{Contact: mia, With: other}, "", key))
		must[protocol.PutContactOK](t, put(protocol.PutContact{Name: "Mia Berg"})) // the merged record learns the name, which is no second merge
		h.pass(time.Second)
		must[protocol.Empty](t, h.rest("separate_contacts", protocol.SeparateContacts{Contact: mia, From: other}, "", key))
		want := []string{"contact.merged " + anonymous + " " + mia, "contact.merged " + other + " " + mia, "contact.separated " + other}
		if got := contactEvents(t, h, key, since, "contact.merged", "contact.separated"); !slices.Equal(got, want) {
			t.Errorf("the merges are %q, want %q", got, want)
		}
	})
}

// A key for some queues has the users of the inboxes of these queues, until a user has conversations only elsewhere.
func TestAKeyHasTheUsersOfItsInboxes(t *testing.T) {
	withHRAt(t, 0, func(h *hrCentre) {
		own, foreign := id.Format(id.Inbox, gatewaytest.Inbox), id.Format(id.Inbox, hrInbox)
		staff := must[protocol.PutContactOK](t, h.ask(h.admin, "put_contact", protocol.PutContact{Inbox: foreign, SiteID: "7", Name: "Cy"})).Contact
		for _, siteID := range []string{"7", "unknown"} {
			h.expect(protocol.NotFound, h.apiKey, "find_contact", protocol.OfSiteID{Inbox: foreign, SiteID: siteID})
			h.expect(protocol.Forbidden, h.apiKey, "put_contact", protocol.PutContact{Inbox: foreign, SiteID: siteID, Name: "Changed"})
		}
		h.expect(protocol.NotFound, h.apiKey, "card", protocol.OfContact{Contact: staff})

		user := protocol.PutContact{Inbox: own, SiteID: "7", Email: "mia@example.org"}
		mia := must[protocol.PutContactOK](t, h.ask(h.apiKey, "put_contact", user)).Contact
		h.expect(protocol.NotFound, h.agent, "card", protocol.OfContact{Contact: mia})
		h.expect(protocol.Forbidden, h.agent, "put_contact", user)
		conv := h.ticket(h.apiKey, protocol.Ticket{Contact: mia, Inbox: own, Subject: "Order 4711"})
		user.Name = "Mia"
		h.expect("", h.apiKey, "put_contact", user)
		if card := must[protocol.CardOK](t, h.ask(h.apiKey, "find_contact", protocol.OfSiteID{Inbox: own, SiteID: "7"})); card.Contact.Name != "Mia" || len(card.Conversations) != 1 {
			t.Errorf("the card is %+v", card)
		}

		h.expect("", h.admin, "transfer", protocol.Transfer{Conv: conv, Queue: id.Format(id.Queue, hrQueue), Anyway: true})
		h.expect(protocol.NotFound, h.apiKey, "find_contact", protocol.OfSiteID{Inbox: own, SiteID: "7"})
		h.expect(protocol.Forbidden, h.apiKey, "put_contact", user)
	})
}

func TestAKeyErasesOnlyTheUsersOfItsInboxes(t *testing.T) {
	withHRAt(t, 0, func(h *hrCentre) {
		_, key := h.program(t, protocol.CreateAPIKey{Name: "CRM", Role: "supervisor", Queues: []string{id.Format(id.Queue, gatewaytest.Queue)}})
		own, foreign := id.Format(id.Inbox, gatewaytest.Inbox), id.Format(id.Inbox, hrInbox)
		staff := must[protocol.PutContactOK](t, h.ask(h.admin, "put_contact", protocol.PutContact{Inbox: foreign, SiteID: "7", Name: "Cy"})).Contact
		mia := must[protocol.PutContactOK](t, h.ask(key, "put_contact", protocol.PutContact{Inbox: own, SiteID: "7", Name: "Mia"})).Contact
		h.expect(protocol.NotFound, key, "erase", protocol.Erase{Contact: staff})
		h.expect(protocol.Forbidden, h.apiKey, "erase", protocol.Erase{Contact: mia})
		h.expect("", key, "erase", protocol.Erase{Contact: mia})
		h.expect(protocol.NotFound, h.admin, "find_contact", protocol.OfSiteID{Inbox: own, SiteID: "7"})
	})
}

func TestPutContactNeedsClusterVersion5(t *testing.T) {
	withHR(t, func(h *hrCentre) {
		h.expect("cluster_version", h.admin, "put_contact", protocol.PutContact{Inbox: id.Format(id.Inbox, hrInbox), SiteID: "7"})
	})
}
