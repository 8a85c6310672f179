package apitest_test

import (
	"strings"
	"testing"

	"parley/gateway/protocol"
	"parley/node/nodetest"
	"parley/service"
)

// The form names each field that is missing. If the chat ends while the form is open, its text begins a ticket that refers to the chat (F35).
func TestTheFormOfATicket(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		chat := must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Hello?"}))
		a := r.call(visitor(1), "ticket", protocol.Ticket{})
		if want := `"missing":["email","subject","text"]`; a.code() != "email_required" || !strings.Contains(string(a.body), want) {
			t.Errorf("%s, want %s", a.body, want)
		}
		must[protocol.Empty](t, r.call(visitor(1), "end", protocol.OfConv{Conv: chat.Conv}))
		if a := r.call(visitor(1), "ticket", protocol.Ticket{Conv: chat.Conv, Email: "cy@example.org"}); a.code() != "conversation_ended" {
			t.Errorf("a form without a text: %s", a.body)
		}
		key := r.key()
		send := func() answer { // again if the answer was lost
			req := r.request("POST", "/api/v1/ticket", visitor(1), []byte(`{"conv":"`+chat.Conv+`","email":"cy@example.org","text":"Please write."}`))
			req.Header.Set("Idempotency-Key", key)
			return r.do(req)
		}
		next := must[protocol.StartOK](t, send())
		if again := must[protocol.StartOK](t, send()); again != next {
			t.Errorf("%+v, and repeated %+v", next, again)
		}
		row := must[protocol.RowOK](t, r.call(r.as(service.Agent), "view", protocol.OfConv{Conv: next.Conv})).Row
		if next.Conv == chat.Conv || row.Previous != chat.Conv || row.Kind != "ticket" {
			t.Errorf("%+v follows %+v", row, chat)
		}
	})
}
