package main

import (
	"context"
	"net"
	"time"
)

// lagging is the listener of a centre whose clock is behind the real one. The gateway takes deadlines from that clock, and a socket
// compares them with the real one: without a correction, each write that has to wait would end its session.
type lagging struct {
	net.Listener
	centre *centre
	open   context.Context // ends with Close
	cancel context.CancelFunc
}

func newLagging(l net.Listener, c *centre) lagging {
	open, cancel := context.WithCancel(context.Background())
	return lagging{l, c, open, cancel}
}

// Close also closes all connections. A node that stops would wait 5 s for those that a browser has opened and not used.
func (l lagging) Close() error {
	l.cancel()
	return l.Listener.Close()
}

func (l lagging) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	context.AfterFunc(l.open, func() { _ = conn.Close() })
	return laggingConn{conn.(*net.TCPConn), l.centre}, nil
}

// laggingConn corrects only the deadlines of writes, because the HTTP server interrupts reads with deadlines in the past.
// The gateway writes directly only to a *net.TCPConn, so here all frames go through the queue of their session.
type laggingConn struct {
	*net.TCPConn
	centre *centre
}

func (c laggingConn) SetWriteDeadline(t time.Time) error {
	if !t.IsZero() {
		t = t.Add(time.Duration(max(0, c.centre.behind.Load())) * time.Millisecond)
	}
	return c.TCPConn.SetWriteDeadline(t)
}
