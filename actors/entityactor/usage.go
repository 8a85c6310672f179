package entityactor

import "sync/atomic"

// Typical sizes in memory: of a conversation or a contact with its actor, and of a client key with its answer.
const (
	entityBytes = 3 << 10
	keyBytes    = 200
)

// Usage is what a shard needs to choose the entities that leave memory, and to list the busy ones. Anyone may read it.
type Usage struct {
	Activity
	keys    atomic.Int32
	dormant atomic.Bool
}

// Bytes estimates the memory of the entity.
func (u *Usage) Bytes() int64 { return entityBytes + keyBytes*int64(u.keys.Load()) }

// Dormant reports whether further calls are unlikely, as for an ended conversation or an entity that does not exist.
func (u *Usage) Dormant() bool { return u.dormant.Load() }

func (e *entityActor) updateDormant() {
	m, ok := e.machine.(interface{ Dormant() bool })
	e.usage.dormant.Store(e.log.seq == 0 || ok && m.Dormant())
}
