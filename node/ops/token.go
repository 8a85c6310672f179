package ops

import (
	"crypto/sha256"
	"crypto/subtle"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
)

// requireToken passes on only requests that have the bearer token. Monitoring needs none, so that its configuration does not
// contain a token that can drain nodes and make backups.
func requireToken(token string, next http.Handler) http.Handler {
	want := sha256.Sum256([]byte(token)) // hashes have the same length, which the time of the comparison would reveal
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		scheme, given, _ := strings.Cut(r.Header.Get("Authorization"), " ")
		got := sha256.Sum256([]byte(given))
		switch {
		case isMonitoring(r):
		case !strings.EqualFold(scheme, "Bearer") || subtle.ConstantTimeCompare(got[:], want[:]) != 1:
			w.Header().Set("WWW-Authenticate", `Bearer realm="parley operations"`)
			http.Error(w, "this page needs the node's ops_token, in the header Authorization: Bearer TOKEN", http.StatusUnauthorized)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// CommandHeader marks the requests of parley's commands. A web page cannot send a header whose name begins with "Sec-".
const CommandHeader = "Sec-Parley-Command"

// requireSameHost passes on the requests of other hosts, and of web pages in a browser of this host, only if
// they are for monitoring.
func requireSameHost(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case isMonitoring(r):
		case !fromSameHost(r):
			http.Error(w, "this node has no ops_token, so other hosts get only /metrics, /livez and /readyz: "+
				"run the command on the node's host, or give all nodes an ops_token", http.StatusForbidden)
			return
		case mayComeFromWebPage(r):
			http.Error(w, "this node has no ops_token, so this page is served only under localhost or an IP address: "+
				"use one of them instead of the host name, or give all nodes an ops_token", http.StatusForbidden)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// mayComeFromWebPage reports whether a request could be DNS rebinding, in which a site points its own name at
// this host.
func mayComeFromWebPage(r *http.Request) bool {
	host := (&url.URL{Host: r.Host}).Hostname()
	_, err := netip.ParseAddr(host)
	return err != nil && !strings.EqualFold(host, "localhost") && r.Header.Get(CommandHeader) == ""
}

func isMonitoring(r *http.Request) bool {
	path := r.URL.Path
	return path == "/metrics" || path == "/livez" || path == "/readyz"
}

// fromSameHost reports whether a request comes from loopback, or from the address to which it was sent. A host uses
// that source when it connects to one of its own addresses.
func fromSameHost(r *http.Request) bool {
	remote, err := netip.ParseAddrPort(r.RemoteAddr)
	if err != nil {
		return false
	}
	local, _ := r.Context().Value(http.LocalAddrContextKey).(*net.TCPAddr)
	from := remote.Addr().Unmap()
	return from.IsLoopback() || local != nil && from == local.AddrPort().Addr().Unmap()
}
