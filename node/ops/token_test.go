package ops_test

import (
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"testing"

	"parley/node/ops"
)

func TestTokenGuardsAllButMonitoring(t *testing.T) {
	s := newServer()
	s.Token, s.More = "right", map[string]http.HandlerFunc{"GET /cluster": func(http.ResponseWriter, *http.Request) {}}
	h := s.Handler()
	for _, tt := range []struct {
		path, authorization string
		want                int
	}{
		{"/metrics", "", 200},
		{"/livez", "", 200},
		{"/readyz?verbose", "", 200},
		{"/cluster", "", 401},
		{"/cluster", "Bearer wrong", 401},
		{"/cluster", "Basic right", 401},
		{"/cluster", "Bearer right", 200},
		{"/cluster", "bearer right", 200},
		{"/metrics/../cluster", "", 401},
		{"/debug/pprof/cmdline", "", 401},
	} {
		r, w := httptest.NewRequest("GET", tt.path, nil), httptest.NewRecorder()
		r.Header.Set("Authorization", tt.authorization)
		if h.ServeHTTP(w, r); w.Code != tt.want {
			t.Errorf("%s with %q: %d, want %d", tt.path, tt.authorization, w.Code, tt.want)
		}
	}
}

func TestWithoutATokenOtherHostsGetOnlyMonitoring(t *testing.T) {
	s := newServer()
	s.More = map[string]http.HandlerFunc{"GET /cluster": func(http.ResponseWriter, *http.Request) {}}
	h := s.Handler()
	for _, tt := range []struct {
		from, to, path string
		want           int
	}{
		{"10.0.0.2:1", "10.0.0.1:9090", "/metrics", 200},
		{"10.0.0.2:1", "10.0.0.1:9090", "/livez", 200},
		{"10.0.0.2:1", "10.0.0.1:9090", "/readyz?verbose", 200},
		{"10.0.0.2:1", "10.0.0.1:9090", "/cluster", 403},
		{"10.0.0.2:1", "10.0.0.1:9090", "/metrics/../cluster", 403},
		{"10.0.0.2:1", "10.0.0.1:9090", "/debug/pprof/heap", 403},
		{"[fd00::2]:1", "[fd00::1]:9090", "/cluster", 403},
		{"10.0.0.1:1", "10.0.0.1:9090", "/cluster", 200},
		{"10.0.0.1:1", "[::ffff:10.0.0.1]:9090", "/cluster", 200},
		{"[fd00::1]:1", "[fd00::1]:9090", "/cluster", 200},
		{"127.0.0.1:1", "127.0.3.1:9090", "/cluster", 200},
		{"[::1]:1", "[::1]:9090", "/cluster", 200},
	} {
		local := net.TCPAddrFromAddrPort(netip.MustParseAddrPort(tt.to))
		ctx := context.WithValue(t.Context(), http.LocalAddrContextKey, local)
		r, w := httptest.NewRequestWithContext(ctx, "GET", tt.path, nil), httptest.NewRecorder() // uses no socket
		r.RemoteAddr, r.Host = tt.from, tt.to
		r.Header.Set("X-Forwarded-For", "127.0.0.1")
		r.Header.Set("Authorization", "Bearer ")
		if h.ServeHTTP(w, r); w.Code != tt.want {
			t.Errorf("%s from %s to %s: %d, want %d", tt.path, tt.from, tt.to, w.Code, tt.want)
		}
	}
}

func TestWithoutATokenWebPagesGetOnlyMonitoring(t *testing.T) {
	s := newServer()
	s.More = map[string]http.HandlerFunc{"GET /cluster": func(http.ResponseWriter, *http.Request) {}}
	h := s.Handler()
	for _, tt := range []struct {
		host, path, command string
		want                int
	}{
		{"site.example:9090", "/cluster", "", 403},
		{"localhost.site.example", "/debug/pprof/cmdline", "", 403},
		{"site.example:9090", "/metrics", "", 200},
		{"node1.example:9090", "/cluster", "1", 200},
		{"localhost:9090", "/cluster", "", 200},
		{"[::1]:9090", "/cluster", "", 200},
	} {
		r, w := localRequest(tt.path), httptest.NewRecorder()
		r.Host = tt.host
		r.Header.Set(ops.CommandHeader, tt.command)
		if h.ServeHTTP(w, r); w.Code != tt.want {
			t.Errorf("%s under the name %s: %d, want %d", tt.path, tt.host, w.Code, tt.want)
		}
	}
}
