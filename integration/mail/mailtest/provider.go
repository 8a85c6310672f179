package mailtest

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"net/url"
	"strings"

	"parley/engine/centre"
	"parley/integration/mail/oauth"
)

// The client that is registered at each server.
const (
	Client       = "parley"
	ClientSecret = "registered-secret"
)

// Providers returns the real providers with the addresses of this server.
func (s *Server) Providers() map[string]oauth.Provider {
	all := oauth.Providers()
	for name, p := range all {
		p.AuthURL, p.TokenURL = s.signIn.URL+"/{tenant}/authorize", s.tokens.URL+"/{tenant}/token"
		p.SMTP = &centre.MailServer{Host: "127.0.0.1", Port: int32(s.SMTP), Security: centre.MailTLS}
		p.IMAP = &centre.MailServer{Host: "127.0.0.1", Port: int32(s.IMAP), Security: centre.MailTLS}
		all[name] = p
	}
	return all
}

// authorize sends the browser back at once, as if somebody had signed in and agreed. Everybody but User declines.
func (s *Server) authorize(w http.ResponseWriter, r *http.Request) {
	asked := r.URL.Query()
	back := url.Values{"state": {asked.Get("state")}}
	if asked.Get("login_hint") == User {
		back.Set("code", rand.Text())
		s.mu.Lock()
		s.mu.codes[back.Get("code")] = asked
		s.mu.Unlock()
	} else {
		back.Set("error", "access_denied")
		back.Set("error_description", "The user has declined.")
	}
	http.Redirect(w, r, asked.Get("redirect_uri")+"?"+back.Encode(), http.StatusFound)
}

// token accepts each code and each refresh token once.
func (s *Server) token(w http.ResponseWriter, r *http.Request) {
	code, refresh, challenge := r.FormValue("code"), r.FormValue("refresh_token"), sha256.Sum256([]byte(r.FormValue("code_verifier")))
	s.mu.Lock()
	defer s.mu.Unlock()
	asked := s.mu.codes[code]
	valid := s.mu.refresh[refresh] ||
		asked.Get("code_challenge") == base64.RawURLEncoding.EncodeToString(challenge[:]) && asked.Get("redirect_uri") == r.FormValue("redirect_uri")
	answer := map[string]any{"access_token": "access-" + rand.Text(), "refresh_token": "refresh-" + rand.Text(), "expires_in": 3600}
	switch {
	case r.FormValue("client_id") != Client || r.FormValue("client_secret") != ClientSecret:
		w.WriteHeader(http.StatusUnauthorized)
		answer = map[string]any{"error": "invalid_client", "error_description": "The secret " + r.FormValue("client_secret") + " is not valid.\r\nTrace ID: 7"}
	case !valid:
		w.WriteHeader(http.StatusBadRequest)
		answer = map[string]any{"error": "invalid_grant", "error_description": "The grant has expired."}
	default:
		delete(s.mu.codes, code)
		delete(s.mu.refresh, refresh)
		s.mu.refresh[answer["refresh_token"].(string)] = true
	}
	_ = json.NewEncoder(w).Encode(answer) // the client reports what is missing
}

// bearer is the server's side of XOAUTH2. It is called if the token is one of this server.
type bearer func() error

// Next implements sasl.Server.
func (accepted bearer) Next(response []byte) ([]byte, bool, error) {
	if !strings.HasPrefix(string(response), "user="+User+"\x01auth=Bearer access-") {
		return nil, false, errToken
	}
	return nil, true, accepted()
}
