package gateway

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors"
	"parley/engine/bans"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/auth"
	"parley/gateway/files"
	"parley/gateway/helpcentre"
	"parley/gateway/hub"
	"parley/gateway/live"
	"parley/gateway/rest"
	"parley/gateway/scim"
	"parley/gateway/session"
	"parley/gateway/webpush"
	"parley/internal/cpushare"
	"parley/internal/outgoing"
	"parley/privacy/export"
	"parley/service"
	"parley/service/accounts"
	"parley/service/admission"
	"parley/service/archive"
	"parley/service/backend"
	"parley/service/commands"
	"parley/service/conversations"
	"parley/service/integrations"
	"parley/service/meaning"
	"parley/service/reports"
	"parley/service/settings"
	"parley/service/tracing"
)

// Limits bound what clients may do.
type Limits struct {
	session.Limits
	StartsHour   int           // conversations one browser may start in an hour, half of them at once; loopback is not counted
	StartsMinute int           // conversations one address may start in a minute; loopback is not counted
	PagesMinute  int           // public pages one address may request in a minute, a sixth of them at once; loopback is not counted
	Passwords    int           // passwords checked at the same time, 19 MiB each
	TokenLife    time.Duration // of an agent's session that is not used
	Reconnect    time.Duration // over which clients come back after a drain
}

// DefaultLimits are the limits of a gateway that is not configured otherwise.
func DefaultLimits() Limits {
	return Limits{Limits: session.DefaultLimits(), StartsHour: 20, StartsMinute: 20, PagesMinute: 600, Passwords: 2, TokenLife: 12 * time.Hour, Reconnect: 5 * time.Second}
}

// Options are the options of a Gateway. Backend, UI, Now and Rand have no default.
type Options struct {
	Backend         Backend
	UI              http.Handler // the built pages, without a policy
	Now             func() time.Time
	Rand            io.Reader             // randomness for secrets and ids; safe for use from several goroutines
	Limits          Limits                // zero = DefaultLimits
	Logger          *slog.Logger          // nil: discarded
	Registerer      prometheus.Registerer // nil: metrics are kept and not published
	Version         string
	PublicURL       string                    // as in service.Env
	NoPublicURL     bool                      // as in service.Env
	OtherGateways   func() []string           // public URLs of the cluster's other gateways that are running; nil: there are none
	ClusterGateways func() []string           // public URLs of gateways whose pages are ours, also of those that are gone; nil: OtherGateways
	Queries         *cpushare.Scheduler       // as in service.Env
	Admission       *admission.Controller     // nil: one of its own
	Traces          tracing.Exporter          // nil: traces are off
	NodeName        func(id.ID) string        // as in tracing.Options
	Faults          hub.Faults                // planted faults of tests
	Push            Push                      // zero: there are no notifications
	Proxies         []netip.Prefix            // reverse proxies whose X-Forwarded-For is used
	Mail            service.Mail              // zero: e-mail accounts cannot be tested
	Outgoing        *outgoing.Client          // nil: one that allows public addresses only
	Hooks           integrations.Hooks        // nil: webhooks cannot be tested
	WhatsApp        integrations.WhatsApp     // required if a channel of that kind is used
	PausedMail      func(context.Context) int // as in settings.Options
	NextChange      func() <-chan struct{}    // as in integrations.Options
	Epoch           func() uint64             // as in session.Options
	Upgrading       func() bool               // whether nodes of the previous release may be in the cluster; nil: no

	Unsent func(context.Context) []actors.Unsent // as in integrations.Options
}

// Push configures notifications for agents who have no page open.
type Push struct {
	Subscribed func() []id.ID   // the agents whom this node is to notify
	Services   webpush.Services // the hosts that it may ask to
	Client     *http.Client     // nil: one of its own
}

// Gateway serves the clients of one node. It is safe for use from any goroutine.
type Gateway struct {
	options  Options
	ui       http.Handler
	mux      *http.ServeMux
	auth     *auth.Auth
	hub      *hub.Hub
	live     *live.Registry
	sessions *session.Server
	api      *rest.API
	service  *commands.Services
	endWaits context.CancelFunc // closes integrations.Options.Closing
	notifier *webpush.Notifier  // nil: there are no notifications
	proxies  *proxies
}

