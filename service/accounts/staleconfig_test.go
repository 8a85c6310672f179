package accounts_test

import (
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
	"parley/service/accounts"
	"parley/service/backend"
)

// staleNode is a node whose copy of the configuration is behind.
type staleNode struct {
	backend.Backend
	stale atomic.Pointer[centre.Config] // nil when it has caught up
}

func (n *staleNode) Config() *centre.Config {
	if c := n.stale.Load(); c != nil {
		return c
	}
	return n.Backend.Config()
}

// startStaleNode returns a node that keeps the present configuration for a time.
func startStaleNode(r *Centre, lag time.Duration) *App {
	n := &staleNode{Backend: r.Node}
	n.stale.Store(r.Node.Config())
	timer := time.AfterFunc(lag, func() {
		n.stale.Store(nil)
		// Any change wakes those who wait for the configuration.
		r.As(service.Administrator).Call("put_label", map[string]any{"name": "Late"})
	})
	r.T.Cleanup(func() { timer.Stop() })
	return r.NewApp(n)
}

func newAgent(r *Centre) string {
	fields := map[string]any{"name": "Di", "login": "di", "role": "agent"}
	return Do[protocol.VersionOK](r.As(service.Administrator), "put_agent", fields).ID
}

func TestANodeThatIsBehindAcceptsNewCredentials(t *testing.T) {
	credentials := map[string]func(*Centre, *App) *protocol.Error{
		"session": func(r *Centre, at *App) *protocol.Error {
			agent, err := id.Parse(id.Agent, newAgent(r))
			r.NoError(err)
			return r.SignIn(agent).At(at).Call("config", protocol.Empty{}).Error
		},
		"link": func(r *Centre, at *App) *protocol.Error {
			issued := Do[protocol.LinkOK](r.As(service.Administrator), "issue_link", protocol.IssueLink{Agent: newAgent(r)})
			_, err := at.Auth.Redeem(r.T.Context(), gatewaytest.Remote, issued.Link)
			return err
		},
		"API key": func(r *Centre, at *App) *protocol.Error {
			_, program := r.Program(protocol.CreateAPIKey{Name: "Order desk", Role: "agent"})
			return program.At(at).Call("config", protocol.Empty{}).Error
		},
	}
	for name, use := range credentials {
		t.Run(name+", after a second", func(t *testing.T) {
			Run(t, func(t *testing.T, r *Centre) {
				err := use(r, startStaleNode(r, time.Second))
				if err != nil {
					t.Errorf("refused: %v", err)
				}
			})
		})
		t.Run(name+", or asks for a retry", func(t *testing.T) {
			Run(t, func(t *testing.T, r *Centre) {
				err := use(r, startStaleNode(r, time.Hour))
				if err == nil || err.RetryAfterMS == 0 {
					t.Errorf("got %v, want a refusal with a time for the retry", err)
				}
			})
		})
	}
}

func TestANodeThatIsBehindAcceptsAReactivatedAgent(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		agent, err := id.Parse(id.Agent, newAgent(r))
		r.NoError(err)
		setDeactivated := func(deactivated bool) {
			r.Node.Put(&centre.Agent{
				Id: agent.Bytes(), Name: "Di", Login: "di", Role: centre.Role_AGENT, Deactivated: deactivated,
			})
		}
		setDeactivated(true)
		at := startStaleNode(r, time.Second)
		setDeactivated(false)

		refusal := r.SignIn(agent).At(at).Call("config", protocol.Empty{}).Error
		if refusal != nil {
			t.Errorf("refused: %v", refusal)
		}
	})
}

func TestANodeThatIsBehindTellsASCIMClientWhenToRetry(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		at := startStaleNode(r, time.Hour)
		token := r.AdminKey("Directory")
		req := httptest.NewRequestWithContext(t.Context(), http.MethodGet, accounts.SCIMPath+"/Users", nil)
		req.Header.Set("Authorization", "Bearer "+token)
		w := httptest.NewRecorder()

		at.Gateway.ServeHTTP(w, req)
		if w.Code < http.StatusInternalServerError || w.Header().Get("Retry-After") == "" {
			t.Errorf("got %d with %v, want a server error with Retry-After", w.Code, w.Header())
		}
	})
}
