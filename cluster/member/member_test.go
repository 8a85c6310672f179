package member

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"regexp"
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/id"
)

var (
	cluster = id.ID{1, 15: 1}
	secret  = bytes.Repeat([]byte{7}, KeyLength)
)

// world is a gossip network in a bubble with its nodes.
type world struct {
	t    *testing.T
	net  *gossipNet
	all  []*Cluster
	runs uint64
}

func inBubble(t *testing.T, test func(*world)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		w := &world{t: t, net: newGossipNet()}
		defer func() {
			for _, c := range w.all {
				if err := c.Close(); err != nil {
					t.Error(err)
				}
			}
			time.Sleep(10 * time.Second) // memberlist's own goroutines end
		}()
		test(w)
	})
}

func (w *world) options(host, node byte, name string, seeds ...string) Options {
	w.runs++
	return Options{
		Self:    Info{ID: id.ID{15: node}, Name: name, Link: fmt.Sprintf("10.0.0.%d:7947", host), Run: w.runs, Newest: 1, State: Serving},
		Cluster: cluster, Key: secret, Seeds: seeds, Must: len(seeds) > 0, Now: time.Now,
		Logger: slog.New(slog.DiscardHandler), transport: w.net.join(host),
	}
}

func (w *world) join(o Options) *Cluster {
	w.t.Helper()
	c, err := Join(context.Background(), o)
	if err != nil {
		w.t.Fatal(err)
	}
	w.all = append(w.all, c)
	return c
}

func (w *world) refused(o Options, want error) {
	w.t.Helper()
	c, err := Join(context.Background(), o)
	if !errors.Is(err, want) {
		w.t.Errorf("got %v, want %v", err, want)
	}
	if err == nil {
		w.all = append(w.all, c)
	}
}

func seed(host byte) string { return fmt.Sprintf("10.0.0.%d:7946", host) }

// sees returns how a node sees another one, by name.
func sees(c *Cluster, name string) (Member, bool) {
	v, _ := c.View()
	for _, m := range v.Members {
		if m.Name == name && !m.Replaced {
			return m, true
		}
	}
	return Member{}, false
}

// until waits for a condition and returns how long it took.
func (w *world) until(what string, most time.Duration, ok func() bool) time.Duration {
	w.t.Helper()
	began := time.Now()
	for !ok() {
		if time.Since(began) > most {
			w.t.Fatalf("after %v: not %s", most, what)
		}
		time.Sleep(10 * time.Millisecond)
	}
	return time.Since(began)
}

func (w *world) three() (a, b, c *Cluster) {
	a = w.join(w.options(1, 1, "a"))
	b = w.join(w.options(2, 2, "b", seed(1)))
	c = w.join(w.options(3, 3, "c", seed(1)))
	w.until("three nodes everywhere", 5*time.Second, func() bool {
		for _, n := range []*Cluster{a, b, c} {
			for _, name := range []string{"a", "b", "c"} {
				if m, ok := sees(n, name); !ok || !m.Alive {
					return false
				}
			}
		}
		return true
	})
	return a, b, c
}

func TestComesAndGoes(t *testing.T) {
	inBubble(t, func(w *world) {
		a, b, c := w.three()
		if m, _ := sees(a, "b"); m.Link != "10.0.0.2:7947" || m.Gossip != seed(2) || m.Newest != 1 || m.ID != (id.ID{15: 2}) {
			t.Errorf("a sees %+v", m)
		}
		if err := b.Set(func(i *Info) { i.State = Draining }); err != nil {
			t.Error(err)
		}
		w.until("drained seen", time.Second, func() bool { m, _ := sees(c, "b"); return m.State == Draining })

		_ = c.Close() // killed: other nodes are not informed
		took := w.until("c is dead", 6*time.Second, func() bool { m, _ := sees(a, "c"); n, _ := sees(b, "c"); return !m.Alive && !n.Alive })
		t.Logf("a killed node is seen after %v", took)

		if err := b.Leave(); err != nil {
			t.Error(err)
		}
		w.until("b has left", time.Second, func() bool { m, _ := sees(a, "b"); return !m.Alive })

		// c comes back at another address, and b at its old one with a new disk.
		w.join(w.options(13, 3, "c", seed(1)))
		w.join(w.options(2, 22, "b", seed(1)))
		w.until("both are back", 5*time.Second, func() bool {
			m, _ := sees(a, "c")
			n, _ := sees(a, "b")
			return m.Alive && m.Gossip == seed(13) && n.Alive && n.ID == id.ID{15: 22}
		})
		v, _ := a.View()
		if last := v.Members[len(v.Members)-1]; !last.Replaced || last.ID != (id.ID{15: 2}) {
			t.Errorf("the old b is seen as %+v", last)
		}
		if err := a.Admit(id.ID{15: 2}, "b"); !errors.Is(err, ErrNameTaken) && !errors.Is(err, ErrReplaced) {
			t.Errorf("the old b: %v", err)
		}
	})
}

