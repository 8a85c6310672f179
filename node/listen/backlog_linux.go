package listen

import (
	"net"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// withSocket calls f, unless the socket is closed.
func withSocket(conn syscall.Conn, f func(fd int)) {
	if raw, err := conn.SyscallConn(); err == nil {
		_ = raw.Control(func(fd uintptr) { f(int(fd)) })
	}
}

// backlogTime returns how long ago the kernel received the handshake or the request of a connection that was just accepted; 0 after an error.
func backlogTime(conn *net.TCPConn) (waited time.Duration) {
	withSocket(conn, func(fd int) {
		if info, err := unix.GetsockoptTCPInfo(fd, unix.IPPROTO_TCP, unix.TCP_INFO); err == nil {
			waited = time.Duration(info.Last_data_recv) * time.Millisecond
		}
	})
	return waited
}

// deferAccept sets whether the kernel holds a new connection back until its request has arrived, for up to a second.
func deferAccept(l *net.TCPListener, on bool) {
	seconds := 0
	if on {
		seconds = 1
	}
	withSocket(l, func(fd int) { _ = unix.SetsockoptInt(fd, unix.IPPROTO_TCP, unix.TCP_DEFER_ACCEPT, seconds) }) // without it fewer are shed
}

// answerAtOnce reports whether shed has answered the bytes that have arrived, and otherwise leaves them unread.
// It does not block.
func answerAtOnce(conn *net.TCPConn, buffer []byte, shed Shed) bool {
	var answer []byte
	var next func(net.Conn)
	withSocket(conn, func(fd int) {
		n, _, err := unix.Recvfrom(fd, buffer, unix.MSG_PEEK)
		if err != nil {
			return
		}
		answer, next = shed(buffer[:n])
		if answer == nil {
			return
		}
		flags := unix.MSG_NOSIGNAL
		if next == nil {
			flags |= unix.MSG_MORE // in one packet with the FIN
		}
		_, _ = unix.Read(fd, buffer[:n]) // closing with unread bytes would reset the connection
		_ = unix.Send(fd, answer, flags) // an error means that the client has left
	})
	if next != nil {
		next(conn)
	} else if answer != nil {
		_ = conn.Close()
	}
	return answer != nil
}
