package loadgen

import (
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"parley/bench/measure"
	"parley/client"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/node/nodetest"
)

// testCentre is a real node in simulated time, behind a load balancer that can freeze and die.
type testCentre struct {
	t *testing.T
	*nodetest.Rig
	Options
	balancer *balancer
}

// inCentre runs a test in a bubble. It replaces the default transport, so such tests cannot run in parallel.
func inCentre(t *testing.T, test func(*testing.T, *testCentre)) {
	synctest.Test(t, func(t *testing.T) {
		c := &testCentre{t: t, Rig: nodetest.Start(t, nodetest.Options{Node: gatewaytest.Options{Lists: true}})}
		server := httptest.NewTestServer(t, c.App.Gateway)
		c.balancer = &balancer{node: server.Client().Transport.(*http.Transport).DialContext}
		usual, transport := http.DefaultTransport, &http.Transport{DialContext: c.balancer.dial}
		http.DefaultTransport = transport
		defer func() { http.DefaultTransport = usual }()
		defer transport.CloseIdleConnections()
		c.Options = Options{
			Gateways: []string{"http://example.com"}, Token: c.AdminKey("load"), Borrowed: true, Balanced: true,
			Part: Part{1, 1}, Progress: measure.Quiet, Lines: io.Discard,
		}
		test(t, c)
	})
}

// lineFunc is called with each line that a run prints.
type lineFunc func(line string)

func (f lineFunc) Write(line []byte) (int, error) {
	f(string(line))
	return len(line), nil
}

// at makes something happen in the middle of a second of the next run, such as 0:04.
func (c *testCentre) at(second string, happen func()) {
	c.Lines = lineFunc(func(line string) {
		if strings.HasPrefix(line, second+"/") {
			time.AfterFunc(time.Second/2, happen)
		}
	})
}

// run plays a scenario, and returns its result with the printed report.
func (c *testCentre) run(scenario string) (*Result, string) {
	c.t.Helper()
	s, err := Read(write(c.t, scenario))
	if err != nil {
		c.t.Fatal(err)
	}
	r, err := Run(c.t.Context(), s, c.Options)
	if err != nil {
		c.t.Fatal(err)
	}
	r.Conclude()
	var report strings.Builder
	r.Write(&report)
	c.t.Log(report.String())
	return r, report.String()
}

// haveChats lets a real agent of the centre have some chats at the same time.
func (c *testCentre) haveChats(count, messages int, pace time.Duration) {
	c.t.Helper()
	hello := map[string]any{"role": "agent", "token": c.Rig.Token(gatewaytest.Ana, 1, time.Hour)}
	o := client.SessionOptions{Gateways: c.Gateways, Hello: hello, Events: func(client.Frame) {}}
	ana, err := client.Open(c.t.Context(), o, nil)
	if err != nil {
		c.t.Fatal(err)
	}
	defer ana.Close()
	var chats sync.WaitGroup
	for i := range count {
		chats.Go(func() {
			chat := c.Begin(id.ID{1: 9, 15: byte(i + 1)}, "Customer", "Hello")
			c.Assign(chat, gatewaytest.Ana)
			for range messages - 1 {
				<-time.After(pace)
				c.Answer(gatewaytest.Ana, chat, "One moment, please")
			}
			body := map[string]any{"conv": id.Format(id.Conversation, chat)}
			if err := ana.Do(c.t.Context(), "resolve", body, nil); err != nil {
				c.t.Error(err)
			}
		})
	}
	chats.Wait()
	nodetest.Pass(time.Minute)
}

// balancer passes connections on to the node.
type balancer struct {
	node func(ctx context.Context, network, address string) (net.Conn, error)

	mu struct {
		sync.Mutex
		conns                  []net.Conn
		frozenUntil, deadUntil time.Time
	}
}

// freeze holds back all that the node sends, for a time.
func (b *balancer) freeze(d time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.mu.frozenUntil = time.Now().Add(d)
}

// kill ends all connections, and refuses new ones for a time.
func (b *balancer) kill(d time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.mu.deadUntil = time.Now().Add(d)
	for _, conn := range b.mu.conns {
		_ = conn.Close()
	}
}

func (b *balancer) dial(ctx context.Context, network, address string) (net.Conn, error) {
	b.mu.Lock()
	dead := time.Now().Before(b.mu.deadUntil)
	b.mu.Unlock()
	if dead {
		return nil, syscall.ECONNREFUSED
	}
	conn, err := b.node(ctx, network, address)
	if err != nil {
		return nil, err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.mu.conns = append(b.mu.conns, conn)
	return balancedConn{conn, b}, nil
}

type balancedConn struct {
	net.Conn
	balancer *balancer
}

func (c balancedConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	c.balancer.mu.Lock()
	frozen := time.Until(c.balancer.mu.frozenUntil)
	c.balancer.mu.Unlock()
	<-time.After(frozen)
	return n, err
}
