// Package sso is the OpenID Connect client: the authorization code flow with PKCE. It knows nothing of accounts. Its errors are
// written for administrators and contain no secret.
package sso

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"
	"golang.org/x/sync/singleflight"

	"parley/engine/centre"
	"parley/internal/outgoing"
)

const (
	requestWithin = 8 * time.Second
	maxAnswer     = 1 << 20 // bytes
	clockSkew     = 5 * time.Minute
	// Anybody can begin a sign-in, so the result of a discovery is kept, even a failure. Keys that the provider has withdrawn are
	// forgotten with it; new keys are fetched as soon as a token uses one.
	keepProvider = 10 * time.Minute
	keepFailure  = 2 * time.Second
)

// Discovery keeps the metadata and the keys of the provider. The zero value is ready, and safe for concurrent use.
type Discovery struct {
	running singleflight.Group
	last    atomic.Pointer[discovered]
}

type discovered struct {
	issuer   string
	until    time.Time
	provider *oidc.Provider
	err      error
}

// Flow is one sign-in. Both of its steps need the same values.
type Flow struct {
	Discovery   *Discovery
	Outgoing    *outgoing.Client
	Now         func() time.Time
	Settings    *centre.SignIn
	RedirectURI string

	State, Nonce, Verifier string
}

func (f *Flow) client() *http.Client {
	c := f.Outgoing.HTTP(maxAnswer)
	c.Timeout = requestWithin
	return c
}

func (f *Flow) provider() (*oidc.Provider, error) {
	issuer, d := f.Settings.Issuer, f.Discovery.last.Load()
	if d == nil || d.issuer != issuer || f.Now().After(d.until) {
		got, _, _ := f.Discovery.running.Do(issuer, func() (any, error) {
			p, err := oidc.NewProvider(oidc.ClientContext(context.Background(), f.client()), issuer)
			if err == nil && !Secure(p.Endpoint().AuthURL) { // the console navigates there
				err = errors.New("its authorization endpoint does not begin with https://")
			}
			if err != nil {
				return &discovered{issuer, f.Now().Add(keepFailure), nil, failure("the provider's configuration cannot be read", err)}, nil
			}
			return &discovered{issuer, f.Now().Add(keepProvider), p, nil}, nil
		})
		d = got.(*discovered)
		f.Discovery.last.Store(d)
	}
	return d.provider, d.err
}

func (f *Flow) config(p *oidc.Provider) *oauth2.Config {
	return &oauth2.Config{
		ClientID: f.Settings.ClientId, ClientSecret: f.Settings.ClientSecret, Endpoint: p.Endpoint(), RedirectURL: f.RedirectURI,
		Scopes: strings.Fields("openid profile email " + f.Settings.Scopes),
	}
}

// URL returns the address at which the browser signs in. It may block.
func (f *Flow) URL() (string, error) {
	p, err := f.provider()
	if err != nil {
		return "", err
	}
	return f.config(p).AuthCodeURL(f.State, oidc.Nonce(f.Nonce), oauth2.S256ChallengeOption(f.Verifier)), nil
}

// Exchange redeems a code, and returns the claims of the verified ID token, completed by those of the userinfo endpoint.
func (f *Flow) Exchange(ctx context.Context, code string) (Person, error) {
	p, err := f.provider()
	if err != nil {
		return Person{}, err
	}
	ctx = oidc.ClientContext(ctx, f.client())
	token, err := f.redeem(ctx, p, code)
	if refused, ok := errors.AsType[*oauth2.RetrieveError](err); ok {
		return Person{}, refusal(refused)
	} else if err != nil {
		return Person{}, failure("the provider cannot be reached", err)
	}
	raw, _ := token.Extra("id_token").(string)
	claims, err := f.verify(ctx, p, raw)
	if err != nil || p.UserInfoEndpoint() == "" || claims.complete(f.Settings) {
		return Person{Claims: claims}, err
	}
	info, err := p.UserInfo(ctx, oauth2.StaticTokenSource(token))
	if err != nil {
		err = failure("the userinfo endpoint has failed", err)
		if claims.lacksGroups(f.Settings) { // missing groups would take the person's role and queues away
			return Person{}, err
		}
		return Person{claims, err}, nil
	}
	var all Claims
	if info.Subject != claims.Text("sub") || info.Claims(&all) != nil {
		return Person{}, errors.New("the userinfo endpoint describes another person")
	}
	maps.Copy(all, claims)
	return Person{Claims: all}, nil
}

