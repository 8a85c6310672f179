package apitest_test

import (
	"net/http"
	"testing"
	"time"

	"parley/gateway"
	"parley/gateway/protocol"
	"parley/internal/randtest"
)

func TestAClosingGatewayAnswersAWaitingReaderOfEvents(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		h.pass(time.Second) // the feeds begin
		key := protocol.CreateAPIKey{Name: "Reader", Role: "supervisor", Permissions: []string{"event.read"}}
		token := done[protocol.CreateAPIKeyOK](h.agent(3), "create_api_key", key).Token
		g := gateway.New(gateway.Options{Backend: h.node, UI: http.NotFoundHandler(), Now: time.Now, Rand: randtest.New(6), NextChange: h.node.Feed.NextChange})
		answered, began := make(chan answer), time.Now()
		go func() {
			body := protocol.ReadEvents{Types: []string{"conversation.started"}, WaitMs: 30_000}
			answered <- (&testCentre{t: h.t, gateway: g}).rest("events", body, "", "Bearer "+token)
		}()
		select {
		case a := <-answered:
			h.t.Errorf("the reader has not waited: %s", a.body)
			g.Close(h.t.Context())
		case <-time.After(2 * time.Second):
			g.Close(h.t.Context())
			if a := <-answered; a.status != http.StatusOK || time.Since(began) > 3*time.Second {
				h.t.Errorf("after %v: %s", time.Since(began), a.body)
			}
		}
	})
}
