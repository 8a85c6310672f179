package session

import (
	"bufio"
	"bytes"
	"encoding/json"
	"net"
	"net/http"
	"sync"
	"time"

	"parley/gateway/frame"
	"parley/gateway/protocol"
	"parley/internal/dispatch"
)

const (
	// maxScreened is the number of connections whose hellos are awaited at once. Further ones go to net/http.
	maxScreened = 2048
	// screenWait is how long a hello is awaited. A slower client becomes a session, which has its own limits.
	screenWait = time.Second
)

// helloBuffers have room for a hello with a usual token of a site. A longer one is left to the session.
var helloBuffers = sync.Pool{New: func() any { return new([2048]byte) }}

// mayScreen reports whether a handshake may be answered before the handler has checked it. Otherwise a client
// would miss the status that tells it to stop, or to go to another node.
func (s *Server) mayScreen(request []byte) bool {
	s.mu.Lock()
	draining := s.mu.draining
	s.mu.Unlock()
	origin, host := headerValue(request, "Origin"), headerValue(request, "Host")
	return !draining && s.screened.Load() < maxScreened && s.allowedOrigin(origin, host)
}

// screen reads the hello of a connection whose handshake was answered, and refuses a customer without an open
// conversation if the node has no room. It passes all others to the handler, which makes the checks of an upgrade.
func (s *Server) screen(conn net.Conn, request []byte, handler http.Handler) {
	s.screened.Add(1)
	withoutHello := s.metrics.sessions.WithLabelValues("new")
	withoutHello.Inc()
	go func() { // thousands wait, so they keep the smallest stack
		buffer := helloBuffers.Get().(*[2048]byte)
		_ = conn.SetReadDeadline(s.Env.Now().Add(screenWait))
		n, _ := conn.Read(buffer[:]) // the session meets a lasting error again
		s.workers.Go(dispatch.Func(func() {
			s.screened.Add(-1)
			withoutHello.Dec()
			defer helloBuffers.Put(buffer)
			if !s.refuseOrUpgrade(&screenedConn{Conn: conn, unread: buffer[:n]}, request, handler) {
				_ = conn.Close()
			}
		}))
	}()
}

// refuseOrUpgrade reports whether a session has taken the connection.
func (s *Server) refuseOrUpgrade(conn *screenedConn, request []byte, handler http.Handler) (taken bool) {
	defer func() {
		if cause := recover(); cause != nil {
			s.Env.Panics.Report("hello", cause)
		}
	}()
	if s.ctx.Err() != nil {
		return false
	}
	hello, refusal := s.refusalOf(frame.ClientText(conn.unread))
	if refusal != nil {
		cork(conn.Conn)
		_, _ = conn.Write(appendRefusal(nil, hello, refusal)) // a new socket has room, and the client may have left
		return false
	}
	in := bufio.NewReaderSize(bytes.NewReader(request), len(request))
	r, err := http.ReadRequest(in)
	if err != nil {
		return false
	}
	r.RemoteAddr = conn.RemoteAddr().String()
	_ = conn.SetReadDeadline(time.Time{})
	w := &upgradedWriter{conn: conn, in: in}
	handler.ServeHTTP(w, r.WithContext(s.ctx))
	if !w.hijacked && hello != 0 && w.refusal != nil {
		_, _ = conn.Write(appendRefusal(nil, hello, w.refusal))
	}
	return w.hijacked
}

// refusalOf returns the id of a hello and its refusal, or nil. A hello with cursors is left to the session, so that
// the thousands who return after a failure are looked up only once.
func (s *Server) refusalOf(data []byte) (hello uint64, refusal *protocol.Error) {
	var r protocol.Request
	var h protocol.Hello
	if protocol.Decode(data, &r) != nil || r.Cmd != "hello" || r.ID == 0 || decodeBody(r.Body, &h) != nil {
		return 0, nil
	}
	if h.Role != "customer" || len(h.Resume) > 0 {
		return r.ID, nil
	}
	returns, unsure := s.returns(&h)
	if returns || unsure {
		return r.ID, nil
	}
	return r.ID, s.Env.Admission.ExpectVisit()
}

// screenedConn is a connection whose handshake was answered, with the bytes that were read from it since.
type screenedConn struct {
	net.Conn
	unread []byte
}

// upgradedWriter is the http.ResponseWriter of a screenedConn. It is too late for a status, so a refusal of the
// upgrade becomes the answer to the hello.
type upgradedWriter struct {
	conn     *screenedConn
	in       *bufio.Reader // that the request was read from
	hijacked bool
	refusal  *protocol.Error
}

// Header implements http.ResponseWriter.
func (*upgradedWriter) Header() http.Header { return http.Header{} }

// WriteHeader implements http.ResponseWriter.
func (*upgradedWriter) WriteHeader(int) {}

// Write implements http.ResponseWriter.
func (w *upgradedWriter) Write(p []byte) (int, error) { return len(p), json.Unmarshal(p, &w.refusal) }

// Hijack implements http.Hijacker. The library uses its own buffers, so these are only for its checks.
func (w *upgradedWriter) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	w.hijacked = true
	return w.conn, bufio.NewReadWriter(w.in, bufio.NewWriterSize(w.conn, 256)), nil
}
