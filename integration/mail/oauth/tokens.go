// Package oauth gets the OAuth 2 tokens of e-mail accounts (RFC 6749).
//
// It does not use golang.org/x/oauth2, which sends no scope with a refresh token. Accounts can have one, and Microsoft chooses the service by it.
package oauth

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/mbx"
	"parley/integration/mail/mailstate"
	"parley/internal/outgoing"
)

// Error is the failure of a request for a token. Its text contains no secret.
type Error struct{ Reason string }

// Error returns the reason.
func (e *Error) Error() string { return e.Reason }

const (
	requestIn = 20 * time.Second
	margin    = 5 * time.Minute // an access token is not used in the last minutes of its life
	maxReason = 500             // code points
)

// Client requests tokens, and keeps access tokens until they expire. It may be used by many goroutines.
//
// A server may answer with a new refresh token. It is stored in the mailbox entity, not in the configuration: a change of that would be
// audited, interrupt the reading of the mailbox, and conflict with the edits of administrators.
type Client struct {
	http   *http.Client
	now    func() time.Time
	logger *slog.Logger
	mu     struct {
		sync.Mutex
		grants map[grantKey]*grant
	}
}

// grantKey identifies a configured refresh token. SMTP and IMAP of an inbox may share one.
type grantKey struct {
	inbox  id.ID
	origin [sha256.Size]byte // as in mbx.RefreshToken
}

// grant is what a node knows about a configured refresh token.
type grant struct {
	turn    chan struct{} // guards the other fields; one request at a time, because some servers accept a refresh token only once
	access  map[string]accessToken
	unsaved string // a new refresh token that could not be stored yet
}

// accessToken is the token for one scope.
type accessToken struct {
	config *centre.MailOAuth
	token  string
	until  time.Time
}

// New returns a Client.
func New(network outgoing.Network, now func() time.Time, logger *slog.Logger) *Client {
	c := &Client{now: now, logger: logger, http: outgoing.New(outgoing.Options{Network: network, Trusted: true, Timeout: requestIn}).HTTP(1 << 20)}
	c.mu.grants = map[grantKey]*grant{}
	return c
}

// SignIn calls use with an access token of an account. If use fails, the next call gets a new token.
//
// Errors: *Error, those of use, of the backend and of the context.
func (c *Client) SignIn(ctx context.Context, b mailstate.Backend, inbox id.ID, o *centre.MailOAuth, use func(token string) error) error {
	key := grantKey{inbox, sha256.Sum256([]byte(o.TokenUrl + "\n" + o.Client + "\n" + o.RefreshToken))}
	var token string
	err := c.locked(ctx, key, func(g *grant) (err error) {
		token, err = c.access(ctx, b, key, g, o)
		return err
	})
	if err != nil {
		return err
	}
	if err = use(token); err != nil {
		_ = c.locked(ctx, key, func(g *grant) error { // if the context has ended, the token is not at fault
			delete(g.access, o.Scope)
			return nil
		})
	}
	return err
}

func (c *Client) locked(ctx context.Context, key grantKey, f func(*grant) error) error {
	c.mu.Lock()
	g := c.mu.grants[key]
	if g == nil {
		g = &grant{turn: make(chan struct{}, 1), access: map[string]accessToken{}}
		c.mu.grants[key] = g
	}
	c.mu.Unlock()
	select {
	case g.turn <- struct{}{}:
		defer func() { <-g.turn }()
		return f(g)
	case <-ctx.Done():
		return ctx.Err()
	}
}