// A node moves to another address at once after its machine failed. It waits until the other nodes have detected the failure,
// and not longer.
func TestMovedAtOnce(t *testing.T) {
	inBubble(t, func(w *world) {
		a, b, c := w.three()
		w.net.set(3, true)
		_ = c.Close()
		moved := w.options(13, 3, "c", seed(1))
		moved.Must = false // it has a store and continues alone meanwhile
		w.join(moved)
		took := w.until("c is back", 6*time.Second, func() bool {
			m, _ := sees(a, "c")
			n, _ := sees(b, "c")
			return m.Gossip == seed(13) && n.Gossip == seed(13)
		})
		t.Logf("a node that moved is back after %v", took)
	})
}

// memberlist itself never reconnects to a node that was unreachable for long.
func TestIsolatedNodeComesBack(t *testing.T) {
	inBubble(t, func(w *world) {
		a, b, c := w.three()
		w.net.set(3, true)
		w.until("c is alone", 20*time.Second, func() bool {
			m, _ := sees(a, "c")
			n, _ := sees(c, "a")
			return !m.Alive && !n.Alive
		})
		time.Sleep(40 * time.Second)
		w.net.set(3, false)
		took := w.until("all see all again", 15*time.Second, func() bool {
			m, _ := sees(b, "c")
			n, _ := sees(c, "b")
			return m.Alive && n.Alive
		})
		t.Logf("an isolated node is back after %v", took)
	})
}

func TestRefusals(t *testing.T) {
	inBubble(t, func(w *world) {
		first := w.options(1, 1, "a")
		first.Self.Birth = 5
		w.join(first)

		key := w.options(2, 2, "b", seed(1))
		key.Key = bytes.Repeat([]byte{8}, KeyLength)
		w.refused(key, ErrOtherKey)

		other := w.options(3, 3, "c", seed(1))
		other.Cluster = id.ID{9}
		w.refused(other, ErrOtherKey)

		w.refused(w.options(4, 4, "d", seed(77)), ErrNobody)
		w.refused(w.options(5, 5, "e", seed(5)), ErrNobody)
		w.refused(w.options(6, 6, "a", seed(1)), ErrNameTaken)
		w.refused(w.options(7, 1, "a", seed(1)), ErrCopied)
		w.refused(w.options(8, 1, "h", seed(1)), ErrCopied)

		twin := w.options(9, 9, "i", seed(1))
		twin.Self.Birth = 6
		w.refused(twin, ErrTwoBirths)

		w.join(w.options(10, 10, "k", seed(1))) // and the cluster continues
	})
}

// A node whose parley does not support the cluster's version is refused, also if the version was raised while it was
// connected. All nodes learn the version.
func TestOlderNodesAreRefused(t *testing.T) {
	inBubble(t, func(w *world) {
		newer := func(n byte, name string, seeds ...string) Options {
			o := w.options(n, n, name, seeds...)
			o.Self.Newest = 2
			return o
		}
		a, b := w.join(newer(1, "a")), w.join(newer(2, "b", seed(1)))
		var told hint
		old := w.options(3, 3, "c", seed(1))
		old.Older = told.set
		w.join(old)
		w.until("c is there", 5*time.Second, func() bool { m, ok := sees(b, "c"); return ok && m.Alive })
		if a.Version() != 0 || told.get() != nil {
			t.Errorf("version %d before it was raised, %v", a.Version(), told.get())
		}
		a.SetVersion(2)
		a.SetVersion(1)
		w.until("b has heard", 5*time.Second, func() bool { return b.Version() == 2 })
		w.until("c is told", time.Minute, func() bool { return errors.Is(told.get(), ErrOlder) })
		w.refused(w.options(4, 4, "d", seed(2)), ErrOlder)
		w.join(newer(5, "e", seed(2)))
	})
}

