package conversation

import (
	"cmp"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// home returns the queue that serves the conversation. This is its own queue, or for a conversation that has ended the queue
// of its topic or inbox, to which it would return, unless its last agent still serves its own one (after a transfer) or a rule has
// chosen its queue. When that queue has no members, it is its fallback, and then the other of the two. When none has members, the conversation stays in its queue.
//
// The home depends on the present configuration, so it decides where a conversation goes and never who has access to it.
func (d *draft) home() id.ID {
	config := d.env.Config
	own, entry := d.queue, d.entry()
	_, stays := config.Serves(d.lastAgent, own)
	if d.ended() && !stays && !d.queueByRule && d.reason != conv.CloseReason_MERGED {
		own, entry = entry, own
	}
	return cmp.Or(config.Serving(own), config.Serving(entry), d.queue)
}

// entry returns the queue of the conversation's topic, or that of its inbox if it has no topic. After the topic is
// renamed or removed, the conversation's own queue stands for it, so that a new name moves nothing to other readers.
func (d *draft) entry() id.ID {
	config := d.env.Config
	lostTopic := d.topic != "" && config.Topic(config.Inbox(d.inbox), d.topic) == nil
	own := config.Queue(d.queue)
	if lostTopic && own != nil && !own.Archived {
		return d.queue
	}
	return config.Entry(d.inbox, d.topic)
}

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

// unserved reports whether no queue that could serve the conversation has members.
func (d *draft) unserved() bool { return !d.env.Config.Served(d.home()) }

// assignsToAnybody reports whether the sender may give the conversation to an agent of other queues,
// because nobody serves it. It is not enough to see it through a team or by open_conversations.
func (d *draft) assignsToAnybody(who *centre.Agent) bool {
	if !d.unserved() || !d.leads(who) {
		return false
	}
	return d.in.By.Kind != event.Actor_AGENT || d.env.Config.SeesAll(who) || d.senderServes()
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
