package outgoing

import (
	"context"
	"net"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"sync/atomic"
	"time"
)

// net/http keeps an HTTP/2 connection after a request on it has timed out. Without pings, all further
// requests would use a connection that a firewall has forgotten.
const (
	pingAfter  = 10 * time.Second // of silence
	pongWithin = 5 * time.Second
)

// Transport decides which addresses, proxy and authorities requests use.
type Transport struct {
	// They are separate because the proxy may have an address to which no request may go.
	direct, proxied *http.Transport

	proxy *Proxy
	hosts *hostGuard // nil: any host may be used
}

// NewTransport is for libraries that have a client of their own. adjust may change timeouts and connections, or be nil.
func NewTransport(o Options, adjust func(*http.Transport)) *Transport {
	create := func(dialer *net.Dialer) *http.Transport {
		t := &http.Transport{
			DialContext: dialer.DialContext, TLSHandshakeTimeout: connectWithin, ForceAttemptHTTP2: true, MaxResponseHeaderBytes: maxHeader,
			MaxIdleConns: 4 * idlePerHost, MaxIdleConnsPerHost: idlePerHost, IdleConnTimeout: 30 * time.Second, TLSClientConfig: o.TLS.Clone(),
			HTTP2: &http.HTTP2Config{SendPingTimeout: pingAfter, PingTimeout: pongWithin},
		}
		if adjust != nil {
			adjust(t)
		}
		return t
	}
	t, dialer := &Transport{proxy: o.Proxy}, &net.Dialer{Timeout: connectWithin}
	if !o.Trusted {
		dialer.Control, t.hosts = o.control, &hostGuard{allow: o.Allow}
	}
	t.direct, t.proxied = create(dialer), create(&net.Dialer{Timeout: connectWithin})
	if o.Proxy != nil {
		t.proxied.Proxy = http.ProxyURL(o.Proxy.url)
		t.proxied.OnProxyConnectResponse = func(_ context.Context, _ *url.URL, req *http.Request, resp *http.Response) error {
			if resp.StatusCode != http.StatusOK {
				return o.Proxy.refused(req.Host, resp.StatusCode)
			}
			return nil
		}
	} else if o.Trusted {
		t.direct.Proxy = http.ProxyFromEnvironment
	}
	return t
}

// For returns the transport that serves an address, for a WebSocket that must take the same proxy and authorities. It
// does not check the host, so it is only for the option Trusted.
func (t *Transport) For(to *url.URL) *http.Transport {
	if t.proxy.Serves(to) {
		return t.proxied
	}
	return t.direct
}

// RoundTrip implements http.RoundTripper. Errors: *RefusedError, *ProxyError, and those of http.Transport.
func (t *Transport) RoundTrip(req *http.Request) (*http.Response, error) {
	if !t.proxy.Serves(req.URL) {
		return t.direct.RoundTrip(req)
	}
	if err := t.hosts.check(req.URL.Hostname()); err != nil {
		if req.Body != nil {
			_ = req.Body.Close() // nothing was read
		}
		return nil, err
	}
	var connected atomic.Bool
	ctx := httptrace.WithClientTrace(req.Context(), &httptrace.ClientTrace{
		GetConn: func(string) { connected.Store(false) },
		GotConn: func(httptrace.GotConnInfo) { connected.Store(true) },
	})
	resp, err := t.proxied.RoundTrip(req.WithContext(ctx))
	switch {
	case err != nil && !connected.Load():
		return nil, t.proxy.report(t.proxy.failed(req.URL.Host, err))
	case err == nil && resp.StatusCode == http.StatusProxyAuthRequired && req.URL.Scheme == "http": // such a request has no tunnel
		_ = resp.Body.Close() // the status is enough
		return nil, t.proxy.report(t.proxy.refused(req.URL.Host, resp.StatusCode))
	}
	return resp, err
}

// CloseIdleConnections closes the connections that are not in use.
func (t *Transport) CloseIdleConnections() {
	t.direct.CloseIdleConnections()
	t.proxied.CloseIdleConnections()
}
