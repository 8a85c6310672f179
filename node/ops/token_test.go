package ops_test

import (
	"net/http"
	"net/http/httptest"
	"testing"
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
