package main

import (
	"encoding/json"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"

	"parley/demo"
)

// demoSite adds the demo to a node.
type demoSite struct {
	log  *slog.Logger
	page atomic.Pointer[demoPage] // nil until the centre is seeded
}

// mostRate bounds the body of POST /demo/customers.
const mostRate = 1 << 10

// pages adds the demo's own page to the gateway. Its state contains sign-in links, so only pages that were opened on this
// machine under a loopback name get it; a foreign page whose name resolves to this machine does not.
func (n *demoSite) pages(gateway http.Handler) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("/", n.framed(gateway))
	mux.HandleFunc("GET /demo/state", n.onlyDemo(func(w http.ResponseWriter, r *http.Request, page *demoPage) {
		state, err := page.state(r.Context())
		if err != nil {
			n.log.Warn("the demo's page has no sign-in links", "err", err)
			http.Error(w, "no sign-in links at the moment: reload the page in a few seconds", http.StatusServiceUnavailable)
			return
		}
		tell(w, state)
	}))
	mux.HandleFunc("GET /demo/now", n.onlyDemo(func(w http.ResponseWriter, _ *http.Request, page *demoPage) { tell(w, page.now()) }))
	mux.HandleFunc("POST /demo/customers", n.onlyDemo(func(w http.ResponseWriter, r *http.Request, page *demoPage) {
		// A form of a foreign page cannot send this type without a preflight request, which is not answered.
		if !strings.HasPrefix(r.Header.Get("Content-Type"), "application/json") {
			http.Error(w, "the Content-Type must be application/json", http.StatusUnsupportedMediaType)
			return
		}
		var want demo.Rate
		if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, mostRate)).Decode(&want); err != nil {
			http.Error(w, "invalid number of customers", http.StatusBadRequest)
			return
		}
		if err := page.crowd.Set(want); err != nil {
			http.Error(w, err.Error(), http.StatusUnprocessableEntity)
			return
		}
		tell(w, page.now())
	}))
	return mux
}

// onlyDemo answers only on a demo, and only to this machine under a loopback name.
func (n *demoSite) onlyDemo(answer func(http.ResponseWriter, *http.Request, *demoPage)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		page := n.page.Load()
		if page == nil || !loopback(r.RemoteAddr) || !loopback(r.Host) {
			http.NotFound(w, r)
			return
		}
		answer(w, r, page)
	}
}

// framed returns the gateway, whose pages must not be framed by others. The demo shows the shop and the console side by
// side, so its own pages may frame them; only that header is changed.
func (n *demoSite) framed(gateway http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if n.page.Load() != nil && r.Method == http.MethodGet && !strings.HasPrefix(r.URL.Path, "/api/") && r.URL.Path != "/ws" {
			w = &framing{ResponseWriter: w}
		}
		gateway.ServeHTTP(w, r)
	})
}

// framing lets pages of the same origin frame the answer.
type framing struct {
	http.ResponseWriter
	told bool
}

// WriteHeader changes the two headers about frames.
func (f *framing) WriteHeader(status int) {
	h := f.Header()
	if !f.told && h.Get("X-Frame-Options") == "DENY" {
		h.Set("X-Frame-Options", "SAMEORIGIN")
		h.Set("Content-Security-Policy", strings.Replace(h.Get("Content-Security-Policy"), "frame-ancestors 'none'", "frame-ancestors 'self'", 1))
	}
	f.told = true
	f.ResponseWriter.WriteHeader(status)
}

// Write writes the header first, as the underlying writer would.
func (f *framing) Write(b []byte) (int, error) {
	if !f.told {
		f.WriteHeader(http.StatusOK)
	}
	return f.ResponseWriter.Write(b)
}

// loopback reports whether host:port is on this machine.
func loopback(hostPort string) bool {
	host, _, err := net.SplitHostPort(hostPort)
	if err != nil {
		host = hostPort
	}
	if strings.EqualFold(host, "localhost") {
		return true
	}
	addr, err := netip.ParseAddr(host)
	return err == nil && addr.Unmap().IsLoopback()
}

// samePort reports whether an address has that port.
func samePort(address string, port int) bool {
	u, err := url.Parse(address)
	return err == nil && u.Port() == strconv.Itoa(port)
}

func tell(w http.ResponseWriter, v any) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	_ = json.NewEncoder(w).Encode(v) // the client is gone
}