// redeem sends the client secret in the header, and after a refusal in the form, because providers
// differ. The library would also repeat a request that has timed out, and report the used code as the cause.
func (f *Flow) redeem(ctx context.Context, p *oidc.Provider, code string) (*oauth2.Token, error) {
	config, verifier := f.config(p), oauth2.VerifierOption(f.Verifier)
	config.Endpoint.AuthStyle = oauth2.AuthStyleInHeader
	token, err := config.Exchange(ctx, code, verifier)
	_, refused := errors.AsType[*oauth2.RetrieveError](err)
	if !refused {
		return token, err
	}
	config.Endpoint.AuthStyle = oauth2.AuthStyleInParams
	return config.Exchange(ctx, code, verifier)
}

// secretExpired is the number by which Entra ID tells an expired client secret from a wrong one.
const secretExpired = 7000222

// refusal describes an error of the token endpoint by its codes, because its description may quote the request.
func refusal(e *oauth2.RetrieveError) error {
	what, codes := "the provider has refused the code or the client secret", fmt.Sprintf("status %d, %.60q", e.Response.StatusCode, e.ErrorCode)
	var entra struct {
		Codes []int `json:"error_codes"`
	}
	if json.Unmarshal(e.Body, &entra) == nil && len(entra.Codes) > 0 {
		codes += fmt.Sprintf(", AADSTS%d", entra.Codes[0])
		if entra.Codes[0] == secretExpired {
			what = "the client secret has expired"
		}
	}
	return fmt.Errorf("%s (%s)", what, codes)
}

func (f *Flow) verify(ctx context.Context, p *oidc.Provider, raw string) (claims Claims, _ error) {
	// The library allows no skew for the expiry and ignores the time of issue, so the times are checked below.
	token, err := p.Verifier(&oidc.Config{ClientID: f.Settings.ClientId, SkipExpiryCheck: true}).Verify(ctx, raw)
	if err == nil {
		err = token.Claims(&claims)
	}
	if err != nil {
		return nil, failure("the ID token is not valid", err)
	}
	notBefore, _ := claims["nbf"].(float64)
	switch now := f.Now(); {
	case token.Nonce != f.Nonce, token.Subject == "", claims["azp"] != nil && claims.Text("azp") != f.Settings.ClientId:
		return nil, errors.New("the ID token belongs to another sign-in")
	case now.Add(-clockSkew).After(token.Expiry), now.Add(clockSkew).Unix() < max(token.IssuedAt.Unix(), int64(notBefore)):
		return nil, fmt.Errorf("the ID token was issued at %s and is not valid at %s, so the clock of the provider or of this server is wrong",
			token.IssuedAt.UTC().Format(time.RFC3339), now.UTC().Format(time.RFC3339))
	case f.Settings.Domain != "" && !slices.ContainsFunc(f.Settings.Domains(), func(d string) bool { return strings.EqualFold(d, claims.Text("hd")) }):
		return nil, fmt.Errorf("the account does not belong to the domain %s", f.Settings.Domain)
	}
	return claims, nil
}

func failure(what string, err error) error {
	return fmt.Errorf("%s (%s)", what, strings.TrimSpace(outgoing.Describe(err)))
}

// Secure reports whether an address of a provider uses HTTPS or is on loopback, and contains no password.
func Secure(address string) bool {
	u, err := url.Parse(address)
	if err != nil || u.User != nil {
		return false
	}
	ip, _ := netip.ParseAddr(u.Hostname())
	return u.Scheme == "https" || u.Scheme == "http" && (ip.IsLoopback() || u.Hostname() == "localhost")
}
