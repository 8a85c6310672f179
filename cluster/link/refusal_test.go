package link_test

import (
	"errors"
	"fmt"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"parley/cluster/link"
	"parley/cluster/link/keys"
	"parley/engine/id"
)

var (
	idA = id.ID{0xa, 15: 1}
	idB = id.ID{0xb, 15: 1}
	idC = id.ID{0xc, 15: 1}
)

// turns records the changes of peers in order.
type turns struct {
	up, down chan id.ID
	msgs     chan string
}

func newTurns() *turns {
	return &turns{make(chan id.ID, 100), make(chan id.ID, 100), make(chan string, 10_000)}
}

func (n *turns) handler() link.Handler {
	return link.Handler{
		Up:      func(p id.ID) { n.up <- p },
		Down:    func(p id.ID) { n.down <- p },
		Message: func(_ id.ID, _ link.Lane, msg []byte) { n.msgs <- string(msg) },
	}
}

// within returns the next value of a channel, or fails the test after a time.
func within[T any](t *testing.T, c <-chan T, what string) T {
	t.Helper()
	select {
	case v := <-c:
		return v
	case <-time.After(20 * time.Second):
		t.Fatalf("%s: not within 20 s", what)
		panic("not reached")
	}
}

// peerErr waits until a reports why a peer is down.
func peerErr(t *testing.T, a *link.Links, node id.ID) error {
	t.Helper()
	tick := time.NewTicker(2 * time.Millisecond)
	defer tick.Stop()
	for range 10_000 {
		for _, p := range a.Peers() {
			if p.Node == node && p.Err != nil {
				return p.Err
			}
		}
		<-tick.C
	}
	t.Fatal("no error is told")
	return nil
}

// reason returns the first error that contains the reason for which a peer is refused. A connection may break before the
// reason was read; then the next attempt returns it.
func reason(t *testing.T, a *link.Links, node id.ID) error {
	t.Helper()
	tick := time.NewTicker(2 * time.Millisecond)
	defer tick.Stop()
	err := peerErr(t, a, node)
	for tries := 0; errors.Is(err, link.ErrDown) && tries < 10_000; tries++ {
		<-tick.C
		err = peerErr(t, a, node)
	}
	return err
}

// Nodes that do not belong together refuse each other at the first message, and the error says what to do.
func TestRefused(t *testing.T) {
	ca, other := newAuthority(t, cluster), newAuthority(t, id.ID{0xc2, 15: 1})
	again := newAuthority(t, cluster) // a second authority for the same cluster
	now := time.Now()
	good := issue(t, ca, "a", now, 0)
	for _, c := range []struct {
		name string
		b    *keys.Identity
		opts func(*link.Options)
		want error
		text string
	}{
		{"another cluster", issue(t, other, "b", now, 0), nil, link.ErrOtherCluster, "keys of this one"},
		{"another authority", issue(t, again, "b", now, 0), nil, link.ErrCertificate, "has missed a phase of parley cluster rotate-keys"},
		{"expired", issue(t, ca, "b", now.Add(-48*time.Hour), 24*time.Hour),
			func(o *link.Options) { o.Now = func() time.Time { return now.Add(-36 * time.Hour) } }, link.ErrCertificate, "init-keys"},
		{"not yet valid", issue(t, ca, "b", now.Add(48*time.Hour), 0),
			func(o *link.Options) { o.Now = func() time.Time { return now.Add(50 * time.Hour) } }, link.ErrCertificate, "clocks"},
		{"another node", issue(t, ca, "b", now, 0), func(o *link.Options) { o.Node = idC }, link.ErrOtherNode, "cluster replace"},
		{"not admitted", issue(t, ca, "b", now, 0),
			func(o *link.Options) {
				o.Admit = func(n id.ID, name string) error { return fmt.Errorf("%s was replaced", name) }
			}, link.ErrNotAdmitted, "a was replaced"},
		{"this node's own id", issue(t, ca, "b", now, 0), func(o *link.Options) { o.Node = idA }, link.ErrOtherNode, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			a := start(t, options(t, idA, good, ""))
			o := options(t, idB, c.b, "")
			if c.opts != nil {
				c.opts(&o)
			}
			b := start(t, o)
			a.AddPeer(idB, b.Addr())
			err := reason(t, a, idB)
			if !errors.Is(err, c.want) || !strings.Contains(err.Error(), c.text) {
				t.Errorf("got %v\nwant %v, %q", err, c.want, c.text)
			}
			if a.Send(idB, link.Raft, []byte("x")) {
				t.Error("a message was taken")
			}
		})
	}
}

