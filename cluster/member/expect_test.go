package member

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"maps"
	"math/rand/v2"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"parley/cluster/link"
	"parley/cluster/memnet"
	"parley/engine/id"
	"parley/internal/testlevel"
)

// pods are nodes that start with the same arguments, get another address at each start, and are found by their names.
type pods struct {
	*world
	links   *memnet.Net
	running map[string]*pod
	hosts   byte
	mu      struct {
		sync.Mutex
		dns     map[string]netip.Addr
		volumes map[string]volume
		created int
	}
}

type volume struct {
	node   id.ID
	secret Secret
}

type pod struct {
	host byte
	kill func()
	err  error // of Await; guarded by pods.mu
}

var abc = Expected{Seeds: []string{"a:7946", "b:7946", "c:7946"}}

func withPods(t *testing.T, test func(*pods)) {
	t.Helper()
	inBubble(t, func(w *world) {
		p := &pods{world: w, links: memnet.Run(memnet.Options{Seed: 1, Now: time.Now}), running: map[string]*pod{}}
		p.mu.dns, p.mu.volumes = map[string]netip.Addr{}, map[string]volume{}
		defer p.links.Close()
		defer func() {
			for name := range p.running {
				p.kill(name)
			}
		}()
		test(p)
	})
}

func (p *pods) locked(f func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	f()
}

func (p *pods) lookup(_ context.Context, _, name string) ([]netip.Addr, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if a, ok := p.mu.dns[name]; ok {
		return []netip.Addr{a}, nil
	}
	if name == "all" {
		return slices.Collect(maps.Values(p.mu.dns)), nil
	}
	return nil, errors.New("no such host")
}

// start does what a node does with the result of Await. Its name leads to its new address a second later.
func (p *pods) start(name string, e Expected, change ...func(*Options)) {
	p.hosts++
	self := &pod{host: p.hosts}
	o := p.options(self.host, self.host, name, e.Seeds...)
	o.Must, o.lookup, o.Self.State = false, p.lookup, Joining
	var v volume
	p.locked(func() { v = p.mu.volumes[name] })
	if v != (volume{}) {
		o.Self.ID, o.Self.Birth, o.Self.State = v.node, v.secret.Fingerprint(), Serving
	}
	for _, f := range change {
		f(&o)
	}
	asks := NewPeerRequests(slog.New(slog.DiscardHandler))
	links := p.links.Join(o.Self.ID, memnet.Config{Addr: o.Self.Link, Handler: link.Handler{Stream: asks.Stream}})
	asks.Use(links)
	c := p.join(o)
	published := time.AfterFunc(time.Second, func() { p.locked(func() { p.mu.dns[name] = netip.AddrFrom4([4]byte{10, 0, 0, self.host}) }) })
	ctx, cancel := context.WithCancel(context.Background())
	var done sync.WaitGroup
	done.Go(func() { c.Follow(ctx, links, nil) })
	done.Go(func() {
		if v == (volume{}) {
			if e.Permit == nil { // all nodes try at once
				e.Permit = func(context.Context) error { return nil }
			}
			secret, err := c.Await(ctx, asks, e)
			if err != nil {
				p.locked(func() { self.err = err })
				return
			}
			p.locked(func() {
				if secret == (Secret{}) {
					p.mu.created++
					secret = Secret{Key: [32]byte{self.host}, Shards: 10}
				}
				v = volume{o.Self.ID, secret}
				p.mu.volumes[name] = v
			})
		}
		asks.AnswerKey(v.secret)
		_ = c.Set(func(i *Info) { i.Birth, i.State = v.secret.Fingerprint(), Serving }) // the others may be dead
	})
	self.kill = func() {
		published.Stop()
		p.net.set(self.host, true)
		cancel()
		_ = links.Close()
		done.Wait()
		_ = c.Close()
	}
	p.running[name] = self
}

func (p *pods) kill(names ...string) {
	for _, name := range names {
		p.running[name].kill()
		delete(p.running, name)
	}
}

func (p *pods) lose(name string) {
	p.kill(name)
	p.locked(func() { delete(p.mu.volumes, name) })
}

// expect lets a minute pass. Then one cluster at most must have been created, and exactly these nodes must have its data.
func (p *pods) expect(names string) {
	p.t.Helper()
	synctest.Sleep(time.Minute)
	p.mu.Lock()
	defer p.mu.Unlock()
	want := strings.Fields(names)
	if p.mu.created != min(1, len(want)) || len(p.mu.volumes) != len(want) {
		p.t.Fatalf("%d clusters were created, and %d nodes have data; want %q", p.mu.created, len(p.mu.volumes), names)
	}
	for _, name := range want {
		if v, ok := p.mu.volumes[name]; !ok || v.secret != p.mu.volumes[want[0]].secret {
			p.t.Fatalf("%s is not in the cluster of %s", name, want[0])
		}
	}
}

func (p *pods) form() {
	p.t.Helper()
	for _, name := range []string{"c", "a", "b"} {
		p.start(name, abc)
	}
	p.expect("a b c")
}

// The permit of any one node creates the cluster. Without one, nodes only join, also after the loss of all data.
func TestOnlyAPermitCreatesACluster(t *testing.T) {
	for _, chosen := range []string{"a", "c"} {
		withPods(t, func(p *pods) {
			var given atomic.Bool
			start := func(names ...string) {
				for _, name := range names {
					e := abc
					e.Permit = func(context.Context) error {
						if name == chosen && given.Load() {
							return nil
						}
						return errors.New("nobody has asked for a cluster")
					}
					p.start(name, e)
				}
			}
			start("a", "b", "c")
			p.expect("")
			given.Store(true)
			p.expect("a b c")

			p.lose(chosen)
			start(chosen)
			p.expect("a b c")

			given.Store(false)
			for _, name := range []string{"a", "b", "c"} {
				p.lose(name)
			}
			p.locked(func() { p.mu.created = 0 })
			start("a", "b", "c")
			p.expect("")
		})
	}
}

