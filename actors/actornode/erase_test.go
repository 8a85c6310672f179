package actornode_test

import (
	"strings"
	"testing"
	"time"

	"parley/engine/id"
)

// inShard returns a contact in the shard, with a number of at least n.
func inShard(shard uint16, n int) id.Ref {
	for ; id.ShardOf(id.Contact, ref(id.Contact, n).ID, id.DefaultShards) != shard; n++ {
	}
	return ref(id.Contact, n)
}

// An erasure ends when all entities that have passed the text on have got the answers to their effects, in whatever shard they are.
func TestErasureWaitsForAllWhoPassedTheText(t *testing.T) {
	source := ref(id.Contact, 1)
	own := id.ShardOf(source.Kind, source.ID, id.DefaultShards)
	for name, shard := range map[string]uint16{"its own shard": own, "another shard": own%(id.DefaultShards-1) + 1} {
		t.Run(name, func(t *testing.T) {
			bubble(t, nil, func(r *rig) {
				busy := inShard(shard, 2)
				idle := inShard(shard, 1_000_000)
				to := fakeRef(1)
				for n := 2; id.ShardOf(to.Kind, to.ID, id.DefaultShards) == own || id.ShardOf(to.Kind, to.ID, id.DefaultShards) == shard; n++ {
					to = fakeRef(n)
				}
				r.reply(source, "add secret")
				r.reply(idle, "add one")
				release := r.node.Hold(id.ShardOf(to.Kind, to.ID, id.DefaultShards))
				r.send(busy, key(1), "send %d %s secret", id.Identity, to)
				time.Sleep(time.Second)
				want(t, "the order", r.reply(source, "erase %s %s", id.Format(id.Contact, busy.ID), id.Format(id.Contact, idle.ID)), "ok")
				time.Sleep(20 * time.Second)
				want(t, "erased before the answer", strings.HasSuffix(r.view(source), "erased"), false)
				release()
				time.Sleep(2 * time.Minute)
				want(t, "erased after it", strings.HasSuffix(r.view(source), "erased"), true)
			})
		})
	}
}
