package org

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/cfg"
)

// firstPool is the pool that is created with the first queue if that queue names none.
var firstPool = id.ID{6: 0x80, 8: 0x80, 15: 1}

// withPool completes a queue that names no pool. An existing queue keeps its pool, and a new one gets the only pool of the centre.
//
// Errors: entity.ErrInvalid if there are several pools.
func (m *Machine) withPool(q *centre.Queue) (*centre.Queue, error) {
	if q == nil || len(q.Pool) > 0 {
		return q, nil
	}
	q = proto.CloneOf(q)
	if present := m.stored.Queues[id.FromBytes(q.Id)]; present != nil {
		q.Pool = present.Pool
		return q, nil
	}
	if len(m.stored.Pools) > 1 {
		return nil, entity.Invalid("pool")
	}
	q.Pool = firstPool.Bytes()
	for only := range m.stored.Pools {
		q.Pool = only.Bytes()
	}
	return q, nil
}

// createFirstPool adds firstPool to the outcome that creates a queue, if the centre has no pool.
func (m *Machine) createFirstPool(out *entity.Outcome) {
	if len(m.stored.Pools) > 0 {
		return
	}
	pool := &cfg.Event{Body: &cfg.Event_PoolPut{PoolPut: &centre.Pool{Id: firstPool.Bytes(), Name: "Default"}}}
	out.Events = slices.Insert(out.Events, 0, entity.New{Body: pool})
	out.Reply = &cfg.Reply{Version: m.head.Version + uint64(len(out.Events))}
}
