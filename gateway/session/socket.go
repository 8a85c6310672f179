package session

import (
	"bufio"
	"net"
	"net/http"
	"syscall"
	"time"
)

// socket is the connection as seen by the WebSocket library. The library reads frames and answers control frames. Its writes are
// passed to the queue of the session, so that they never interrupt another frame.
type socket struct {
	net.Conn
	out *out // nil during the handshake
}

// SetWriteDeadline does nothing after the handshake. The library sets a deadline for each control frame and never removes it,
// so every later write of the session would fail.
func (s *socket) SetWriteDeadline(t time.Time) error {
	if s.out == nil {
		return s.Conn.SetWriteDeadline(t)
	}
	return nil
}

// Write sends one complete control frame.
func (s *socket) Write(p []byte) (int, error) {
	if s.out == nil {
		return s.Conn.Write(p)
	}
	s.out.control(append([]byte(nil), p...))
	return len(p), nil
}

// raw returns the raw connection for writes that do not block, or nil if there is none (TLS, a pipe).
func (s *socket) raw() syscall.RawConn {
	if c, ok := s.Conn.(*net.TCPConn); ok {
		if raw, err := c.SyscallConn(); err == nil {
			return raw
		}
	}
	return nil
}

// hijacker passes the socket to the library instead of the connection.
type hijacker struct {
	http.ResponseWriter
	socket *socket
}

// Hijack implements http.Hijacker.
func (h *hijacker) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	c, rw, err := http.NewResponseController(h.ResponseWriter).Hijack()
	if err != nil {
		return nil, nil, err
	}
	h.socket = &socket{Conn: c}
	return h.socket, rw, nil
}
