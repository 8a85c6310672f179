package bot_test

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/gateway/rest/openapitest"
	"parley/node/app"
	"parley/node/nodetest"
)

var inbox = id.Format(id.Inbox, gatewaytest.Inbox)

// rig is a node with a gateway, and an inbox whose bot is the rig itself, in a bubble.
type rig struct {
	*nodetest.Rig
	t   *testing.T
	bot protocol.Credentials

	// Values of the header Authorization.
	admin, ana, robin, customer string

	held sync.Map // by the id.Ref of a conversation: a channel for which its effects wait

	mu       sync.Mutex
	requests []request
	endpoint http.Handler // nil: it answers with 200
}

// request is what the bot has got.
type request struct {
	ID, Type string
	Data     struct {
		Text, Why string
		Seq       uint64
		Row       protocol.Row
		Customer  protocol.PanelCustomer
		Value     string
		Offered   *bool `json:"value_offered"`
	}
	at time.Time
}

func inRig(t *testing.T, play func(r *rig)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		r := &rig{t: t, customer: "Visitor " + inbox + ":" + gatewaytest.Secret(1)}
		r.Rig = nodetest.Start(t, nodetest.Options{
			Node: gatewaytest.Options{Lists: true}, Outside: r, Handlers: r.handlers,
			App: func(o *app.Options) { o.PublicURL = "https://chat.test" },
		})
		r.admin, r.ana = "Bearer "+r.Token(gatewaytest.Adam, 0, time.Hour), "Bearer "+r.Token(gatewaytest.Ana, 0, time.Hour)
		r.bot = done[protocol.Credentials](r, r.admin, "put_bot", protocol.Bot{Name: "Robin", URL: "http://bot.test/"})
		r.robin = "Bearer " + r.bot.Token
		shop := r.inbox()
		shop.Bot = &r.bot.ID
		done[any](r, r.admin, "put_inbox", shop)
		play(r)
	})
}

// handlers execute only the effects on bots, which hold can delay. A reply in a channel would reach the bot's endpoint.
func (r *rig) handlers(s *app.Senders) []actors.Handler {
	all := s.Handlers()
	bots := slices.IndexFunc(all, func(h actors.Handler) bool { return h.Kind == id.Bot })
	return append(gatewaytest.DiscardMail(), r.holdable(all[bots]))
}

func (r *rig) holdable(h actors.Handler) actors.Handler {
	do := h.Do
	h.Do = func(ctx context.Context, source id.Ref, seq uint64, e entity.Send) (event.Message, error) {
		if released, ok := r.held.Load(source); ok {
			<-released.(chan struct{})
		}
		return do(ctx, source, seq, e)
	}
	return h
}

// hold delays the effects of a conversation on its bot.
func (r *rig) hold(c string) (release func()) {
	released := make(chan struct{})
	r.held.Store(refOf(c), released)
	return func() { close(released) }
}

func (r *rig) inbox() protocol.InboxConfig {
	all := done[protocol.ConfigOK](r, r.admin, "config", nil).Inboxes
	return all[slices.IndexFunc(all, func(i protocol.InboxConfig) bool { return i.ID == inbox })]
}

func (r *rig) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	got := request{at: time.Now()}
	body, _ := io.ReadAll(req.Body)
	if err := json.Unmarshal(body, &got); err != nil {
		r.t.Errorf("%v: %s", err, body)
	}
	if err := openapitest.Webhook(body); err != nil && got.Type != "" { // a request to a model has no type
		r.t.Error(err)
	}
	r.mu.Lock()
	r.requests = append(r.requests, got)
	endpoint := r.endpoint
	r.mu.Unlock()
	if req.Body = io.NopCloser(bytes.NewReader(body)); endpoint != nil {
		endpoint.ServeHTTP(w, req)
	}
}

func (r *rig) serves(endpoint http.HandlerFunc) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.endpoint = endpoint
}

// RoundTrip lets a bot reach the gateway.
func (r *rig) RoundTrip(req *http.Request) (*http.Response, error) {
	return r.Serve(req).Result(), nil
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

// expect checks the requests of the next 100 ms, each as its text or its type.
func (r *rig) expect(want ...string) []request {
	r.t.Helper()
	got, lines := r.after(100*time.Millisecond), []string(nil)
	for _, q := range got {
		if lines = append(lines, q.Type); q.Data.Text != "" {
			lines[len(lines)-1] = q.Data.Text
		}
	}
	if !slices.Equal(lines, want) {
		r.t.Fatalf("the bot got %q, want %q", lines, want)
	}
	return got
}

func done[T any](r *rig, who, cmd string, body any) T {
	r.t.Helper()
	return nodetest.Done[T](r.Rig, who, cmd, body)
}

func (r *rig) refused(who, cmd string, body any, code string) {
	r.t.Helper()
	if w := r.Post(who, cmd, body); !bytes.Contains(w.Body.Bytes(), []byte(`"code":"`+code+`"`)) {
		r.t.Errorf("%s %+v: %d %s, want %s", cmd, body, w.Code, w.Body, code)
	}
}

// begin starts a conversation of the n-th customer, who is r.customer from then on.
func (r *rig) begin(n byte) string {
	r.customer = "Visitor " + inbox + ":" + gatewaytest.Secret(n)
	return done[protocol.StartOK](r, r.customer, "start", protocol.Start{Text: "Hello"}).Conv
}

func (r *rig) row(conv string) protocol.Row {
	return done[protocol.RowOK](r, r.admin, "view", protocol.OfConv{Conv: conv}).Row
}

func (r *rig) history(who, conv string) string {
	return string(done[json.RawMessage](r, who, "history", protocol.History{Conv: conv}))
}
