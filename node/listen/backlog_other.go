//go:build !linux

package listen

import (
	"net"
	"time"
)

func backlogTime(*net.TCPConn) time.Duration { return 0 }

func deferAccept(*net.TCPListener, bool) {}

func answerAtOnce(*net.TCPConn, []byte, Shed) bool { return false }
