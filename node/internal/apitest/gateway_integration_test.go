package apitest_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gorilla/websocket"

	"parley/cluster/journal"
	"parley/demo"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/gateway/rest/openapitest"
	"parley/gateway/webpush"
	"parley/node/app"
	"parley/node/nodetest"
)

// testCentre is a complete node with the demo's centre in a bubble: the real rules on a log in memory, and a gateway.
type testCentre struct {
	t            *testing.T
	node         *nodetest.Rig
	server       *http.Server
	listener     *gatewaytest.Listener
	pushServices *pushServices
	outside      http.ServeMux // gets the requests to integrations
	lists        bool          // whether the node has the index of conversations
	full         atomic.Bool   // whether the disk is full
	cutOff       atomic.Bool   // whether the lease on the configuration has lapsed
	keys         uint64
	clients      []*wsClient
	ends         []func() // end the conversations that talk started

	mu struct {
		sync.Mutex
		entries []string // entries of the log in the order in which they were applied
	}
}

func inCentre(t *testing.T, f func(h *testCentre)) {
	t.Helper()
	inCentreWith(t, false, f)
}

// inCentreWith is inCentre with the option to have the index of conversations.
func inCentreWith(t *testing.T, lists bool, f func(h *testCentre)) {
	t.Helper()
	nodetest.Bubble(t, func(t *testing.T) {
		h := &testCentre{t: t, lists: lists, pushServices: &pushServices{}, listener: gatewaytest.Listen()}
		h.start()
		defer h.stop()
		f(h)
	})
}

func (h *testCentre) start() {
	h.t.Helper()
	node := nodetest.DemoOptions()
	node.Watch, node.Lists, node.Handlers = h.watch, h.lists, gatewaytest.DiscardMail()
	node.Journal = func(o *journal.Options) {
		o.ReserveBytes = 1 << 20
		o.FreeBytes = func() (int64, error) {
			if h.full.Load() {
				return o.ReserveBytes / 2, nil
			}
			return 1 << 40, nil
		}
	}
	h.node = nodetest.Start(h.t, nodetest.Options{Node: node, Outside: &h.outside, App: func(o *app.Options) {
		o.Mail = slowMail
		o.ConfigConfirmed = func(context.Context) bool { return !h.cutOff.Load() }
		o.Push = app.Push{
			Subscribed: o.Backend.(*gatewaytest.Node).Subscribed,
			Services:   webpush.ParseServices("*.push.test"),
			Client:     &http.Client{Transport: h.pushServices},
		}
	}})
	h.server = &http.Server{Handler: h.node.App.Gateway}
	go h.server.Serve(h.listener)
}

func (h *testCentre) stop() {
	for _, l := range h.clients {
		_ = l.ws.Close()
	}
	h.node.App.Close()
	_ = h.server.Close()
}

// pass lets time pass.
func (h *testCentre) pass(d time.Duration) { synctest.Sleep(d) }

func (h *testCentre) ok(err error) {
	h.t.Helper()
	if err != nil {
		h.t.Fatal(err)
	}
}

// watch records the entries of the log.
func (h *testCentre) watch(w journal.Watcher) journal.Watcher {
	applied := w.Applied
	w.Applied = func(shard uint16, e journal.Entry) {
		h.mu.Lock()
		h.mu.entries = append(h.mu.entries, fmt.Sprintf("%s, %d events, %d rows", e.Batch.Entity, len(e.Batch.Events), len(e.Batch.Rows)))
		h.mu.Unlock()
		applied(shard, e)
	}
	return w
}

// entries returns the recorded entries.
func (h *testCentre) entries() []string {
	synctest.Wait()
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.mu.entries[:len(h.mu.entries):len(h.mu.entries)]
}

// wsClient is one WebSocket connection with all received frames.
type wsClient struct {
	h    *testCentre
	ws   *websocket.Conn
	next uint64
	mu   struct {
		sync.Mutex
		got    []frame
		closed int // close code, 0 while it is open
	}
}

// frame is any frame of the server.
type frame struct {
	Re    uint64          `json:"re"`
	OK    json.RawMessage `json:"ok"`
	Error *protocol.Error `json:"error"`
	Ev    string          `json:"ev"`
	Conv  string          `json:"conv"`
	Seq   uint64          `json:"seq"`
	By    *protocol.Who   `json:"by"`
	Body  json.RawMessage `json:"body"`
	Set   json.RawMessage `json:"set"`
}

// offer returns the agent's offer of a conversation in this frame, if the frame is the agent's own state; otherwise it is
// empty.
func (f frame) offer(conv string) string {
	var me protocol.Me
	if f.Ev != "me" || json.Unmarshal(f.Body, &me) != nil {
		return ""
	}
	for _, o := range me.Offers {
		if o.Conv == conv {
			return o.Offer
		}
	}
	return ""
}

// dial opens a connection without sending hello. With an empty origin it is not a browser. If the server refuses, it returns
// the response and an error.
func (h *testCentre) dial(origin string) (*wsClient, *http.Response, error) {
	d := websocket.Dialer{Subprotocols: []string{protocol.Subprotocol}, NetDialContext: func(context.Context, string, string) (net.Conn, error) {
		return h.listener.Dial(gatewaytest.Remote)
	}}
	header := http.Header{}
	if origin != "" {
		header.Set("Origin", origin)
	}
	ws, resp, err := d.Dial("ws://parley.test/ws", header)
	if err != nil {
		return nil, resp, err
	}
	l := &wsClient{h: h, ws: ws}
	h.clients = append(h.clients, l)
	go l.read()
	return l, resp, nil
}

