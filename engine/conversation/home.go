package conversation

import (
	"bytes"
	"slices"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// home returns the queue that serves the conversation. This is its own queue, or for a conversation that has ended the queue
// of its topic or inbox, to which it would return, unless its last agent still serves its own one (after a transfer) or a rule has
// chosen its queue. When that queue has no members, it is its fallback, and then the other of the two. When none has members, the conversation stays in its queue.
func (d *draft) home() id.ID { return d.homeIn(d.env.Config) }

func (c *core) homeIn(config *centre.Config) id.ID {
	own, entry := c.queue, config.Entry(c.inbox, c.topic)
	if _, stays := config.Serves(c.lastAgent, own); c.ended() && !stays && !c.keepsQueue() {
		own, entry = entry, own
	}
	for _, q := range [...]id.ID{own, entry} {
		if q = config.Serving(q); !q.IsZero() {
			return q
		}
	}
	return c.queue
}

// KeepsQueue reports whether a conversation stays with its own queue after its end. A merged one
// does, because the members of another queue would otherwise gain access by the merge.
func KeepsQueue(v *conv.View) bool {
	return v.QueueByRule || v.CloseReason == conv.CloseReason_MERGED
}

func (c *core) keepsQueue() bool { return c.queueByRule || c.reason == conv.CloseReason_MERGED }

// queueOf returns the queue in which an agent serves the conversation: its own or its home. For an agent who is a member of
// neither, it is the home.
func (d *draft) queueOf(agent id.ID) id.ID {
	if _, ok := d.env.Config.Serves(agent, d.queue); ok {
		return d.queue
	}
	return d.home()
}

// queueFor returns the queue in which an agent can take the conversation over: as queueOf, or for an agent of other queues the first of
// those. It returns false for an agent who serves no queue.
func (d *draft) queueFor(agent id.ID) (id.ID, bool) {
	if d.serves(agent) {
		return d.queueOf(agent), true
	}
	for _, m := range d.env.Config.Agent(agent).GetQueues() {
		if q := idOf(m.Queue); d.env.Config.Queue(q) != nil {
			return q, true
		}
	}
	return id.ID{}, false
}

// serves reports whether the agent is a member of the conversation's queue or of its home.
func (d *draft) serves(agent id.ID) bool {
	_, ok := d.env.Config.Serves(agent, d.queueOf(agent))
	return ok
}

// leads reports whether the sender may act in conversations of other agents: a supervisor, an administrator or a program, in the
// queues whose conversations they see and in their teams, every rule, and the bot that botCommand has admitted.
func (d *draft) leads(a *centre.Agent) bool {
	return d.in.By.IsRule() || d.in.By.IsBot() || (a.Leads() || d.in.By.IsProgram()) && d.seen(d.env.Config, d.in.By.ID)
}

// supervises reports whether the sender leads the conversation with the role of a supervisor, which a program need not have.
func (d *draft) supervises(a *centre.Agent) bool { return a.Leads() && d.leads(a) }

// LedBy reports whether an agent is a supervisor of a conversation, and so may delete and erase it.
func LedBy(v *conv.View, config *centre.Config, agent id.ID) bool {
	c := placeOf(v)
	return config.Principal(agent).Leads() && c.seen(config, agent)
}

// placeOf returns the part of a view that decides who sees the conversation.
func placeOf(v *conv.View) core {
	return core{
		queue: idOf(v.Queue), inbox: idOf(v.Inbox), topic: v.Topic, status: v.Status,
		owner: idOf(v.Agent), lastAgent: idOf(v.LastAgent), queueByRule: KeepsQueue(v),
	}
}

// seen reports whether an agent sees the conversations of the queue or of the home, or those of a team of the agent who has the conversation
// or had it when it ended.
func (c *core) seen(config *centre.Config, agent id.ID) bool {
	return config.Sees(agent, c.queue) || config.Sees(agent, c.homeIn(config)) || config.SeesMember(agent, c.presentOrLastAgent())
}

// inScope reports whether the sender's custom role allows a command at all. The other rules let every member of a queue act in it.
func (d *draft) inScope(who *centre.Agent) bool {
	me := d.in.By.ID
	return !d.env.Config.CustomRoleOf(who).HidesQueues() || me == d.owner || me == d.lastAgent || me == d.offeredTo ||
		d.invited(me) != nil || contains(d.mentioned, me) || d.seen(d.env.Config, me)
}

// SeenBy reports whether an agent may read a conversation because of its queue or its owner's team, or because they have it, had it last, or have an
// offer of it or an invitation, or were mentioned in a note. Earlier participants (see Participant) and agents who are serving its customer may read it too, but that cannot be
// determined from a view.
//
// Of a deleted conversation only the queue and the team count, and only for supervisors. Nobody reads an erased one.
func SeenBy(v *conv.View, config *centre.Config, agent id.ID) bool {
	if v.DeletedAt != 0 {
		return v.ErasedAt == 0 && LedBy(v, config, agent)
	}
	for _, own := range [...][]byte{v.LastAgent, v.Agent, v.OfferedTo} {
		if idOf(own) == agent {
			return true
		}
	}
	if Invited(v, agent) != nil || slices.Contains(id.ListFromBytes(v.Mentioned), agent) {
		return true
	}
	c := placeOf(v)
	return c.seen(config, agent)
}

// SameReaders reports whether two views of a conversation are equal in all that SeenBy depends on.
func SameReaders(a, b *conv.View) bool {
	return a.DeletedAt == b.DeletedAt && a.ErasedAt == b.ErasedAt && Ended(a) == Ended(b) && Parked(a) == Parked(b) && a.Topic == b.Topic && KeepsQueue(a) == KeepsQueue(b) &&
		bytes.Equal(a.Queue, b.Queue) && bytes.Equal(a.Inbox, b.Inbox) &&
		bytes.Equal(a.LastAgent, b.LastAgent) && bytes.Equal(a.Agent, b.Agent) && bytes.Equal(a.OfferedTo, b.OfferedTo) &&
		slices.Equal(a.Invitations, b.Invitations) && slices.EqualFunc(a.Mentioned, b.Mentioned, bytes.Equal)
}

// unserved reports whether no queue that could serve the conversation has members.
func (d *draft) unserved() bool { return !d.env.Config.Served(d.home()) }

// assignsToAnybody reports whether the sender may give the conversation to an agent of other queues,
// because nobody serves it. It is not enough to see it through a team or by open_conversations.
func (d *draft) assignsToAnybody(who *centre.Agent) bool {
	if !d.unserved() || !d.leads(who) {
		return false
	}
	return d.in.By.Kind != event.Actor_AGENT || d.env.Config.SeesAll(who) || d.serves(d.in.By.ID)
}

// reroute moves a waiting conversation out of a queue that has no members, or lets it check its overflow. An open offer ends first, by itself.
func (d *draft) reroute() {
	switch {
	case d.unattendedN != 0 && !d.env.Config.Served(d.queue):
		d.emit(&conv.Event{Body: &conv.Event_Unattended{Unattended: &conv.Unattended{}}})
	case d.route == conv.Route_QUEUED && (d.home() != d.queue || d.env.Config.Served(d.queue) && d.mayOverflow(centre.Closed|centre.Unstaffed)):
		d.enqueue(enqueueOptions{again: true})
	}
}

// belongTo records another queue for a conversation that is being assigned and does not wait there.
func (d *draft) belongTo(queue id.ID) {
	rank := d.reranked(func(r *conv.Rank) { r.QueuePriority = d.env.Config.Queue(queue).Rank() })
	d.emit(&conv.Event{Body: &conv.Event_Queued{Queued: &conv.Queued{N: d.n + 1, Queue: queue.Bytes(), Rank: rank, Assigning: d.env.ClusterVersion >= 3}}})
}
