//go:build !linux

package listen

import (
	"net"
	"time"
)

func backlogTime(*net.TCPConn) time.Duration { return 0 }
