// Package outgoing makes the HTTP clients with which a node calls other systems. They follow no redirects, bound time and size, and
// refuse private and special addresses unless the operator allows them. They use the operator's proxy and certificate authorities.
package outgoing

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"time"
)

// Bounds of all requests. A caller sets a shorter deadline with its context.
const (
	connectWithin = 10 * time.Second
	answerWithin  = 5 * time.Minute // with the body
	maxHeader     = 64 << 10        // bytes
	idlePerHost   = 256             // connections
)

// ErrTooLarge is the error of reading a body beyond its limit.
var ErrTooLarge = errors.New("the answer is too large")

// Options configure a Client. The zero value allows public addresses only.
type Options struct {
	Network

	Allow     []netip.Prefix    // private and special addresses that may be used: the setting outgoing.allow
	Trusted   bool              // any address may be used. Only such a client follows HTTPS_PROXY, and only without Network.Proxy
	Timeout   time.Duration     // of a request with its answer; 0: 5 minutes
	UserAgent string            // empty: parley
	Transport http.RoundTripper // replaces the network in tests
}

// Client is safe for use from any goroutine.
type Client struct {
	opts    Options
	network *Transport // nil: a test has replaced it
}

// New returns a client.
func New(o Options) *Client {
	o.UserAgent, o.Timeout = cmp.Or(o.UserAgent, "parley"), cmp.Or(o.Timeout, answerWithin)
	if o.Transport != nil {
		return &Client{opts: o}
	}
	network := NewTransport(o, nil)
	o.Transport = network
	return &Client{opts: o, network: network}
}

// Close ends the idle connections.
func (c *Client) Close() { (&http.Client{Transport: c.opts.Transport}).CloseIdleConnections() }

// HTTP returns the client in the form that libraries take. Reading more than limit bytes of a body fails with ErrTooLarge. A redirect is
// returned as the answer.
func (c *Client) HTTP(limit int64) *http.Client {
	return &http.Client{
		Transport: bounded{c, limit}, Timeout: c.opts.Timeout,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

// Do sends a request as HTTP(limit) does. Its errors do not contain the URL, which may have a token.
func (c *Client) Do(req *http.Request, limit int64) (*http.Response, error) {
	resp, err := c.HTTP(limit).Do(req)
	return resp, withoutURL(err)
}

func withoutURL(err error) error {
	if refused, ok := errors.AsType[*RefusedError](err); ok {
		return refused
	}
	if wrapped, ok := errors.AsType[*url.Error](err); ok {
		return wrapped.Err
	}
	return err
}

// Describe returns why a request has failed, as a short sentence for administrators.
func Describe(err error) string {
	if proxy, ok := errors.AsType[*ProxyError](err); ok {
		return proxy.Error()
	}
	if dns, ok := errors.AsType[*net.DNSError](err); ok {
		return fmt.Sprintf("the host %s was not found", dns.Name)
	}
	if timeout, ok := errors.AsType[net.Error](err); ok && timeout.Timeout() || errors.Is(err, context.DeadlineExceeded) {
		return "there was no answer in time"
	}
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return "the connection ended before the answer was complete"
	}
	return fmt.Sprintf("%.300s", withoutURL(err))
}

// bounded limits the bodies of answers.
type bounded struct {
	c     *Client
	limit int64
}

func (b bounded) RoundTrip(req *http.Request) (*http.Response, error) {
	if req.Header.Get("User-Agent") == "" {
		req = req.Clone(req.Context())
		req.Header.Set("User-Agent", b.c.opts.UserAgent)
	}
	resp, err := b.c.opts.Transport.RoundTrip(req)
	if err == nil {
		resp.Body = limitedBody{http.MaxBytesReader(nil, resp.Body, b.limit)}
	}
	return resp, err
}

type limitedBody struct{ io.ReadCloser }

func (b limitedBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if _, ok := errors.AsType[*http.MaxBytesError](err); ok {
		err = ErrTooLarge
	}
	return n, err
}
