// Package rest serves the command table over HTTP, together with sign-in, files and the description of the API.
package rest

import (
	"context"
	"io"
	"maps"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/prometheus/client_golang/prometheus"
	"golang.org/x/sync/semaphore"

	"parley/engine/id"
	"parley/gateway/auth"
	"parley/gateway/failures"
	"parley/gateway/files"
	"parley/gateway/protocol"
	"parley/gateway/session"
	"parley/service"
	"parley/service/accounts"
	"parley/service/limit"
	"parley/service/reports"
	"parley/service/tracing"
)

// Options configures an API. Env, Auth, Files, Rand and Starts have no default.
type Options struct {
	Env         *service.Env
	Accounts    *accounts.Service
	Auth        *auth.Auth
	Files       *files.Store
	Rand        io.Reader // for request ids, and the keys of commands that bring none
	Limits      session.Limits
	Starts      *limit.Buckets[netip.Addr]
	Registerer  prometheus.Registerer // nil: metrics are collected but not published
	Version     string                // version shown in the description
	PageOrigins func() []string       // origins of the cluster's pages besides this gateway's own, see session.Options; nil: none
}

// API handles all requests below /api/.
type API struct {
	Options
	mux       *http.ServeMux
	displays  reports.Displays
	reference func() []byte // the HTML of /api/docs, which anybody may request
	doc       *huma.OpenAPI
	commands  limit.Buckets[id.ID] // by caller
	frequent  limit.Buckets[id.ID] // by caller: chunks of streams, and the commands of a channel, which speaks for many customers
	bots      limit.Buckets[id.ID] // by bot: the commands of all its conversations, apart from chunks, which could otherwise crowd out its answers
	answers   *prometheus.CounterVec
	failures  failures.Counter
	writes    prometheus.Histogram

	displaySockets *semaphore.Weighted
	closing        context.Context // done after Close
	cancel         context.CancelFunc
}

// New creates an API whose routes are built from the command table.
func New(o Options) *API {
	if o.PageOrigins == nil {
		o.PageOrigins = func() []string { return nil }
	}
	a := &API{Options: o, mux: http.NewServeMux(), displays: reports.Displays{Env: o.Env}}
	a.displaySockets = semaphore.NewWeighted(maxDisplaySockets)
	a.closing, a.cancel = context.WithCancel(context.Background())
	a.commands.Rate, a.commands.Burst = float64(o.Limits.Commands), 2*o.Limits.Commands
	a.frequent.Rate, a.frequent.Burst = 10*a.commands.Rate, 10*a.commands.Burst
	a.bots.Rate, a.bots.Burst = a.frequent.Rate, a.frequent.Burst
	a.answers = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "parley_rest_answers_total", Help: "Answers over REST by operation and how they ended: ok or the code of the error."}, []string{"operation", "result"})
	a.failures = failures.NewCounter(o.Registerer, "rest")
	a.writes = prometheus.NewHistogram(prometheus.HistogramOpts{
		Name: "parley_rest_write_seconds", Help: "From a request over REST to its answer, for the commands that are sent to an entity."})
	if o.Registerer != nil {
		o.Registerer.MustRegister(a.writes, a.answers)
	}
	a.reference = sync.OnceValue(a.renderReference)
	a.describe()
	for _, c := range a.Env.Table.All {
		if c.Kind == service.Session {
			a.handle("POST /api/v1/"+c.Name, c.Name, func(http.ResponseWriter, *http.Request) *protocol.Error {
				return protocol.NewError(protocol.OnlySocket)
			})
			continue
		}
		a.command(c)
	}
	a.addOtherRoutes()
	a.handle("/api/", "unknown", func(_ http.ResponseWriter, r *http.Request) *protocol.Error {
		if a.Env.Table.Find(strings.TrimPrefix(r.URL.Path, "/api/v1/")) != nil {
			return protocol.NewError(protocol.UnknownCommand).Say("Send this command with the method POST.")
		}
		return protocol.NewError(protocol.UnknownCommand)
	})
	a.mux.HandleFunc("GET /api/docs", a.page)
	return a
}

// requestIDHeader has the id under which a request is found in the log of slow commands and in traces.
const requestIDHeader = "X-Request-Id"

// ServeHTTP implements http.Handler.
func (a *API) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set(requestIDHeader, tracing.NewRequestID(a.Rand))
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	if !a.isOwnPage(r) {
		a.problem(w, "origin", protocol.NewError(protocol.OriginRefused))
		return
	}
	if allowFiles(w, r) {
		return
	}
	a.mux.ServeHTTP(w, r)
}

// filesPath is the only path that pages of other origins use here. They send their commands over the WebSocket.
const filesPath = "/api/v1/files"

// allowFiles lets a page that isOwnPage has accepted read and store files: that of another gateway which is not running, or a site that
// uses the SDK. It returns true if the request was a preflight request and has been answered.
func allowFiles(w http.ResponseWriter, r *http.Request) bool {
	origin := r.Header.Get("Origin")
	if origin == "" || !strings.HasPrefix(r.URL.Path, filesPath) {
		return false
	}
	h := w.Header()
	h.Set("Access-Control-Allow-Origin", origin)
	h.Add("Vary", "Origin")
	if r.Method != http.MethodOptions {
		return false
	}
	h.Set("Access-Control-Allow-Methods", "GET, POST")
	h.Set("Access-Control-Allow-Headers", "Authorization")
	h.Set("Access-Control-Max-Age", "600")
	w.WriteHeader(http.StatusNoContent)
	return true
}