// The refused side gets the same reason as the side that refuses.
func TestRefusedAsks(t *testing.T) {
	ca, other := newAuthority(t, cluster), newAuthority(t, id.ID{0xc2, 15: 1})
	now := time.Now()
	b := start(t, options(t, idB, issue(t, ca, "b", now, 0), ""))
	for _, c := range []struct {
		name string
		a    *keys.Identity
		at   time.Time
		want error
	}{
		{"another cluster", issue(t, other, "a", now, 0), now, link.ErrOtherCluster},
		{"expired", issue(t, ca, "a", now.Add(-48*time.Hour), 24*time.Hour), now.Add(-36 * time.Hour), link.ErrCertificate},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := options(t, idA, c.a, "")
			o.Now = func() time.Time { return c.at }
			a := start(t, o)
			a.AddPeer(idB, b.Addr())
			if err := reason(t, a, idB); !errors.Is(err, c.want) {
				t.Errorf("got %v, want %v", err, c.want)
			}
		})
	}
	t.Run("a start with an expired certificate", func(t *testing.T) {
		o := options(t, idA, issue(t, ca, "a", now.Add(-48*time.Hour), 24*time.Hour), "")
		if _, err := link.New(o); !errors.Is(err, link.ErrCertificate) {
			t.Errorf("got %v", err)
		}
		if err := o.Listener.Close(); err != nil {
			t.Error(err)
		}
	})
}

// A certificate that expires while its node is connected has no effect on the connection. The next connection is refused with
// a remedy, and accepted with a new certificate.
func TestCertificateEndsWhileConnected(t *testing.T) {
	ca := newAuthority(t, cluster)
	var later atomic.Int64
	clock := func() time.Time { return time.Now().Add(time.Duration(later.Load())) }
	heard, told := newTurns(), newTurns()
	oa, ob := options(t, idA, issue(t, ca, "a", time.Now(), 0), ""), options(t, idB, issue(t, ca, "b", time.Now(), 24*time.Hour), "")
	oa.Handler, ob.Handler, oa.Now = heard.handler(), told.handler(), clock
	a, b := start(t, oa), start(t, ob)
	a.AddPeer(idB, b.Addr())
	b.AddPeer(idA, a.Addr())
	within(t, told.up, "up")
	later.Store(int64(48 * time.Hour))
	if !b.Send(idA, link.Raft, []byte("still here")) || within(t, heard.msgs, "message") != "still here" {
		t.Error("a connection ended with its certificate")
	}
	b.RemovePeer(idA)
	within(t, told.down, "down")
	b.AddPeer(idA, a.Addr())
	if err := reason(t, b, idA); !errors.Is(err, link.ErrCertificate) || !strings.Contains(err.Error(), "make a new one with parley cluster init-keys") {
		t.Errorf("the next connection: %v", err)
	}
	if err := b.Close(); err != nil {
		t.Fatal(err)
	}
	ob = options(t, idB, issue(t, ca, "b", time.Now(), 0), "")
	b = start(t, ob)
	b.AddPeer(idA, a.Addr())
	waitUp(t, b, idA)
}

