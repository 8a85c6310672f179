package client_test

import (
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"parley/client"
)

// The proxy has an https address and a password. It echoes what comes through a tunnel, and connects to nothing.
func TestAGatewayBehindASecureProxy(t *testing.T) {
	proxy := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Host != "chat.example.com:80" || r.Header.Get("Proxy-Authorization") != "Basic aWRhOmh1bnRlcjI=" {
			w.WriteHeader(http.StatusProxyAuthRequired)
			return
		}
		conn, _, _ := http.NewResponseController(w).Hijack() // it fails only for HTTP/2
		defer conn.Close()
		_, _ = io.WriteString(conn, "HTTP/1.1 200 OK\r\n\r\n")
		_, _ = io.Copy(conn, conn)
	}))
	defer proxy.Close()
	defer func(usual http.RoundTripper) { http.DefaultTransport = usual }(http.DefaultTransport)
	dialWith := func(password string) (net.Conn, error) {
		address := proxy.Listener.Addr().String()
		transport := proxy.Client().Transport.(*http.Transport).Clone()
		user := url.UserPassword("ida", password)
		transport.Proxy = http.ProxyURL(&url.URL{Scheme: "https", Host: address, User: user})
		http.DefaultTransport = transport
		toProxy := func(_ context.Context, network, _ string) (net.Conn, error) { return net.Dial(network, address) }
		return client.DialGateway(t.Context(), "http://chat.example.com", toProxy)
	}

	_, err := dialWith("wrong")
	if err == nil || !strings.Contains(err.Error(), "407") || strings.Contains(err.Error(), "wrong") {
		t.Errorf("with a wrong password: %v", err)
	}
	conn, err := dialWith("hunter2")
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	echo := make([]byte, 4)
	_, _ = io.WriteString(conn, "ping") // the read shows a failure
	if _, err := io.ReadFull(conn, echo); err != nil || string(echo) != "ping" {
		t.Errorf("the tunnel has returned %q, %v", echo, err)
	}
}
