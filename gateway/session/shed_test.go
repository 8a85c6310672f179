package session_test

import (
	"bufio"
	"context"
	"net"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gorilla/websocket"

	"parley/gateway/gatewaytest"
	"parley/gateway/hub"
	"parley/gateway/protocol"
	"parley/gateway/session"
	"parley/service/admission"
)

// rush takes all slots, has a request refused, and uses up the visit that is always expected.
func (r *rig) rush() (calm func()) {
	calm = gatewaytest.Overload(&r.server.Env.Admission)
	_, _ = r.server.Env.Admission.Acquire(r.t.Context(), admission.Visit)
	_ = r.server.Env.Admission.ExpectVisit()
	return calm
}

// connectScreened connects as through the listener of an overloaded node.
func (r *rig) connectScreened() *client {
	near, far := net.Pipe()
	go func() {
		request := make([]byte, 1024)
		n, _ := far.Read(request)
		answer, next := r.server.Shed(request[:n], r.server)
		_, _ = far.Write(answer) // the client reports an error
		next(far)
	}()
	dialer := websocket.Dialer{
		Subprotocols:   []string{protocol.Subprotocol},
		NetDialContext: func(context.Context, string, string) (net.Conn, error) { return near, nil },
	}
	ws, _, err := dialer.Dial("ws://parley.test/ws", nil)
	if err != nil {
		r.t.Fatal(err)
	}
	return &client{t: r.t, rig: r, ws: ws}
}

func customerHello(n byte) protocol.Hello {
	return protocol.Hello{Role: "customer", Inbox: inbox, Secret: gatewaytest.Secret(n)}
}

func TestOnlyTheWholeHandshakeOfAVisitorIsShed(t *testing.T) {
	const request = "GET /ws?visitor=7&moves=1 HTTP/1.1\r\nHost: a\r\nsec-websocket-key: dGhlIHNhbXBsZSBub25jZQ==\r\n" +
		"Sec-Websocket-Protocol:parley.v1\r\n\r\n"
	bubble(t, func(t *testing.T, r *rig) {
		shed := func(request string) string {
			answer, next := r.server.Shed([]byte(request), r.server)
			if next != nil {
				t.Errorf("%q is screened", request)
			}
			return string(answer)
		}
		if shed(request) != "" {
			t.Error("an expected visitor is shed")
		}
		r.rush()
		answer := shed(request)
		response, err := http.ReadResponse(bufio.NewReader(strings.NewReader(answer)), nil)
		if err != nil || response.Header.Get("Sec-WebSocket-Accept") != "s3pPLMBiTxaQ9kYGzzhZRbK+xOo=" { // of RFC 6455
			t.Errorf("the answer is %q: %v", answer, err)
		}
		if !strings.Contains(answer, `{"re":7,"error":{"code":"busy"`) {
			t.Errorf("%q does not refuse the hello", answer)
		}
		var others []string
		for _, change := range [][2]string{
			{"?visitor=", ""}, {"=7", "="}, {"=7", "=0"}, {"=7", "=7x"}, {"=7", "=-7"},
			{"1.1", "1.0"}, {"-key", ""}, {".v1", ".v2"},
		} {
			others = append(others, strings.Replace(request, change[0], change[1], 1))
		}
		for n := range len(request) {
			others = append(others, request[:n])
		}
		for _, other := range others {
			if shed(other) != "" {
				t.Errorf("%q is shed", other)
			}
		}
	}, withAdmission)
}

func TestScreeningRefusesOnlyCustomersWithoutAnOpenConversation(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		c, _ := r.customer(1)
		running, _ := c.start("Hello")
		former, _ := r.customer(2)
		ended, _ := former.start("Hello")
		must[protocol.Empty](former, "end", protocol.OfConv{Conv: ended.Conv})
		token := r.backend.Token(gatewaytest.Ana, 1, time.Hour)
		synctest.Sleep(time.Second)
		r.rush()

		began := time.Now()
		for name, n := range map[string]byte{"a former customer": 2, "a visitor": 3} {
			refused := r.connectScreened()
			g := refused.call("hello", customerHello(n))
			_, err := refused.read()
			if !isBusy(g) || !websocket.IsCloseError(err, protocol.CloseDraining) {
				t.Errorf("%s gets %s, and then %v", name, g.raw, err)
			}
		}
		if time.Since(began) > 0 {
			t.Error("they have waited for a slot, as sessions do")
		}

		reloaded := r.connectScreened()
		must[protocol.HelloOK](reloaded, "hello", customerHello(1))
		must[protocol.HelloOK](r.connectScreened(), "hello", protocol.Hello{Role: "agent", Token: token})

		claim := customerHello(3)
		claim.Resume = []protocol.Cursor{{Conv: running.Conv}}
		if g := r.connectScreened().call("hello", claim); !isBusy(g) {
			t.Errorf("a visitor who claims a conversation gets %s", g.raw)
		}
		synctest.Sleep(2 * time.Second) // beyond the deadline of the screening
		must[protocol.SendOK](reloaded, "send", protocol.Send{Conv: running.Conv, Text: "Still here"})
	}, withAdmission)
}

func TestAScreenedConnectionIsServedLikeAnyOther(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		slow := r.connectScreened()
		synctest.Sleep(2 * time.Second)
		must[protocol.HelloOK](slow, "hello", customerHello(1))

		long := customerHello(2) // more than one read takes
		for range 100 {
			long.Resume = append(long.Resume, protocol.Cursor{Conv: "cnv_" + strings.Repeat("1", 32)})
		}
		ok := must[protocol.HelloOK](r.connectScreened(), "hello", long)
		if len(ok.Resumed) != len(long.Resume) {
			t.Errorf("%d cursors have arrived", len(ok.Resumed))
		}

		_, err := r.connectScreened().read()
		if !websocket.IsCloseError(err, protocol.CloseNoHello) {
			t.Errorf("a silent connection ends with %v", err)
		}
	}, withAdmission)
}

func TestScreeningKeepsTheReasonsForRefusedUpgrades(t *testing.T) {
	const request = "GET /ws HTTP/1.1\r\nHost: a\r\nSec-WebSocket-Key: AAAA\r\nSec-WebSocket-Protocol: parley.v1\r\n"
	bubble(t, func(t *testing.T, r *rig) {
		screens := func(origin string) bool {
			answer, _ := r.server.Shed([]byte(request+"Origin: "+origin+"\r\n\r\n"), r.server)
			return answer != nil
		}
		if !screens("http://a") || screens("https://other.example") {
			t.Error("the origin does not decide")
		}
		late := r.connectScreened()
		r.server.Drain()
		if screens("http://a") {
			t.Error("a draining node screens")
		}
		if g := late.call("hello", customerHello(1)); g.Error == nil || g.Error.Code != protocol.Draining {
			t.Errorf("a client whose upgrade is refused gets %s", g.raw)
		}
		_, _ = late.read() // the close frame
	}, withAdmission)
}

func TestANodeWithoutTheReplicaScreensNobodyOut(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		calm := r.rush()
		time.AfterFunc(10*time.Millisecond, calm)
		must[protocol.HelloOK](r.connectScreened(), "hello", customerHello(1))
	}, withAdmission, func(o *session.Options, _ *hub.Options) { o.Env.Backend = withoutReplicas{o.Env.Backend} })
}