func (l *wsClient) read() {
	for {
		_, data, err := l.ws.ReadMessage()
		l.mu.Lock()
		if err != nil {
			var closed *websocket.CloseError
			l.mu.closed = -1
			if errors.As(err, &closed) {
				l.mu.closed = closed.Code
			}
			l.mu.Unlock()
			_ = l.ws.Close()
			return
		}
		var f frame
		_ = json.Unmarshal(data, &f)
		l.mu.got = append(l.mu.got, f)
		l.mu.Unlock()
		if f.Seq > 0 {
			err = openapitest.Schema("Event", data)
		} else if f.Ev != "" {
			err = openapitest.Schema("Push", data)
		}
		if err != nil {
			l.h.t.Error(err)
		}
	}
}

// received returns all frames received so far, and the close code.
func (l *wsClient) received() ([]frame, int) {
	synctest.Wait()
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.mu.got[:len(l.mu.got):len(l.mu.got)], l.mu.closed
}

// until waits for a frame, for up to a minute of the bubble's time.
func (l *wsClient) until(want func(frame) bool) frame {
	l.h.t.Helper()
	for range 600 {
		got, _ := l.received()
		for _, f := range got {
			if want(f) {
				return f
			}
		}
		time.Sleep(100 * time.Millisecond)
	}
	got, closed := l.received()
	l.h.t.Fatalf("it never came; closed with %d after %+v", closed, got)
	return frame{}
}

func (l *wsClient) write(text string) { _ = l.ws.WriteMessage(websocket.TextMessage, []byte(text)) }

func (l *wsClient) call(cmd string, body any) frame { return l.callKey(l.h.key(), cmd, body) }

func (l *wsClient) callKey(key, cmd string, body any) frame {
	l.h.t.Helper()
	raw, err := json.Marshal(body)
	l.h.ok(err)
	l.next++
	re := l.next
	l.write(fmt.Sprintf(`{"id":%d,"cmd":%q,"key":%q,"body":%s}`, re, cmd, key, raw))
	f := l.until(func(f frame) bool { return f.Re == re && f.Ev == "" })
	if f.Error == nil {
		if err := openapitest.Command(cmd, raw, f.OK); err != nil {
			l.h.t.Error(err)
		}
	}
	return f
}

// done returns the answer of a command that must succeed.
func done[T any](l *wsClient, cmd string, body any) (ok T) {
	l.h.t.Helper()
	f := l.call(cmd, body)
	if f.Error != nil {
		l.h.t.Fatalf("%s: %v", cmd, f.Error)
	}
	l.h.ok(json.Unmarshal(f.OK, &ok))
	return ok
}

func (h *testCentre) key() string {
	h.keys++
	return protocol.FormatKey(id.V7(time.Now(), [10]byte{8: byte(h.keys >> 8), 9: byte(h.keys)}))
}

// customer connects a new customer of the inbox that allows anonymous customers.
func (h *testCentre) customer() *wsClient {
	h.t.Helper()
	l, _, err := h.dial("")
	h.ok(err)
	done[protocol.HelloOK](l, "hello", protocol.Hello{Role: "customer", Inbox: id.Format(id.Inbox, demo.OpenInbox), Secret: gatewaytest.Secret(byte(len(h.clients)))})
	return l
}

// talk connects a new customer who has started a conversation.
func (h *testCentre) talk() (*wsClient, string) {
	h.t.Helper()
	l := h.customer()
	conv := done[protocol.StartOK](l, "start", protocol.Start{Text: "Hello"}).Conv
	h.ends = append(h.ends, func() { l.call("end", protocol.OfConv{Conv: conv}) })
	return l, conv
}

// endTalks ends all conversations that talk started.
func (h *testCentre) endTalks() {
	for _, end := range h.ends {
		end()
	}
	h.ends = nil
}

// link creates a one-time link for a person of the demo.
func (h *testCentre) link(person int) string {
	h.t.Helper()
	link, err := h.node.App.IssueLink(h.t.Context(), demo.People[person].ID, time.Hour, false)
	h.ok(err)
	return link
}

// token signs a person of the demo in.
func (h *testCentre) token(person int) string {
	h.t.Helper()
	return must[protocol.TokenOK](h.t, h.rest("redeem", protocol.Redeem{Link: h.link(person)}, "", "")).Token
}

// agent connects a person of the demo.
func (h *testCentre) agent(person int) *wsClient {
	h.t.Helper()
	return h.page(h.token(person))
}

// page connects an agent who is already signed in.
func (h *testCentre) page(token string) *wsClient {
	h.t.Helper()
	l, _, err := h.dial("")
	h.ok(err)
	done[protocol.HelloOK](l, "hello", protocol.Hello{Role: "agent", Token: token})
	return l
}

// getPage requests a path that is no part of the API.
func (h *testCentre) getPage(path string) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	h.node.App.Gateway.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "http://parley.test"+path, nil))
	return w
}

// rest sends a request over HTTP with this origin. A body of type []byte is sent unchanged.
func (h *testCentre) rest(cmd string, body any, origin, authorization string) answer {
	h.t.Helper()
	raw, plain := body.([]byte)
	if !plain {
		var err error
		raw, err = json.Marshal(body)
		h.ok(err)
	}
	req := httptest.NewRequest(http.MethodPost, "http://parley.test/api/v1/"+cmd, bytes.NewReader(raw))
	req.Header.Set("Idempotency-Key", h.key())
	if origin != "" {
		req.Header.Set("Origin", origin)
	}
	if authorization != "" {
		req.Header.Set("Authorization", authorization)
	}
	w := openapitest.Serve(h.t, h.node.App.Gateway, req)
	return answer{w.Code, w.Header(), w.Body.Bytes()}
}
