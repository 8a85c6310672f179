// Package server serves the demo: its start page on a node, and a cluster of three processes. It is apart from package demo, so that tests which only
// seed a centre do not depend on the whole node.
package server

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"strings"
	"sync/atomic"
	"time"

	"parley/demo"
	"parley/engine/entity"
	"parley/node"
)

// Site adds the demo to a node: the seeded centre, the start page and simulated customers. Its Middleware is an option of the node; Open and Run
// follow when the node serves.
type Site struct {
	log  *slog.Logger
	page atomic.Pointer[startPage] // nil before Open
}

// NewSite returns a Site whose pages are not found until it is opened.
func NewSite(log *slog.Logger) *Site { return &Site{log: log} }

// SiteOptions configures Site.Open.
type SiteOptions struct {
	Customers  int                  // simulated customers who chat repeatedly
	ClusterURL string               // of the process that has started this node as one of three, or ""
	History    bool                 // WriteHistory has just created the centre
	Temporary  bool                 // the data folder is deleted at the end
	Elapsed    func() time.Duration // since the demo began to start
	Mail       demo.MailAccount     // zero: the inboxes get no e-mail accounts
	MailPage   *Mail                // nil if the mail server is in another process, or there is none
}

// Open seeds the centre, unless that was done before or by another node, and returns the addresses for people.
func (s *Site) Open(ctx context.Context, n *node.Node, o SiteOptions) (Links, error) {
	actors := n.Core().Actors
	seeded := demo.Seeded(actors.Config())
	if !seeded {
		if demo.Foreign(actors.Config()) { // parley serve --demo has no check of the folder, because it may join a cluster
			return Links{}, notDemo(n.Addresses().Data)
		}
		if err := demo.Seed(ctx, actors); err != nil {
			return Links{}, err
		}
	}
	s.connectBot(ctx, n)
	s.connectMail(ctx, n, o.Mail)
	crowd := demo.NewCrowd(s.log)
	if err := crowd.Set(demo.RateOf(o.Customers)); err != nil {
		return Links{}, err
	}
	tour := demo.NewTour(actors, seeded && !o.History)
	s.page.Store(&startPage{
		node: n, temporary: o.Temporary, crowd: crowd, tour: tour, mail: o.MailPage, ready: o.Elapsed(),
		clusterURL: o.ClusterURL, elapsed: o.Elapsed,
	})
	at, err := linksOf(ctx, n)
	if o.MailPage != nil {
		at.MailURL = n.LocalURL() + MailPath
	}
	return at, err
}

// connectMail gives the inboxes their accounts. The folder of an earlier release works without them.
func (s *Site) connectMail(ctx context.Context, n *node.Node, account demo.MailAccount) {
	if account.Port == 0 {
		return
	}
	actors := n.Core().Actors
	err := demo.ConnectMail(ctx, actors, actors.Config(), account)
	if err != nil && !errors.Is(err, entity.ErrClusterVersion) {
		s.log.Warn("the demo's mail server is not connected", "err", err)
	}
}

// Run simulates customers and agents until ctx ends.
func (s *Site) Run(ctx context.Context) error {
	page := s.page.Load()
	defer page.tour.Close()
	n := page.node
	gateways := func() []string { return []string{n.LocalURL()} }
	staff := demo.Staff{Gateways: gateways, SignInLink: page.colleagueLink, Log: s.log}
	return page.crowd.Run(ctx, gateways, staff.Work)
}

// mostRate bounds the body of POST /demo/customers.
const mostRate = 1 << 10

