package actornode_test

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors/actornode"
	"parley/cluster/journal"
	"parley/engine/id"
)

func woke(view string) int { return strings.Count(view, "woke") }

// A wake-up for a busy entity is counted and repeated until the entity handles it, once.
func TestWakeOfABusyEntity(t *testing.T) {
	bubble(t, func(o *actornode.Options) { o.EntityCap, o.FlightCap = 8, 2 }, func(r *rig) {
		a := fakeRef(1)
		r.reply(a, "wake 1000")
		release := make(chan struct{})
		r.proxy.set(func(p journal.Proposal, pass func(journal.Proposal) error) error {
			if p.Batch.Entity != a {
				return pass(p)
			}
			go func() { <-release; _ = pass(p) }()
			return nil
		})
		for n := range 20 { // effects may use the whole queue
			r.send(fakeRef(10+n), id.ID{}, "send %d %s add x", id.Identity, a)
		}
		time.Sleep(4 * time.Second)
		if n := r.metric("parley_wake_failures_total"); n < 2 || n > 8 {
			t.Errorf("%v failures in 3 s", n)
		}
		r.proxy.set(nil)
		close(release)
		time.Sleep(2 * time.Second)
		want(t, "woken", woke(r.view(a)), 1)
	})
}

// An entity in quarantine is not woken repeatedly and delays no others. It is woken at once when it is released.
func TestWakeInQuarantine(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		a, b := fakeRef(1), fakeRef(2)
		for n := 3; id.ShardOf(b.Kind, b.ID, id.DefaultShards) != id.ShardOf(a.Kind, a.ID, id.DefaultShards); n++ {
			b = fakeRef(n)
		}
		r.reply(a, "wake 1000")
		r.reply(b, "wake 30000")
		for range 3 {
			r.reply(a, "panic")
		}
		time.Sleep(60 * time.Second)
		if n := r.metric("parley_wake_failures_total"); n < 5 || n > 25 {
			t.Errorf("%v failures in a minute", n)
		}
		want(t, "the other is woken", woke(r.view(b)), 1)
		want(t, "let out", r.node.ReleaseLocal(a), true)
		synctest.Wait()
		time.Sleep(300 * time.Millisecond)
		want(t, "woken", woke(r.view(a)), 1)
	})
}