// Two nodes that created separate clusters and find each other later do not form one cluster.
func TestTwoBirthsStayApart(t *testing.T) {
	inBubble(t, func(w *world) {
		one, two := w.options(1, 1, "a"), w.options(2, 2, "b", seed(1))
		one.Self.Birth, two.Self.Birth, two.Must = 5, 6, false
		a, b := w.join(one), w.join(two)
		time.Sleep(40 * time.Second)
		if _, known := sees(a, "b"); known {
			t.Error("a took b in")
		}
		if _, known := sees(b, "a"); known {
			t.Error("b took a in")
		}
		named := w.options(3, 3, "c", seed(1))
		named.Self.Birth, named.Must, named.Named = 7, false, true
		w.refused(named, ErrTwoBirths)
		nobody := w.options(4, 4, "d", seed(77))
		nobody.Must, nobody.Named = false, true
		began := time.Now()
		w.join(nobody)
		if took := time.Since(began); took > 5*time.Second {
			t.Errorf("waited %v for nobody", took)
		}
	})
}

// Nodes that are recorded in the log are known after a restart, even if nobody has seen them since.
func TestRemembers(t *testing.T) {
	inBubble(t, func(w *world) {
		a, b := w.join(w.options(1, 1, "a")), w.join(w.options(2, 2, "b"))
		a.AddRecorded([]Record{
			{ID: id.ID{15: 1}, Name: "a", Gossip: seed(1)}, {ID: id.ID{15: 2}, Name: "b", Gossip: seed(2)},
			{ID: id.ID{15: 3}, Name: "c", Gossip: seed(3)}, {ID: id.ID{15: 33}, Name: "c", Replaced: true},
		})
		if m, ok := sees(a, "c"); !ok || m.Alive || m.ID != (id.ID{15: 3}) {
			t.Errorf("c is seen as %+v", m)
		}
		for _, k := range []struct {
			node id.ID
			name string
			want error
		}{
			{id.ID{15: 33}, "c", ErrReplaced}, {id.ID{15: 3}, "d", ErrCopied}, {id.ID{15: 3}, "c", nil}, {id.ID{15: 4}, "c", nil}, {id.ID{15: 5}, "a", ErrNameTaken},
		} {
			if err := a.Admit(k.node, k.name); !errors.Is(err, k.want) {
				t.Errorf("%v as %s: %v, want %v", k.node, k.name, err, k.want)
			}
		}
		a.AddRecorded([]Record{{ID: id.ID{15: 3}, Name: "c", Replaced: true}}) // and no node with this name joined
		if err := a.Admit(id.ID{15: 3}, "c"); !errors.Is(err, ErrReplaced) {
			t.Errorf("c is back: %v", err)
		}
		if err := a.Admit(id.ID{15: 4}, "c"); err != nil {
			t.Errorf("a new c: %v", err)
		}
		w.until("b found where it was", 10*time.Second, func() bool { m, _ := sees(b, "a"); return m.Alive })
	})
}

func TestValidate(t *testing.T) {
	if _, err := Join(context.Background(), Options{Must: true}); err == nil {
		t.Error("nothing is needed")
	}
	long := Info{ID: id.ID{1}, Name: "a", Run: 1, Client: string(bytes.Repeat([]byte{'x'}, 600))}
	if _, err := long.encode(); err == nil {
		t.Error("600 bytes were told")
	}
	if _, err := decode("a", []byte("{}")); err == nil {
		t.Error("a node without an id")
	}
}

func TestTheLogNamesANodeThatGoesAndReturns(t *testing.T) {
	var log bytes.Buffer
	inBubble(t, func(w *world) {
		o := w.options(1, 1, "a")
		o.Logger = slog.New(slog.NewTextHandler(&log, nil))
		w.join(o)
		w.join(w.options(2, 2, "b", seed(1)))
		w.net.set(2, true)
		time.Sleep(time.Minute)
		w.net.set(2, false)
		time.Sleep(time.Minute)
	})
	if !regexp.MustCompile(`(?s)is up" name=b.*is gone" name=b.*is up" name=b`).Match(log.Bytes()) {
		t.Error(log.String())
	}
}
