package ops

import (
	"crypto/sha256"
	"crypto/subtle"
	"net"
	"net/http"
	"net/netip"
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

// requireSameHost passes on the requests of other hosts only if they are for monitoring.
func requireSameHost(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !isMonitoring(r) && !fromSameHost(r) {
			http.Error(w, "this node has no ops_token, so other hosts get only /metrics, /livez and /readyz: "+
				"run the command on the node's host, or give all nodes an ops_token", http.StatusForbidden)
			return
		}
		next.ServeHTTP(w, r)
	})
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