// isOwnPage reports whether the request may come from its page: a page of this cluster, a site of an inbox, or no page at all.
// Requests of the loader script are allowed from any site, because their answers state which sites may read them.
func (a *API) isOwnPage(r *http.Request) bool {
	origin := r.Header.Get("Origin")
	u, err := url.Parse(origin)
	if origin == "" || err == nil && strings.EqualFold(u.Host, r.Host) || strings.HasPrefix(r.URL.Path, inboxPath) {
		return true
	}
	for _, b := range a.Env.Backend.Config().Inboxes {
		if b.Lists(origin) {
			return true
		}
	}
	return slices.Contains(a.PageOrigins(), origin)
}

// handle adds a route. An error is returned as a Problem.
func (a *API) handle(pattern, name string, do func(http.ResponseWriter, *http.Request) *protocol.Error) {
	a.mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
		if err := do(w, r); err != nil {
			a.problem(w, name, err)
			return
		}
		a.answers.WithLabelValues(name, "ok").Inc()
	})
}

// operation adds a route that is part of the OpenAPI document.
func (a *API) operation(op huma.Operation, do func(http.ResponseWriter, *http.Request) *protocol.Error) {
	a.doc.AddOperation(&op)
	a.handle(op.Method+" "+op.Path, op.OperationID, do)
}

// Problem is an error over REST (RFC 9457).
type Problem struct {
	Type         string         `json:"type"`
	Title        string         `json:"title" doc:"what happened, for people"`
	Status       int            `json:"status"`
	Code         string         `json:"code" doc:"of the one table of codes"`
	RetryAfterMS int64          `json:"retry_after_ms,omitempty"`
	Details      map[string]any `json:"details,omitempty"`
}

func (a *API) problem(w http.ResponseWriter, name string, e *protocol.Error) {
	a.answers.WithLabelValues(name, e.Code).Inc()
	a.failures.Count(e.Code)
	row := e.Row()
	protocol.SetRetryAfter(w.Header(), e)
	w.Header().Set("Content-Type", "application/problem+json")
	w.WriteHeader(row.Status)
	a.encode(w, Problem{Type: "about:blank", Title: e.Message, Status: row.Status, Code: e.Code, RetryAfterMS: e.RetryAfterMS, Details: e.Details})
}

// Refuse answers a request that has reached no operation with a Problem.
func (a *API) Refuse(w http.ResponseWriter, e *protocol.Error) {
	w.Header().Set("Cache-Control", "no-store")
	a.problem(w, "unknown", e)
}

// AnswerPanic is deferred by a handler, and ends its request with a Problem if it panics. It cannot know how far the handler has come, so
// only the methods that change nothing get internal.
func (a *API) AnswerPanic(w http.ResponseWriter, r *http.Request) {
	cause := recover()
	if cause == nil {
		return
	}
	if cause != http.ErrAbortHandler {
		a.Env.Panics.Report(r.Pattern, cause) // the path may contain a secret
	}
	if cause == http.ErrAbortHandler || w.Header().Get("Content-Type") != "" {
		panic(http.ErrAbortHandler) // an answer may have begun, and must not look complete
	}
	maps.DeleteFunc(w.Header(), func(name string, _ []string) bool { return name != requestIDHeader })
	a.problem(w, "unknown", service.PanicError(r.Method != http.MethodGet && r.Method != http.MethodHead))
}

func (a *API) ok(w http.ResponseWriter, v any) {
	w.Header().Set("Content-Type", "application/json")
	if data, done := v.(encoded); !done {
		a.encode(w, v)
	} else if _, err := w.Write(data); err != nil {
		a.Env.Logger.Debug("answer not written", "err", err)
	}
}

func (a *API) encode(w io.Writer, v any) {
	if err := protocol.WriteJSON(w, v); err != nil {
		a.Env.Logger.Debug("answer not written", "err", err)
	}
}

// readWait is how long a request waits for the disk and for other nodes.
const readWait = 5 * time.Second

// caller authenticates the request. Errors: those of Accounts.Program, Auth.Token and Auth.Visitor, and banned.
func (a *API) caller(r *http.Request) (service.Caller, *protocol.Error) {
	kind, value, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	from, _ := session.AddressOf(r.RemoteAddr)
	switch {
	case strings.EqualFold(kind, "bearer") && strings.HasPrefix(value, service.APITokenPrefix):
		caller, err := a.Accounts.Program(r.Context(), value)
		caller.Address = from
		return caller, err
	case strings.EqualFold(kind, "bearer"):
		caller, err := a.Auth.Token(r.Context(), value)
		caller.Address = from
		return caller, err
	case strings.EqualFold(kind, "visitor"):
		inbox, secret, _ := strings.Cut(value, ":")
		caller, err := a.Auth.Visitor(r.Context(), inbox, secret)
		if err == nil {
			err = a.Env.Identify(&caller, secret, from)
		}
		return caller, err
	}
	return service.Caller{}, protocol.NewError(protocol.NotSignedIn).Say("The request needs the header Authorization with the word Bearer and a token.")
}
