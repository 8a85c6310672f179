package apitest_test

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/app"
	"parley/node/nodetest"
	"parley/service"
)

// rig is the centre of gatewaytest, reached over REST.
type rig struct {
	*nodetest.Rig
	t    testing.TB
	keys byte
}

func newRig(t testing.TB, change ...func(*app.Options)) *rig {
	t.Helper()
	return newRigWith(t, nodetest.Options{App: func(o *app.Options) {
		for _, c := range change {
			c(o)
		}
	}})
}

func newRigWith(t testing.TB, o nodetest.Options) *rig {
	t.Helper()
	return &rig{t: t, Rig: nodetest.Start(t, o)}
}

// another returns a rig with a second gateway of the same centre.
func (r *rig) another() *rig {
	second := *r.Rig
	second.App = r.NewApp(r.Node)
	return &rig{t: r.t, Rig: &second}
}

func (r *rig) key() string {
	r.keys++
	return protocol.FormatKey(id.V7(time.Now(), [10]byte{9: r.keys}))
}

// token signs an agent in.
func (r *rig) token(agent id.ID) string { return r.Node.Token(agent, 0, 24*time.Hour) }

var inbox = id.Format(id.Inbox, gatewaytest.Inbox)

func visitor(n byte) string { return "Visitor " + inbox + ":" + gatewaytest.Secret(n) }

// as returns the Authorization header of a role.
func (r *rig) as(role service.Role) string {
	switch role {
	case service.Customer:
		return visitor(1)
	case service.Agent:
		return "Bearer " + r.token(gatewaytest.Ana)
	case service.Supervisor:
		return "Bearer " + r.token(gatewaytest.Sofia)
	case service.Administrator:
		return "Bearer " + r.token(gatewaytest.Adam)
	}
	return ""
}

// answer is a response.
type answer struct {
	status int
	header http.Header
	body   []byte
}

func (a answer) code() string {
	var p struct{ Code string }
	_ = json.Unmarshal(a.body, &p)
	return p.Code
}

func (r *rig) do(req *http.Request) answer {
	w := r.Serve(req)
	return answer{w.Code, w.Header(), w.Body.Bytes()}
}

func (r *rig) request(method, path, authorization string, body []byte) *http.Request {
	req := httptest.NewRequest(method, "http://parley.test"+path, bytes.NewReader(body))
	if authorization != "" {
		req.Header.Set("Authorization", authorization)
	}
	return req
}

// call sends a command over REST.
func (r *rig) call(authorization, cmd string, body any) answer {
	r.t.Helper()
	return r.callKey(authorization, r.key(), cmd, body)
}

func (r *rig) callKey(authorization, key, cmd string, body any) answer {
	r.t.Helper()
	raw, ok := body.([]byte)
	if !ok {
		var err error
		if raw, err = json.Marshal(body); err != nil {
			r.t.Fatal(err)
		}
	}
	req := r.request(http.MethodPost, "/api/v1/"+cmd, authorization, raw)
	if key != "" {
		req.Header.Set("Idempotency-Key", key)
	}
	return r.do(req)
}

func must[T any](t *testing.T, a answer) T {
	t.Helper()
	var v T
	if a.status != http.StatusOK {
		t.Fatalf("%d %s", a.status, a.body)
	}
	if err := json.Unmarshal(a.body, &v); err != nil {
		t.Fatal(err)
	}
	return v
}

// withLists runs a test in a bubble on a node with the index of conversations.
func withLists(t *testing.T, f func(r *rig)) {
	t.Helper()
	nodetest.Bubble(t, func(t *testing.T) { f(newRigWithLists(t)) })
}

func newRigWithLists(t *testing.T) *rig {
	t.Helper()
	return newRigWith(t, nodetest.Options{Node: gatewaytest.Options{Lists: true}})
}

func (r *rig) configure(c *cfg.Command) {
	r.Node.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, c)
}

func convRef(c id.ID) id.Ref { return id.Ref{Kind: id.Conversation, ID: c} }