// Nodes of two releases use the newest format that both support. If there is none, each error names the versions of the other
// side.
func TestFormats(t *testing.T) {
	ca := newAuthority(t, cluster)
	for _, c := range []struct {
		name      string
		a, b      [2]int // oldest, newest
		wantA     error  // nil: up
		remedyAtA string
	}{
		{"one release apart", [2]int{1, 1}, [2]int{1, 2}, nil, ""},
		{"the peer is too new", [2]int{1, 1}, [2]int{2, 3}, link.ErrNewerFormat, "upgrade"},
		{"the peer is too old", [2]int{2, 3}, [2]int{1, 1}, link.ErrOlderFormat, "upgrade"},
	} {
		t.Run(c.name, func(t *testing.T) {
			told := newTurns()
			oa := options(t, idA, issue(t, ca, "a", time.Now(), 0), "")
			oa.Handler = told.handler()
			a, err := link.NewWithFormats(oa, c.a[0], c.a[1])
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { _ = a.Close() })
			b, err := link.NewWithFormats(options(t, idB, issue(t, ca, "b", time.Now(), 0), ""), c.b[0], c.b[1])
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { _ = b.Close() })
			a.AddPeer(idB, b.Addr())
			if c.wantA == nil {
				within(t, told.up, "up")
				return
			}
			if err := reason(t, a, idB); !errors.Is(err, c.wantA) || !strings.Contains(err.Error(), c.remedyAtA) {
				t.Errorf("got %v, want %v", err, c.wantA)
			}
		})
	}
}

// While a connection is open, its name cannot be used with another id, nor its id with another name.
func TestNameAndIDBelongTogether(t *testing.T) {
	ca := newAuthority(t, cluster)
	told := newTurns()
	b := start(t, options(t, idB, issue(t, ca, "b", time.Now(), 0), ""))
	o := options(t, idA, issue(t, ca, "a", time.Now(), 0), "")
	o.Handler = told.handler()
	a := start(t, o)
	a.AddPeer(idB, b.Addr())
	within(t, told.up, "up")

	copied := start(t, options(t, idA, issue(t, ca, "c", time.Now(), 0), "")) // a's data folder on another machine
	copied.AddPeer(idB, b.Addr())
	if err := reason(t, copied, idB); !errors.Is(err, link.ErrOtherNode) || !strings.Contains(err.Error(), "a copy of the other") {
		t.Errorf("another name with the same id: %v", err)
	}
	same := start(t, options(t, idC, issue(t, ca, "a", time.Now(), 0), "")) // a's keys with a new data folder
	same.AddPeer(idB, b.Addr())
	if err := reason(t, same, idB); !errors.Is(err, link.ErrOtherNode) || !strings.Contains(err.Error(), "use another name") {
		t.Errorf("another id with the same name: %v", err)
	}
	if err := a.Close(); err != nil { // when a is gone, the new one can use its name
		t.Fatal(err)
	}
	waitUp(t, same, idB)
}

// Of two processes with copies of one data folder, the second one is refused as long as the first one is connected. The first
// one is not affected.
func TestCopyOfAFolder(t *testing.T) {
	ca := newAuthority(t, cluster)
	heard, told := newTurns(), newTurns()
	oa, ob := options(t, idA, issue(t, ca, "a", time.Now(), 0), ""), options(t, idB, issue(t, ca, "b", time.Now(), 0), "")
	oa.Handler, ob.Handler = heard.handler(), told.handler()
	a, b := start(t, oa), start(t, ob)
	a.AddPeer(idB, b.Addr())
	b.AddPeer(idA, a.Addr())
	within(t, heard.up, "b is up")
	within(t, told.up, "a is up")

	oc := options(t, idB, issue(t, ca, "b", time.Now(), 0), "")
	copied := start(t, oc)
	copied.AddPeer(idA, a.Addr())
	if err := reason(t, copied, idA); !errors.Is(err, link.ErrCopied) || !strings.Contains(err.Error(), "empty folder") {
		t.Errorf("the copy: %v", err)
	}
	if !b.Send(idA, link.Raft, []byte("still here")) || within(t, heard.msgs, "message") != "still here" {
		t.Error("the first was refused")
	}
	if len(told.down) > 0 {
		t.Error("the first was cut off")
	}
	if err := b.Close(); err != nil {
		t.Fatal(err)
	}
	waitUp(t, copied, idA)
}

