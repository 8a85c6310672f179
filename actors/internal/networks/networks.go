// Package networks runs a test over each kind of network that can connect two nodes.
package networks

import (
	"cmp"
	"crypto/rand"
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

// Each runs the test in memory, between nodes that only a third one connects, and over gRPC on loopback.
func Each(t *testing.T, test func(*testing.T, linktest.Net)) {
	t.Run("memnet", func(t *testing.T) { InMemory(t, test) })
	t.Run("by a third node", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) { test(t, detourtest.Net(t, startMemnet(t))) })
	})
	t.Run("link", func(t *testing.T) { test(t, Loopback(t)) })
}

// InMemory runs the test in a synctest bubble, over a network in memory.
func InMemory(t *testing.T, test func(*testing.T, linktest.Net)) {
	synctest.Test(t, func(t *testing.T) {
		n := startMemnet(t)
		test(t, linktest.Net{Join: func(_ *testing.T, node id.ID, o linktest.Options) linktest.Links {
			return n.Join(node, memnet.Config{Addr: o.Addr, Handler: o.Handler, Lanes: o.Lanes})
		}})
	})
}

func startMemnet(t *testing.T) *memnet.Net {
	n := memnet.Run(memnet.Options{Seed: 1, Now: time.Now, Shape: memnet.Shape{Delay: 200 * time.Microsecond}})
	t.Cleanup(n.Close)
	return n
}

// Loopback returns a network of real links. The caller closes those that join it.
func Loopback(t testing.TB) linktest.Net {
	authority, err := keys.NewAuthority(id.ID{0xc1}, time.Now(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	return linktest.Net{Join: func(_ *testing.T, node id.ID, o linktest.Options) linktest.Links {
		identity, err := authority.Issue("node-"+node.String()[:2], time.Now(), 0, rand.Reader)
		if err != nil {
			t.Fatal(err)
		}
		socket, err := net.Listen("tcp", cmp.Or(o.Addr, "127.0.0.1:0"))
		if err != nil {
			t.Fatal(err)
		}
		links, err := link.New(link.Options{
			Node: node, Keys: identity, Now: time.Now, Rand: rand.Reader, Listener: socket, Handler: o.Handler,
			Lanes: o.Lanes, BackoffMin: 5 * time.Millisecond, BackoffMax: 100 * time.Millisecond,
		})
		if err != nil {
			t.Fatal(err)
		}
		return links
	}}
}
