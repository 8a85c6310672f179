package listen_test

import (
	"net"
	"testing"
	"time"

	"parley/node/listen"
)

type waits []time.Duration

func (*waits) Overloaded() bool                 { return false }
func (w *waits) ObserveBacklog(d time.Duration) { *w = append(*w, d) }

func TestPacedReportsTheWaitInTheBacklog(t *testing.T) {
	const connections, wait = 32, 50 * time.Millisecond
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	l, err := listen.TCP("127.0.0.1", 0, "--port", false)
	must(err)
	defer l.Close()
	var last net.Conn
	for range connections {
		last, err = net.Dial("tcp", l.Addr().String())
		must(err)
		defer last.Close()
	}
	must(last.SetReadDeadline(time.Now().Add(wait)))
	if _, err := last.Read(make([]byte, 1)); err == nil {
		t.Fatal("a connection was answered before it was accepted")
	}
	var reported waits
	paced := listen.Paced(l, &reported, nil)
	for range connections {
		conn, err := paced.Accept()
		must(err)
		must(conn.Close())
	}
	if len(reported) != 1 || reported[0] < wait/2 { // the kernel counts in ticks of up to 10 ms
		t.Errorf("reported %v after a wait of %v", reported, wait)
	}
}
