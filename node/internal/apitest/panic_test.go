package apitest_test

import (
	"bytes"
	"context"
	"log/slog"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/app"
	"parley/node/nodetest"
)

// defectiveBackend has a defect in the next call of one method.
type defectiveBackend struct {
	*gatewaytest.Node
	method atomic.Value
}

func (b *defectiveBackend) strike(method string) {
	if b.method.CompareAndSwap(method, "") {
		panic("a defect")
	}
}

func (b *defectiveBackend) Config() *centre.Config {
	b.strike("Config")
	return b.Node.Config()
}

func (b *defectiveBackend) View(ctx context.Context, ref id.Ref) (event.Message, error) {
	if ref.Kind != id.Agent { // which is read to check the token
		b.strike("View")
	}
	return b.Node.View(ctx, ref)
}

// Ask answers with a refusal whose details are nil, so that the receiver panics.
func (b *defectiveBackend) Ask(a actors.Ask) {
	if done := a.Done; a.Target.Kind != id.Agent && b.method.CompareAndSwap("Ask", "") {
		a.Done = func(actors.Answer) { done(actors.Answer{Refusal: entity.ErrInvalid, Reply: (*conv.Reply)(nil)}) }
	}
	b.Node.Ask(a)
}

func TestAPanicEndsOnlyItsRequest(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		var log bytes.Buffer
		b := &defectiveBackend{}
		r := newRig(t, func(o *app.Options) {
			b.Node = o.Backend.(*gatewaytest.Node)
			o.Backend, o.Logger = b, slog.New(slog.NewTextHandler(&log, nil))
		})
		h := &testCentre{t: t, node: r.Rig, listener: gatewaytest.Listen()}
		server := &http.Server{Handler: r.App.Gateway}
		go server.Serve(h.listener)
		defer server.Close()
		token := b.Token(gatewaytest.Adam, 0, time.Hour)
		page := h.page(token)
		of := protocol.OfConv{Conv: must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Hello"})).Conv}
		done[protocol.Credentials](page, "put_webhook", protocol.PutWebhook{URL: "http://crm.test/", Events: []string{"*"}, Disabled: true})

		panics := 0
		check := func(name, method, want string, request func() string) {
			t.Helper()
			h.pass(time.Second)
			b.method.Store(method)
			if got := request(); !strings.Contains(got, want) {
				t.Errorf("%s: got %q, want %s", name, got, want)
			}
			panics++
			logged := strings.Count(log.String(), `level=ERROR msg="a request has panicked"`)
			if counted := h.counter("parley_request_panics_total"); int(counted) != panics || logged != panics {
				t.Fatalf("%s: of %d panics, %v are counted and %d logged", name, panics, counted, logged)
			}
		}
		for _, c := range []struct {
			name, method, cmd string
			body              any
			want              string
		}{
			{"before the command runs", "Config", "ping", protocol.Empty{}, protocol.Internal},
			{"in a read", "View", "view", of, protocol.Internal},
			{"in a goroutine of a read", "View", "webhooks", protocol.Empty{}, protocol.Internal},
			{"in the callback of a write", "Ask", "put_team", protocol.TeamConfig{Name: "Early"}, protocol.Unknown},
			{"in the goroutine after a refusal", "View", "accept", bodyOf("accept", of.Conv, ""), protocol.Unknown},
			{"after waiting for an entity", "Ask", "articles", protocol.Empty{}, protocol.Unknown},
		} {
			check(c.name+" over REST", c.method, c.want, func() string { return r.call("Bearer "+token, c.cmd, c.body).code() })
			check(c.name+" over WebSocket", c.method, c.want, func() string { return codeOf(page.call(c.cmd, c.body)) })
		}
		check("in a command of the session", "View", protocol.Internal, func() string { return codeOf(page.call("open", of)) })
		check("in a page", "Config", protocol.Internal, func() string { return r.do(r.request("GET", "/widget?key="+inbox, "", nil)).code() })
		check("in a sign-in", "Config", protocol.Unknown, func() string {
			return r.call("", "login", map[string]string{"login": "ana", "password": "a long enough password"}).code()
		})
		key := done[struct{ Token string }](page, "create_api_key", protocol.CreateAPIKey{Name: "Directory", Role: "administrator"}).Token
		check("in SCIM", "Config", `"status":"500"`, func() string { return string(r.do(r.request("GET", "/scim/v2/Users", "Bearer "+key, nil)).body) })
		other, _, err := h.dial("")
		h.ok(err)
		check("in hello", "Config", protocol.Internal, func() string { return codeOf(other.call("hello", protocol.Hello{Role: "agent", Token: token})) })

		if !strings.Contains(log.String(), "(*Group).Go") {
			t.Errorf("the log lacks the stack of the goroutine that has panicked:\n%s", &log)
		}
		done[protocol.RowOK](page, "open", of)
	})
}
