// Package outgoingtest lets tests in a synctest bubble receive outgoing requests.
package outgoingtest

import (
	"context"
	"net"
	"net/http"
	"sync"
	"testing"

	"parley/internal/outgoing"
)

// Client returns a client whose requests to any host reach h, by HTTP over connections in memory. URLs must begin with http://.
// The server ends with the test.
func Client(t testing.TB, h http.Handler) *outgoing.Client {
	l := &listener{conns: make(chan net.Conn), closed: make(chan struct{})}
	server := &http.Server{Handler: h}
	go func() { _ = server.Serve(l) }() // it ends with ErrServerClosed
	c := outgoing.New(outgoing.Options{Transport: &http.Transport{DialContext: l.dial}})
	t.Cleanup(func() {
		_ = server.Close() // the listener cannot fail
		c.Close()
	})
	return c
}

type listener struct {
	conns  chan net.Conn
	closed chan struct{}
	once   sync.Once
}

func (l *listener) dial(ctx context.Context, _, _ string) (net.Conn, error) {
	near, far := net.Pipe()
	select {
	case l.conns <- far:
		return near, nil
	case <-l.closed:
		return nil, net.ErrClosed
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (l *listener) Accept() (net.Conn, error) {
	select {
	case c := <-l.conns:
		return c, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (l *listener) Close() error {
	l.once.Do(func() { close(l.closed) })
	return nil
}

func (*listener) Addr() net.Addr { return &net.TCPAddr{} }
