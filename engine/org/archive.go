package org

import (
	"bytes"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/id"
)

// validArchive refuses to archive a queue or an inbox that is in use, and to use one that is archived.
//
// Errors: ErrQueueArchived, ErrInboxArchived.
func (m *Machine) validArchive(o object) error {
	if m.deliversToArchived(o) {
		return ErrInboxArchived
	}
	archived := func(queue []byte) bool { return m.stored.Queues[id.FromBytes(queue)].GetArchived() }
	if slices.ContainsFunc(queuesOf(o), archived) {
		return ErrQueueArchived
	}
	if q, _ := o.(*centre.Queue); q.GetArchived() && (uses(m.stored.Agents, q) || uses(m.stored.Inboxes, q) || uses(m.stored.Queues, q)) {
		return ErrQueueArchived
	}
	return nil
}

// withoutArchivedQueues returns a reactivated agent without the queues that were archived in the meantime. a is not
// changed, and may be nil.
func (m *Machine) withoutArchivedQueues(a *centre.Agent) *centre.Agent {
	if a.GetDeactivated() || !m.stored.Agents[id.FromBytes(a.GetId())].GetDeactivated() {
		return a
	}
	a = proto.CloneOf(a)
	a.Queues = slices.DeleteFunc(a.Queues, func(member *centre.Member) bool {
		return m.stored.Queues[id.FromBytes(member.Queue)].GetArchived()
	})
	return a
}

// deliversToArchived reports whether e-mail or a channel would deliver to an archived inbox, whose customers would get no
// answer. validConnector checks a new channel.
func (m *Machine) deliversToArchived(o object) bool {
	receives := func(box *centre.Mailbox) bool { return box.GetImap() != nil || box.GetPush() != nil }
	switch o := o.(type) {
	case *centre.Inbox:
		inbox := id.FromBytes(o.Id)
		return o.Archived && (receives(m.stored.Mailboxes[inbox]) || m.Config().ChannelOf(inbox) != nil)
	case *centre.Mailbox:
		return receives(o) && m.stored.Inboxes[id.FromBytes(o.Id)].GetArchived()
	}
	return false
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

// queuesOf returns the queues that an object serves or leads to. An archived queue or inbox leads nowhere, and a
// deactivated agent serves no queue.
func queuesOf(o object) (all [][]byte) {
	switch o := o.(type) {
	case *centre.Agent:
		if o.Deactivated {
			return nil
		}
		for _, member := range o.Queues {
			all = append(all, member.Queue)
		}
	case *centre.Inbox:
		if o.Archived {
			return nil
		}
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
