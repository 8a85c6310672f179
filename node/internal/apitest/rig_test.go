package apitest_test

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/gateway/rest/openapitest"
	"parley/internal/cpushare"
	"parley/internal/randtest"
	"parley/service"
)

// rig is a gateway in this process with the centre of gatewaytest behind it.
type rig struct {
	t        testing.TB
	backend  *gatewaytest.Node
	gateway  *gateway.Gateway
	registry *prometheus.Registry
	keys     byte
}

// bubble runs a test in virtual time, in parallel with others, so that a busy machine causes no timeouts.
func bubble(t *testing.T, f func(t *testing.T)) {
	t.Helper()
	t.Parallel()
	synctest.Test(t, f)
}

func newRig(t testing.TB, change ...func(*gateway.Options)) *rig {
	t.Helper()
	n := gatewaytest.Start(t, gatewaytest.Options{})
	r := newRigOn(t, n, change...)
	r.backend = n
	return r
}

// newRigOn returns a gateway with another backend.
func newRigOn(t testing.TB, b gateway.Backend, change ...func(*gateway.Options)) *rig {
	t.Helper()
	r := &rig{t: t, registry: prometheus.NewRegistry()}
	o := gateway.Options{
		Backend: b, Now: time.Now, Rand: randtest.New(3), Registerer: r.registry, Version: "test",
		Queries: cpushare.New(cpushare.Options{Cores: 1, PerCaller: 4, Now: time.Now}),
		UI:      http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "page") }),
	}
	for _, c := range change {
		c(&o)
	}
	r.gateway = gateway.New(o)
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		r.gateway.Close(ctx)
	})
	return r
}

func (r *rig) key() string {
	r.keys++
	return protocol.FormatKey(id.V7(time.Now(), [10]byte{9: r.keys}))
}

// token signs an agent in.
func (r *rig) token(agent id.ID) string { return r.backend.Token(agent, 0, 24*time.Hour) }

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
	w := openapitest.Serve(r.t, r.gateway, req)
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
	bubble(t, func(t *testing.T) { f(newRigWithLists(t)) })
}

func newRigWithLists(t *testing.T) *rig {
	t.Helper()
	n := gatewaytest.Start(t, gatewaytest.Options{Lists: true})
	r := newRigOn(t, n)
	r.backend = n
	return r
}

func (r *rig) configure(c *cfg.Command) {
	r.backend.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, c)
}

func convRef(c id.ID) id.Ref { return id.Ref{Kind: id.Conversation, ID: c} }
