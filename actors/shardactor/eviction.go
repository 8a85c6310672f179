package shardactor

import (
	"cmp"
	"slices"

	"parley/actors/entityactor"
	"parley/engine/id"
)

const (
	dormantBytes = 16 << 20 // memory for the dormant entities of a node
	fewSpawns    = 32       // least number of new entities between two calls of evict by makeRoom
)

// evictable is an entity that may have to leave memory.
type evictable struct {
	ref         id.Ref
	used, bytes int64
}

// makeRoom is called before an entity is started. It evicts whenever an eighth of the entities are new, so that the cost for each one is
// constant.
func (s *shardActor) makeRoom() {
	if s.spawned++; s.spawned >= max(fewSpawns, len(s.children)/8) {
		s.evict()
	}
}

// evict ends the entities that are idle, and those that exceed the shard's share of the node's memory. Dormant ones get only what the
// others leave. Agents, queues and the like do not count, because the configuration bounds their number.
func (s *shardActor) evict() {
	s.spawned = 0
	h := s.lease.host
	idle := h.Now().Add(-h.Idle).UnixMilli()
	var active, dormant []evictable
	for r, k := range s.children {
		switch _, closing := s.closing[r]; {
		case closing:
		case k.used < idle:
			s.passivate(r)
		case h.Types[r.Kind].Configured != nil:
		case k.usage.Dormant():
			dormant = append(dormant, evictable{r, k.used, k.usage.Bytes()})
		default:
			active = append(active, evictable{r, k.used, k.usage.Bytes()})
		}
	}
	shards := max(1, h.led.Load())
	left := s.shrink(active, h.EntityBytes/shards)
	s.shrink(dormant, min(left, dormantBytes/shards))
}

// shrink ends the least recently used entities until the others fit into room bytes. It returns the room that is left.
func (s *shardActor) shrink(all []evictable, room int64) int64 {
	for _, e := range all {
		room -= e.bytes
	}
	if room < 0 {
		slices.SortFunc(all, func(a, b evictable) int { return cmp.Compare(a.used, b.used) })
	}
	for ; room < 0; all = all[1:] {
		s.passivate(all[0].ref)
		room += all[0].bytes
	}
	return room
}

// passivate asks an entity to end. It ends only if nothing is in flight. Calls that arrive in the meantime wait.
func (s *shardActor) passivate(r id.Ref) {
	s.closing[r] = nil
	s.ctx.Send(s.children[r].pid, entityactor.Passivate{})
}

// sweepLater schedules the next call of evict, unless the shard has no entities in memory.
func (s *shardActor) sweepLater() {
	if s.sweeping || len(s.children) == 0 {
		return
	}
	s.sweeping = true
	s.after(min(sweepIn, s.lease.host.Idle), func(s *shardActor) {
		s.sweeping = false
		s.lease.first.clear()
		s.evict()
		s.sweepLater()
	})
}
