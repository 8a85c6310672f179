package node_test

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/gorilla/websocket"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
	"parley/node"
	"parley/node/app"
	"parley/node/config"
)

// TestCost counts what a message and a routed conversation cost on their whole way through gateway, actors, log and indexes, with the little
// that the test's clients add. The bounds are about a tenth above the counts. Commands come one at a time, so none shares a sync.
func TestCost(t *testing.T) {
	testlevel.CI(t)
	// A second thread would make the order of the goroutines depend on the machine, and a collection would empty the pools.
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	synctest.Test(t, func(t *testing.T) {
		customer, agent := startCentre(t)
		route := func() (conv string) {
			agent.forget()
			conv = customer.call("start", protocol.Start{Text: "Hello, where is my order?"}).find("conv")
			agent.call("accept", map[string]string{"conv": conv, "offer": agent.find("offer")})
			return conv
		}
		checkCost(t, "a routed conversation", testlevel.RaceSize(5, 200), cost{allocations: 2700, switches: 155}, func() {
			agent.call("resolve", protocol.OfConv{Conv: route()})
		})
		message := protocol.Send{Conv: route(), Text: "It has left our warehouse, and will arrive tomorrow."}
		checkCost(t, "a message", testlevel.RaceSize(20, 1000), cost{allocations: 175, switches: 27}, func() {
			customer.call("send", message)
			customer, agent = agent, customer
		})
	})
}

// cost has counts of the whole process. A switch is each time that a goroutine begins or continues to run.
type cost struct{ allocations, switches int }

// costOf returns what happens while f runs.
func costOf(f func()) cost {
	read := func() (c cost) {
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		latencies := []metrics.Sample{{Name: "/sched/latencies:seconds"}}
		metrics.Read(latencies)
		for _, n := range latencies[0].Value.Float64Histogram().Counts {
			c.switches += 8 * int(n) // the runtime samples one in eight
		}
		c.allocations = int(m.Mallocs)
		return c
	}
	before := read()
	f()
	after := read()
	return cost{after.allocations - before.allocations, after.switches - before.switches}
}

// checkCost calls f n times, and checks the mean cost beyond that of an idle node.
func checkCost(t *testing.T, name string, n int, most cost, f func()) {
	t.Helper()
	const indexed = 30 * time.Second // the indexes process the log up to 15 s late
	f()
	time.Sleep(indexed)
	began := time.Now()
	busy := costOf(func() {
		for range n {
			f()
		}
		time.Sleep(indexed)
	})
	idle := costOf(func() { time.Sleep(time.Since(began)) })
	got := cost{(busy.allocations - idle.allocations) / n, (busy.switches - idle.switches) / n}
	t.Logf("%s: %+v", name, got)
	if !testlevel.Race && (got.allocations > most.allocations || got.switches > most.switches) { // the detector allocates
		t.Errorf("%s costs more than %+v", name, most)
	}
}

// startCentre starts a node in memory, and connects a customer and an agent who accepts conversations.
func startCentre(t *testing.T) (customer, agent *client) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	listener, conf := gatewaytest.Listen(), config.Default()
	conf.Data, conf.Limits.DiskReserve = t.TempDir(), 0
	n, err := node.Start(t.Context(), node.Options{
		Config: conf, Clients: listener, Now: time.Now, Rand: rand.Reader, FS: vfs.NewMem(), Logger: slog.New(slog.DiscardHandler),
		App: func(o *app.Options) { o.Limits.Messages, o.Limits.Commands, o.Limits.Dead = 1000, 1000, time.Hour },
	})
	must(err)
	t.Cleanup(func() { must(n.Stop()) })
	must(demo.Seed(t.Context(), n.Core().Actors))
	dial := func(context.Context, string, string) (net.Conn, error) { return listener.Dial("127.0.0.1:4000") }

	connect := func(hello protocol.Hello) *client {
		ws, _, err := (&websocket.Dialer{Subprotocols: []string{protocol.Subprotocol}, NetDialContext: dial}).Dial("ws://parley.test/ws", nil)
		must(err)
		t.Cleanup(func() { _ = ws.Close() })
		c := &client{t: t, ws: ws}
		go c.read()
		return c.call("hello", hello)
	}
	signIn := func(p demo.Person) *client {
		link, err := n.SignInLink(t.Context(), p.ID)
		must(err)
		_, link, _ = strings.Cut(link, "#link=")
		rest := http.Client{Transport: &http.Transport{DialContext: dial, DisableKeepAlives: true}}
		answer, err := rest.Post("http://parley.test/api/v1/redeem", "application/json", strings.NewReader(`{"link":"`+link+`"}`))
		must(err)
		defer answer.Body.Close()
		var session protocol.TokenOK
		must(json.NewDecoder(answer.Body).Decode(&session))
		return connect(protocol.Hello{Role: "agent", Token: session.Token})
	}
	// As in the benchmarks, the inbox closes a conversation when it is resolved.
	inbox, queue := id.Format(id.Inbox, demo.OpenInbox), id.Format(id.Queue, id.FromBytes(n.Core().Actors.Config().Inboxes[demo.OpenInbox].Queue))
	admin := signIn(demo.People[3])
	admin.call("put_inbox", map[string]any{"id": inbox, "name": "Cost", "queue": queue, "style": "live", "anonymous": true})
	must(admin.ws.Close())
	customer, agent = connect(protocol.Hello{Role: "customer", Inbox: inbox, Secret: gatewaytest.Secret(1)}), signIn(demo.People[0])
	return customer, agent.call("presence", protocol.SetPresence{State: "accepting"})
}

// client is a connection that decodes no frames, so that it adds little to the counts.
type client struct {
	t     *testing.T
	ws    *websocket.Conn
	calls int
	mu    struct {
		sync.Mutex
		frames []byte // since the last call
	}
}

func (c *client) received() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return string(c.mu.frames)
}

func (c *client) forget() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.mu.frames = c.mu.frames[:0]
}

func (c *client) read() {
	for {
		_, frame, err := c.ws.ReadMessage()
		if err != nil {
			return
		}
		c.mu.Lock()
		c.mu.frames = append(c.mu.frames, frame...)
		c.mu.Unlock()
	}
}

// call sends a command that must succeed, and lets the node do all that follows from it.
func (c *client) call(cmd string, body any) *client {
	c.calls++
	c.forget()
	key := protocol.FormatKey(id.V7(time.Now(), [10]byte{}))
	text, _ := json.Marshal(body)
	err := c.ws.WriteMessage(websocket.TextMessage, fmt.Appendf(nil, `{"id":%d,"cmd":%q,"key":%q,"body":%s}`, c.calls, cmd, key, text))
	synctest.Sleep(10 * time.Millisecond)
	if err != nil || !strings.Contains(c.received(), `"ok":`) {
		c.t.Fatalf("%s: %v; received %s", cmd, err, c.received())
	}
	return c
}

// find returns the first string with that name in the frames.
func (c *client) find(name string) string {
	_, value, _ := strings.Cut(c.received(), `"`+name+`":"`)
	value, _, _ = strings.Cut(value, `"`)
	return value
}
