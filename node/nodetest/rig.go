// Package nodetest starts the product of package app on a node in memory, for the tests of all features.
// A Rig is reached over REST. A Centre adds clients that call the table of commands directly.
package nodetest

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/integration/mail/send"
	"parley/internal/cpushare"
	"parley/internal/outgoing/outgoingtest"
	"parley/internal/randtest"
	"parley/internal/zone"
	"parley/node/app"
	"parley/service/backend"
)

// Options configure a Rig. The zero value is the centre of gatewaytest.Seed, which executes no effects on
// other systems.
type Options struct {
	Node    gatewaytest.Options
	Outside http.Handler // gets the requests to other systems; nil: it answers with 404
	// Handlers replaces Node.Handlers, and may change the senders first. Deliver is the usual one.
	Handlers func(*app.Senders) []actors.Handler
	App      func(*app.Options) // may change the options of the first App
}

// Rig is a node with the product on it. It works inside a synctest bubble and outside of one.
type Rig struct {
	*gatewaytest.Node
	App      *App
	Senders  *app.Senders
	Registry *prometheus.Registry // has the metrics of App and Senders

	t       testing.TB
	options Options
	apps    uint64 // how many were started
}

// App is the product on one node.
type App struct {
	*app.App
	Close func() // is also called at the end of the test
}

// Bubble runs a test in virtual time and in parallel with others, so that a busy machine causes no timeouts.
func Bubble(t *testing.T, test func(*testing.T)) {
	t.Helper()
	t.Parallel()
	synctest.Test(t, test)
}

// Pass lets time pass in a bubble, and waits until the node is idle.
func Pass(d time.Duration) { synctest.Sleep(d) }

// Start starts a Rig, which stops with the test.
func Start(t testing.TB, o Options) *Rig {
	t.Helper()
	if o.Node.Now == nil {
		o.Node.Now = time.Now
	}
	if o.Outside == nil {
		o.Outside = http.NotFoundHandler()
	}
	r := &Rig{t: t, options: o, Registry: prometheus.NewRegistry()}
	r.Senders = r.newSenders(r.Registry)
	if o.Handlers != nil {
		o.Node.Handlers = o.Handlers(r.Senders)
	}
	r.Node = gatewaytest.Start(t, o.Node)
	r.App = r.startApp(r.Node, r.Senders, r.Registry, o.App)
	return r
}

// Deliver returns the handlers of a node, except that each e-mail is reported as sent, and is not sent.
func Deliver(s *app.Senders) []actors.Handler {
	isMail := func(h actors.Handler) bool { return h.Kind == id.Mail }
	return append(slices.DeleteFunc(s.Handlers(), isMail), gatewaytest.DiscardMail()...)
}

// NewApp starts the product once more, as on another node of the centre. b is usually Node, or wraps it.
func (r *Rig) NewApp(b backend.Backend) *App {
	registry := prometheus.NewRegistry()
	return r.startApp(b, r.newSenders(registry), registry, nil)
}

func (r *Rig) newSenders(registry prometheus.Registerer) *app.Senders {
	now := r.options.Node.Now

	return app.NewSenders(app.SenderOptions{
		Outgoing:  outgoingtest.Client(r.t, r.options.Outside),
		Mail:      send.Options{Now: now, Zone: zone.OrUTC, Logger: r.logger()},
		FileBytes: app.DefaultLimits().FileBytes, Paused: func() bool { return false },
		Now: now, Rand: randtest.New(2), Logger: r.logger(), Registerer: registry,
	})
}

func (r *Rig) startApp(
	b backend.Backend, senders *app.Senders, registry prometheus.Registerer, change func(*app.Options),
) *App {
	senders.SetBackend(r.Node)
	o := app.Options{
		Backend: b, Senders: senders, Limits: app.DefaultLimits(), Version: "test",
		Now: r.options.Node.Now, Rand: randtest.New(3 + r.apps), Logger: r.logger(), Registerer: registry,
		Queries: cpushare.New(cpushare.Options{Cores: 1, PerCaller: 4, Now: time.Now}),
		UI:      http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "page") }),
	}
	r.apps++
	if r.Feed != nil {
		o.NextChange = r.Feed.NextChange
	}
	if change != nil {
		change(&o)
	}
	a := &App{App: app.New(o)}
	a.Close = sync.OnceFunc(func() {
		ctx, cancel := context.WithTimeout(context.Background(), 3*time.Second)
		defer cancel()
		a.App.Close(ctx)
	})
	r.t.Cleanup(a.Close)
	return a
}

func (r *Rig) logger() *slog.Logger {
	return slog.New(slog.NewTextHandler(r.t.Output(), &slog.HandlerOptions{Level: slog.LevelError}))
}