// A node that could not reach another one tries again at once when that node connects to it, because the connection probably
// works again.
func TestCallsBack(t *testing.T) {
	ca := newAuthority(t, cluster)
	oa, ob := options(t, idA, issue(t, ca, "a", time.Now(), 0), ""), options(t, idB, issue(t, ca, "b", time.Now(), 0), "")
	addr := oa.Listener.Addr().String()
	if err := oa.Listener.Close(); err != nil {
		t.Fatal(err)
	}
	ob.BackoffMin, ob.BackoffMax = time.Hour, time.Hour
	b := start(t, ob)
	b.AddPeer(idA, addr)
	_ = peerErr(t, b, idA)
	oa.Listener = options(t, idA, nil, addr).Listener
	a := start(t, oa)
	a.AddPeer(idB, b.Addr())
	waitUp(t, a, idB)
	if !a.Send(idB, link.Raft, []byte("here I am")) {
		t.Error("not taken")
	}
	waitUp(t, b, idA)
}

// A member that is removed while it is connected is disconnected, and gets the reason when it connects again.
func TestRecheck(t *testing.T) {
	ca := newAuthority(t, cluster)
	var replaced atomic.Bool
	o := options(t, idB, issue(t, ca, "b", time.Now(), 0), "")
	o.Admit = func(_ id.ID, name string) error {
		if name == "a" && replaced.Load() {
			return errors.New("a was replaced")
		}
		return nil
	}
	b := start(t, o)
	told, other := newTurns(), newTurns()
	oa, oc := options(t, idA, issue(t, ca, "a", time.Now(), 0), ""), options(t, idC, issue(t, ca, "c", time.Now(), 0), "")
	oa.Handler, oc.Handler = told.handler(), other.handler()
	a, c := start(t, oa), start(t, oc)
	a.AddPeer(idB, b.Addr())
	c.AddPeer(idB, b.Addr())
	within(t, told.up, "up")
	within(t, other.up, "up")
	b.Recheck()
	replaced.Store(true)
	b.Recheck()
	within(t, told.down, "down")
	tick := time.NewTicker(2 * time.Millisecond)
	defer tick.Stop()
	for err := peerErr(t, a, idB); !errors.Is(err, link.ErrNotAdmitted); err = peerErr(t, a, idB) {
		<-tick.C // the first error is that of the broken connection
	}
	if len(other.down) > 0 {
		t.Error("another node was sent away too")
	}
}

func waitUp(t *testing.T, a *link.Links, node id.ID) {
	t.Helper()
	tick := time.NewTicker(2 * time.Millisecond)
	defer tick.Stop()
	for range 10_000 {
		for _, p := range a.Peers() {
			if p.Node == node && p.Up {
				return
			}
		}
		<-tick.C
	}
	t.Fatalf("%s is not up: %+v", node, a.Peers())
}

// An address with another kind of server returns an error with a hint.
func TestOtherServer(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	done := make(chan struct{})
	go func() {
		defer close(done)
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			_, _ = c.Write([]byte("HTTP/1.1 400 Bad Request\r\n\r\n"))
			_ = c.Close()
		}
	}()
	a := start(t, options(t, idA, issue(t, newAuthority(t, cluster), "a", time.Now(), 0), ""))
	a.AddPeer(idB, l.Addr().String())
	if err := peerErr(t, a, idB); !errors.Is(err, link.ErrOtherNode) && !errors.Is(err, link.ErrDown) {
		t.Errorf("got %v", err)
	}
	if err := l.Close(); err != nil {
		t.Error(err)
	}
	<-done
}