// New starts a gateway; Close ends it.
func New(o Options) *Gateway {
	if o.Limits == (Limits{}) {
		o.Limits = DefaultLimits()
	}
	if o.Outgoing == nil {
		o.Outgoing = outgoing.New(outgoing.Options{})
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Admission == nil {
		o.Admission = admission.New(admission.Options{Now: o.Now, Logger: o.Logger, Registerer: o.Registerer})
	}
	if o.OtherGateways == nil {
		o.OtherGateways = func() []string { return nil }
	}
	if o.ClusterGateways == nil {
		o.ClusterGateways = o.OtherGateways
	}
	pageOrigins := func() []string { return session.Origins(o.ClusterGateways()) }
	l := o.Limits
	g := &Gateway{options: o, ui: o.UI, mux: http.NewServeMux(), proxies: &proxies{trusted: o.Proxies, log: o.Logger}}
	g.auth = auth.New(auth.Options{Backend: o.Backend, Now: o.Now, Rand: o.Rand, TokenLife: l.TokenLife, Passwords: l.Passwords, Registerer: o.Registerer})
	store := &files.Store{Backend: o.Backend, Now: o.Now, Bytes: l.FileBytes, Most: l.Files, Upgrading: o.Upgrading}
	g.service = g.newServices(store)
	env := g.service.Env
	starts := session.StartsAMinute(l.StartsMinute)
	g.hub = hub.New(hub.Options{
		Backend: o.Backend, Now: o.Now, Logger: o.Logger, Registerer: o.Registerer, Faults: o.Faults,
		Access: env.StaffAccess,
	})
	env.RecentSeq = g.hub.RecentSeq
	g.live = live.New(env, o.Registerer)
	g.sessions = session.New(session.Options{
		Env: env, Hub: g.hub, Live: g.live, Auth: g.auth, Rand: o.Rand, Limits: l.Limits, Starts: starts, Logger: o.Logger, Registerer: o.Registerer, Reconnect: l.Reconnect, OtherGateways: o.OtherGateways, PageOrigins: pageOrigins,
		Epoch: o.Epoch, HasArticles: g.service.Conversations.HasArticles,
	})
	g.api = rest.New(rest.Options{
		Env: env, Accounts: g.service.Accounts, Auth: g.auth, Files: store, Rand: o.Rand, Limits: l.Limits, Starts: starts, Registerer: o.Registerer, Version: o.Version, PageOrigins: pageOrigins,
	})
	g.mux.Handle("/ws", g.sessions)
	g.mux.Handle("/api/", g.api)
	g.mux.Handle("GET /pictures/{article}/{name}", newPictures(g.service.Conversations, l.PagesMinute))
	g.mux.Handle(accounts.SCIMPath+"/", scim.Handler(g.service.Accounts, o.Rand))
	g.mux.HandleFunc("GET /proactive.js", g.proactive)
	g.mux.HandleFunc("GET /proactive-visit.js", g.proactiveVisit)
	g.mux.HandleFunc("GET /proactive-shown.js", g.proactiveShown)
	g.mux.HandleFunc("GET /chat/{inbox}", g.hosted)
	helpcentre.Register(g.mux, g.service.Conversations, l.PagesMinute, o.Registerer)
	g.mux.HandleFunc("/", g.pages)
	return g
}

// newServices gives each package of commands its dependencies.
func (g *Gateway) newServices(store *files.Store) *commands.Services {
	o := &g.options
	env := &service.Env{
		Backend: backend.Recording{Backend: o.Backend}, Now: o.Now, TextLimit: o.Limits.Text, PublicURL: o.PublicURL, Queries: o.Queries, Logger: o.Logger,
		Panics: panicReporter(o.Logger, o.Registerer), Bans: func() *bans.State { return g.hub.Bans() },
		Admission: o.Admission, NoPublicURL: o.NoPublicURL,
		Tracer: tracing.New(tracing.Options{Now: o.Now, Rand: o.Rand, Logger: o.Logger, NodeName: o.NodeName, Exporter: o.Traces}),
	}
	env.Meaning = meaning.Start(meaning.Options{
		Backend: o.Backend, Outgoing: o.Outgoing, Now: o.Now, Logger: o.Logger,
		Searched: meaningMetrics(o.Registerer),
	})
	env.InboxStarts.Rate, env.InboxStarts.Burst = 1, 1 // only inboxes with a limit of their own are counted
	closing, stop := context.WithCancel(context.Background())
	g.endWaits = stop
	return commands.New(env, commands.Options{
		Conversations: conversations.Options{Files: store, Pictures: store, StartsHour: o.Limits.StartsHour},
		Reports:       reports.Options{Link: g.auth.Link},
		Settings:      settings.Options{Mail: o.Mail, PausedMail: o.PausedMail},
		Accounts: accounts.Options{
			Link: g.auth.Link, Password: g.auth.Password, Confirm: g.auth.Confirm, Mail: o.Mail, Outgoing: o.Outgoing, Push: g.notify(),
		},
		Integrations: integrations.Options{
			Files: store, Outgoing: o.Outgoing, Hooks: o.Hooks, WhatsApp: o.WhatsApp, Unsent: o.Unsent,
			ModelUsed: modelMetrics(o.Registerer), NextChange: o.NextChange, Closing: closing.Done(),
		},
		Archive: archive.Options{Files: store, FileBytes: o.Limits.FileBytes, Exporter: export.Exporter{Backend: o.Backend}},
	})
}

// notify starts notifications for agents who have no page open. It returns nil if there are none.
func (g *Gateway) notify() *accounts.Push {
	o := &g.options
	if o.Push.Subscribed == nil || len(o.Push.Services) == 0 {
		return nil
	}
	g.notifier = webpush.New(webpush.Options{
		Backend: o.Backend, Subscribed: o.Push.Subscribed, Services: o.Push.Services, Client: o.Push.Client,
		Now: o.Now, Logger: o.Logger, Registerer: o.Registerer,
	})
	public := func(k centre.SecretKey) string { return webpush.NewKeys(k).Public }
	return &accounts.Push{Key: public, Takes: o.Push.Services.Take}
}

// Service returns the service that the gateway's clients use, for the channels of the same node.
func (g *Gateway) Service() *commands.Services { return g.service }

// ServeHTTP implements http.Handler.
func (g *Gateway) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	defer g.api.AnswerPanic(w, r)
	g.proxies.resolve(r)
	g.mux.ServeHTTP(w, r)
}

