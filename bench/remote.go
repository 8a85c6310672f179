package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"strings"
	"time"

	"parley/client"
	"parley/gateway/protocol"
)

// Remote is a server that the benchmark has not started.
type Remote struct {
	URL   string
	Token string // of an administrator
}

// Check returns an error that says what to do if the server cannot be measured. It changes nothing there.
func (r Remote) Check(ctx context.Context) error {
	due, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	err := client.REST(due, r.URL, r.Token, "audit", map[string]any{"limit": 1}, nil) // only administrators may
	var refusal *client.Error
	var transport *url.Error
	switch {
	case err == nil, ctx.Err() != nil:
		return ctx.Err()
	case errors.As(err, &transport):
		return fmt.Errorf("no server answers at %s (%w). Start it, or leave out --url to measure a temporary one", r.URL, transport.Err)
	case !errors.As(err, &refusal):
		return fmt.Errorf("what answers at %s is not parley (%.100s). Give the address that browsers use, not that of the metrics", r.URL, strings.TrimSpace(err.Error()))
	case refusal.Code == protocol.NotSignedIn:
		return fmt.Errorf("the server at %s does not accept the token: it is wrong or has expired. Give the API key or session token of an administrator with --token", r.URL)
	case refusal.Code == protocol.Forbidden:
		return errors.New("the token is not an administrator's. The benchmark needs one, because it creates its own queue and agents")
	}
	return nil
}

// A server counts as stopped after so many connections in a row have failed, one each second.
const failedDials = 3

// During calls measure. If the server stops accepting connections meanwhile, measure's context is cancelled, and the error says so.
func (r Remote) During(ctx context.Context, measure func(context.Context) error) error {
	at, err := url.Parse(r.URL)
	if err != nil {
		return err
	}
	address := net.JoinHostPort(at.Hostname(), cmp.Or(at.Port(), at.Scheme))
	stopped := func(ctx context.Context) error {
		for failed := 1; ; failed++ {
			conn, err := (&net.Dialer{Timeout: 5 * time.Second}).DialContext(ctx, "tcp", address)
			if err == nil {
				return conn.Close()
			}
			if !pause(ctx, time.Second) {
				return nil
			}
			if failed == failedDials {
				return fmt.Errorf("the server at %s has stopped during the run (%w), so there are no figures. Its log may say why", r.URL, err)
			}
		}
	}
	running, cancel := context.WithCancel(ctx)
	watched := make(chan error)
	go func() {
		var err error
		for err == nil && pause(running, time.Second) {
			err = stopped(running)
		}
		cancel()
		watched <- err
	}()
	err = measure(running)
	cancel()
	gone := <-watched
	if gone == nil && err != nil {
		gone = stopped(ctx)
	}
	if gone == nil {
		return err
	}
	return instead(gone, err)
}

// instead returns the cause of err in its place. An err that says which setting to restore is kept.
func instead(cause, err error) error {
	if errors.Is(err, ErrNotRestored) {
		return errors.Join(cause, err)
	}
	return cause
}

// errDiskFull ends a run. Clients would repeat their commands until their patience ends, and the messages would count as lost.
var errDiskFull = errors.New("the disk of the server is full, so there are no figures. Free some space; a temporary server uses the folder that TMPDIR names")

// explain returns why a run has ended with err.
func explain(ctx context.Context, err error) error {
	var refusal *client.Error
	if errors.Is(context.Cause(ctx), errDiskFull) || errors.As(err, &refusal) && refusal.Code == protocol.DiskFull {
		return instead(errDiskFull, err)
	}
	if errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil {
		return fmt.Errorf("the server does not answer in time, so there are no figures. Check that it is not suspended, or use fewer conversations: %w", err)
	}
	return err
}
