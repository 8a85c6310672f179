package listen

import (
	"net"
	"runtime"
	"time"
)

// acceptsInARow is the number of connections for each processor after which a Paced listener lets other goroutines run.
const acceptsInARow = 32

// Paced returns a listener for one accepting goroutine that leaves a flood of connections in the backlog of the kernel. Accepting is much
// cheaper than serving, so net/http would start thousands of goroutines, and each step of a message would wait behind them.
//
// waited is called for some connections with the time that they have spent in the backlog. That is 0 except on Linux.
func Paced(l net.Listener, waited func(time.Duration)) net.Listener {
	return &paced{Listener: l, waited: waited, every: acceptsInARow * runtime.GOMAXPROCS(0)}
}

type paced struct {
	net.Listener
	waited          func(time.Duration)
	every, accepted int
}

// Accept implements net.Listener.
func (l *paced) Accept() (net.Conn, error) {
	if l.accepted++; l.accepted%acceptsInARow != 0 {
		return l.Listener.Accept()
	}
	if l.accepted%l.every == 0 {
		runtime.Gosched()
	}
	conn, err := l.Listener.Accept()
	if tcp, ok := conn.(*net.TCPConn); ok && err == nil {
		l.waited(backlogTime(tcp))
	}
	return conn, err
}
