package session

import (
	"net"

	"golang.org/x/sys/unix"
)

// cork has the kernel send what is written from now on in one packet with the FIN.
func cork(conn net.Conn) {
	raw := rawConn(conn)
	if raw != nil { // a failure costs only a packet
		_ = raw.Control(func(fd uintptr) { _ = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_CORK, 1) })
	}
}
