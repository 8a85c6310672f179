package session_test

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gorilla/websocket"

	"parley/engine/id"
	"parley/gateway/auth"
	"parley/gateway/gatewaytest"
	"parley/gateway/hub"
	"parley/gateway/live"
	"parley/gateway/protocol"
	"parley/gateway/session"
	"parley/internal/randtest"
	"parley/service"
	"parley/service/commands"
	"parley/service/limit"
)

// rig is a session server with the centre of gatewaytest behind it.
type rig struct {
	query    string // of the address that clients dial
	t        *testing.T
	backend  *gatewaytest.Node
	hub      *hub.Hub
	server   *session.Server
	listener *gatewaytest.Listener
	keys     uint64
	http     *http.Server
	dialer   *websocket.Dialer // of a real socket, nil = pipes
}

type option func(*session.Options, *hub.Options)

func newRig(t *testing.T, options ...option) *rig {
	t.Helper()
	r := &rig{t: t, backend: gatewaytest.Start(t, gatewaytest.Options{}), listener: gatewaytest.Listen()}
	log := slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelError}))
	ho := hub.Options{Backend: r.backend, Now: time.Now, Workers: 2, Logger: log}
	so := session.Options{
		Rand: randtest.New(1), Limits: session.DefaultLimits(), Lanes: 2, Logger: log,
		Auth: auth.New(auth.Options{Backend: r.backend, Now: time.Now, Rand: randtest.New(2)}),
		Env:  commands.New(&service.Env{Backend: r.backend, Now: time.Now, TextLimit: 10_000}, commands.Options{}).Env,
	}
	for _, o := range options {
		o(&so, &ho)
	}
	so.Env.CustomerMessages = limit.NewCustomers(so.Limits.Messages, so.Limits.Burst)
	r.hub = hub.New(ho)
	so.Hub, so.Env.Bans = r.hub, r.hub.Bans
	so.Live = live.New(so.Env, nil)
	t.Cleanup(so.Live.Close)
	r.server = session.New(so)
	r.http = &http.Server{Handler: r.server, ErrorLog: slog.NewLogLogger(slog.DiscardHandler, 0)}
	go r.http.Serve(r.listener)
	return r
}

// close closes everything and ends the bubble.
func (r *rig) close() {
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Second)
	defer cancel()
	r.server.Close(ctx)
	r.hub.Close()
	r.http.Close()
	synctest.Wait()
}

// dial connects from an address without sending hello. With an empty origin it is not a browser.
func (r *rig) dial(address, origin string) (*client, *http.Response, error) {
	if r.dialer != nil {
		ws, resp, err := r.dialer.Dial("ws://parley.test/ws", nil)
		return &client{t: r.t, rig: r, ws: ws}, resp, err
	}
	d := websocket.Dialer{
		Subprotocols:   []string{protocol.Subprotocol},
		NetDialContext: func(context.Context, string, string) (net.Conn, error) { return r.listener.Dial(address) },
	}
	h := http.Header{}
	if origin != "" {
		h.Set("Origin", origin)
	}
	ws, resp, err := d.Dial("ws://parley.test/ws"+r.query, h)
	if err != nil {
		return nil, resp, err
	}
	c := &client{t: r.t, rig: r, ws: ws}
	return c, resp, nil
}

func (r *rig) connect() *client {
	r.t.Helper()
	c, _, err := r.dial(gatewaytest.Remote, "")
	if err != nil {
		r.t.Fatalf("dial: %v", err)
	}
	return c
}

// client is the client of one connection.
type client struct {
	t    *testing.T
	rig  *rig
	ws   *websocket.Conn
	out  sync.Mutex // frames that are sent later have their own goroutine
	next uint64
	// events and pushes that arrived, in order
	events []got
	pushes []got
}

// got is any frame.
type got struct {
	Re    uint64          `json:"re"`
	OK    json.RawMessage `json:"ok"`
	Error *protocol.Error `json:"error"`
	Ev    string          `json:"ev"`
	Conv  string          `json:"conv"`
	Seq   uint64          `json:"seq"`
	At    int64           `json:"at"`
	Body  json.RawMessage `json:"body"`
	raw   []byte
}

