package ops

import (
	"crypto/sha256"
	"crypto/subtle"
	"net/http"
	"strings"
)

// requireToken passes on only requests that have the bearer token. Monitoring needs none, so that its configuration does not
// contain a token that can drain nodes and make backups.
func requireToken(token string, next http.Handler) http.Handler {
	want := sha256.Sum256([]byte(token)) // hashes have the same length, which the time of the comparison would reveal
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		scheme, given, _ := strings.Cut(r.Header.Get("Authorization"), " ")
		got := sha256.Sum256([]byte(given))
		switch path := r.URL.Path; {
		case path == "/metrics", path == "/livez", path == "/readyz":
		case !strings.EqualFold(scheme, "Bearer") || subtle.ConstantTimeCompare(got[:], want[:]) != 1:
			w.Header().Set("WWW-Authenticate", `Bearer realm="parley operations"`)
			http.Error(w, "this page needs the node's ops_token, in the header Authorization: Bearer TOKEN", http.StatusUnauthorized)
			return
		}
		next.ServeHTTP(w, r)
	})
}
