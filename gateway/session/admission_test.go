package session_test

import (
	"bytes"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/gateway/gatewaytest"
	"parley/gateway/hub"
	"parley/gateway/protocol"
	"parley/gateway/session"
)

func perAddress(n int) option {
	return func(so *session.Options, _ *hub.Options) { so.Limits.PerAddress = n }
}

// customerAt sends the hello of a customer from an address, and returns the code of the refusal, or "".
func (r *rig) customerAt(address string, n byte) string {
	r.t.Helper()
	c, _, err := r.dial(address, "")
	if err != nil {
		r.t.Fatalf("dial from %s: %v", address, err)
	}
	g := c.call("hello", protocol.Hello{Role: "customer", Inbox: inbox, Secret: gatewaytest.Secret(n)})
	if g.Error == nil {
		return ""
	}
	c.ws.Close()
	return g.Error.Code
}

func TestOnlyCustomersCountForTheirAddress(t *testing.T) {
	var log bytes.Buffer
	in(t, func(t *testing.T, r *rig) {
		for range 5 {
			r.agent(gatewaytest.Ana)
		}
		first, _ := r.customer(1)
		r.customer(2)
		for range 4 {
			if code := r.customerAt(gatewaytest.Remote, 3); code != protocol.TooManyConns {
				t.Fatalf("the third customer gets %q", code)
			}
		}
		r.agent(gatewaytest.Ana)
		for _, address := range []string{"127.0.0.1:5", "127.0.0.1:6", "127.0.0.1:7", "[2001:db8::1]:5"} {
			if code := r.customerAt(address, 4); code != "" {
				t.Errorf("a customer at %s gets %q", address, code)
			}
		}
		time.Sleep(11 * time.Second)
		r.customerAt(gatewaytest.Remote, 3)
		first.ws.Close()
		synctest.Wait()
		if code := r.customerAt(gatewaytest.Remote, 3); code != "" {
			t.Errorf("after a customer has left, the next one gets %q", code)
		}
		const line = "setting=limits.per_address address=192.0.2.1 refused="
		if got := log.String(); strings.Count(got, line) != 2 || !strings.Contains(got, line+"1\n") || !strings.Contains(got, line+"4\n") {
			t.Errorf("five refusals within 11 s are logged as\n%s", got)
		}
	}, perAddress(2), func(so *session.Options, _ *hub.Options) { so.Logger = slog.New(slog.NewTextHandler(&log, nil)) })
}

func TestCustomersOfALoadTestDoNotCountForTheirAddress(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		marked := id.ForLoadTest(false, 1, 0)
		put := &centre.Inbox{
			Id: marked.Bytes(), Name: "Test", Queue: gatewaytest.Queue.Bytes(), Style: centre.Style_LIVE, Anonymous: true,
		}
		r.backend.Do(event.System, org.Self, &cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: put}})
		hello := protocol.Hello{Role: "customer", Inbox: id.Format(id.Inbox, marked)}
		for n := range byte(25) { // more than may start in a minute
			c := r.connect()
			hello.Secret = gatewaytest.Secret(n)
			must[protocol.HelloOK](c, "hello", hello)
			must[protocol.StartOK](c, "start", protocol.Start{Text: "Hello"})
		}
		put = event.Clone(put)
		put.Archived = true
		r.backend.Do(event.System, org.Self, &cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: put}})
		must[protocol.HelloOK](r.connect(), "hello", hello)
		must[protocol.HelloOK](r.connect(), "hello", hello)
		if refusal := r.connect().call("hello", hello).Error; refusal == nil || refusal.Code != protocol.TooManyConns {
			t.Errorf("after the test, the third customer of an address gets %v", refusal)
		}
	}, perAddress(2))
}

// Ten times as many agents as the limit connect before any of them has sent its hello.
func TestAnOfficeReconnectsAtOnce(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		hello := protocol.Hello{Role: "agent", Token: r.token(gatewaytest.Ana)}
		var all sync.WaitGroup
		for range 200 {
			all.Go(func() {
				c, _, err := r.dial(gatewaytest.Remote, "")
				if err != nil {
					t.Errorf("dial: %v", err)
					return
				}
				time.Sleep(100 * time.Millisecond) // the round trip
				if g := c.callKey("hello", "", hello); g.Error != nil {
					t.Errorf("hello: %v", g.Error)
				}
			})
		}
		all.Wait()
	}, perAddress(20))
}

func TestSilentConnectionsOfOneAddressAreLimited(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		var all sync.WaitGroup
		statuses := make(chan int, 30)
		for range cap(statuses) {
			all.Go(func() {
				if _, resp, _ := r.dial(gatewaytest.Remote, ""); resp != nil {
					statuses <- resp.StatusCode
				}
			})
		}
		synctest.Wait()
		if len(statuses) != 3+10 {
			t.Errorf("%d are answered at once, want 3 that are accepted and 10 beyond the connections of the node", len(statuses))
		}
		if code := r.customerAt("[2001:db8::1]:5", 1); code != "" {
			t.Errorf("a customer at another address gets %q", code)
		}
		all.Wait()
		close(statuses)
		refused := 0
		for status := range statuses {
			if status == http.StatusTooManyRequests {
				refused++
			}
		}
		if refused < 30-2*3 { // the first three are closed at about the time when the others give up
			t.Errorf("%d of 30 are refused", refused)
		}
	}, perAddress(3), func(so *session.Options, _ *hub.Options) { so.Limits.Connections = 20 })
}
