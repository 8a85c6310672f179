package webhook_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/gateway/rest/openapitest"
	"parley/integration/webhook"
	"parley/internal/outgoing/outgoingtest"
	"parley/node/app"
	"parley/node/nodetest"
)

// rig is a node with a gateway and a receiver of webhooks, in a bubble.
type rig struct {
	*nodetest.Rig
	t     *testing.T
	admin string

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
		r.Rig = nodetest.Start(t, nodetest.Options{
			Node: gatewaytest.Options{Lists: true}, Outside: r,
			Handlers: func(s *app.Senders) []actors.Handler {
				s.Hooks = webhook.New(o)
				return nodetest.Deliver(s)
			},
		})
		r.admin = "Bearer " + r.AdminKey("Set-up")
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
	synctest.Sleep(d)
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

// done runs a command as an administrator.
func done[T any](r *rig, cmd string, body any) T {
	r.t.Helper()
	return nodetest.Done[T](r.Rig, r.admin, cmd, body)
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
