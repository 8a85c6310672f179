// Package client implements the public protocol over a WebSocket. The benchmarks, the simulated customers of the demo and the
// tests of the binary use it. A Conn is one connection; a Session reconnects.
package client

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"
	"uuid"

	"github.com/gorilla/websocket"

	"parley/gateway/protocol"
)

// Subprotocol is the version of the protocol that this client implements.
const Subprotocol = "parley.v1"

// Frame is whatever the server sends: an answer (Re), an event (Ev with Seq) or a push (Ev without). By and Set are an
// event's: the person who did it, for agents alone, and the fields that it changed (Views).
type Frame struct {
	Re    uint64          `json:"re"`
	OK    json.RawMessage `json:"ok"`
	Error *Error          `json:"error"`
	Ev    string          `json:"ev"`
	Conv  string          `json:"conv"`
	Seq   uint64          `json:"seq"`
	At    int64           `json:"at"`
	By    *protocol.Who   `json:"by"`
	Body  json.RawMessage `json:"body"`
	Set   json.RawMessage `json:"set"`
}

// request is a protocol.Request whose body is not encoded yet.
type request struct {
	Body any    `json:"body"`
	Cmd  string `json:"cmd"`
	ID   uint64 `json:"id,omitempty"`
	Key  string `json:"key,omitempty"`
}

// Error is the server's refusal.
type Error struct {
	Code         string          `json:"code"`
	Message      string          `json:"message"`
	RetryAfterMS int64           `json:"retry_after_ms"`
	Details      json.RawMessage `json:"details"`
}

// Error returns code and message.
func (e *Error) Error() string { return e.Code + ": " + e.Message }

// ErrClosed is returned once the connection is gone.
var ErrClosed = errors.New("client: connection closed")

// unreachedError is the error of a WebSocket that could not be opened.
type unreachedError struct{ error }

func (e unreachedError) Unwrap() error { return e.error }

// writeBuffers are shared by all connections.
var writeBuffers sync.Pool

// Conn is one signed-in connection. Its methods may be called from several goroutines.
type Conn struct {
	ws     *websocket.Conn
	base   string // URL of the gateway
	events func(Frame)
	sent   func([]byte) // may be nil
	next   atomic.Uint64
	offset atomic.Int64 // server's clock minus ours, ms
	heard  atomic.Int64 // when the last data arrived, pings included, unix ms
	done   chan struct{}
	err    error // set before done is closed

	mu struct {
		sync.Mutex
		waiting map[uint64]chan Frame
	}
	write sync.Mutex
}

// Dial connects to the base URL (http://host:port) and says hello with body; hello's answer is decoded into ok unless nil.
// events gets every event and push from the reader's goroutine and must not block for long.
func Dial(ctx context.Context, base string, hello any, ok any, events func(Frame)) (*Conn, error) {
	c, g, err := dial(ctx, base, "", hello, SessionOptions{Events: events}, handshakeWithin)
	if err != nil || ok == nil {
		return c, err
	}
	if err := json.Unmarshal(g.raw, ok); err != nil {
		c.Close()
		return nil, fmt.Errorf("hello: %w", err)
	}
	return c, nil
}

// How long a gateway may take to accept a connection. The one that bye names has less time, because the session can
// return to the previous one.
const (
	handshakeWithin = 10 * time.Second
	moveWithin      = 1500 * time.Millisecond
)

// dial is Dial with the options Events, Received, Sent and DialContext. within bounds the handshake.
func dial(ctx context.Context, base, query string, hello any, o SessionOptions, within time.Duration) (*Conn, *greeting, error) {
	connect := func(ctx context.Context, _, _ string) (net.Conn, error) { return DialGateway(ctx, base, o.DialContext) }
	d := websocket.Dialer{Subprotocols: []string{Subprotocol}, HandshakeTimeout: within, ReadBufferSize: 4096, WriteBufferPool: &writeBuffers,
		NetDialContext: connect, NetDialTLSContext: connect}
	ws, resp, err := d.DialContext(ctx, "ws"+strings.TrimPrefix(base, "http")+"/ws"+query, http.Header{"Origin": {base}})
	if err != nil {
		if resp != nil {
			return nil, nil, unreachedError{fmt.Errorf("connect to %s: %s: %w", base, resp.Status, err)}
		}
		return nil, nil, unreachedError{fmt.Errorf("connect to %s: %w", base, err)}
	}
	c := &Conn{ws: ws, base: base, events: o.Events, sent: o.Sent, done: make(chan struct{})}
	c.mu.waiting = make(map[uint64]chan Frame)
	c.heard.Store(time.Now().UnixMilli())
	pong := ws.PingHandler()
	ws.SetPingHandler(func(data string) error {
		c.heard.Store(time.Now().UnixMilli())
		return pong(data)
	})
	go c.read(o.Received)
	sent := time.Now()
	var g greeting
	raw, err := c.roundTrip(ctx, nil, "hello", "", hello)
	if err == nil {
		g, err = decodeGreeting(raw)
	}
	if err != nil {
		c.Close()
		return nil, nil, fmt.Errorf("hello: %w", err)
	}
	c.offset.Store(g.now - sent.Add(time.Since(sent)/2).UnixMilli())
	return c, &g, nil
}

