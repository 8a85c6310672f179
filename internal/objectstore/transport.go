package objectstore

import (
	"context"
	"net"
	"net/http"
	"time"

	"parley/internal/outgoing"
)

// newTransport returns a transport whose requests fail when no byte moves for the timeout. A limit for the whole request would
// have to depend on the size of the object and the speed of the network.
func newTransport(network outgoing.Network, timeout time.Duration) *outgoing.Transport {
	dialer := &net.Dialer{Timeout: timeout}
	return outgoing.NewTransport(outgoing.Options{Network: network, Trusted: true}, func(t *http.Transport) {
		t.MaxIdleConnsPerHost, t.IdleConnTimeout, t.DisableCompression = 16, timeout/2, true
		t.ForceAttemptHTTP2, t.TLSHandshakeTimeout = false, 0 // the deadline of a connection must be that of one request
		t.DialContext = func(ctx context.Context, network, address string) (net.Conn, error) {
			c, err := dialer.DialContext(ctx, network, address)
			if err != nil {
				return nil, err
			}
			return deadlineConn{c, timeout}, nil
		}
	})
}

// deadlineConn moves the deadline of both directions with every read and write, because the transport already waits for the answer
// while it sends a request.
type deadlineConn struct {
	net.Conn
	timeout time.Duration
}

func (c deadlineConn) Read(p []byte) (int, error) {
	c.extend()
	return c.Conn.Read(p)
}

func (c deadlineConn) Write(p []byte) (int, error) {
	c.extend()
	return c.Conn.Write(p)
}

func (c deadlineConn) extend() {
	_ = c.SetDeadline(time.Now().Add(c.timeout)) // it fails only when the connection is closed
}
