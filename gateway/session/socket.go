package session

import (
	"bufio"
	"bytes"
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

	// These are set for a screenedConn.
	answered bool // the client has the answer to its handshake
	unread   []byte
}

// Read implements net.Conn.
func (s *socket) Read(p []byte) (int, error) {
	if len(s.unread) == 0 {
		s.unread = nil
		return s.Conn.Read(p)
	}
	n := copy(p, s.unread)
	s.unread = s.unread[n:]
	return n, nil
}

// SetWriteDeadline does nothing after the handshake. The library sets a deadline for each control frame and never removes it,
// so every later write of the session would fail.
func (s *socket) SetWriteDeadline(t time.Time) error {
	if s.out == nil {
		return s.Conn.SetWriteDeadline(t)
	}
	return nil
}

// Write sends the answer to the handshake, and later one complete control frame.
func (s *socket) Write(p []byte) (int, error) {
	if s.out != nil {
		s.out.control(bytes.Clone(p))
	} else if !s.answered {
		return s.Conn.Write(p)
	}
	return len(p), nil
}

// rawConn returns the raw connection for writes that do not block, or nil if there is none (TLS, a pipe).
func rawConn(conn net.Conn) syscall.RawConn {
	if c, ok := conn.(*net.TCPConn); ok {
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
	if screened, ok := c.(*screenedConn); ok {
		h.socket = &socket{Conn: screened.Conn, answered: true, unread: bytes.Clone(screened.unread)}
	}
	return h.socket, rw, nil
}
