package link_test

import (
	"cmp"
	"math/rand/v2"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/goleak"

	_ "parley/cluster/internal/sim" // its flags
	"parley/cluster/link"
	"parley/cluster/link/keys"
	"parley/cluster/link/linktest"
	"parley/engine/id"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var (
	cluster = id.ID{0xc1, 15: 1}
	dice    atomic.Uint64
)

func random() *rand.ChaCha8 {
	return rand.NewChaCha8([32]byte{byte(dice.Add(1)), byte(dice.Load() >> 8)})
}

func newAuthority(t testing.TB, of id.ID) *keys.Authority {
	t.Helper()
	a, err := keys.NewAuthority(of, time.Now(), random())
	if err != nil {
		t.Fatal(err)
	}
	return a
}

func issue(t testing.TB, a *keys.Authority, name string, at time.Time, lasts time.Duration) *keys.Identity {
	t.Helper()
	i, err := a.Issue(name, at, lasts, random())
	if err != nil {
		t.Fatal(err)
	}
	return i
}

// options returns the options of a node with short timeouts.
func options(t testing.TB, node id.ID, k *keys.Identity, addr string) link.Options {
	t.Helper()
	addr = cmp.Or(addr, "127.0.0.1:0")
	l, err := net.Listen("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	return link.Options{Node: node, Keys: k, Now: time.Now, Rand: random(), Listener: l,
		BackoffMin: 5 * time.Millisecond, BackoffMax: 100 * time.Millisecond}
}

func start(t testing.TB, o link.Options) *link.Links {
	t.Helper()
	l, err := link.New(o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	return l
}

func TestConformance(t *testing.T) {
	play := func(t *testing.T, test func(*testing.T, linktest.Net)) {
		a := newAuthority(t, cluster)
		test(t, linktest.Net{Join: func(t *testing.T, node id.ID, o linktest.Options) linktest.Links {
			opts := options(t, node, issue(t, a, "node-"+node.String()[:2], time.Now(), 0), o.Addr)
			opts.Handler, opts.Lanes, opts.QueueBytes, opts.Streams = o.Handler, o.Lanes, o.QueueBytes, o.Streams
			return start(t, opts)
		}})
	}
	linktest.Run(t, play)
	linktest.RunRequests(t, play)
}
