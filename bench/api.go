package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"parley/client"
	"parley/gateway/protocol"
)

// API sends REST requests to a cluster, and repeats them until they are answered.
type API struct {
	Gateways []string // it stays with one until that fails
	Token    string
	Patience time.Duration // for one request; 0 = a minute

	current atomic.Int64 // index of the gateway
}

// leastAgain is the wait after a temporary refusal that does not name one.
const leastAgain = 250 * time.Millisecond

// attemptWithin is how long a gateway may take before the next one is tried.
const attemptWithin = 15 * time.Second

// Do sends a command, and decodes its answer into ok unless that is nil. Errors: *client.Error, and that of the last attempt.
func (a *API) Do(ctx context.Context, cmd string, body, ok any) error {
	return a.doAs(ctx, a.Token, cmd, body, ok)
}

// doAs is Do with another token.
func (a *API) doAs(ctx context.Context, token, cmd string, body, ok any) error {
	ctx, cancel := context.WithTimeout(ctx, cmp.Or(a.Patience, time.Minute))
	defer cancel()
	for {
		at := a.current.Load()
		attempt, cancel := context.WithTimeout(ctx, attemptWithin)
		err := client.REST(attempt, a.Gateways[int(at)%len(a.Gateways)], token, cmd, body, ok)
		cancel()
		wait := leastAgain
		switch refusal, refused := errors.AsType[*client.Error](err); {
		case err == nil, refused && (!refusal.Retry() || refusal.Code == protocol.DiskFull):
			return err
		case refused:
			wait = max(wait, time.Duration(refusal.RetryAfterMS)*time.Millisecond)
		default:
			a.current.CompareAndSwap(at, at+1)
		}
		if !pause(ctx, wait) {
			return err
		}
	}
}

// CodeOf returns the code of a refusal, or "" for any other error.
func CodeOf(err error) string {
	if refusal, ok := errors.AsType[*client.Error](err); ok {
		return refusal.Code
	}
	return ""
}

// Check returns an error that says what to do if the cluster cannot be measured. It changes nothing there.
func (a *API) Check(ctx context.Context) error {
	for _, gateway := range a.Gateways {
		if err := a.checkCommand(ctx, gateway, "put_queue"); err != nil {
			return err
		}
	}
	for _, cmd := range []string{"put_inbox", "put_agent", "history", "resolve", "rules", "webhooks"} {
		if err := a.checkCommand(ctx, a.Gateways[0], cmd); err != nil {
			return err
		}
	}
	return nil
}

// checkCommand sends a command without its fields, which a caller with the permission gets refused as invalid.
func (a *API) checkCommand(ctx context.Context, gateway, cmd string) error {
	due, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	err := client.REST(due, gateway, a.Token, cmd, object{}, nil)
	transport, unreached := errors.AsType[*url.Error](err)
	switch code := CodeOf(err); {
	case err == nil, ctx.Err() != nil:
		return ctx.Err()
	case unreached:
		return fmt.Errorf("no server answers at %s (%w). Start it, or leave out --url to measure a temporary one",
			gateway, transport.Err)
	case code == "":
		return fmt.Errorf("what answers at %s is not parley (%.100s). Give the address that browsers use, not that of the metrics",
			gateway, strings.TrimSpace(err.Error()))
	case code == protocol.NotSignedIn:
		return fmt.Errorf("the server at %s does not accept the token: it is wrong or has expired. "+
			"Give the API key or session token of an administrator with --token", gateway)
	case code == protocol.Forbidden:
		return fmt.Errorf("the token is not an administrator's with all permissions: it may not use %s. "+
			"The benchmark needs that, because it creates and removes its own queues and agents", cmd)
	}
	return nil
}

// Administrator signs in with the link that a new server prints, and returns the token.
func Administrator(ctx context.Context, url, link string) (string, error) {
	_, secret, _ := strings.Cut(link, "#link=")
	token, err := Redeem(ctx, url, secret)
	if err != nil {
		return "", fmt.Errorf("sign in to the server: %w", err)
	}
	return token, nil
}

// Redeem exchanges the secret of a one-time link for a session token.
func Redeem(ctx context.Context, base, link string) (string, error) {
	var session struct {
		Token string `json:"token"`
	}
	err := client.REST(ctx, base, "", "redeem", map[string]any{"link": link}, &session)
	return session.Token, err
}