// NewSecret makes the secret by which a customer is identified.
func NewSecret() string {
	var b [32]byte
	rand.Read(b[:])
	return base64.RawURLEncoding.EncodeToString(b[:])
}

// Key makes a fresh command key in the server's time.
func (c *Conn) Key() string { return newKey(c.offset.Load()) }

// newKey makes a key, offset being the server's clock minus ours in ms.
func newKey(offset int64) string {
	u := uuid.NewV7()
	ms := time.Now().UnixMilli() + offset
	for i := range 6 {
		u[i] = byte(ms >> (40 - 8*i))
	}
	return u.String()
}

// Do sends a command under a fresh key and decodes its answer into ok unless nil. Errors: *Error, ErrClosed, the context's.
func (c *Conn) Do(ctx context.Context, cmd string, body, ok any) error {
	return c.DoKey(ctx, cmd, c.Key(), body, ok)
}

// DoKey is Do under a given key, which may be repeated; an empty key sends none.
func (c *Conn) DoKey(ctx context.Context, cmd, key string, body, ok any) error {
	if err := c.do(ctx, nil, cmd, key, body, ok); err != nil {
		return fmt.Errorf("%s: %w", cmd, err)
	}
	return nil
}

// do sends a command, and returns context.DeadlineExceeded when late delivers a time. A timer is cheaper than a context with a deadline.
func (c *Conn) do(ctx context.Context, late <-chan time.Time, cmd, key string, body, ok any) error {
	raw, err := c.roundTrip(ctx, late, cmd, key, body)
	if err != nil || ok == nil {
		return err
	}
	return json.Unmarshal(raw, ok)
}

// Tell sends a volatile command, which is not answered.
func (c *Conn) Tell(cmd string, body any) error {
	return c.send(request{Cmd: cmd, Body: body})
}

// ask requests a sign of life; any data counts as one.
func (c *Conn) ask() { _ = c.send(map[string]any{"id": c.next.Add(1), "cmd": "ping"}) }

// Done is closed when the connection has ended; Err returns the reason.
func (c *Conn) Done() <-chan struct{} { return c.done }

// Err returns why the connection ended, nil while it lives.
func (c *Conn) Err() error {
	select {
	case <-c.done:
		return c.err
	default:
		return nil
	}
}

// Close ends the connection at once.
func (c *Conn) Close() error {
	if err := c.ws.Close(); !errors.Is(err, net.ErrClosed) { // the reader closes a connection that was lost
		return err
	}
	return nil
}

func (c *Conn) roundTrip(ctx context.Context, late <-chan time.Time, cmd, key string, body any) (json.RawMessage, error) {
	return c.await(ctx, late, c.begin(cmd, key, body))
}

// call is a request that waits for its answer.
type call struct {
	id     uint64
	answer chan Frame
	err    error // why it was not sent
}

// begin sends a request, for which await or forget must be called.
func (c *Conn) begin(cmd, key string, body any) call {
	sent := call{id: c.next.Add(1), answer: make(chan Frame, 1)}
	c.mu.Lock()
	c.mu.waiting[sent.id] = sent.answer
	c.mu.Unlock()
	sent.err = c.send(request{ID: sent.id, Cmd: cmd, Key: key, Body: body})
	return sent
}

func (c *Conn) forget(sent call) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.mu.waiting, sent.id)
}

func (c *Conn) await(ctx context.Context, late <-chan time.Time, sent call) (json.RawMessage, error) {
	defer c.forget(sent)
	if sent.err != nil {
		return nil, sent.err
	}
	var f Frame
	select {
	case f = <-sent.answer:
	case <-c.done:
		select {
		case f = <-sent.answer: // the answer arrived before the connection ended
		default:
			return nil, fmt.Errorf("%w: %w", ErrClosed, c.err)
		}
	case <-ctx.Done():
		return nil, ctx.Err()
	case <-late:
		return nil, context.DeadlineExceeded
	}
	if f.Error != nil {
		return nil, f.Error
	}
	return f.OK, nil
}

func (c *Conn) send(frame any) error {
	data, err := json.Marshal(frame)
	if err != nil {
		return err
	}
	if c.sent != nil {
		c.sent(data)
	}
	c.write.Lock()
	defer c.write.Unlock()
	c.ws.SetWriteDeadline(time.Now().Add(10 * time.Second))
	if err := c.ws.WriteMessage(websocket.TextMessage, data); err != nil {
		return fmt.Errorf("%w: %w", ErrClosed, err)
	}
	return nil
}

func (c *Conn) read(received func(Frame, int)) {
	defer close(c.done)
	defer c.ws.Close()
	for {
		var data []byte
		_, message, err := c.ws.NextReader()
		if err == nil {
			data, err = readAll(message)
		}
		if err != nil {
			c.err = err
			return
		}
		c.heard.Store(time.Now().UnixMilli())
		f, err := decodeFrame(data)
		if err != nil {
			c.err = fmt.Errorf("frame from the server: %w", err)
			return
		}
		if received != nil {
			received(f, len(data))
		}
		if f.Re == 0 {
			c.events(f)
			continue
		}
		c.mu.Lock()
		answer := c.mu.waiting[f.Re]
		c.mu.Unlock()
		if answer != nil {
			answer <- f
		}
	}
}
