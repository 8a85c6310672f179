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

// The key of the reader may have been revoked, and an answer without events would say that nothing has happened.
func TestANodeThatIsCutOffRefusesAWaitingReaderOfEvents(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		h.pass(time.Second) // the feeds begin
		key := protocol.CreateAPIKey{Name: "Reader", Role: "supervisor", Permissions: []string{"event.read"}}
		token := done[protocol.CreateAPIKeyOK](h.agent(3), "create_api_key", key).Token
		time.AfterFunc(2*time.Second, func() { h.cutOff.Store(true) })
		began := time.Now()
		body := protocol.ReadEvents{Types: []string{"conversation.started"}, WaitMs: 30_000}
		a := h.rest("events", body, "", "Bearer "+token)
		if took := time.Since(began); a.code() != protocol.Busy || took < 2*time.Second || took > 4*time.Second {
			h.t.Errorf("after %v: %s", took, a.body)
		}
	})
}