// Shed answers the first bytes of a connection in an overload, as session.Server.Shed describes.
func (g *Gateway) Shed(request []byte) (answer []byte, next func(net.Conn)) {
	return g.sessions.Shed(request, g)
}

// Drain refuses new sessions and tells every client when to come back. Call it before the listener closes.
func (g *Gateway) Drain() { g.sessions.Drain() }

// Resume accepts sessions again after Drain.
func (g *Gateway) Resume() { g.sessions.Resume() }

// Connections returns the number of WebSocket connections of clients.
func (g *Gateway) Connections() int { return g.sessions.Connections() }

// Move asks clients to connect to other gateways, as session.Server.Move describes.
func (g *Gateway) Move(ctx context.Context, targets []string) int {
	return g.sessions.Move(ctx, targets)
}

// Close drains, waits for the sessions to end until the context is done, and stops. The backend must be stopped after it.
func (g *Gateway) Close(ctx context.Context) {
	g.endWaits()
	g.api.Close()
	if g.notifier != nil {
		g.notifier.Close()
	}
	g.sessions.Close(ctx)
	g.live.Close()
	g.service.Meaning.Close()
	g.service.Conversations.FlushUses()
	g.service.Settings.FlushImpressions(context.WithoutCancel(ctx)) // the sessions may have used up the time
	g.auth.Close()
	g.hub.Close()
}

// IssueLink makes a one-time link for an agent in the operator's name: the demo's links, an empty centre's first
// administrator. invitation is as in protocol.IssueLink. Errors: what the agent refuses, the sentinels of actors, the context's.
func (g *Gateway) IssueLink(ctx context.Context, agent id.ID, valid time.Duration, invitation bool) (string, error) {
	var r [10]byte
	if _, err := io.ReadFull(g.options.Rand, r[:]); err != nil {
		return "", fmt.Errorf("gateway: no randomness: %w", err)
	}
	key := id.V7(g.options.Now(), r)
	link, hash := g.auth.Link(agent, key, invitation)
	answer := backend.Await(ctx, g.options.Backend, actors.Ask{
		Target: id.Ref{Kind: id.Agent, ID: agent}, By: event.Author{Kind: event.Actor_OPERATOR}, Key: key,
		Body: &agt.Command{Body: &agt.Command_IssueLink{IssueLink: &agt.IssueLink{Hash: hash, ValidMs: valid.Milliseconds()}}},
	})
	if err := backend.Failure(answer); err != nil {
		return "", fmt.Errorf("gateway: link for %s: %w", id.Format(id.Agent, agent), err)
	}
	return link, nil
}

// OpenAPI is the description of the REST API as JSON.
func OpenAPI(version string) ([]byte, error) { return rest.OpenAPI(version) }
