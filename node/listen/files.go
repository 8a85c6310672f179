package listen

import (
	"io"
	"net"
)

// FileLimit keeps the highest file descriptors of the process from clients. Unix gives a new connection the lowest free
// descriptor, so a high one shows that all lower ones are in use. Nothing has to be counted, and the limit also covers
// connections that never send a request. The zero value refuses nothing.
type FileLimit struct {
	Below   int    // connections get only descriptors below this one
	Refused func() // is called for each connection that is refused
}

// fullAnswer is the answer to a connection that is refused.
const fullAnswer = "HTTP/1.1 503 Service Unavailable\r\n" +
	"Retry-After: 5\r\nConnection: close\r\nContent-Length: 0\r\n\r\n"

// refuses answers and closes a connection whose descriptor is too high.
func (f FileLimit) refuses(conn *net.TCPConn) bool {
	if f.Below == 0 {
		return false
	}
	descriptor := 0
	if raw, err := conn.SyscallConn(); err == nil {
		_ = raw.Control(func(fd uintptr) { descriptor = int(fd) }) // it fails only for a closed connection
	}
	if descriptor < f.Below {
		return false
	}
	f.Refused()
	_, _ = io.WriteString(conn, fullAnswer) // a new socket has room, and the client may have left
	_ = conn.Close()
	return true
}
