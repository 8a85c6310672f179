package session

import (
	"bytes"
	"io"
	"math/rand/v2"
	"net"
	"testing"
	"time"
)

// Frames are joined, and a socket may accept any part of them. The client gets every byte once and in order.
func TestFlushedFramesArriveWhole(t *testing.T) {
	conn, peer := loopback(t)
	if err := conn.(*net.TCPConn).SetWriteBuffer(32 << 10); err != nil {
		t.Fatal(err)
	}
	all := newFlushers(1)
	defer all.close()
	o := &out{conn: conn, raw: rawConn(conn), flusher: all.of[0], limit: 8 << 20, now: time.Now, m: newMetrics(nil), over: func(int) {}}
	random := rand.NewChaCha8([32]byte{})
	dice := rand.New(random)
	for round := range 20 {
		var sent []byte
		for range 1 + round*round/2 {
			frame := make([]byte, dice.IntN([]int{2, 500, 500, 2 * chunk}[dice.IntN(4)]))
			_, _ = random.Read(frame)
			sent = append(sent, frame...)
			o.send(item{data: frame})
		}
		got := make([]byte, len(sent))
		if _, err := io.ReadFull(peer, got); err != nil || !bytes.Equal(got, sent) {
			t.Fatalf("round %d: other bytes than the %d that were sent; %v", round, len(sent), err)
		}
	}
}
