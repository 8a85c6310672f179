package session_test

import (
	"net"
	"net/http"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"parley/gateway/protocol"
	"parley/gateway/session"
	"parley/node/listen"
)

func shedAll(request []byte) []byte {
	return session.ShedVisitor(request, func() *protocol.Error { return protocol.NewError(protocol.Busy).After(2 * time.Second) })
}

func TestOnlyTheWholeHandshakeOfAVisitorIsShed(t *testing.T) {
	const request = "GET /ws?visitor=7 HTTP/1.1\r\nHost: a\r\nsec-websocket-key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-Websocket-Protocol:parley.v1\r\n\r\n"
	if answer := string(shedAll([]byte(request))); !strings.Contains(answer, ": s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n") { // the example of RFC 6455
		t.Errorf("the answer is %q", answer)
	}
	if session.ShedVisitor([]byte(request), func() *protocol.Error { return nil }) != nil {
		t.Error("an expected visitor is shed")
	}
	var others []string
	for _, change := range [][2]string{{"?visitor=7", ""}, {"=7", "="}, {"=7", "=0"}, {"=7", "=7x"}, {"=7", "=-7"}, {"1.1", "1.0"}, {"-key", ""}, {".v1", ".v2"}} {
		others = append(others, strings.Replace(request, change[0], change[1], 1))
	}
	for n := range len(request) {
		others = append(others, request[:n])
	}
	for _, other := range others {
		if shedAll([]byte(other)) != nil {
			t.Errorf("%q is shed", other)
		}
	}
}

type overloaded struct{}

func (overloaded) Overloaded() bool             { return true }
func (overloaded) ObserveBacklog(time.Duration) {}

func TestTheListenerShedsVisitorsAndPassesOthersOn(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("listeners shed only on Linux")
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := http.Server{Handler: http.NotFoundHandler()}
	defer server.Close()
	go func() { _ = server.Serve(listen.Paced(l, overloaded{}, shedAll)) }()
	dialer, url := websocket.Dialer{Subprotocols: []string{protocol.Subprotocol}}, "ws://"+l.Addr().String()+"/ws"
	for range 3 {
		if _, answer, err := dialer.Dial(url, nil); answer == nil || answer.StatusCode != http.StatusNotFound {
			t.Fatalf("the request has not reached the handler whole: %v", err)
		}
		ws, _, err := dialer.Dial(url+"?visitor=7", nil)
		if err != nil {
			t.Fatal(err)
		}
		defer ws.Close()
		var g got
		if err := ws.ReadJSON(&g); err != nil || g.Re != 7 || !isBusy(g) {
			t.Errorf("the visitor gets %+v, %v", g, err)
		}
		if err := ws.ReadJSON(&g); !websocket.IsCloseError(err, protocol.CloseDraining) {
			t.Errorf("the connection ends with %v", err)
		}
	}
}
