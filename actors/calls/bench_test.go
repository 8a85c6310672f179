package calls_test

import (
	"context"
	"fmt"
	"net"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/actors"
	"parley/actors/actornode"
	"parley/actors/calls"
	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/cluster/link"
	"parley/cluster/link/keys"
	"parley/cluster/replica"
	"parley/engine/id"
)

// BenchmarkHop measures a message of 128 bytes and its answer, sent from the node that leads and from another one, with both
// nodes in this process and 200 messages in flight. The result is the CPU time of both nodes. The log has one replica on a
// memory disk; with three, the share of the hop is smaller.
func BenchmarkHop(b *testing.B) {
	leads, other := hop(b)
	for _, c := range []struct {
		name string
		node *actornode.Node
	}{{"same node", leads}, {"other node", other}} {
		b.Run(c.name, func(b *testing.B) {
			text := newText("%s", strings.Repeat("x", 128))
			tokens := make(chan int, 200)
			for i := range 200 {
				tokens <- i
			}
			b.ResetTimer()
			before := cpu(b)
			for i := range b.N {
				e := <-tokens
				c.node.Ask(actors.Ask{Target: fakeRef(e), By: customer, Key: numberedID(fmt.Sprintf("k%d", i>>16), i), Body: text, Done: func(a actors.Answer) {
					if a.Err != nil {
						panic(a.Err)
					}
					tokens <- e
				}})
			}
			for range 200 {
				<-tokens
			}
			b.ReportMetric(float64((cpu(b)-before).Nanoseconds())/1000/float64(b.N), "cpu-us/op")
		})
	}
}

func cpu(b *testing.B) time.Duration {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		b.Fatal(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// hop starts a node that leads every shard and one without replicas, and connects them.
func hop(b *testing.B) (leads, other *actornode.Node) {
	must := func(err error) {
		b.Helper()
		if err != nil {
			b.Fatal(err)
		}
	}
	authority, err := keys.NewAuthority(id.ID{0xc1}, time.Now(), random())
	must(err)
	var nodes [2]*actornode.Node
	var all [2]*link.Links
	var hosts [2]*replica.Host
	for i := range nodes {
		jo := journaltest.Options(vfs.NewMem())
		if i > 0 {
			jo.Cluster, jo.Key = hosts[0].ClusterID(), hosts[0].ClusterKey()
		}
		store, err := journal.OpenStore(jo)
		must(err)
		c, err := calls.New(calls.Options{Node: store.NodeID(), Now: time.Now, Rand: random()})
		must(err)
		o := actornode.Options{Now: time.Now, Rand: random(), Calls: c}
		useFakeEntities(nil, &o)
		o.Types[1].HeadEvery = 1 << 30 // the fake entity's head is all it was ever told
		nodes[i], err = actornode.New(o)
		must(err)
		hosts[i], err = replica.New(replica.Options{Store: store, Now: time.Now, Watcher: nodes[i].Watcher()})
		must(err)
		nodes[i].Start(hosts[i])
		k, err := authority.Issue(fmt.Sprint("n", i), time.Now(), 0, random())
		must(err)
		socket, err := net.Listen("tcp", "127.0.0.1:0")
		must(err)
		all[i], err = link.New(link.Options{Node: store.NodeID(), Keys: k, Now: time.Now, Rand: random(), Listener: socket, Lanes: []link.Lane{link.Command},
			Handler: link.Handler{Message: func(from id.ID, _ link.Lane, msg []byte) { c.Receive(from, msg) }, Up: c.Up, Down: c.Down}})
		must(err)
		c.Use(nodes[i], all[i], hosts[i].Leader)
		must(hosts[i].Start())
		b.Cleanup(func() {
			c.Close()
			_ = all[i].Close() // nothing else closes it
			nodes[i].Stop()
			must(hosts[i].Close())
		})
	}
	all[0].AddPeer(hosts[1].NodeID(), all[1].Addr())
	all[1].AddPeer(hosts[0].NodeID(), all[0].Addr())
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()
	must(nodes[0].Ready(ctx))
	return nodes[0], nodes[1]
}
