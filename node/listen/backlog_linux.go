package listen

import (
	"net"
	"time"

	"golang.org/x/sys/unix"
)

// backlogTime returns how long ago the kernel received the handshake or the request of a connection that was just accepted; 0 after an error.
func backlogTime(conn *net.TCPConn) (waited time.Duration) {
	if raw, err := conn.SyscallConn(); err == nil {
		_ = raw.Control(func(fd uintptr) {
			if info, err := unix.GetsockoptTCPInfo(int(fd), unix.IPPROTO_TCP, unix.TCP_INFO); err == nil {
				waited = time.Duration(info.Last_data_recv) * time.Millisecond
			}
		})
	}
	return waited
}
