package session_test

import (
	"context"
	"encoding/json"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/gateway/auth"
	"parley/gateway/gatewaytest"
	"parley/gateway/hub"
	"parley/gateway/protocol"
	"parley/gateway/session"
)

// unrenewable is a backend whose agents signed in so long ago that their tokens cannot be renewed.
type unrenewable struct{ *gatewaytest.Node }

func (u unrenewable) Ask(a actors.Ask) {
	if c, ok := a.Body.(*agt.Command); ok && c.GetRenewToken() != nil {
		a.Done(actors.Answer{Reply: &agt.Reply{}})
		return
	}
	u.Node.Ask(a)
}

func withoutRenewals(o *session.Options, _ *hub.Options) {
	o.Auth.(*auth.Auth).Backend = unrenewable{o.Env.Backend.(*gatewaytest.Node)}
}

// agentFor signs an agent in with a token that is valid for this time.
func (r *rig) agentFor(life time.Duration) *client {
	r.t.Helper()
	token := r.backend.Token(gatewaytest.Ana, 0, life)
	c := r.connect()
	must[protocol.HelloOK](c, "hello", protocol.Hello{Role: "agent", Token: token})
	return c
}

// An idle session ends when its token expires and cannot be renewed.
func TestAQuietSessionEndsWithItsToken(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		begin := time.Now()
		c := r.agentFor(50 * time.Second)
		if code, _ := c.closing(); code != protocol.CloseSignIn {
			t.Errorf("closed with %d", code)
		}
		if took := time.Since(begin); took < 50*time.Second || took > 51*time.Second {
			t.Errorf("after %v", took)
		}
	}, withoutRenewals)
}

// A second device signs in, and a session still has an older view without its token. The session continues.
func TestANewTokenOutlivesAnOlderView(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		r.agent(gatewaytest.Ana)
		r.backend.HoldPublications(true)
		token := r.backend.Token(gatewaytest.Ana, 1, 24*time.Hour)
		c := r.connect()
		must[protocol.HelloOK](c, "hello", protocol.Hello{Role: "agent", Token: token})
		synctest.Sleep(time.Second)
		must[protocol.Empty](c, "presence", protocol.SetPresence{State: "accepting"})
		r.backend.HoldPublications(false)
		r.backend.Agent(gatewaytest.Ana, &agt.Command{Body: &agt.Command_SignOut{SignOut: &agt.SignOut{All: true}}})
		if code, _ := c.closing(); code != protocol.CloseSignIn {
			t.Errorf("a revoked token: closed with %d", code)
		}
	})
}

// A client that ignores the close frame is disconnected, in time for the other steps of stopping the node.
func TestCloseLeavesTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t)
		r.agent(gatewaytest.Ana) // and no longer reads
		ctx, cancel := context.WithTimeout(context.Background(), 1500*time.Millisecond)
		defer cancel()
		r.server.Close(ctx)
		if ctx.Err() != nil {
			t.Error("nothing is left")
		}
		r.hub.Close()
		_ = r.http.Close()
		synctest.Wait()
	})
}

// A command with an expired token is refused, also before the next periodic check.
func TestNoCommandPassesWithATokenThatRanOut(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		const life = 1100 * time.Millisecond
		c := r.agentFor(life)
		synctest.Sleep(life)
		asked := r.backend.Asked()
		c.send(`{"id":90,"cmd":"presence","key":"` + r.key() + `","body":{"state":"accepting"}}`)
		if code, _ := c.closing(); code != protocol.CloseSignIn {
			t.Errorf("closed with %d", code)
		}
		synctest.Wait()
		if n := r.backend.Asked() - asked; n > 1 { // that the session has ended
			t.Errorf("%d commands passed", n)
		}
	}, withoutRenewals)
}

// Conversations that are resumed with a cursor do not count as opened ones, and the agent's own ones are no longer followed
// when they end.
func TestCursorsAreNoOpenedConversations(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		var cursors []protocol.Cursor
		for n := range byte(51) {
			c, _ := r.customer(n + 1)
			ok, _ := c.start("Hello")
			cursors = append(cursors, protocol.Cursor{Conv: ok.Conv, Seq: 1})
			_ = c.ws.Close()
		}
		work, err := id.Parse(id.Conversation, cursors[0].Conv)
		if err != nil {
			t.Fatal(err)
		}
		r.assign(work, gatewaytest.Ana)
		a, _ := r.agent(gatewaytest.Ana, cursors...)
		must[protocol.RowOK](a, "open", protocol.OfConv{Conv: cursors[50].Conv})
		synctest.Sleep(0) // the session has received its work
		r.backend.Converse(event.Agent(gatewaytest.Ana), work, &conv.Command{Body: &conv.Command_Unassign{Unassign: &conv.Unassign{}}})
		kept, err := id.Parse(id.Conversation, cursors[1].Conv)
		if err != nil {
			t.Fatal(err)
		}
		time.AfterFunc(15*time.Second, func() {
			r.backend.Write(work, "not ours any more")
			r.backend.Write(kept, "still looked at")
		})
		a.until(func(g got) bool { return g.Conv == cursors[1].Conv && g.Ev == "message" && holds(g, "still looked at") })
		for _, e := range a.events {
			if holds(e, "not ours any more") {
				t.Error("work that ended is followed for ever")
			}
		}
	}, func(so *session.Options, _ *hub.Options) {
		so.Limits.PerAddress = 100
		so.Starts = session.StartsAMinute(100)
	})
}

func holds(g got, text string) bool {
	var b struct{ Text string }
	return json.Unmarshal(g.Body, &b) == nil && b.Text == text
}
