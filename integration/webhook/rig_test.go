package webhook_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/engine/id"
	"parley/gateway"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/gateway/rest/openapitest"
	"parley/integration/webhook"
	"parley/internal/outgoing/outgoingtest"
	"parley/internal/randtest"
)

// rig is a node with a gateway and a receiver of webhooks, in a bubble.
type rig struct {
	*gatewaytest.Node
	t       *testing.T
	gateway *gateway.Gateway
	admin   string

	mu       sync.Mutex
	requests []request
	answer   func(w http.ResponseWriter, r *http.Request, got *request) // nil: 200
}

// request is what the receiver has got.
type request struct {
	ID, Type, Timestamp string
	Data                struct {
		Conv, Text, Contact, Presence string
		Seq                           uint64
		MessageSeq                    uint64 `json:"message_seq"`
		Note                          bool
		Row                           *protocol.Row
		Card                          *protocol.Contact
	}
	at     time.Time
	path   string
	header http.Header
	body   []byte
}

func inRig(t *testing.T, o webhook.Options, play func(r *rig)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		r := &rig{t: t}
		o.Client, o.Now = outgoingtest.Client(t, r), time.Now
		s := webhook.New(o)
		r.Node = gatewaytest.Start(t, gatewaytest.Options{Handlers: []actors.Handler{s.Handler(), s.ResendHandler()}, Lists: true})
		s.Backend = r.Node
		r.gateway = gateway.New(gateway.Options{Backend: r.Node, UI: http.NotFoundHandler(), Now: time.Now, Rand: randtest.New(5), Outgoing: o.Client, Hooks: s})
		defer r.gateway.Close(t.Context())
		r.admin = "Bearer " + r.Token(gatewaytest.Adam, 0, 30*24*time.Hour)
		r.admin = "Bearer " + done[protocol.CreateAPIKeyOK](r, "create_api_key", protocol.CreateAPIKey{Name: "Set-up", Role: "administrator"}).Token
		play(r)
	})
}

func (r *rig) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	got := request{at: time.Now(), path: req.URL.Path, header: req.Header}
	got.body, _ = io.ReadAll(req.Body)
	if err := json.Unmarshal(got.body, &got); err != nil {
		r.t.Errorf("%v: %s", err, got.body)
	}
	if err := openapitest.Webhook(got.body); err != nil {
		r.t.Error(err)
	}
	r.mu.Lock()
	r.requests = append(r.requests, got)
	answer := r.answer
	r.mu.Unlock()
	if answer != nil {
		answer(w, req, &got)
	}
}

func (r *rig) answers(f func(w http.ResponseWriter, r *http.Request, got *request)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.answer = f
}

func (r *rig) fails(status int) {
	r.answers(func(w http.ResponseWriter, _ *http.Request, _ *request) { w.WriteHeader(status) })
}

// after lets time pass, and returns the requests since the last call.
func (r *rig) after(d time.Duration) []request {
	time.Sleep(d)
	synctest.Wait()
	r.mu.Lock()
	defer r.mu.Unlock()
	got := r.requests
	r.requests = nil
	return got
}

// expect checks the requests of the next second, each as its type or its text.
func (r *rig) expect(want ...string) []request {
	r.t.Helper()
	got := r.after(time.Second)
	if !slices.Equal(summary(got), want) {
		r.t.Fatalf("the receiver got %q, want %q", summary(got), want)
	}
	return got
}

func summary(all []request) (lines []string) {
	for _, q := range all {
		if lines = append(lines, q.Type); q.Data.Text != "" {
			lines[len(lines)-1] = q.Data.Text
		}
	}
	return lines
}

func (r *rig) call(authorization, cmd string, body any) *httptest.ResponseRecorder {
	data, _ := json.Marshal(body)
	req := httptest.NewRequestWithContext(r.t.Context(), http.MethodPost, "/api/v1/"+cmd, bytes.NewReader(data))
	req.Header.Set("Authorization", authorization)
	req.Header.Set("Content-Type", "application/json")
	return openapitest.Serve(r.t, r.gateway, req)
}

// done runs a command as an administrator.
func done[T any](r *rig, cmd string, body any) (ok T) {
	r.t.Helper()
	if w := r.call(r.admin, cmd, body); w.Code != http.StatusOK || json.Unmarshal(w.Body.Bytes(), &ok) != nil {
		r.t.Fatalf("%s: %d %s", cmd, w.Code, w.Body)
	}
	return ok
}

func (r *rig) subscribe(events ...string) protocol.Credentials {
	r.t.Helper()
	return done[protocol.Credentials](r, "put_webhook", protocol.PutWebhook{URL: "http://crm.test/hook", Events: events})
}

func (r *rig) webhook() protocol.Webhook {
	r.t.Helper()
	return done[protocol.WebhooksOK](r, "webhooks", protocol.Empty{}).Webhooks[0]
}

func customer(n int) id.ID { return id.ID{1: 9, 14: byte(n >> 8), 15: byte(n)} }

// begin starts a conversation of the n-th customer.
func (r *rig) begin(n int, text string) (c id.ID, name string) {
	c = r.Begin(customer(n), fmt.Sprint("Customer ", n), text)
	return c, id.Format(id.Conversation, c)
}
