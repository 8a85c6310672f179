package gateway

import (
	"fmt"
	"net/http"
	"regexp"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/session"
)

// hosts matches the Host headers that may be used in a policy. A policy has no form for an IPv6 address: 'self' has to do there.
var hosts = regexp.MustCompile(`^[A-Za-z0-9.\-]+(:[0-9]+)?$`)

// pages serves the built pages with their headers.
func (g *Gateway) pages(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Permissions-Policy", "camera=(), microphone=(), geolocation=(), payment=(), usb=()")
	ancestors := "'none'"
	switch {
	case r.URL.Path == "/widget.js" || r.URL.Path == "/widget-page.js" || r.URL.Path == "/widget-names.js" || r.URL.Path == "/proactive-card.js" || strings.HasPrefix(r.URL.Path, "/widget/assets/"):
		h.Set("Cross-Origin-Resource-Policy", "cross-origin") // foreign sites load the loader
		h.Set("Access-Control-Allow-Origin", "*")             // and may check its integrity
	case strings.HasPrefix(r.URL.Path, "/widget"):
		ancestors = g.ancestors(r)
	default:
		h.Set("X-Frame-Options", "DENY")
		h.Set("Cross-Origin-Opener-Policy", "same-origin")
		h.Set("Cross-Origin-Resource-Policy", "same-origin")
	}
	if r.URL.Path == "/widget-page.js" {
		h.Set("Vary", "Origin")
		if !g.shownOn(r, r.Header.Get("Origin")) {
			withoutChat(w)
			return
		}
		if g.placed(w, r) {
			return
		}
	}
	h.Set("Content-Security-Policy", policy(r.Host, ancestors, session.Origins(g.options.OtherGateways())))
	g.options.UI.ServeHTTP(w, r)
}

// policy is the Content-Security-Policy of a page: everything from here, nothing else. Styles are written by the pages'
// own code, which needs 'unsafe-inline'; scripts never are.
// Clients whose node is gone connect to the others, which are known when the page is opened, and fetch files there.
func policy(host, ancestors string, others []string) string {
	elsewhere := ""
	if hosts.MatchString(host) {
		elsewhere = fmt.Sprintf(" ws://%s wss://%s", host, host)
	}
	for _, o := range others {
		for _, from := range source(o) {
			elsewhere += " " + from + " ws" + strings.TrimPrefix(from, "http")
		}
	}
	framed := "; frame-ancestors " + ancestors
	if ancestors == anywhere {
		framed = "" // "*" would leave out pages that are files
	}
	return "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data: blob:; font-src 'self'; " +
		"media-src 'self' data: blob:; connect-src 'self'" + elsewhere + "; frame-src 'self'; manifest-src 'self'; worker-src 'self'; " +
		"base-uri 'none'; form-action 'self'; object-src 'none'" + framed
}

// anywhere says that every site may show the widget of an inbox.
const anywhere = "*"

// shownOn reports whether a page of that origin may show the widget of the inbox named in the address, as ancestors says it to
// browsers. The loader asks before it draws anything: a frame that is refused looks broken.
func (g *Gateway) shownOn(r *http.Request, origin string) bool {
	b := g.inboxOf(r)
	_, host, _ := strings.Cut(origin, "://")
	return origin == "" || strings.EqualFold(host, r.Host) || b != nil && len(b.Origins) == 0 || b.Lists(strings.ToLower(origin))
}

// inboxOf returns the inbox named in the address, nil for none.
func (g *Gateway) inboxOf(r *http.Request) *centre.Inbox {
	i, err := id.Parse(id.Inbox, r.URL.Query().Get("key"))
	if err != nil {
		return nil
	}
	return g.services.Backend.Config().Inbox(i)
}

// ancestors are the sites that may show the widget of the inbox named in the address; an inbox without a list of sites
// may be shown anywhere, one that nobody knows by us alone.
func (g *Gateway) ancestors(r *http.Request) string {
	b := g.inboxOf(r)
	switch {
	case b == nil:
		return "'self'"
	case len(b.Origins) == 0:
		return anywhere
	}
	out := []string{"'self'"}
	for _, o := range b.Origins {
		// A site with an IPv6 address can only be named by its scheme, so only its own pages are told so.
		if !ipv6.MatchString(o) || centre.Origin(r.Referer()) == centre.Origin(o) {
			out = append(out, source(o)...)
		}
	}
	return strings.Join(out, " ")
}

// source names an origin in a policy, nil if it is none. A policy has no form for an IPv6 address: it names the scheme.
func source(origin string) []string {
	switch {
	case origins.MatchString(origin):
		return []string{origin}
	case ipv6.MatchString(origin):
		scheme, _, _ := strings.Cut(origin, "//")
		return []string{scheme}
	}
	return nil
}

// origins and ipv6 are what a site looks like; org checks them when they are written, and this is the last door.
var (
	origins = regexp.MustCompile(`^https?://[A-Za-z0-9.\-]+(:[0-9]+)?$`)
	ipv6    = regexp.MustCompile(`^https?://\[[0-9a-f:.]+\](:[0-9]+)?$`)
)