func (c *client) read() (got, error) {
	_ = c.ws.SetReadDeadline(time.Now().Add(time.Minute))
	_, data, err := c.ws.ReadMessage()
	if err != nil {
		return got{}, err
	}
	var g got
	if err := json.Unmarshal(data, &g); err != nil {
		c.t.Fatalf("frame %s: %v", data, err)
	}
	g.raw = data
	return g, nil
}

// until reads until it finds a frame. Events and pushes before it are kept.
func (c *client) until(want func(got) bool) got {
	c.t.Helper()
	for {
		g, err := c.read()
		if err != nil {
			c.t.Fatalf("read: %v", err)
		}
		switch {
		case g.Seq > 0:
			c.events = append(c.events, g)
		case g.Ev != "":
			c.pushes = append(c.pushes, g)
		}
		if want(g) {
			return g
		}
	}
}

func (c *client) send(frame string) {
	c.t.Helper()
	c.out.Lock()
	defer c.out.Unlock()
	if err := c.ws.WriteMessage(websocket.TextMessage, []byte(frame)); err != nil {
		c.t.Fatalf("write: %v", err)
	}
}

// key makes a client's key.
func (r *rig) key() string {
	r.keys++
	var b [10]byte
	for i := range 8 {
		b[9-i] = byte(r.keys >> (8 * i))
	}
	return protocol.FormatKey(id.V7(time.Now(), b))
}

// call sends a command and returns its answer.
func (c *client) call(cmd string, body any) got {
	c.t.Helper()
	return c.callKey(cmd, c.rig.key(), body)
}

func (c *client) callKey(cmd, key string, body any) got {
	c.t.Helper()
	c.next++
	re := c.next
	raw, err := json.Marshal(body)
	if err != nil {
		c.t.Fatal(err)
	}
	c.send(fmt.Sprintf(`{"id":%d,"cmd":%q,"key":%q,"body":%s}`, re, cmd, key, raw))
	return c.until(func(g got) bool { return g.Re == re && g.Ev == "" })
}

// must returns the answer of a command that has to succeed.
func must[T any](c *client, cmd string, body any) T {
	c.t.Helper()
	g := c.call(cmd, body)
	if g.Error != nil {
		c.t.Fatalf("%s: %v", cmd, g.Error)
	}
	var ok T
	if err := json.Unmarshal(g.OK, &ok); err != nil {
		c.t.Fatal(err)
	}
	return ok
}

var inbox = id.Format(id.Inbox, gatewaytest.Inbox)

// customer connects a customer.
func (r *rig) customer(n byte, resume ...protocol.Cursor) (*client, protocol.HelloOK) {
	r.t.Helper()
	c := r.connect()
	return c, must[protocol.HelloOK](c, "hello", protocol.Hello{Role: "customer", Inbox: inbox, Secret: gatewaytest.Secret(n), Resume: resume})
}

// token creates a token for an agent that is valid for a day.
func (r *rig) token(agent id.ID) string { return r.backend.Token(agent, 0, 24*time.Hour) }

// agent connects an agent.
func (r *rig) agent(agent id.ID, resume ...protocol.Cursor) (*client, protocol.HelloOK) {
	r.t.Helper()
	token := r.token(agent)
	c := r.connect()
	return c, must[protocol.HelloOK](c, "hello", protocol.Hello{Role: "agent", Token: token, Resume: resume})
}

// start starts a conversation.
func (c *client) start(text string) (protocol.StartOK, id.ID) {
	c.t.Helper()
	ok := must[protocol.StartOK](c, "start", protocol.Start{Text: text})
	cid, err := id.Parse(id.Conversation, ok.Conv)
	if err != nil {
		c.t.Fatal(err)
	}
	return ok, cid
}

func seqs(events []got, conv string) (out []uint64) {
	for _, e := range events {
		if e.Conv == conv {
			out = append(out, e.Seq)
		}
	}
	return out
}

// gapless fails the test unless the numbers are from, from+1, and so on up to to.
func gapless(t *testing.T, got []uint64, from, to uint64) {
	t.Helper()
	if uint64(len(got)) != to-from+1 {
		t.Fatalf("%d events, want %d to %d: %v", len(got), from, to, got)
	}
	for i, n := range got {
		if n != from+uint64(i) {
			t.Fatalf("event %d has number %d: %v", i, n, got)
		}
	}
}
