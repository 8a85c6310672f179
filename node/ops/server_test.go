package ops_test

import (
	"bufio"
	"context"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"parley/node/ops"
)

func newServer() *ops.Server {
	return &ops.Server{Metrics: ops.NewRegistry("1.2.3"), Checks: &ops.Checks{}, Log: slog.New(slog.DiscardHandler), Version: "1.2.3"}
}

// localRequest returns a request from the node's own host.
func localRequest(target string) *http.Request {
	r := httptest.NewRequest("GET", target, nil)
	r.RemoteAddr, r.Host = "127.0.0.1:4000", "127.0.0.1:9090"
	return r
}

func TestPages(t *testing.T) {
	s := newServer()
	s.Checks.Add("disk", func(context.Context) error { return nil })
	h := s.Handler()
	get := func(target, accept string) (int, string) {
		r := localRequest(target)
		r.Header.Set("Accept", accept)
		w := httptest.NewRecorder()
		h.ServeHTTP(w, r)
		return w.Code, w.Body.String()
	}
	check := func(target, accept string, wantCode int, want string) {
		t.Helper()
		if code, body := get(target, accept); code != wantCode || !strings.Contains(body, want) {
			t.Errorf("%s: %d %q, want %d with %q", target, code, body, wantCode, want)
		}
	}
	check("/livez", "", 200, "ok\n")
	check("/readyz", "", 200, "ok\n")
	check("/readyz?verbose", "", 200, "[+] disk ok\nok\n")
	s.Checks.Note("clock", func() string { return "an hour ahead" })
	check("/readyz?verbose", "", 200, "[!] clock: an hour ahead\n[+] disk ok\nok\n")
	if _, body := get("/readyz", ""); body != "ok\n" {
		t.Errorf("/readyz of a ready node with a warning: %q", body)
	}
	check("/metrics", "", 200, `parley_build_info{version="1.2.3"} 1`)
	check("/metrics", "", 200, "go_goroutines")
	check("/debug/pprof/", "", 200, "goroutine")
	check("/", "", 200, "/readyz?verbose")
	check("/nowhere", "", 404, "")

	s.Checks.Add("shards", func(context.Context) error { return errors.New("3 closed") })
	check("/readyz", "", 503, "[-] shards: 3 closed\nnot ready\n")
	check("/readyz?verbose", "", 503, "[+] disk ok\n[-] shards: 3 closed\nnot ready\n")
	check("/readyz", "application/json", 503, `{"name":"shards","error":"3 closed"}`)
	check("/livez", "", 200, "ok\n") // still alive, because a restart would not help
}

// Serve ends with its context, leaves no goroutine and frees the port.
func TestServeStops(t *testing.T) {
	defer goleak.VerifyNone(t)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- newServer().Serve(ctx, l) }()
	client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	response, err := client.Get("http://" + l.Addr().String() + "/livez")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := io.Copy(io.Discard, bufio.NewReader(response.Body)); err != nil {
		t.Error(err)
	}
	_ = response.Body.Close()
	stop()
	if err := <-done; err != nil {
		t.Error(err)
	}
	again, err := net.Listen("tcp", l.Addr().String())
	if err != nil {
		t.Fatalf("the port is still taken: %v", err)
	}
	_ = again.Close()
}

// If the listener fails, Serve returns the error, and no goroutine is left.
func TestServeReportsABrokenListener(t *testing.T) {
	defer goleak.VerifyNone(t)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	_ = l.Close()
	if err := newServer().Serve(t.Context(), l); err == nil {
		t.Error("no error")
	}
}

func TestANodeThatStartsSaysWhatItWaitsFor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newServer()
		s.Started = make(chan struct{})
		s.Checks.Add("start", func(context.Context) error { return errors.New("no majority") })
		h := s.Handler()
		expect := func(target string, status int, text string) {
			t.Helper()
			w := httptest.NewRecorder()
			if h.ServeHTTP(w, localRequest(target)); w.Code != status || !strings.Contains(w.Body.String(), text) {
				t.Errorf("%s: %d %s", target, w.Code, w.Body)
			}
		}
		expect("/livez", 200, "ok")
		expect("/readyz?verbose", 503, "[-] start: no majority")
		expect("/metrics", 503, "the node is starting: no majority")
		time.AfterFunc(time.Second, func() {
			s.More = map[string]http.HandlerFunc{"GET /cluster": func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "three nodes") }}
			close(s.Started)
		})
		expect("/cluster", 200, "three nodes")
	})
}
