package org

import (
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
)

// supervises reports whether a supervisor may make a change: in the queues that the supervisor manages, and to create a queue.
func (m *Machine) supervises(by id.ID, cmd *cfg.Command) bool {
	queue, ok := queueOf(cmd)
	if cmd.GetPutQueue() != nil && m.stored.Queues[queue] == nil {
		return leads(m.Config().Principal(by))
	}
	return ok && m.Config().Manages(by, queue)
}

// queueOf returns the queue that a command creates or changes. It returns false for a command about another object.
func queueOf(cmd *cfg.Command) (id.ID, bool) {
	switch c := cmd.Body.(type) {
	case *cfg.Command_PutQueue:
		return id.FromBytes(c.PutQueue.GetId()), true
	case *cfg.Command_PutMember:
		return id.FromBytes(c.PutMember.GetQueue()), true
	case *cfg.Command_ShutQueue:
		return id.FromBytes(c.ShutQueue.GetQueue()), true
	}
	return id.ID{}, false
}

func leads(a *centre.Agent) bool { return a.Leads() && !a.GetDeactivated() }

// join makes a supervisor who sees only their own queues a member of a queue that they create, with the last rank. Otherwise they could
// not see it once it has members.
func (m *Machine) join(out *entity.Outcome, by event.Author, queue []byte) {
	a := m.stored.Agents[by.ID]
	if by.Kind != event.Actor_AGENT || a.GetRole() != centre.Role_SUPERVISOR || m.Config().SeesAll(a) || len(a.Queues) >= centre.MaxQueues {
		return
	}
	a = proto.CloneOf(a)
	a.Queues = append(a.Queues, &centre.Member{Queue: queue, Rank: centre.MaxRank})
	out.Events = append(out.Events, entity.New{Body: &cfg.Event{Body: &cfg.Event_AgentPut{AgentPut: a}}})
	out.Reply = &cfg.Reply{Version: m.head.Version + uint64(len(out.Events))}
}

// placed returns an agent with another place in a queue. Errors: ErrUnknownReference, entity.ErrInvalid.
func (m *Machine) placed(c *cfg.PutMember) (*centre.Agent, error) {
	a := m.stored.Agents[id.FromBytes(c.GetAgent())]
	switch {
	case a == nil || m.stored.Queues[id.FromBytes(c.Queue)] == nil:
		return nil, ErrUnknownReference
	case c.Rank < 0 || c.Rank > centre.MaxRank:
		return nil, entity.Invalid("rank")
	}
	a = proto.CloneOf(a)
	at := slices.IndexFunc(a.Queues, func(place *centre.Member) bool { return id.FromBytes(place.Queue) == id.FromBytes(c.Queue) })
	switch {
	case c.Gone && at >= 0:
		a.Queues = slices.Delete(a.Queues, at, at+1)
	case c.Gone:
	case at < 0:
		a.Queues = append(a.Queues, &centre.Member{Queue: c.Queue, Rank: max(1, c.Rank)})
	case c.Rank > 0:
		a.Queues[at].Rank = c.Rank
	}
	return a, nil
}

const (
	maxSay      = 500                  // characters that a supervisor tells the customers who wait
	longestShut = 366 * 24 * time.Hour // a queue is open or closed by hand
)

// shut returns a queue that is open or closed by hand. If the override ends, it stays with its end, because waiting times are
// calculated with it. Errors: ErrUnknownReference, entity.ErrInvalid, entity.ErrClusterVersion.
func (m *Machine) shut(c *cfg.ShutQueue, by event.Author, env *entity.Env) (*centre.Queue, error) {
	q, now := m.stored.Queues[id.FromBytes(c.GetQueue())], env.Now.UnixMilli()
	switch o := c.GetOverride(); {
	case env.ClusterVersion < 3:
		return nil, entity.ErrClusterVersion
	case q == nil:
		return nil, ErrUnknownReference
	case o != nil && o.Until != 0 && (o.Until <= now || o.Until > now+longestShut.Milliseconds()):
		return nil, entity.Invalid("until")
	case o.GetSay() != "" && !text(o.Say, 1, maxSay):
		return nil, entity.Invalid("say")
	}
	present := q.Override
	active := present.At(env.Now)
	if c.Override == nil && !active {
		return q, nil
	}
	q = proto.CloneOf(q)
	if c.Override == nil {
		q.Override.Until, q.Override.Say = now, ""
		return q, nil
	}
	q.Override = proto.CloneOf(c.Override)
	q.Override.Since, q.Override.By = now, nil
	if by.IsStaff() {
		q.Override.By = by.ID.Bytes()
	}
	if active && present.Open == c.Override.Open {
		q.Override.Since = present.Since
	}
	return q, nil
}

// withOverride returns a queue of a put_queue command with the override of the present one, which the command does not know.
func (m *Machine) withOverride(q *centre.Queue) *centre.Queue {
	present := m.stored.Queues[id.FromBytes(q.GetId())].GetOverride()
	if q == nil || present == nil {
		return q
	}
	q = proto.CloneOf(q)
	q.Override = present
	return q
}
