package actornode_test

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/actors/actornode"
	"parley/cluster/journal"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

// deposed ends this node's leadership of an entity's shard after the current step of the actor.
func (r *rig) deposed(e id.Ref) {
	r.node.Watcher().Lead(journal.Leadership{Shard: id.ShardOf(e.Kind, e.ID, id.DefaultShards), Term: ^uint64(0)})
}

// Requests in the mailbox of a shard that closes are answered. Otherwise the peer that sent them would keep its call forever.
func TestAskedOfAShardThatGoes(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		a := fakeRef(1) // on disk: a shard handles requests until its entities have ended
		release := r.node.Hold(id.ShardOf(a.Kind, a.ID, id.DefaultShards))
		heard := make(chan error, 4)
		go func() {
			_, err := r.node.EntityStatus(context.Background(), a)
			heard <- err
		}()
		go func() {
			_, err := r.node.RetryEffect(context.Background(), a, 1)
			heard <- err
		}()
		for _, what := range []actors.RequestKind{actors.Status, actors.Retry} {
			r.node.Serve(actors.Request{Kind: what, Shard: id.ShardOf(a.Kind, a.ID, id.DefaultShards), Target: a, Body: make([]byte, 8), Within: time.Minute,
				Done: func(a actors.Response) { heard <- a.Err }})
		}
		synctest.Wait()
		want(t, "heard too early", len(heard), 0)
		r.deposed(a)
		release()
		synctest.Wait()
		want(t, "heard", len(heard), 4)
		for range len(heard) {
			want(t, "heard", <-heard, actors.ErrNotHere)
		}
	})
}

// If the actor of a shard panics while it handles a request, the sender gets one error, and the shard continues.
func TestAskedWhatAShardPanicsOver(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		a := fakeRef(1)
		r.reply(a, "add one")
		heard := make(chan error, 2)
		r.node.Panics(id.ShardOf(a.Kind, a.ID, id.DefaultShards), func(err error) { heard <- err })
		synctest.Wait()
		want(t, "heard", len(heard), 1)
		want(t, "heard", <-heard, actors.ErrInternal)
		want(t, "goes on", r.reply(a, "add two"), "ok: 2 two")
	})
}

// A node forgets that an entity was unreadable or in quarantine when another node leads the shard. A read that ends late does
// not restore this.
func TestBarredOfAShardThatGoes(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		spoilt, newer := fakeRef(1), fakeRef(2)
		r.reply(spoilt, "add one")
		for range 3 {
			r.reply(spoilt, "panic")
		}
		want(t, "in quarantine", r.metric("parley_quarantined"), 1)
		r.deposed(spoilt)
		want(t, "in quarantine behind", len(r.node.Quarantined()), 0)
		want(t, "counted behind", r.metric("parley_quarantined"), 0)

		r.release(2, 2, 2)
		r.reply(newer, "add one")
		r.release(1, 1, 1)
		r.proxy.slower(time.Second)
		answer := r.send(newer, id.ID{}, "add two")
		time.Sleep(500 * time.Millisecond)
		release := r.node.Hold(id.ShardOf(newer.Kind, newer.ID, id.DefaultShards))
		r.deposed(newer)
		want(t, "read late", show(<-answer), actors.ErrBusy.Error())
		want(t, "beyond", len(r.node.UnsupportedEntities()), 0)
		want(t, "counted", r.metric("parley_entities_beyond"), 0)
		release()
	})
}

// unreadableMachine is a fake entity that cannot be loaded from its events.
type unreadableMachine struct{ fakeMachine }

func (*unreadableMachine) Evolve(*event.Event) { panic("text of a conversation") }

// A broken entity is in quarantine, without the text of its panic. It leaves memory like others, and it is loaded again later
// whether or not it was released.
func TestBrokenIsPassivated(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		a := fakeRef(1)
		r.reply(a, "add one")
		r.stop()
		r.opts = func(o *actornode.Options) {
			for i := range o.Types {
				o.Types[i].New = func() entity.Machine { return &unreadableMachine{} }
			}
		}
		r.start()
		want(t, "asked", r.reply(a, "add two"), actors.ErrQuarantined.Error())
		if why := r.node.Quarantined()[a].Why; why == "" || strings.Contains(why, "conversation") {
			t.Errorf("barred for %q", why)
		}
		want(t, "in memory", r.node.Entities()[a.Kind], 1)
		<-time.After(6 * time.Minute)
		want(t, "in memory, idle", r.node.Entities()[a.Kind], 0)
		want(t, "let out", r.node.ReleaseLocal(a), true)
		want(t, "asked again", r.reply(a, "add two"), actors.ErrQuarantined.Error())

		r.node.ReleaseLocal(a)
		<-time.After(6 * time.Minute)
		r.proxy.slower(time.Second)
		answer := r.send(a, id.ID{}, "add two")
		<-time.After(500 * time.Millisecond)
		release := r.node.Hold(id.ShardOf(a.Kind, a.ID, id.DefaultShards))
		r.deposed(a)
		want(t, "read late", show(<-answer), actors.ErrQuarantined.Error())
		want(t, "barred", len(r.node.Quarantined()), 0)
		release()
	})
}
