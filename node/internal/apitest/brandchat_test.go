package apitest_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

func TestAChatShowsOnlyTheConversationsOfItsBrand(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		own, other := id.Format(id.Inbox, demo.OpenInbox), id.Format(id.Inbox, id.ID{1: 1, 15: 77})
		admin := "Bearer " + h.token(3)
		config := must[protocol.ConfigOK](t, h.rest("config", protocol.Empty{}, "", admin))
		lamps := protocol.InboxConfig{ID: other, Name: "Lamps", Style: "messaging", Queue: config.Inboxes[0].Queue}
		must[protocol.VersionOK](t, h.rest("put_inbox", lamps, "", admin))
		must[protocol.VersionOK](t, h.rest("put_identity_key", protocol.PutIdentityKey{Inbox: own, Secret: siteSecret}, "", admin))
		user := protocol.PutContact{Inbox: own, SiteID: "u-7", Email: "kim@web.example"}
		kim := must[protocol.PutContactOK](t, h.rest("put_contact", user, "", admin)).Contact
		key := protocol.CreateAPIKey{Name: "CRM", Role: "supervisor"}
		program := "Bearer " + must[protocol.CreateAPIKeyOK](t, h.rest("create_api_key", key, "", admin)).Token
		answered := func(inbox, text string) string {
			form := protocol.Ticket{Contact: kim, Inbox: inbox, Subject: text, Text: "She has called."}
			conv := must[protocol.StartOK](t, h.rest("ticket", form, "", admin)).Conv
			must[protocol.SendOK](t, h.rest("send", protocol.Send{Conv: conv, Text: text}, "", program))
			h.pass(time.Second)
			return conv
		}
		earlier := answered(own, "The first sofa")
		hidden := answered(other, "The first lamp")

		chat, hello := h.hello(protocol.Hello{
			Inbox: own, Secret: gatewaytest.Secret(201), Identity: identity(t, own, user.SiteID, 1),
			Resume: []protocol.Cursor{{Conv: hidden}},
		})
		answered(own, "The second sofa")
		answered(other, "The second lamp")
		frames, _ := chat.received()
		raw, err := json.Marshal(append(frames, hello))
		h.ok(err)
		got := string(raw)
		if !strings.Contains(got, earlier) || !strings.Contains(got, "The second sofa") || strings.Contains(got, " lamp") {
			t.Errorf("the chat got %s", got)
		}
	})
}
