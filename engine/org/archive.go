package org

import (
	"bytes"
	"maps"
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
)

// validArchive refuses to archive a queue that is in use, and to use one that is archived. Errors: ErrQueueArchived.
func (m *Machine) validArchive(o object) error {
	archived := func(queue []byte) bool { return m.stored.Queues[id.FromBytes(queue)].GetArchived() }
	if slices.ContainsFunc(queuesOf(o), archived) {
		return ErrQueueArchived
	}
	if q, _ := o.(*centre.Queue); q.GetArchived() && (uses(m.stored.Agents, q) || uses(m.stored.Inboxes, q) || uses(m.stored.Queues, q)) {
		return ErrQueueArchived
	}
	return nil
}

// uses reports whether one of the objects serves a queue or leads to it.
func uses[T object](objects map[id.ID]T, q *centre.Queue) bool {
	for o := range maps.Values(objects) {
		if slices.ContainsFunc(queuesOf(o), func(queue []byte) bool { return bytes.Equal(queue, q.Id) }) {
			return true
		}
	}
	return false
}

// queuesOf returns the queues that an object serves or leads to. An archived queue leads nowhere.
func queuesOf(o object) (all [][]byte) {
	switch o := o.(type) {
	case *centre.Agent:
		for _, member := range o.Queues {
			all = append(all, member.Queue)
		}
	case *centre.Inbox:
		all = append(all, o.Queue)
		for _, t := range o.Topics {
			all = append(all, t.Queue)
		}
	case *centre.Queue:
		if o.Archived {
			return nil
		}
		all = append(all, o.Fallback)
		for _, step := range o.Overflow {
			all = append(all, step.Queue)
		}
	}
	return all
}
