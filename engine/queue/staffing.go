package queue

import (
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/msg/que"
)

var since = entity.SinceOf(&que.Event{}, map[protoreflect.Name]uint32{"staffing_changed": 3})

// staffing records whether an agent serves the queue. The distributor repeats the command whenever it starts; an unchanged value
// has no effect.
//
// Errors: entity.ErrClusterVersion.
func (m *Machine) staffing(c *que.Staffing, env *entity.Env) (entity.Outcome, error) {
	switch {
	case env.ClusterVersion < 3:
		return entity.Outcome{}, entity.ErrClusterVersion
	case c.Staffed == (m.head.UnstaffedSince == 0):
		return entity.Outcome{}, nil
	}
	out := entity.Outcome{Events: []entity.New{{Body: &que.Event{Body: &que.Event_StaffingChanged{StaffingChanged: &que.StaffingChanged{Staffed: c.Staffed}}}}}}
	if !c.Staffed && env.Config.Queue(env.Self.ID).OverflowsWhen(centre.Unstaffed) {
		out.Effects = m.reroute(env, true, 0, rerouteBatch)
	}
	return out, nil
}

func (m *Machine) unstaffed() bool { return m.head.UnstaffedSince > 0 }

// condition returns the centre.Condition of the queue for a conversation that has so many others ahead of it.
func (m *Machine) condition(ahead int, env *entity.Env) uint32 {
	digest := &que.Digest{Waiting: int32(ahead), Unstaffed: m.unstaffed()}
	return uint32(Condition(env.Config.Queue(env.Self.ID), env.Hours(env.Self.ID), digest, env.Now))
}

// keeps reports whether a conversation that has waited since then (Unix milliseconds) stays, because there was a time without agents, or
// one in which the queue was closed. Customers who waited at that time were informed that their message is kept (T11).
func (m *Machine) keeps(since int64, env *entity.Env) bool {
	closed := env.Hours(env.Self.ID).NextClosed(time.UnixMilli(since))
	return m.unstaffedAfter(since) || !closed.IsZero() && !closed.After(env.Now)
}

// unstaffedAfter reports whether there was a time without agents after since.
func (m *Machine) unstaffedAfter(since int64) bool {
	return m.head.UnstaffedSince > 0 || m.head.StaffedAt > since
}
