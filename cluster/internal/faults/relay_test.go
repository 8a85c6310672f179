//go:build unix

package faults_test

import (
	"net"
	"sync"
	"testing"
	"time"
)

// relay forwards the connections that one node opens to another. It can hold back the data of each direction, like a network
// without connectivity: nothing is refused, nothing arrives, and after a short interruption the data continues.
type relay struct {
	l    net.Listener
	to   string
	done sync.WaitGroup

	mu struct {
		sync.Mutex
		*sync.Cond
		there, back bool // data held back from the dialling node, and to it
		slow        time.Duration
		closed      bool
		conns       map[net.Conn]bool
	}
}

func newRelay(t *testing.T, to string) *relay {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	r := &relay{l: l, to: to}
	r.mu.Cond = sync.NewCond(&r.mu.Mutex)
	r.mu.conns = map[net.Conn]bool{}
	r.done.Go(r.accept)
	t.Cleanup(r.close)
	return r
}

func (r *relay) close() {
	r.mu.Lock()
	r.mu.closed = true
	r.mu.Broadcast()
	r.mu.Unlock()
	_ = r.l.Close()
	r.cut()
	r.done.Wait()
}

func (r *relay) accept() {
	for {
		near, err := r.l.Accept()
		if err != nil {
			return
		}
		r.done.Go(func() { r.join(near) })
	}
}

// join waits until the path is free before it dials, because no connection can be opened while it is cut.
func (r *relay) join(near net.Conn) {
	if !r.pass(true) || !r.pass(false) {
		_ = near.Close()
		return
	}
	far, err := net.Dial("tcp", r.to)
	if err != nil {
		_ = near.Close()
		return
	}
	r.mu.Lock()
	if r.mu.closed {
		_, _ = near.Close(), far.Close()
	}
	r.mu.conns[near], r.mu.conns[far] = true, true
	r.mu.Unlock()
	r.done.Go(func() { r.copy(far, near, true) })
	r.copy(near, far, false)
}

// copy forwards bytes until either side closes.
func (r *relay) copy(to, from net.Conn, there bool) {
	buf := make([]byte, 32<<10)
	for {
		n, err := from.Read(buf)
		if err == nil && r.pass(there) {
			_, err = to.Write(buf[:n])
		}
		if err != nil || r.isClosed() {
			break
		}
	}
	_, _ = to.Close(), from.Close()
	r.mu.Lock()
	delete(r.mu.conns, from)
	r.mu.Unlock()
}

// pass waits until a direction is free. It returns false if the relay was closed.
func (r *relay) pass(there bool) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	for !r.mu.closed && (there && r.mu.there || !there && r.mu.back) {
		r.mu.Wait()
	}
	if slow := r.mu.slow; slow > 0 {
		r.mu.Unlock()
		wait(slow)
		r.mu.Lock()
	}
	return !r.mu.closed
}

func (r *relay) isClosed() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.mu.closed
}

// hold holds back the data of both directions.
func (r *relay) hold(there, back bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.mu.there, r.mu.back = r.mu.there || there, r.mu.back || back
}

func (r *relay) slow(each time.Duration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.mu.slow = each
}

// free lets all data continue.
func (r *relay) free() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.mu.there, r.mu.back, r.mu.slow = false, false, 0
	r.mu.Broadcast()
}

// cut closes the existing connections.
func (r *relay) cut() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for c := range r.mu.conns {
		_ = c.Close() // the other side may have closed it first
	}
}

// relays are the relays of a cluster by dialling and dialled node.
type relays map[[2]int]*relay

// hold drops the data from one node to the other, whichever opened the connection.
func (w relays) hold(from, to int) {
	w[[2]int{from, to}].hold(true, false)
	w[[2]int{to, from}].hold(false, true)
}

// isolate drops all data from and to a node.
func (w relays) isolate(node int) {
	w.each(node, func(r *relay) { r.hold(true, true) })
}

// each calls f for the relays on both sides of a node.
func (w relays) each(node int, do func(*relay)) {
	for key, r := range w {
		if key[0] == node || key[1] == node {
			do(r)
		}
	}
}

func (w relays) free() {
	for _, r := range w {
		r.free()
	}
}
