package listen_test

import (
	"io"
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
	paced := listen.Paced(l, &reported, nil, listen.FileLimit{})
	for range connections {
		conn, err := paced.Accept()
		must(err)
		must(conn.Close())
	}
	if len(reported) != 1 || reported[0] < wait/2 { // the kernel counts in ticks of up to 10 ms
		t.Errorf("reported %v after a wait of %v", reported, wait)
	}
}

type overloaded struct{}

func (overloaded) Overloaded() bool             { return true }
func (overloaded) ObserveBacklog(time.Duration) {}

func TestPacedShedsAndPassesOthersOn(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	echo := func(conn net.Conn) {
		defer conn.Close()
		_, _ = io.Copy(conn, conn) // the client checks the result
	}
	paced := listen.Paced(l, overloaded{}, func(request []byte) ([]byte, func(net.Conn)) {
		switch string(request) {
		case "refuse":
			return []byte("refused"), nil
		case "screen":
			return []byte("screened"), func(conn net.Conn) {
				_, _ = io.WriteString(conn, " and passed on")
				echo(conn)
			}
		}
		return nil, nil
	}, listen.FileLimit{})
	go func() {
		for conn, err := paced.Accept(); err == nil; conn, err = paced.Accept() {
			echo(conn)
		}
	}()
	// From the first connection on, the kernel waits for the request.
	for _, c := range [][2]string{{"a", "a"}, {"refuse", "refused"}, {"screen", "screened and passed on"}, {"b", "b"}} {
		conn, err := net.Dial("tcp", l.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		_, _ = io.WriteString(conn, c[0])
		_ = conn.(*net.TCPConn).CloseWrite()
		got, err := io.ReadAll(conn)
		if err != nil || string(got) != c[1] {
			t.Errorf("%s gets %q, %v", c[0], got, err)
		}
	}
}
