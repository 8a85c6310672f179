package pushes_test

import (
	"cmp"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"parley/cluster/detour/detourtest"
	"parley/cluster/link"
	"parley/cluster/link/keys"
	"parley/cluster/link/linktest"
	"parley/cluster/memnet"
	"parley/engine/id"
)

// The same tests run over a network in memory, in a bubble, also between nodes that are connected only through a third one,
// and over gRPC on loopback. The leader changes, or restarts at its address in the same term.
func TestConformance(t *testing.T) {
	t.Run("memnet", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			n := memnet.Run(memnet.Options{Seed: 1, Now: time.Now, Shape: memnet.Shape{Delay: 200 * time.Microsecond}})
			defer n.Close()
			moved(t, linktest.Net{Join: func(_ *testing.T, node id.ID, o linktest.Options) linktest.Links {
				return n.Join(node, memnet.Config{Addr: o.Addr, Handler: o.Handler, Lanes: o.Lanes})
			}})
		})
	})
	t.Run("by a third node", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			n := memnet.Run(memnet.Options{Seed: 1, Now: time.Now, Shape: memnet.Shape{Delay: 200 * time.Microsecond}})
			t.Cleanup(n.Close)
			moved(t, detourtest.Net(t, n))
		})
	})
	t.Run("link", func(t *testing.T) {
		a, err := keys.NewAuthority(id.ID{0xc1}, time.Now(), random())
		if err != nil {
			t.Fatal(err)
		}
		moved(t, linktest.Net{Join: func(_ *testing.T, node id.ID, o linktest.Options) linktest.Links { return onLoopback(t, a, node, o) }})
	})
}

func onLoopback(t testing.TB, a *keys.Authority, node id.ID, o linktest.Options) linktest.Links {
	t.Helper()
	k, err := a.Issue("node-"+node.String()[:2], time.Now(), 0, random())
	if err != nil {
		t.Fatal(err)
	}
	o.Addr = cmp.Or(o.Addr, "127.0.0.1:0")
	socket, err := net.Listen("tcp", o.Addr)
	if err != nil {
		t.Fatal(err)
	}
	l, err := link.New(link.Options{Node: node, Keys: k, Now: time.Now, Rand: random(), Listener: socket, Handler: o.Handler, Lanes: o.Lanes,
		BackoffMin: 5 * time.Millisecond, BackoffMax: 100 * time.Millisecond})
	if err != nil {
		t.Fatal(err)
	}
	return l
}
