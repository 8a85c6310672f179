package session

import (
	"net"
	"testing"
	"time"
)

// The library sets a write deadline of a second for its pong and does not remove it. Later writes of the session must not fail
// because of it.
func TestDeadlinesOfTheLibraryEndWithTheHandshake(t *testing.T) {
	conn, _ := loopback(t)
	s := &socket{Conn: conn, out: &out{}}
	if err := s.SetWriteDeadline(time.Now().Add(-time.Second)); err != nil {
		t.Fatal(err)
	}
	if n, err := tryWrite(rawConn(s.Conn), []byte("frame")); n != 5 || err != nil {
		t.Errorf("a later frame: %d bytes written, %v", n, err)
	}
}

// loopback returns both ends of a TCP connection.
func loopback(t *testing.T) (conn, peer net.Conn) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	if peer, err = net.Dial("tcp", listener.Addr().String()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { peer.Close() })
	if conn, err = listener.Accept(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	return conn, peer
}
