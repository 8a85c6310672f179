package actornode_test

import (
	"sync/atomic"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/actornode"
	"parley/engine/id"
)

// release sets the version of parley on this node and the version of the cluster. Fake entities write events of version
// written; 0 means that they have no versions.
func (r *rig) release(newest, agreed, written uint32) {
	r.stop()
	r.opts = func(o *actornode.Options) {
		o.Newest, o.ClusterVersion = newest, func() uint32 { return agreed }
		for i := range o.Types {
			o.Types[i].Since = func(uint32) uint32 { return written }
		}
	}
	r.start()
}

// Entities with events or head rows of a newer parley are closed and not changed. All others work.
func TestWrittenByANewerParley(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		event, row, other := fakeRef(1), ref(id.Contact, 2), fakeRef(3) // contacts have a head row in each batch
		r.release(1, 1, 1)
		for _, e := range []id.Ref{event, row, other} {
			want(t, "first", r.reply(e, "add one"), "ok: 1 one")
		}
		r.release(2, 2, 2)
		for _, e := range []id.Ref{event, row} {
			want(t, "second, as the newer", r.reply(e, "add two"), "ok: 2 two")
		}
		r.release(1, 1, 1)
		for _, e := range []id.Ref{event, row} {
			want(t, "asked by the older", r.reply(e, "add lost"), actors.ErrBusy.Error())
		}
		want(t, "another entity", r.reply(other, "add three"), "ok: 2 three")
		want(t, "in quarantine", len(r.node.Quarantined()), 0)
		want(t, "beyond", len(r.node.UnsupportedEntities()), 2)
		want(t, "counted", r.metric("parley_entities_beyond"), 2)
		for _, b := range r.node.UnsupportedEntities() {
			want(t, "version needed by "+b.What, b.Version, 2)
		}
		r.release(1, 1, 0) // a kind that is not known, whatever it says of its version
		want(t, "a kind of tomorrow", r.reply(other, "add four"), actors.ErrBusy.Error())
		r.release(2, 2, 2)
		for _, e := range []id.Ref{event, row} {
			want(t, "third, as the newer", r.reply(e, "add three"), "ok: 3 three")
		}
		want(t, "beyond the newer", len(r.node.UnsupportedEntities()), 0)
	})
}

// Events that some nodes do not know are not written.
func TestNothingNewerThanTheClusterIsWritten(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		r.release(2, 1, 1)
		want(t, "as all know it", r.reply(fakeRef(1), "add one"), "ok: 1 one")
		r.release(2, 1, 2)
		want(t, "newer than agreed", r.reply(fakeRef(1), "add two"), actors.ErrInternal.Error())
		r.release(1, 1, 1)
		want(t, "untouched", r.reply(fakeRef(1), "add two"), "ok: 2 two")
	})
}

// An entity that only a newer parley can read answers busy at once, and leaves memory like other idle entities.
func TestUnsupportedEntityIsPassivated(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		r.release(2, 2, 2)
		r.reply(fakeRef(1), "add one")
		r.release(1, 1, 1)
		want(t, "first", r.reply(fakeRef(1), "add two"), actors.ErrBusy.Error())
		<-time.After(90 * time.Second)
		want(t, "in memory", r.node.Entities()[id.Identity], 1)
		r.proxy.slower(time.Minute)
		want(t, "while it is shut", r.reply(fakeRef(1), "add two"), actors.ErrBusy.Error())
		<-time.After(6 * time.Minute)
		want(t, "in memory, idle", r.node.Entities()[id.Identity], 0)
		r.proxy.slower(0)
		want(t, "awake again", r.reply(fakeRef(1), "add two"), actors.ErrBusy.Error())
		want(t, "beyond", len(r.node.UnsupportedEntities()), 1)
	})
}

// A deadline of an entity that only a newer parley can read is tried once. The entity leaves memory, and the deadlines after
// it are handled.
func TestUnsupportedEntityIsNotWokenForever(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		a, b := fakeRef(1), fakeRef(2)
		for n := 3; id.ShardOf(b.Kind, b.ID, id.DefaultShards) != id.ShardOf(a.Kind, a.ID, id.DefaultShards); n++ {
			b = fakeRef(n)
		}
		r.release(1, 1, 1)
		r.reply(b, "wake 480000")
		r.release(2, 2, 2)
		r.reply(a, "wake 1000")
		r.release(1, 1, 1)
		<-time.After(7 * time.Minute)
		want(t, "beyond", len(r.node.UnsupportedEntities()), 1)
		want(t, "failures", r.metric("parley_wake_failures_total"), 1)
		want(t, "in memory, idle", r.node.Entities()[id.Identity], 0)
		<-time.After(2 * time.Minute)
		want(t, "the other is woken", woke(r.view(b)), 1)
	})
}

// During a rolling upgrade an older node may lead the target of an effect. A command that it does not know waits for the
// upgrade.
func TestUnknownCommandWaitsForTheUpgrade(t *testing.T) {
	var agreed atomic.Uint32
	agreed.Store(1)
	bubble(t, func(o *actornode.Options) { o.Newest, o.ClusterVersion = 2, agreed.Load }, func(r *rig) {
		answer := r.send(fakeRef(1), id.ID{}, "send %d %s dance", id.Identity, fakeRef(2))
		time.Sleep(3 * time.Second)
		want(t, "answers", len(answer), 0)
		agreed.Store(2)
		want(t, "verdict", show(<-answer), "unknown_command: told ")
	})
}