// Middleware adds the demo's own page to the gateway. Its state contains sign-in links, so only pages that were opened on this
// machine under a loopback name get it; a foreign page whose name resolves to this machine does not.
func (s *Site) Middleware(gateway http.Handler) http.Handler {
	mux := http.NewServeMux()
	pages := s.framed(gateway)
	mux.Handle("/", pages)
	mux.HandleFunc("GET /demo/state", s.localOnly(func(w http.ResponseWriter, r *http.Request, page *startPage) {
		state, err := page.state(r.Context())
		if err != nil {
			s.log.Warn("the demo's page has no sign-in links", "err", err)
			http.Error(w, "no sign-in links at the moment: reload the page in a few seconds", http.StatusServiceUnavailable)
			return
		}
		writeJSON(w, state)
	}))
	mux.HandleFunc("GET /demo/now", s.localOnly(func(w http.ResponseWriter, _ *http.Request, page *startPage) { writeJSON(w, page.now()) }))
	mux.HandleFunc(MailPath, s.localOnly(func(w http.ResponseWriter, r *http.Request, page *startPage) {
		if page.mail == nil {
			http.NotFound(w, r)
			return
		}
		page.mail.ServeHTTP(w, r)
	}))
	mux.HandleFunc("POST "+demo.BotPath, s.localOnly(serveBot))
	mux.HandleFunc("GET "+demo.BotPath, s.localOnly(func(w http.ResponseWriter, r *http.Request, _ *startPage) {
		http.Redirect(w, r, shopPath(demo.BotInbox), http.StatusFound)
	}))
	mux.HandleFunc("GET /demo/form", s.localOnly(func(w http.ResponseWriter, r *http.Request, page *startPage) {
		inbox := demo.FormInbox(page.node.Core().Actors.Config())
		http.Redirect(w, r, shopPath(inbox), http.StatusFound)
	}))
	mux.HandleFunc("POST /demo/customers", s.localOnly(func(w http.ResponseWriter, r *http.Request, page *startPage) {
		if setRate(w, r, page.crowd) {
			writeJSON(w, page.now())
		}
	}))
	mux.HandleFunc("POST "+colleaguePath+"{name}", s.localOnly(serveColleagueLink))
	mux.HandleFunc("POST "+crashPath+"{kind}/{name}", s.localOnly(serveCrash))
	mux.HandleFunc("GET /demo/{$}", func(w http.ResponseWriter, r *http.Request) {
		page := s.page.Load()
		if page == nil || page.clusterURL == "" {
			pages.ServeHTTP(w, r)
			return
		}
		http.Redirect(w, r, page.clusterURL+"/demo/", http.StatusFound)
	})
	return mux
}

// requireJSON refuses a request of another type. A form of a foreign page cannot send this type
// without a preflight request, which is not answered.
func requireJSON(w http.ResponseWriter, r *http.Request) (ok bool) {
	ok = strings.HasPrefix(r.Header.Get("Content-Type"), "application/json")
	if !ok {
		http.Error(w, "the Content-Type must be application/json", http.StatusUnsupportedMediaType)
	}
	return ok
}

// setRate sets the rate in the body of POST /demo/customers, or refuses the request.
func setRate(w http.ResponseWriter, r *http.Request, crowd *demo.Crowd) (ok bool) {
	if !requireJSON(w, r) {
		return false
	}
	var want demo.Rate
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, mostRate)).Decode(&want); err != nil {
		http.Error(w, "invalid number of customers", http.StatusBadRequest)
		return false
	}
	if err := crowd.Set(want); err != nil {
		http.Error(w, err.Error(), http.StatusUnprocessableEntity)
		return false
	}
	return true
}

// localOnly answers only when the site is open, and only to this machine under a loopback name.
func (s *Site) localOnly(answer func(http.ResponseWriter, *http.Request, *startPage)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		page := s.page.Load()
		if page == nil || !loopback(r.RemoteAddr) || !loopback(r.Host) {
			http.NotFound(w, r)
			return
		}
		answer(w, r, page)
	}
}

// framed returns the gateway, whose pages must not be framed by others. The demo shows the shop and the console side by
// side, so its own pages may frame them; only that header is changed.
func (s *Site) framed(gateway http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if s.page.Load() != nil && r.Method == http.MethodGet && !strings.HasPrefix(r.URL.Path, "/api/") && r.URL.Path != "/ws" {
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

func writeJSON(w http.ResponseWriter, v any) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	_ = json.NewEncoder(w).Encode(v) // the client is gone
}
