// Package gateway serves the services of a node to browsers and programs: WebSocket, REST, files and pages.
package gateway

import (
	"context"
	"io"
	"net"
	"net/http"
	"net/netip"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/gateway/auth"
	"parley/gateway/files"
	"parley/gateway/helpcentre"
	"parley/gateway/hub"
	"parley/gateway/live"
	"parley/gateway/protocol"
	"parley/gateway/rest"
	"parley/gateway/scim"
	"parley/gateway/session"
	"parley/service/accounts"
	"parley/service/commands"
)

// Limits bound what clients may do. The limits for an address do not count loopback.
type Limits struct {
	session.Limits
	StartsMinute int           // conversations that one address may start in a minute
	PagesMinute  int           // public pages that one address may request in a minute, a sixth of them at once
	Reconnect    time.Duration // the time over which clients come back after a drain
}

// DefaultLimits returns the limits of a gateway that is not configured otherwise.
func DefaultLimits() Limits {
	return Limits{Limits: session.DefaultLimits(), StartsMinute: 20, PagesMinute: 600, Reconnect: 5 * time.Second}
}

// Options configure a Gateway. The caller owns Services, Auth and Hub, and closes them after the gateway.
type Options struct {
	Services *commands.Services
	Auth     *auth.Auth
	Hub      *hub.Hub
	Files    *files.Store
	UI       http.Handler // the built pages, without a policy
	Rand     io.Reader    // for secrets and ids; safe for use from several goroutines
	Limits   Limits
	Version  string

	Registerer prometheus.Registerer // nil: metrics are kept and not published
	Proxies    []netip.Prefix        // reverse proxies whose X-Forwarded-For is used
	Epoch      func() uint64         // as in session.Options

	// OtherGateways returns the public URLs of the other running gateways; nil: there are none.
	OtherGateways func() []string
	// ClusterGateways also returns those that are gone, whose pages may still be open; nil: OtherGateways.
	ClusterGateways func() []string
}

// Gateway serves the clients of one node. It is safe for use from any goroutine.
type Gateway struct {
	options  Options
	services *commands.Services
	mux      *http.ServeMux
	live     *live.Registry
	sessions *session.Server
	api      *rest.API
	proxies  *proxies
}

// New starts a gateway; Close ends it.
func New(o Options) *Gateway {
	if o.OtherGateways == nil {
		o.OtherGateways = func() []string { return nil }
	}
	if o.ClusterGateways == nil {
		o.ClusterGateways = o.OtherGateways
	}
	pageOrigins := func() []string { return session.Origins(o.ClusterGateways()) }
	s, limits := o.Services, o.Limits
	starts := session.StartsAMinute(limits.StartsMinute)
	g := &Gateway{options: o, services: s, mux: http.NewServeMux()}
	g.proxies = &proxies{trusted: o.Proxies, log: s.Logger}
	g.live = live.New(s.Env, o.Registerer)
	g.sessions = session.New(session.Options{
		Env: s.Env, Hub: o.Hub, Live: g.live, Auth: o.Auth, HasArticles: s.Articles.HasArticles,
		Limits: limits.Limits, Starts: starts, Reconnect: limits.Reconnect,
		OtherGateways: o.OtherGateways, PageOrigins: pageOrigins, Epoch: o.Epoch,
		Rand: o.Rand, Logger: s.Logger, Registerer: o.Registerer,
	})
	g.api = rest.New(rest.Options{
		Env: s.Env, Accounts: s.Accounts, Auth: o.Auth, Files: o.Files,
		Limits: limits.Limits, Starts: starts, PageOrigins: pageOrigins,
		Rand: o.Rand, Registerer: o.Registerer, Version: o.Version,
	})
	g.mux.Handle("/ws", g.sessions)
	g.mux.Handle("/api/", g.api)
	g.mux.Handle("GET /pictures/{article}/{name}", newPictures(s.Articles, limits.PagesMinute))
	g.mux.Handle(accounts.SCIMPath+"/", scim.Handler(s.Accounts, o.Rand))
	g.mux.HandleFunc("GET /proactive.js", g.proactive)
	g.mux.HandleFunc("GET /proactive-visit.js", g.proactiveVisit)
	g.mux.HandleFunc("GET /proactive-shown.js", g.proactiveShown)
	g.mux.HandleFunc("GET /chat/{inbox}", g.hosted)
	helpcentre.Register(g.mux, s.Articles, o.Files, limits.PagesMinute, o.Registerer)
	g.mux.HandleFunc("/", g.pages)
	return g
}

// ServeHTTP implements http.Handler.
func (g *Gateway) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	defer g.api.AnswerPanic(w, r)
	g.proxies.resolve(r)
	g.mux.ServeHTTP(w, r)
}

// Refuse answers a request with an error as the API does, without looking at the request.
func (g *Gateway) Refuse(w http.ResponseWriter, e *protocol.Error) { g.api.Refuse(w, e) }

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

// Recovering treats the panics of another handler of the node like those of the gateway.
func (g *Gateway) Recovering(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer g.api.AnswerPanic(w, r)
		next.ServeHTTP(w, r)
	})
}

// Close drains, and waits for the sessions to end until the context is done.
func (g *Gateway) Close(ctx context.Context) {
	g.api.Close()
	g.sessions.Close(ctx)
	g.live.Close()
}