// access returns a valid access token, for which it exchanges the newest refresh token if necessary (RFC 6749, 6).
func (c *Client) access(ctx context.Context, b mailstate.Backend, key grantKey, g *grant, o *centre.MailOAuth) (string, error) {
	defer c.save(ctx, b, key, g)
	if a := g.access[o.Scope]; proto.Equal(a.config, o) && c.now().Before(a.until) {
		return a.token, nil
	}
	state, err := mailstate.Read(ctx, b, key.inbox)
	if err != nil {
		return "", fmt.Errorf("read the refresh token: %w", err)
	}
	refresh := o.RefreshToken
	for _, t := range state.RefreshTokens {
		if string(t.Origin) == string(key.origin[:]) {
			refresh = t.Token
		}
	}
	refresh = cmp.Or(g.unsaved, refresh)
	got, err := c.request(ctx, o, url.Values{"grant_type": {"refresh_token"}, "refresh_token": {refresh}})
	if got.Error == "invalid_grant" { // another node may have stored a newer one
		g.unsaved = ""
	}
	if err != nil {
		return "", err
	}
	if got.RefreshToken != "" && got.RefreshToken != refresh {
		g.unsaved = got.RefreshToken
	}
	seconds, _ := got.ExpiresIn.Int64() // without it, the token is used once
	g.access[o.Scope] = accessToken{o, got.AccessToken, c.now().Add(time.Duration(min(seconds, 3600))*time.Second - margin)}
	return got.AccessToken, nil
}

// save stores a new refresh token. After a failure the node goes on using it, and tries again at the next sign-in.
func (c *Client) save(ctx context.Context, b mailstate.Backend, key grantKey, g *grant) {
	if g.unsaved == "" {
		return
	}
	token := &mbx.RefreshToken{Origin: key.origin[:], Token: g.unsaved}
	if err := mailstate.Write(ctx, b, key.inbox, &mbx.Command{Body: &mbx.Command_RefreshToken{RefreshToken: token}}); err != nil {
		c.logger.Warn("a new refresh token is not stored yet", "inbox", id.Format(id.Inbox, key.inbox), "err", err)
		return
	}
	g.unsaved = ""
}

// answer is that of a token server (RFC 6749, 5).
type answer struct {
	AccessToken  string      `json:"access_token"`
	RefreshToken string      `json:"refresh_token"`
	ExpiresIn    json.Number `json:"expires_in"` // some servers quote it
	Error        string      `json:"error"`
	Description  string      `json:"error_description"`
}

// request sends a grant to the token server of a client. Errors: *Error.
func (c *Client) request(ctx context.Context, o *centre.MailOAuth, form url.Values) (got answer, _ error) {
	form.Set("client_id", o.Client)
	if o.ClientSecret != "" {
		form.Set("client_secret", o.ClientSecret)
	}
	if o.Scope != "" {
		form.Set("scope", o.Scope)
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, o.TokenUrl, strings.NewReader(form.Encode()))
	if err != nil {
		return got, &Error{err.Error()}
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	req.Close = true // the next request comes much later
	res, err := c.http.Do(req)
	if err != nil {
		return got, &Error{"the token server cannot be reached: " + cmp.Or(errors.Unwrap(err), err).Error()}
	}
	defer res.Body.Close()
	err = json.NewDecoder(res.Body).Decode(&got)
	switch {
	case err == nil && got.AccessToken != "":
		return got, nil
	case got.Error == "":
		return got, &Error{"the token server has answered " + res.Status + " without a token"}
	}
	reason := strings.TrimSuffix(got.Error+": "+got.Description, ": ")
	for _, name := range []string{"client_secret", "refresh_token", "code"} { // some servers repeat what they refuse
		if secret := form.Get(name); secret != "" {
			reason = strings.ReplaceAll(reason, secret, "…")
		}
	}
	return got, &Error{fmt.Sprintf("the token server refuses: %.*s", maxReason, strings.Join(strings.Fields(reason), " "))}
}

// XOAUTH2 is the SASL mechanism that Google and Microsoft both have. It implements sasl.Client.
type XOAUTH2 struct{ User, Token string }

// Start returns the whole answer.
func (x *XOAUTH2) Start() (string, []byte, error) {
	return "XOAUTH2", []byte("user=" + x.User + "\x01auth=Bearer " + x.Token + "\x01\x01"), nil
}

// Next answers a server that explains why it refuses the token. It then ends the command.
func (x *XOAUTH2) Next([]byte) ([]byte, error) { return []byte{}, nil }
