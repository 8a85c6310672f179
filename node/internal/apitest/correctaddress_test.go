package apitest_test

import (
	"net/http"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

// A customer corrects the address of her ticket. The address may be somebody else's, and gives her nothing of theirs.
func TestCorrectedAddressGivesNoHistory(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		type object = map[string]any
		admin := "Bearer " + h.token(3)
		inbox := must[protocol.ConfigOK](t, h.rest("config", object{}, "", admin)).Inboxes[0].ID
		customer := func(n byte) string { return "Visitor " + inbox + ":" + gatewaytest.Secret(n) }
		ticket := func(who, email string) string {
			body := object{"email": email, "subject": "Tent", "text": "Hello"}
			return must[protocol.StartOK](t, h.rest("ticket", body, "", who)).Conv
		}
		others := []string{ticket(customer(1), "ben@example.org"), ticket(admin, "ben@example.org")}
		own := ticket(customer(2), "ben@example.ogr")

		must[protocol.Empty](t, h.rest("give_email", object{"email": "ben@example.org"}, "", customer(2)))
		h.pass(time.Second)
		view := must[protocol.RowOK](t, h.rest("view", object{"conv": own}, "", admin))
		if view.Row.Email != "ben@example.org" {
			t.Errorf("the ticket is answered to %q", view.Row.Email)
		}
		for _, conv := range others {
			if a := h.rest("history", object{"conv": conv}, "", customer(2)); a.status == http.StatusOK {
				t.Errorf("she reads another customer's ticket: %s", a.body)
			}
		}
		key, err := id.Parse(id.Inbox, inbox)
		h.ok(err)
		if _, hello := h.visitor(key, 2); len(hello.Conversations) != 1 || hello.Conversations[0].Conv != own {
			t.Errorf("her page gets %+v", hello.Conversations)
		}
	})
}
