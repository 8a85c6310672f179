package outgoingtest

import (
	"encoding/pem"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
)

// Proxy is an HTTP proxy on loopback behind which one handler answers for all hosts. It connects to nothing else.
type Proxy struct {
	URL       string
	Authority []byte // in PEM; it has signed a certificate for *.example.com and 127.0.0.1
}

// StartProxy starts a proxy that ends with the test.
func StartProxy(t testing.TB, h http.Handler) Proxy {
	secure := httptest.NewUnstartedServer(h)
	secure.Config.ErrorLog = log.New(io.Discard, "", 0) // tests refuse its certificate on purpose
	secure.StartTLS()
	var tunnels sync.WaitGroup
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodConnect {
			h.ServeHTTP(w, r)
			return
		}
		far, err := net.Dial("tcp", secure.Listener.Addr().String())
		if err != nil {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		near, _, _ := http.NewResponseController(w).Hijack() // it fails only for HTTP/2
		_, _ = io.WriteString(near, "HTTP/1.1 200 OK\r\n\r\n")
		for to, from := range map[net.Conn]net.Conn{near: far, far: near} {
			tunnels.Go(func() {
				_, _ = io.Copy(to, from) // until either side closes
				_ = to.Close()
			})
		}
	}))
	t.Cleanup(func() {
		proxy.Close()
		secure.Close()
		tunnels.Wait()
	})
	return Proxy{proxy.URL, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: secure.Certificate().Raw})}
}
