package node_test

import (
	"crypto/rand"
	"errors"
	"log/slog"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"
	"uuid"

	"github.com/gorilla/websocket"

	api "parley/client"
	"parley/demo"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
	"parley/node"
	"parley/node/app"
	"parley/node/config"
	"parley/node/keystore"
	"parley/node/listen"
)

// messageEvery is how often a customer may write to a node of startLimitingNode.
const messageEvery = time.Hour

// startLimitingNode starts a node that allows no burst of messages, and takes its clients for remote ones.
func startLimitingNode(t *testing.T, dir, name string, join ...string) *node.Node {
	conf := config.Default()
	conf.Data, conf.Name, conf.Shards, conf.Limits.DiskReserve = filepath.Join(dir, name), name, 2, 0
	conf.Peers.Advertise, conf.Peers.GossipPort, conf.Peers.LinkPort = "127.0.0.1", 0, 0
	if join != nil {
		conf.Peers.Keys = filepath.Join(dir, "a", keystore.Folder)
	}
	clients, err := listen.TCP("127.0.0.1", 0, "--port", false)
	check(t, err)
	n, err := node.Start(t.Context(), node.Options{
		Config: conf, Clustered: true, Join: join, Clients: clients,
		Now: time.Now, Rand: rand.Reader, Logger: slog.New(slog.DiscardHandler),
		App: func(o *app.Options) { o.Limits.Messages, o.Limits.Burst = 1/messageEvery.Seconds(), 1 },
		Middleware: func(next http.Handler) http.Handler {
			return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				r.RemoteAddr = "192.0.2.1:4000" // loopback is not limited
				next.ServeHTTP(w, r)
			})
		},
	})
	check(t, err)
	t.Cleanup(func() { check(t, n.Stop()) })
	return n
}

// startOverWebSocket sends the first message of a customer, and waits for the answer.
func startOverWebSocket(t *testing.T, n *node.Node, inbox, secret string) {
	dialer := websocket.Dialer{Subprotocols: []string{protocol.Subprotocol}}
	ws, _, err := dialer.DialContext(t.Context(), "ws"+strings.TrimPrefix(n.LocalURL(), "http")+"/ws", nil)
	check(t, err)
	defer ws.Close()
	for i, request := range []map[string]any{
		{"id": 1, "cmd": "hello", "body": protocol.Hello{Role: "customer", Inbox: inbox, Secret: secret}},
		{"id": 2, "cmd": "start", "body": protocol.Start{Text: "Hello"}, "key": uuid.NewV7().String()},
	} {
		check(t, ws.WriteJSON(request))
		for answer := (struct{ Re int }{}); answer.Re != i+1; {
			check(t, ws.ReadJSON(&answer))
		}
	}
}

func TestACustomerHasOneLimitForAllTransportsAndGateways(t *testing.T) {
	testlevel.CI(t)
	t.Parallel()
	dir := t.TempDir()
	a := startLimitingNode(t, dir, "a")
	check(t, demo.Seed(t.Context(), a.Core().Actors))
	b := startLimitingNode(t, dir, "b", a.Addresses().Gossip)
	inbox, secret := id.Format(id.Inbox, demo.OpenInbox), api.NewSecret()
	// send returns how long the node tells the customer to wait, or 0 if the message has passed the limit.
	send := func(n *node.Node) time.Duration {
		message := protocol.Send{Conv: id.Format(id.Conversation, id.ID{1}), Text: "Hello"}
		err := api.REST(t.Context(), n.LocalURL(), api.Visitor(inbox, secret), "send", message, nil)
		refusal, refused := errors.AsType[*api.Error](err)
		if !refused || refusal.Code != protocol.RateLimited {
			return 0
		}
		return time.Duration(refusal.RetryAfterMS) * time.Millisecond
	}

	startOverWebSocket(t, a, inbox, secret)
	if send(a) == 0 {
		t.Fatal("REST has a limit of its own")
	}
	// b may let one message pass before it gets the report of a. The customer must then wait for both.
	passed := 1
	for tick, late := time.Tick(100*time.Millisecond), time.After(2*time.Minute); ; {
		wait := send(b)
		if wait == 0 {
			passed++
		} else if wait.Round(messageEvery) == time.Duration(passed)*messageEvery {
			return
		}
		select {
		case <-tick:
		case <-late:
			t.Fatalf("after %d messages, b tells the customer to wait %s", passed, wait)
		}
	}
}
