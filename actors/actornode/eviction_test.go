package actornode_test

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors/actornode"
	"parley/engine/id"
)

// There is room for 200 entities. Up to 32 more in each shard are started between two evictions.
func TestDormantEntitiesLeaveFirst(t *testing.T) {
	const room, most = 200, 200 + 32*int(id.DefaultShards)
	bubble(t, func(o *actornode.Options) {
		o.EntityBytes = room * 3 << 10
		o.Types[0].Configured, o.Types[1].Configured = nil, nil
	}, func(r *rig) {
		for n := range 50 {
			r.ask(fakeRef(n), "add open")
		}
		for n := range 1000 {
			time.Sleep(time.Millisecond)
			<-r.send(ref(id.Contact, n), key(n), "add ended")
		}
		synctest.Wait()
		if in := r.node.Entities(); in[id.Identity] != 50 || in[id.Contact] > most {
			t.Errorf("in memory: %v", in)
		}
		want(t, "repeated after the eviction", show(<-r.send(ref(id.Contact, 0), key(0), "add ended")), "ok: 1 ended")

		for n := range 1000 {
			time.Sleep(time.Millisecond)
			r.ask(fakeRef(n), "add open")
		}
		time.Sleep(time.Minute)
		in := r.node.Awake(r.t.Context(), id.Identity, 1000)
		want(t, "open", len(in), room-room/int(id.DefaultShards)) // shard 0 has only the configuration
		want(t, "the last one", slices.Contains(in, fakeRef(999)), true)
		want(t, "dormant", r.node.Entities()[id.Contact], 0)
	})
}
