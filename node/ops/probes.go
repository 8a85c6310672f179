package ops

import (
	"context"
	"fmt"
	"net/http"
	"sync"
	"time"
)

// readyFor is how long Probes reuses the result of the checks. Anybody may ask, so requests must not cause work.
const readyFor = 200 * time.Millisecond

// startWithin is how long a request waits for a node that starts.
const startWithin = 30 * time.Second

// Probes answers /livez and /readyz on the port for clients, without reasons, and passes all other requests on. It serves from the
// beginning of a node's start, because a node that waits for the others is alive.
type Probes struct {
	checks  *Checks
	now     func() time.Time
	started chan struct{}
	next    http.Handler // set before started is closed
	since   time.Time    // when started was closed
	mu      struct {
		sync.Mutex
		ready bool
		until time.Time
	}
}

// NewProbes returns the probes of a node that has not started yet.
func NewProbes(checks *Checks, now func() time.Time) *Probes {
	return &Probes{checks: checks, now: now, started: make(chan struct{})}
}

// Started sets the handler of all other requests. It must be called once.
func (p *Probes) Started(next http.Handler) {
	p.next, p.since = next, p.now()
	close(p.started)
}

// Uptime returns how long the node has served clients, which is 0 while it starts.
func (p *Probes) Uptime() time.Duration {
	if !p.hasStarted() {
		return 0
	}
	return p.now().Sub(p.since)
}

// ServeHTTP implements http.Handler.
func (p *Probes) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch path := r.URL.Path; {
	case path == "/livez", path == "/readyz":
		w.Header().Set("Cache-Control", "no-store")
		if path == "/livez" || p.ready() {
			fmt.Fprintln(w, "ok")
			return
		}
	case p.hasStarted() || p.awaitStart(r.Context()):
		p.next.ServeHTTP(w, r)
		return
	}
	http.Error(w, "not ready", http.StatusServiceUnavailable)
}

func (p *Probes) hasStarted() bool {
	select {
	case <-p.started:
		return true
	default:
		return false
	}
}

func (p *Probes) awaitStart(ctx context.Context) bool {
	select {
	case <-p.started:
	case <-ctx.Done():
	case <-time.After(startWithin):
	}
	return p.hasStarted()
}

func (p *Probes) ready() bool {
	if !p.hasStarted() {
		return false
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.now().Before(p.mu.until) {
		p.mu.ready = p.checks.Ready(context.Background()) == nil // the result is shared, so it must not depend on one request
		p.mu.until = p.now().Add(readyFor)
	}
	return p.mu.ready
}