func (p *pods) failure(name string) (err error) {
	p.locked(func() { err = p.running[name].err })
	return err
}

func TestExpectedNodesFormOneCluster(t *testing.T) {
	for seed := range uint64(testlevel.Size(5, 200)) {
		withPods(t, func(p *pods) {
			random := rand.New(rand.NewPCG(seed, 0))
			for range 12 {
				if name := string(rune('a' + random.IntN(3))); p.running[name] == nil {
					p.start(name, abc)
				} else if random.IntN(2) == 0 {
					p.kill(name)
				}
				time.Sleep(time.Duration(random.IntN(2500)) * time.Millisecond)
			}
			for _, name := range []string{"b", "c", "a"} {
				if p.running[name] == nil {
					p.start(name, abc)
				}
			}
			p.expect("a b c")
		})
	}
}

func TestALostVolumeCreatesNoSecondCluster(t *testing.T) {
	t.Run("while the others run", func(t *testing.T) {
		withPods(t, func(p *pods) {
			p.form()
			p.lose("a")
			p.start("a", abc)
			p.expect("a b c")
		})
	})
	t.Run("of all three, while two that were added run", func(t *testing.T) {
		withPods(t, func(p *pods) {
			all := Expected{Seeds: abc.Seeds, Discover: "all:7946"}
			for _, name := range []string{"a", "b", "c", "d", "e"} {
				p.start(name, all)
			}
			p.expect("a b c d e")
			for _, name := range []string{"a", "b", "c"} {
				p.lose(name)
			}
			p.expect("d e")
			for _, name := range []string{"a", "b", "c"} {
				p.start(name, all)
			}
			p.expect("d e")
		})
	})
	t.Run("two volumes, while the third node is unreachable", func(t *testing.T) {
		withPods(t, func(p *pods) {
			p.form()
			p.net.set(p.running["c"].host, true)
			p.lose("a")
			p.lose("b")
			p.start("a", abc)
			p.start("b", abc)
			p.expect("c")
			p.net.set(p.running["c"].host, false)
			p.expect("a b c")
		})
	})
	t.Run("while the others are down and two nodes are added", func(t *testing.T) {
		withPods(t, func(p *pods) {
			p.form()
			p.kill("b", "c")
			p.lose("a")
			for _, name := range []string{"a", "d", "e"} {
				p.start(name, abc)
			}
			p.expect("b c")
			p.locked(func() { p.mu.dns["b"], p.mu.dns["c"] = p.mu.dns["d"], p.mu.dns["e"] }) // new nodes have got their addresses
			p.expect("b c")
			p.start("b", abc)
			p.expect("a b c d e")
		})
	})
}

func TestNodesThatDoNotAgreeCreateNoCluster(t *testing.T) {
	for name, c := range map[string]Expected{
		"other nodes":         {Seeds: []string{"a:7946", "c:7946"}},
		"traces of a cluster": {Seeds: abc.Seeds, WasMember: true},
	} {
		t.Run(name, func(t *testing.T) {
			withPods(t, func(p *pods) {
				p.start("a", abc)
				p.start("b", abc)
				p.start("c", c)
				p.expect("")
			})
		})
	}
}

func TestTwoClustersOnOneNetwork(t *testing.T) {
	t.Run("other keys", func(t *testing.T) {
		withPods(t, func(p *pods) {
			p.form()
			theirs := Expected{Seeds: []string{"x:7946", "y:7946", "c:7946"}}
			for _, name := range []string{"x", "y"} {
				p.start(name, theirs, func(o *Options) { o.Cluster, o.Key = id.ID{9}, bytes.Repeat([]byte{8}, KeyLength) })
			}
			p.expect("a b c")
			if err := p.failure("x"); !errors.Is(err, ErrOtherKey) || !strings.Contains(err.Error(), "c:7946 refuses this node") {
				t.Errorf("got %v", err)
			}
		})
	})
	t.Run("the same keys", func(t *testing.T) {
		withPods(t, func(p *pods) {
			p.locked(func() {
				p.mu.volumes["b"] = volume{id.ID{2}, Secret{Key: [32]byte{2}, Shards: 10}}
				p.mu.volumes["c"] = volume{id.ID{3}, Secret{Key: [32]byte{3}, Shards: 10}}
			})
			p.start("b", Expected{})
			p.start("c", Expected{})
			time.Sleep(2 * time.Second)
			p.start("a", abc)
			time.Sleep(time.Minute)
			if err := p.failure("a"); !errors.Is(err, ErrTwoBirths) {
				t.Errorf("got %v", err)
			}
		})
	})
}

func TestOutdatedGossipDoesNotReplaceAWaitingNode(t *testing.T) {
	r := newRegister(Info{ID: id.ID{1}, Name: "a"}, time.Now)
	previous, present := Info{ID: id.ID{2}, Name: "b"}, Info{ID: id.ID{3}, Name: "b"}
	for _, i := range []Info{present, previous, present} {
		if err := r.hear(i, seed(2)); err != nil {
			t.Fatal(err)
		}
		r.put(Member{Info: i, Gossip: seed(2), Alive: true})
	}
	if err := r.hear(previous, seed(2)); err != nil { // memberlist drops this report, so put is not called
		t.Fatal(err)
	}
	if v, _ := r.view(); len(v.Members) != 1 || v.Members[0].ID != present.ID || !v.Members[0].Alive {
		t.Errorf("the members are %+v", v.Members)
	}
}
