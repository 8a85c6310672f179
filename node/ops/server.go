package ops

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/http/pprof"
	"runtime"
	"strings"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
)

// Server serves /metrics, /livez, /readyz and /debug/pprof/. It has no TLS and should listen on loopback or a private network.
type Server struct {
	Metrics prometheus.Gatherer
	Checks  *Checks
	Log     *slog.Logger
	Version string                      // shown on the first page
	Token   string                      // required for all pages except metrics and health; empty: only this host gets them
	More    map[string]http.HandlerFunc // further pages by their pattern
	Early   map[string]http.HandlerFunc // like More, for pages that do not wait for Started
	// Started is closed when Metrics and More are set; nil: they are.
	Started chan struct{}
}

// Serve serves requests on the listener until the context ends, and then waits 2 s for those under way. It closes the
// listener and returns nil when the context has ended.
func (s *Server) Serve(ctx context.Context, listener net.Listener) error {
	server := &http.Server{
		Handler:           s.Handler(),
		ReadHeaderTimeout: 5 * time.Second, // the write side stays open: a profile takes its 30 s
		ErrorLog:          slog.NewLogLogger(s.Log.Handler(), slog.LevelWarn),
	}
	failed := make(chan error, 1)
	go func() { failed <- server.Serve(listener) }()
	select {
	case err := <-failed:
		return fmt.Errorf("ops: serve %s: %w", listener.Addr(), err)
	case <-ctx.Done():
	}
	grace, cancel := context.WithTimeout(context.WithoutCancel(ctx), 2*time.Second)
	defer cancel()
	if server.Shutdown(grace) != nil {
		_ = server.Close() // this interrupts profiles that are still running
	}
	<-failed
	return nil
}

// Handler returns the handler of all pages.
func (s *Server) Handler() http.Handler {
	early, all := s.earlyPages(), sync.OnceValue(s.allPages)
	pages := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, pattern := early.Handler(r); pattern != "" {
			early.ServeHTTP(w, r)
		} else if s.awaitStart(r.Context()) {
			all().ServeHTTP(w, r)
		} else {
			http.Error(w, s.whyNotStarted(r.Context()), http.StatusServiceUnavailable)
		}
	})
	if s.Token != "" {
		return requireToken(s.Token, pages)
	}
	return requireSameHost(pages)
}

// pagesWithin is how long a request waits for a node that starts. Prometheus and the commands of parley wait 10 s.
const pagesWithin = 7 * time.Second

func (s *Server) awaitStart(ctx context.Context) bool {
	if s.Started == nil {
		return true
	}
	select {
	case <-s.Started:
		return true
	case <-ctx.Done():
	case <-time.After(pagesWithin):
	}
	return false
}

func (s *Server) whyNotStarted(ctx context.Context) string {
	why := []string{"the node is starting"}
	for _, result := range s.Checks.Run(ctx) {
		if result.Error != "" {
			why = append(why, result.Error)
		}
	}
	return strings.Join(why, ": ")
}

func (s *Server) allPages() *http.ServeMux {
	mux := s.earlyPages()
	mux.Handle("GET /metrics", promhttp.HandlerFor(s.Metrics, promhttp.HandlerOpts{
		ErrorLog:      slog.NewLogLogger(s.Log.Handler(), slog.LevelError),
		ErrorHandling: promhttp.ContinueOnError,
	}))
	for pattern, page := range s.More {
		mux.HandleFunc(pattern, page)
	}
	return mux
}

// earlyPages returns the pages that a node has from the start of its process. Metrics are not among them, so that a node which cannot start
// counts as down.
func (s *Server) earlyPages() *http.ServeMux {
	mux := http.NewServeMux()
	for pattern, page := range s.Early {
		mux.HandleFunc(pattern, page)
	}
	mux.HandleFunc("GET /livez", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "ok") })
	mux.HandleFunc("GET /readyz", s.readyz)
	mux.HandleFunc("GET /debug/pprof/", pprof.Index)
	mux.HandleFunc("GET /debug/pprof/cmdline", pprof.Cmdline)
	mux.HandleFunc("GET /debug/pprof/profile", pprof.Profile)
	mux.HandleFunc("GET /debug/pprof/symbol", pprof.Symbol)
	mux.HandleFunc("GET /debug/pprof/trace", pprof.Trace)
	mux.HandleFunc("GET /debug/pprof/mutex", recording("mutex", func(on int) { runtime.SetMutexProfileFraction(100 * on) }))
	mux.HandleFunc("GET /debug/pprof/block", recording("block", func(on int) { runtime.SetBlockProfileRate(100_000 * on) }))
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(w, "parley %s\n/metrics\n/livez\n/readyz?verbose\n/debug/pprof/\n", s.Version)
	})
	return mux
}

// recording returns the page of a profile that the runtime records only while the page is requested with ?seconds=, because recording costs time.
func recording(name string, set func(on int)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		set(1)
		defer set(0)
		pprof.Handler(name).ServeHTTP(w, r)
	}
}

// readyz answers 200 when every check has passed and 503 otherwise. It lists the failed checks, each on its own line, and
// with verbose all of them. With "Accept: application/json" it lists all as JSON.
func (s *Server) readyz(w http.ResponseWriter, r *http.Request) {
	results := s.Checks.Run(r.Context())
	status, word := http.StatusOK, "ok"
	for _, result := range results {
		if result.Error != "" {
			status, word = http.StatusServiceUnavailable, "not ready"
		}
	}
	if r.Header.Get("Accept") == "application/json" {
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(status)
		if err := json.NewEncoder(w).Encode(results); err != nil {
			s.Log.Debug("readyz: answer not written", "err", err)
		}
		return
	}
	w.WriteHeader(status)
	verbose := r.URL.Query().Has("verbose")
	for _, result := range results {
		switch {
		case result.Error != "":
			fmt.Fprintf(w, "[-] %s: %s\n", result.Name, result.Error)
		case verbose && result.Note != "":
			fmt.Fprintf(w, "[!] %s: %s\n", result.Name, result.Note)
		case verbose:
			fmt.Fprintf(w, "[+] %s ok\n", result.Name)
		}
	}
	fmt.Fprintln(w, word)
}
