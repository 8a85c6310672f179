package whatsapp_test

import (
	"cmp"
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/gateway/rest"
	"parley/integration/messaging"
	"parley/integration/whatsapp"
	meta "parley/integration/whatsapp/whatsapptest"
	"parley/node/app"
	"parley/node/nodetest"
)

const fileBytes = 1000

var (
	inbox = id.Format(id.Inbox, gatewaytest.Inbox)
	mia   = meta.Customer{Phone: "4915155501", UserID: "DE.1001", Name: "Mia"}
)

// rig is a node with a gateway, a WhatsApp channel and Meta's side of it, in a bubble.
type rig struct {
	*nodetest.Rig
	t       *testing.T
	meta    *meta.Server
	sender  atomic.Pointer[whatsapp.Channel]
	webhook http.Handler
	admin   string // token of an API key

	down, paused atomic.Bool // Meta, and the centre
}

func inRig(t *testing.T, play func(r *rig)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		r := &rig{t: t, meta: meta.New(t)}
		r.Rig = nodetest.Start(t, nodetest.Options{
			Node: gatewaytest.Options{Lists: true}, Outside: r,
			Handlers: func(s *app.Senders) []actors.Handler {
				s.WhatsApp.FileBytes, s.WhatsApp.Paused = fileBytes, r.paused.Load
				s.Replies.Kinds["whatsapp"] = r
				r.sender.Store(s.WhatsApp)
				return nodetest.Deliver(s)
			},
			App: func(o *app.Options) { o.Limits.Commands = 10_000 },
		})
		r.webhook = r.Senders.WhatsApp.Webhook(r.App.Channels)
		r.admin = r.AdminKey("Script")
		done[any](r, "put_channel", settings(protocol.PutWhatsApp{
			AccountID: meta.AccountID, PhoneNumberID: meta.PhoneNumberID, AccessToken: meta.AccessToken, AppSecret: meta.AppSecret, GraphURL: new("http://graph.test/" + meta.Version),
		}))
		play(r)
	})
}

func settings(w protocol.PutWhatsApp) protocol.PutChannel {
	return protocol.PutChannel{Inbox: inbox, Kind: "whatsapp", WhatsApp: &w}
}

// restart lets replies be sent by a node that remembers nothing.
func (r *rig) restart() {
	o := r.Senders.WhatsApp.Options
	o.Registerer = nil
	r.sender.Store(whatsapp.New(o))
}

func (r *rig) Send(ctx context.Context, reply *messaging.Reply) error {
	return r.sender.Load().Send(ctx, reply)
}

func (r *rig) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	if r.down.Load() {
		meta.Error(http.StatusServiceUnavailable, 131016, "Service unavailable")(w, req)
		return
	}
	r.meta.ServeHTTP(w, req)
}

func (r *rig) request(req *http.Request) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	r.webhook.ServeHTTP(w, req)
	return w
}

// post sends a signed webhook, and checks the status of the answer.
func (r *rig) post(want int, values ...meta.Object) {
	r.t.Helper()
	if w := r.request(meta.Webhook(meta.CallbackURL, meta.AppSecret, meta.Body(values...))); w.Code != want {
		r.t.Errorf("the webhook got %d %s, want %d", w.Code, w.Body, want)
	}
}

// begin returns a conversation in which the customer has written.
func (r *rig) begin(c meta.Customer) string {
	r.t.Helper()
	r.post(http.StatusOK, c.Text("wamid.hello", "Hello"))
	return r.only().Conv
}

func (r *rig) rows() []protocol.Row {
	r.t.Helper()
	time.Sleep(20 * time.Second) // for the index
	return done[struct{ Rows []protocol.Row }](r, "list", map[string]any{}).Rows
}

// only returns the one conversation of the centre.
func (r *rig) only() protocol.Row {
	r.t.Helper()
	rows := r.rows()
	if len(rows) != 1 {
		r.t.Fatalf("there are %d conversations", len(rows))
	}
	return done[protocol.RowOK](r, "find", protocol.Find{Number: rows[0].Number}).Row
}

func (r *rig) serve(req *http.Request) *httptest.ResponseRecorder {
	req.Header.Set("Authorization", "Bearer "+r.admin)
	return r.Serve(req)
}

func (r *rig) call(cmd string, body any) *httptest.ResponseRecorder {
	return r.Post("Bearer "+r.admin, cmd, body)
}

func done[T any](r *rig, cmd string, body any) T {
	r.t.Helper()
	return nodetest.Decode[T](r.t, r.call(cmd, body))
}

// refused checks the code of a command's error, and a part of its text.
func (r *rig) refused(cmd string, body any, code, part string) {
	r.t.Helper()
	var p rest.Problem
	if w := r.call(cmd, body); json.Unmarshal(w.Body.Bytes(), &p) != nil || p.Code != code || !strings.Contains(w.Body.String(), part) {
		r.t.Errorf("%s: got %d %s, want %s with %q", cmd, w.Code, w.Body, code, part)
	}
}

// reply sends a message, and waits for the first attempt to deliver it.
func (r *rig) reply(b protocol.Send) (seq uint64) {
	r.t.Helper()
	defer synctest.Wait()
	return done[protocol.SendOK](r, "send", b).Seq
}

// logged is the body of an event.
type logged struct {
	protocol.DeliveryBody
	protocol.MessageBody
}

func (r *rig) events(conv, ev string) (all []logged) {
	r.t.Helper()
	synctest.Wait()
	for _, e := range done[struct {
		Events []struct {
			Ev   string
			Body json.RawMessage
		}
	}](r, "history", protocol.History{Conv: conv}).Events {
		var body logged
		if e.Ev == ev && json.Unmarshal(e.Body, &body) == nil {
			all = append(all, body)
		}
	}
	return all
}

func (r *rig) expectMessages(conv string, want ...string) []logged {
	r.t.Helper()
	var got []string
	all := r.events(conv, "message")
	for _, m := range all {
		got = append(got, m.Text)
	}
	if !slices.Equal(got, want) {
		r.t.Fatalf("the conversation has %q, want %q", got, want)
	}
	return all
}

// expectState checks the latest state of a reply, and a part of its reason.
func (r *rig) expectState(conv string, seq uint64, want, reason string) {
	r.t.Helper()
	var got logged
	for _, d := range r.events(conv, "delivery") {
		if d.MessageSeq == seq {
			got = d
		}
	}
	if got.Status != want || !strings.Contains(cmp.Or(got.Reason, got.Code), reason) {
		r.t.Errorf("reply %d is %+v, want %s %s", seq, got.DeliveryBody, want, reason)
	}
}

// expectSent checks a part of each message that Meta has accepted.
func (r *rig) expectSent(want ...string) []meta.Sent {
	r.t.Helper()
	synctest.Wait()
	sent := r.meta.Sent()
	if !slices.EqualFunc(sent, want, func(s meta.Sent, part string) bool { return strings.Contains(s.Content, part) }) {
		r.t.Fatalf("Meta has %+v, want %q", sent, want)
	}
	return sent
}

// otherInbox creates an inbox.
func (r *rig) otherInbox() string {
	r.t.Helper()
	queue := id.Format(id.Queue, id.FromBytes(r.Config().Inbox(gatewaytest.Inbox).Queue))
	return done[struct{ ID string }](r, "put_inbox", map[string]any{"name": "Other", "queue": queue, "style": "messaging"}).ID
}
