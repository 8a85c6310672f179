package session_test

import (
	"context"
	"encoding/json"
	"maps"
	"net"
	"net/http"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gorilla/websocket"

	"parley/gateway/gatewaytest"
	"parley/gateway/hub"
	"parley/gateway/protocol"
	"parley/gateway/session"
)

// Pages of other gateways in the cluster are accepted, and clients get the addresses of these gateways.
func TestOtherGatewaysOfTheCluster(t *testing.T) {
	other := "https://b.example:8443"
	in(t, func(t *testing.T, r *rig) {
		c, _, err := r.dial(gatewaytest.Remote, other)
		if err != nil {
			t.Fatal(err)
		}
		ok := must[protocol.HelloOK](c, "hello", protocol.Hello{Role: "agent", Token: r.token(gatewaytest.Ana)})
		if !slices.Equal(ok.Gateways, []string{"wss://b.example:8443/support/ws"}) {
			t.Errorf("gateways %q", ok.Gateways)
		}
		if _, resp, err := r.dial(gatewaytest.Remote, "https://c.example"); err == nil || resp.StatusCode != http.StatusForbidden {
			t.Errorf("a stranger: %v", err)
		}
	}, func(o *session.Options, _ *hub.Options) {
		o.OtherGateways = func() []string { return []string{other + "/support"} }
	})
}

// The clients of a gateway that fails must not all go to the same other one.
func TestFirstFallbacksAreSpread(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		first := map[string]int{}
		for n := range byte(6) {
			_, ok := r.customer(n)
			if all := slices.Sorted(slices.Values(ok.Gateways)); len(slices.Compact(all)) != 3 {
				t.Fatalf("gateways %q", ok.Gateways)
			}
			first[ok.Gateways[0]]++
		}
		if want := map[string]int{"ws://b/ws": 2, "ws://c/ws": 2, "ws://d/ws": 2}; !maps.Equal(first, want) {
			t.Errorf("first fallbacks %v, want %v", first, want)
		}
	}, func(o *session.Options, _ *hub.Options) {
		o.OtherGateways = func() []string { return []string{"http://b", "http://c", "http://d"} }
	})
}

func TestOrigins(t *testing.T) {
	got := session.Origins([]string{"https://Shop.example/support", "https://b.example:443", "http://b.example:8080/a/b", "http://[2001:db8::1]:80"})
	if want := []string{"https://shop.example", "https://b.example", "http://b.example:8080", "http://[2001:db8::1]"}; !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}

// Pages of a gateway that has failed are still accepted, but clients do not get its address.
func TestAPageOfAGatewayThatIsGone(t *testing.T) {
	gone := "https://b.example"
	in(t, func(t *testing.T, r *rig) {
		c, _, err := r.dial(gatewaytest.Remote, gone)
		if err != nil {
			t.Fatal(err)
		}
		if ok := must[protocol.HelloOK](c, "hello", protocol.Hello{Role: "agent", Token: r.token(gatewaytest.Ana)}); len(ok.Gateways) != 0 {
			t.Errorf("gateways %q", ok.Gateways)
		}
	}, func(o *session.Options, _ *hub.Options) { o.PageOrigins = func() []string { return []string{gone} } })
}

// During a drain, clients that have another gateway are served until it is their turn to leave, and can then reconnect without
// waiting.
func TestADrainSendsClientsElsewhereOneByOne(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, _ := r.customer(1)
		ok, _ := c.start("Hello")
		r.server.Drain()
		must[protocol.SendOK](c, "send", protocol.Send{Conv: ok.Conv, Text: "Still there?"})
		bye := c.until(func(g got) bool { return g.Ev == "bye" })
		var body protocol.Bye
		if err := json.Unmarshal(bye.Body, &body); err != nil || body.ReconnectMS != 1 {
			t.Errorf("bye %s", bye.Body)
		}
		if _, err := c.read(); !websocket.IsCloseError(err, protocol.CloseDraining) {
			t.Errorf("it ends with %v", err)
		}
	}, func(o *session.Options, _ *hub.Options) {
		o.OtherGateways = func() []string { return []string{"https://b.example"} }
	})
}

// No client leaves before a load balancer can have noticed the drain.
func TestADrainWaitsForTheLoadBalancer(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		var clients []*client
		for i := range 40 {
			c, _ := r.customer(byte(i + 1))
			clients = append(clients, c)
		}
		began := time.Now()
		r.server.Drain()
		var reading sync.WaitGroup
		for _, c := range clients {
			reading.Go(func() {
				c.bye()
				if after := time.Since(began); after < 500*time.Millisecond || after > 5*time.Second {
					t.Errorf("bye came after %v", after)
				}
			})
		}
		reading.Wait()
	}, func(o *session.Options, _ *hub.Options) {
		o.OtherGateways = func() []string { return []string{"https://b.example"} }
	})
}

// A server that closes has less time than a drain takes. It informs every client nevertheless before it disconnects them.
func TestACloseTellsEveryClient(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, func(o *session.Options, _ *hub.Options) {
			o.OtherGateways = func() []string { return []string{"https://b.example"} }
		})
		var told sync.WaitGroup
		for n := range byte(16) {
			c, _ := r.customer(n)
			told.Go(func() {
				for byes := 0; ; {
					g, err := c.read()
					switch {
					case err != nil && byes == 1 && websocket.IsCloseError(err, protocol.CloseDraining):
						return
					case err != nil:
						t.Errorf("customer %d ends with %v after %d byes", n, err, byes)
						return
					case g.Ev == "bye":
						byes++
					}
				}
			})
		}
		r.close() // within 3 s
		told.Wait()
	})
}

// drainFirst is a client's connection that starts the drain of the server before it reads the server's first answer.
type drainFirst struct {
	net.Conn
	drain func()
}

func (d *drainFirst) Read(p []byte) (int, error) {
	if d.drain != nil {
		synctest.Wait() // the server is writing its answer
		d.drain()
		d.drain = nil
	}
	return d.Conn.Read(p)
}

// A client that connects during a drain can also reconnect elsewhere at once.
func TestWhoComesIntoADrainGoesElsewhereAtOnce(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		r.dialer = &websocket.Dialer{
			Subprotocols: []string{protocol.Subprotocol},
			NetDialContext: func(context.Context, string, string) (net.Conn, error) {
				c, err := r.listener.Dial(gatewaytest.Remote)
				return &drainFirst{c, r.server.Drain}, err
			},
		}
		bye := r.connect().until(func(g got) bool { return g.Ev == "bye" })
		var body protocol.Bye
		if err := json.Unmarshal(bye.Body, &body); err != nil || body.ReconnectMS != 1 {
			t.Errorf("bye %s", bye.Body)
		}
	}, func(o *session.Options, _ *hub.Options) {
		o.OtherGateways = func() []string { return []string{"https://b.example"} }
	})
}

// When a drain is undone, the remaining clients stay.
func TestADrainTakenBackKeepsClients(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, _ := r.customer(1)
		ok, _ := c.start("Hello")
		r.server.Drain()
		r.server.Resume()
		for range 6 { // longer than a drain takes
			time.Sleep(time.Second)
			must[protocol.SendOK](c, "send", protocol.Send{Conv: ok.Conv, Text: "Still there?"})
		}
	}, func(o *session.Options, _ *hub.Options) {
		o.OtherGateways = func() []string { return []string{"https://b.example"} }
	})
}
