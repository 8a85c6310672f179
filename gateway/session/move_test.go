package session_test

import (
	"encoding/json"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/gatewaytest"
	"parley/gateway/hub"
	"parley/gateway/protocol"
	"parley/gateway/session"
	"parley/service"
)

// among gives the server other gateways, which a test may change.
func among(others *[]string) option {
	return func(o *session.Options, _ *hub.Options) { o.OtherGateways = func() []string { return *others } }
}

const followsMoves = "?" + protocol.MovesQuery

// bye reads up to the end of the connection, and returns its bye.
func (c *client) bye() (bye protocol.Bye) {
	c.t.Helper()
	if err := json.Unmarshal(c.until(func(g got) bool { return g.Ev == "bye" }).Body, &bye); err != nil {
		c.t.Fatal(err)
	}
	if code, _ := c.closing(); code != protocol.CloseDraining {
		c.t.Fatalf("close code %d", code)
	}
	return bye
}

func (r *rig) move(want int, targets ...string) {
	r.t.Helper()
	if got := r.server.Move(r.t.Context(), targets); got != want {
		r.t.Fatalf("%d clients are moved, want %d", got, want)
	}
}

func TestIdleClientsMoveFirst(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		r.query = followsMoves
		writer, _ := r.customer(1)
		time.Sleep(time.Second)
		idle, _ := r.customer(2)
		time.Sleep(time.Second)
		writer.start("Hello")
		time.Sleep(time.Second)
		must[protocol.Empty](idle, "ping", protocol.Empty{})
		r.move(1, "http://new")
		if got, want := idle.bye(), (protocol.Bye{Why: "draining", Gateway: "ws://new/ws"}); got != want {
			t.Errorf("bye %+v, want %+v", got, want)
		}
		must[protocol.Empty](writer, "ping", protocol.Empty{})
	}, among(&[]string{"http://b"}))
}

func TestClientsThatAreNotMoved(t *testing.T) {
	tests := []struct {
		name    string
		connect func(r *rig)
	}{
		{"before hello", func(r *rig) {
			r.connect()
			time.Sleep(time.Second)
		}},
		{"of 0.5.0", func(r *rig) {
			r.query = ""
			r.customer(1)
			time.Sleep(time.Second)
		}},
		{"right after a command", func(r *rig) {
			c, _ := r.customer(1)
			time.Sleep(time.Second)
			c.start("Hello")
		}},
		{"with an offer", func(r *rig) {
			ana, _ := r.agent(gatewaytest.Ana)
			ana.call("presence", map[string]string{"state": "accepting"})
			r.backend.Begin(id.ID{15: 1}, "Kim", "Hello")
			ana.until(func(g got) bool {
				var me protocol.Me
				return g.Ev == "me" && json.Unmarshal(g.Body, &me) == nil && len(me.Offers) > 0
			})
			time.Sleep(time.Second)
		}},
		{"in a drain", func(r *rig) {
			r.customer(1)
			time.Sleep(time.Second)
			r.server.Drain()
		}},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			in(t, func(_ *testing.T, r *rig) {
				r.query = followsMoves
				tt.connect(r)
				r.move(0, "http://b")
			}, among(&[]string{"http://b"}))
		})
	}
}

func TestAMoveBeginsNoGracePeriod(t *testing.T) {
	for _, arrives := range []bool{true, false} {
		bubble(t, func(t *testing.T, r *rig) {
			r.query = followsMoves
			ana, _ := r.agent(gatewaytest.Ana)
			time.Sleep(time.Second)
			r.move(1, "http://b")
			ana.bye()
			inGrace := func() bool {
				synctest.Wait()
				v, err := service.ViewOf[*agt.View](t.Context(), r.backend, id.Ref{Kind: id.Agent, ID: gatewaytest.Ana})
				if err != nil {
					t.Fatal(err)
				}
				return !v.Connected
			}
			time.Sleep(500 * time.Millisecond)
			got := []bool{inGrace()}
			if arrives {
				r.agent(gatewaytest.Ana)
			}
			time.Sleep(time.Second)
			got = append(got, inGrace())
			if want := []bool{false, !arrives}; !slices.Equal(got, want) {
				t.Errorf("the agent arrives: %v; in the grace period: %v, want %v", arrives, got, want)
			}
		}, among(&[]string{"http://b"}))
	}
}
