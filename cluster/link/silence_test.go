package link_test

import (
	"context"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"parley/cluster/link"
	"parley/internal/testlevel"
)

// relay forwards bytes until the test makes it drop them. TCP acknowledgements continue, but answers do not arrive.
type relay struct {
	l       net.Listener
	to      string
	swallow atomic.Bool
	done    sync.WaitGroup
	ends    context.Context
}

func newRelay(t *testing.T, to string) *relay {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	ends, end := context.WithCancel(context.Background())
	r := &relay{l: l, to: to, ends: ends}
	r.done.Go(r.accept)
	t.Cleanup(func() { end(); _ = l.Close(); r.done.Wait() })
	return r
}

func (r *relay) accept() {
	for {
		near, err := r.l.Accept()
		if err != nil {
			return
		}
		far, err := net.Dial("tcp", r.to)
		if err != nil {
			_ = near.Close()
			continue
		}
		context.AfterFunc(r.ends, func() { _, _ = near.Close(), far.Close() })
		r.done.Go(func() { r.copy(near, far) })
		r.done.Go(func() { r.copy(far, near) })
	}
}

func (r *relay) copy(to, from net.Conn) {
	_, _ = io.Copy(writer{r, to}, from)
	_, _ = to.Close(), from.Close()
}

type writer struct {
	r  *relay
	to net.Conn
}

func (w writer) Write(b []byte) (int, error) {
	if w.r.swallow.Load() {
		return len(b), nil
	}
	return w.to.Write(b)
}

// A peer whose machine acknowledges packets but whose process does not answer is down after 13 s and not earlier, because a
// frozen process may continue. Raft has its own timeouts.
func TestSilentPeerGoesDown(t *testing.T) {
	testlevel.CI(t)
	t.Parallel() // nothing to do but wait
	ca := newAuthority(t, cluster)
	told := newTurns()
	o := options(t, idA, issue(t, ca, "a", time.Now(), 0), "")
	o.Handler = told.handler()
	a := start(t, o)
	r := newRelay(t, start(t, options(t, idB, issue(t, ca, "b", time.Now(), 0), "")).Addr())
	a.AddPeer(idB, r.l.Addr().String())
	within(t, told.up, "up")
	r.swallow.Store(true)
	began := time.Now()
	if !a.Send(idB, link.Raft, []byte("into the dark")) {
		t.Error("refused before anybody can know")
	}
	within(t, told.down, "down")
	if took := time.Since(began); took < 5*time.Second {
		t.Errorf("down after %s", took)
	}
	r.swallow.Store(false)
	within(t, told.up, "up again")
}
