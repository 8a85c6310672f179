package listen

import (
	"net"
	"runtime"
	"time"
)

const (
	// acceptsInARow is the number of connections for each processor after which a Paced listener lets other goroutines run.
	acceptsInARow = 32
	// servingCost is how many shed connections count as one of these.
	servingCost = 4
	// maxShedRequest is the size up to which a request can be shed. Cookies take most of it.
	maxShedRequest = 8 << 10
)

// Load is the admission control of a node.
type Load interface {
	Overloaded() bool
	// ObserveBacklog is called for some connections with the time that they have spent in the backlog. That is 0 except on Linux.
	ObserveBacklog(time.Duration)
}

// Shed takes what has arrived on a new connection, and must not block. If it returns an answer, that is sent, and the
// listener does not return the connection. It passes it to next, or closes it if that is nil.
type Shed func(request []byte) (answer []byte, next func(net.Conn))

// Paced returns a listener for one accepting goroutine that leaves a flood of connections in the backlog of the kernel. Accepting is much
// cheaper than serving, so net/http would start thousands of goroutines, and each step of a message would wait behind them.
//
// In an overload on Linux, shed sees each new connection first. That takes less than half of the CPU time of a handler.
func Paced(l net.Listener, load Load, shed Shed, files FileLimit) net.Listener {
	tcp, ok := l.(*net.TCPListener)
	if !ok {
		return l
	}
	budget := servingCost * acceptsInARow * runtime.GOMAXPROCS(0)
	return &paced{TCPListener: tcp, load: load, shed: shed, files: files, budget: budget}
}

type paced struct {
	*net.TCPListener
	load          Load
	shed          Shed
	files         FileLimit
	accepted      int
	spent, budget int // between two pauses, in shed connections
	shedding      bool
	request       [maxShedRequest]byte
}

// Accept implements net.Listener.
func (l *paced) Accept() (net.Conn, error) {
	for {
		conn, err := l.next()
		if err != nil {
			return nil, err
		}
		if l.files.refuses(conn) {
			l.spent++
			continue
		}
		if l.shedding != l.load.Overloaded() {
			l.shedding = !l.shedding
			deferAccept(l.TCPListener, l.shedding)
		}
		if !l.shedding || !answerAtOnce(conn, l.request[:], l.countedShed) {
			_ = conn.SetKeepAliveConfig(net.KeepAliveConfig{Enable: true}) // Both leaves it off; package net ignores this error too
			l.spent += servingCost
			return conn, nil
		}
	}
}

// countedShed calls shed. A connection that it keeps counts as served, because it gets a goroutine.
func (l *paced) countedShed(request []byte) (answer []byte, next func(net.Conn)) {
	answer, next = l.shed(request)
	if next != nil {
		l.spent += servingCost
	} else if answer != nil {
		l.spent++
	}
	return answer, next
}

func (l *paced) next() (*net.TCPConn, error) {
	if l.spent >= l.budget {
		l.spent = 0
		runtime.Gosched()
	}
	l.accepted++
	conn, err := l.AcceptTCP()
	if err == nil && l.accepted%acceptsInARow == 0 {
		l.load.ObserveBacklog(backlogTime(conn))
	}
	return conn, err
}
