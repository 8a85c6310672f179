package session_test

import (
	"errors"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/hub"
	"parley/gateway/protocol"
	"parley/gateway/session"
	"parley/service/admission"
	"parley/service/backend"
)

func withAdmission(o *session.Options, _ *hub.Options) {
	o.Env.Admission = admission.New(admission.Options{Now: time.Now, Logger: o.Logger, Overdue: time.Hour})
}

func isBusy(g got) bool {
	return g.Error != nil && g.Error.Code == protocol.Busy && g.Error.RetryAfterMS >= 1000
}

func TestARushLeavesRunningConversationsAlone(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		c, _ := r.customer(1)
		running, _ := c.start("Hello")
		former, _ := r.customer(2)
		ended, _ := former.start("Hello")
		must[protocol.Empty](former, "end", protocol.OfConv{Conv: ended.Conv})
		newcomer, _ := r.customer(3)
		synctest.Sleep(time.Second)
		calm := gatewaytest.Overload(&r.server.Env.Admission)

		began := time.Now()
		reloaded, _ := r.customer(1) // without cursors
		a, _ := r.agent(gatewaytest.Ana)
		must[protocol.Empty](a, "pick", protocol.OfConv{Conv: running.Conv})
		must[protocol.SendOK](reloaded, "send", protocol.Send{Conv: running.Conv, Text: "Still here"})
		if took := time.Since(began); took >= 100*time.Millisecond {
			t.Errorf("the running conversation has waited %v", took)
		}

		for name, hello := range map[string]protocol.Hello{
			"a visitor":                     {Secret: gatewaytest.Secret(4)},
			"a former customer":             {Secret: gatewaytest.Secret(2)},
			"a visitor who claims a cursor": {Secret: gatewaytest.Secret(4), Resume: []protocol.Cursor{{Conv: running.Conv}}},
		} {
			hello.Role, hello.Inbox = "customer", inbox
			if g := r.connect().call("hello", hello); !isBusy(g) {
				t.Errorf("%s gets %s", name, g.raw)
			}
		}
		if code := r.customerAt("127.0.0.1:5", 4); code != protocol.Busy {
			t.Errorf("a visitor on loopback gets %q", code)
		}

		key, asked := r.key(), r.backend.Asked()
		if g := newcomer.callKey("start", key, protocol.Start{Text: "Hello"}); !isBusy(g) || r.backend.Asked() != asked {
			t.Errorf("a start gets %s, after %d commands to entities", g.raw, r.backend.Asked()-asked)
		}
		if g := r.connect().call("hello", protocol.Hello{Role: "agent", Token: "pst_" + gatewaytest.Secret(4)}); g.Error == nil || r.backend.Asked() != asked {
			t.Errorf("a visitor who claims to be an agent gets %s, after %d commands to entities", g.raw, r.backend.Asked()-asked)
		}
		typingArrives := func() bool {
			must[protocol.Empty](a, "typing", protocol.Typing{Conv: running.Conv, On: true})
			synctest.Wait()
			must[protocol.Empty](reloaded, "ping", protocol.Empty{})
			return count(reloaded.pushes, "typing") > 0
		}
		previewArrives := func() bool {
			must[protocol.Empty](c, "peek", protocol.Peek{Conv: running.Conv, Text: "Hmm"})
			synctest.Wait()
			must[protocol.Empty](a, "ping", protocol.Empty{})
			return count(a.pushes, "peek") > 0
		}
		if typingArrives() || previewArrives() {
			t.Error("typing is shown in the rush")
		}

		time.AfterFunc(50*time.Millisecond, calm)
		if g := newcomer.callKey("start", key, protocol.Start{Text: "Hello"}); g.Error != nil {
			t.Errorf("a start that has waited for a slot gets %s", g.raw)
		}
		if synctest.Sleep(time.Second); !typingArrives() || !previewArrives() {
			t.Error("typing is not shown after the rush")
		}
	})
}

func TestFailedRequestsReturnTheirSlots(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		for n := range byte(100) {
			if g := r.connect().call("hello", protocol.Hello{Role: "customer", Inbox: inbox, Secret: "wrong"}); g.Error.Code != protocol.Invalid {
				t.Fatalf("hello %d gets %s", n, g.raw)
			}
			if c, _ := r.customer(n); c.call("start", protocol.Start{}).Error.Code != protocol.TextEmpty {
				t.Fatalf("start %d is not refused for its text", n)
			}
		}
	}, withAdmission, func(o *session.Options, _ *hub.Options) { o.Starts = session.StartsAMinute(100) })
}

type withoutReplicas struct{ backend.Backend }

func (withoutReplicas) LocalView(id.Ref) (event.Message, error) { return nil, errors.New("no replica") }

func TestANodeWithoutTheContactBelievesCursors(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		c, _ := r.customer(1)
		running, _ := c.start("Hello")
		gatewaytest.Overload(&r.server.Env.Admission)
		liar, _ := r.customer(2, protocol.Cursor{Conv: running.Conv})
		if g := liar.call("start", protocol.Start{Text: "Hello"}); !isBusy(g) {
			t.Errorf("the start after a false cursor gets %s", g.raw)
		}
		if code := r.customerAt(gatewaytest.Remote, 3); code != protocol.Busy {
			t.Errorf("a visitor without cursors gets %q", code)
		}
	}, func(o *session.Options, _ *hub.Options) { o.Env.Backend = withoutReplicas{o.Env.Backend} })
}

func TestVisitorsMakeRoomOnAFullNode(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		talking, _ := r.customer(1)
		running, _ := talking.start("Hello")
		older, _ := r.customer(2)
		synctest.Wait()
		newer, _ := r.customer(3)
		isEvictedBy := func(visitor *client, connect func()) {
			t.Helper()
			must[protocol.Empty](visitor, "ping", protocol.Empty{})
			began := time.Now()
			connect()
			if visitor.closing(); time.Since(began) > time.Second {
				t.Error("the visitor has kept the connection")
			}
			synctest.Wait()
		}
		isEvictedBy(older, func() { r.agent(gatewaytest.Ana) })
		var second *client
		isEvictedBy(newer, func() { second, _ = r.customer(1) })
		if _, resp, err := r.dial(gatewaytest.Remote, ""); err == nil || resp.StatusCode != http.StatusTooManyRequests {
			t.Fatalf("a full node without visitors answers %v", err)
		}
		must[protocol.Empty](talking, "end", protocol.OfConv{Conv: running.Conv})
		second.until(func(g got) bool { return g.Ev != "" && g.Seq > running.Seq })
		synctest.Sleep(6 * time.Second)
		r.agent(gatewaytest.Bo) // in the place of a customer whose conversation has ended
	}, func(o *session.Options, _ *hub.Options) { o.Limits.Connections = 3 })
}
