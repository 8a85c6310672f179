package messaging_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/gateway/rest"
	"parley/gateway/rest/openapitest"
	"parley/node/app"
	"parley/node/nodetest"
)

var inbox, queue = id.Format(id.Inbox, gatewaytest.Inbox), id.Format(id.Queue, gatewaytest.Queue)

// rig is a node with a gateway, an API channel and its connector, in a bubble.
type rig struct {
	*nodetest.Rig
	t       *testing.T
	admin   string // token of an API key
	channel protocol.Credentials

	mu       sync.Mutex
	requests []request
	answer   func(w http.ResponseWriter, r *http.Request, got *protocol.ChannelReply) // nil: 200
}

// request is what the connector has got.
type request struct {
	Type   string
	Data   protocol.ChannelReply
	header http.Header
	body   []byte
}

func inRig(t *testing.T, limits protocol.Capabilities, play func(r *rig)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		r := &rig{t: t}
		r.Rig = nodetest.Start(t, nodetest.Options{
			Node: gatewaytest.Options{Lists: true}, Outside: r, Handlers: nodetest.Deliver,
			App: func(o *app.Options) { o.Limits.Commands, o.Limits.FileBytes = 10_000, 200<<10 },
		})
		r.admin = r.AdminKey("Script")
		r.channel = done[protocol.Credentials](r, "put_channel", protocol.PutChannel{Inbox: inbox, Kind: "api", Name: "Pigeon", URL: "http://connector.test/", Capabilities: &limits})
		play(r)
	})
}

func (r *rig) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	got := request{header: req.Header}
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
		answer(w, req, &got.Data)
	}
}

func (r *rig) answers(f func(w http.ResponseWriter, r *http.Request, got *protocol.ChannelReply)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.answer = f
}

func (r *rig) fails(status int, body string) {
	r.answers(func(w http.ResponseWriter, _ *http.Request, _ *protocol.ChannelReply) {
		w.WriteHeader(status)
		_, _ = io.WriteString(w, body)
	})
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

// expect checks the texts that the connector gets in a time.
func (r *rig) expect(d time.Duration, want ...string) []request {
	r.t.Helper()
	got := r.after(d)
	var texts []string
	for _, q := range got {
		texts = append(texts, q.Data.Text)
	}
	if !slices.Equal(texts, want) {
		r.t.Fatalf("the connector got %q, want %q", texts, want)
	}
	return got
}

func (r *rig) serve(token string, req *http.Request) *httptest.ResponseRecorder {
	req.Header.Set("Authorization", "Bearer "+token)
	return r.Serve(req)
}

func (r *rig) call(token, cmd string, body any) *httptest.ResponseRecorder {
	return r.Post("Bearer "+token, cmd, body)
}

func (r *rig) get(token, path string) *httptest.ResponseRecorder {
	return r.serve(token, httptest.NewRequestWithContext(r.t.Context(), http.MethodGet, path, nil))
}

func must[T any](r *rig, w *httptest.ResponseRecorder) (ok T) {
	r.t.Helper()
	if w.Code != http.StatusOK || json.Unmarshal(w.Body.Bytes(), &ok) != nil {
		r.t.Errorf("%d %s", w.Code, w.Body)
	}
	return ok
}

// done runs a command as an administrator.
func done[T any](r *rig, cmd string, body any) T {
	r.t.Helper()
	return must[T](r, r.call(r.admin, cmd, body))
}

// refused checks the code of an error, and returns the error.
func (r *rig) refused(w *httptest.ResponseRecorder, code string) (p rest.Problem) {
	r.t.Helper()
	if json.Unmarshal(w.Body.Bytes(), &p) != nil || p.Code != code {
		r.t.Errorf("got %d %s, want %s", w.Code, w.Body, code)
	}
	return p
}

// message returns a message of the customer 42 whose id is its text.
func message(text string) protocol.Receive {
	return protocol.Receive{Inbox: inbox, ID: text, From: protocol.ExternalSender{ID: "42", Name: "Mia"}, Text: text}
}

func (r *rig) receive(m protocol.Receive) (conv string) {
	r.t.Helper()
	return must[protocol.ReceiveOK](r, r.call(r.channel.Token, "receive", m)).Conv
}

func (r *rig) report(reply, status string) {
	r.t.Helper()
	must[protocol.Empty](r, r.call(r.channel.Token, "report_delivery", protocol.ReportDelivery{ID: reply, Status: status}))
}

func (r *rig) reply(conv, text string) (seq uint64) {
	r.t.Helper()
	return done[protocol.SendOK](r, "send", protocol.Send{Conv: conv, Text: text}).Seq
}

// close resolves a conversation, and waits until it is closed.
func (r *rig) close(conv string) {
	r.t.Helper()
	done[any](r, "put_inbox", map[string]any{"id": inbox, "name": "Shop", "queue": queue, "style": "live", "close_messaging_ms": 60_000})
	done[any](r, "resolve", protocol.OfConv{Conv: conv})
	time.Sleep(2 * time.Minute)
	if status := r.row(conv).Status; status != "closed" {
		r.t.Fatalf("the conversation is %s", status)
	}
}

func (r *rig) row(conv string) protocol.Row {
	r.t.Helper()
	c, _ := id.Parse(id.Conversation, conv)
	return done[protocol.RowOK](r, "find", protocol.Find{Number: r.Conversation(c).Number}).Row
}

// logged is an event of a conversation.
type logged struct {
	Ev   string
	Body struct {
		protocol.DeliveryBody
		protocol.MessageBody
	}
}

func (r *rig) events(conv, ev string) []logged {
	r.t.Helper()
	all := done[struct{ Events []logged }](r, "history", protocol.History{Conv: conv}).Events
	return slices.DeleteFunc(all, func(e logged) bool { return e.Ev != ev })
}

// expectMessages checks the texts in a conversation.
func (r *rig) expectMessages(conv string, want ...string) {
	r.t.Helper()
	var got []string
	for _, e := range r.events(conv, "message") {
		got = append(got, e.Body.Text)
	}
	if !slices.Equal(got, want) {
		r.t.Errorf("the conversation has %q, want %q", got, want)
	}
}

// expectStates checks the states that a reply has had. A failure is written with its reason, or else with its code.
func (r *rig) expectStates(conv string, seq uint64, want ...string) {
	r.t.Helper()
	synctest.Wait()
	var got []string
	for _, e := range r.events(conv, "delivery") {
		if b := e.Body; b.MessageSeq == seq {
			got = append(got, strings.TrimSpace(b.Status+" "+cmp.Or(b.Reason, b.Code)))
		}
	}
	if !slices.Equal(got, want) {
		r.t.Errorf("reply %d was %q, want %q", seq, got, want)
	}
}

// stored returns the view and the events of an entity as text.
func (r *rig) stored(ref id.Ref) string {
	r.t.Helper()
	view, err := r.View(r.t.Context(), ref)
	events, err2 := r.History(r.t.Context(), actors.History{Target: ref, Limit: 1000})
	if err := cmp.Or(err, err2); err != nil {
		r.t.Fatal(err)
	}
	text := fmt.Sprint(view)
	for _, e := range events {
		text += fmt.Sprint(e.Body)
	}
	return text
}
