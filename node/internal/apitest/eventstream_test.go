package apitest_test

import (
	"net/http"
	"testing"
	"time"

	"parley/gateway/protocol"
)

func TestAClosingGatewayAnswersAWaitingReaderOfEvents(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		h.pass(time.Second) // the feeds begin
		key := protocol.CreateAPIKey{Name: "Reader", Role: "supervisor", Permissions: []string{"event.read"}}
		token := done[protocol.CreateAPIKeyOK](h.agent(3), "create_api_key", key).Token
		answered, began := make(chan answer), time.Now()
		go func() {
			body := protocol.ReadEvents{Types: []string{"conversation.started"}, WaitMs: 30_000}
			answered <- h.rest("events", body, "", "Bearer "+token)
		}()
		select {
		case a := <-answered:
			h.t.Errorf("the reader has not waited: %s", a.body)
			h.node.App.Close()
		case <-time.After(2 * time.Second):
			h.node.App.Close()
			if a := <-answered; a.status != http.StatusOK || time.Since(began) > 3*time.Second {
				h.t.Errorf("after %v: %s", time.Since(began), a.body)
			}
		}
	})
}
