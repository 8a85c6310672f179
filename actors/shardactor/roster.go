package shardactor

import (
	"parley/actors"
	"parley/actors/entityactor"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/routing"
)

// This file contains the distributor's knowledge about its pool, and how it is updated.

// configure applies a new configuration. It reads the queues that are new in the pool, and asks members for their state if they
// or their limits have changed. If the change is nil, everything is treated as new. The members of a new queue are among the agents of
// this change or of a later one.
func (d *distributor) configure(c *centre.Config, x *Change) {
	all := x == nil
	defer d.lookAtStaffing(staffingAfter)
	for q, configured := range c.Queues {
		if c.PoolOf(q) != d.pool {
			continue
		}
		d.index.SetPullOnly(q, configured.PullOnly)
		if d.queues[q] == nil {
			d.queues[q] = &queueState{}
			d.readQueue(q)
		}
	}
	if all || x.routes {
		for q := range d.queues {
			d.reroute(c, q)
		}
	}
	if all {
		for a := range c.Agents {
			d.enlist(c, a)
		}
		return
	}
	for _, a := range x.agents {
		d.enlist(c, a)
	}
	d.run() // picking by hand may have ended in a queue
}

// enlist asks a member of the pool for its state, and removes an agent who is not a member.
func (d *distributor) enlist(c *centre.Config, a id.ID) {
	if !d.member(c, a) {
		if d.agents[a] != nil {
			delete(d.agents, a)
			d.index.RemoveCandidate(a)
		}
		return
	}
	if d.agents[a] == nil {
		d.agents[a] = &agentState{since: d.s.lease.host.Clock()}
	}
	d.readAgent(a)
}

func (d *distributor) member(c *centre.Config, a id.ID) bool {
	for _, m := range c.Agent(a).GetQueues() {
		q := id.FromBytes(m.Queue)
		if _, serves := c.Serves(a, q); serves && d.queues[q] != nil {
			return true
		}
	}
	return false
}

// readQueue reads the waiting conversations of a queue.
func (d *distributor) readQueue(q id.ID) {
	d.ask(id.Ref{Kind: id.Queue, ID: q}, entityactor.QueueContents, func(read *entityactor.Read, ok bool) {
		if !ok {
			d.queues[q].kept = nil // the next read includes these events
			d.s.after(rosterAgain, func(*shardActor) { d.again(q) })
			return
		}
		d.filled(q, read.Seq, read.Waiting)
		d.reroute(d.s.lease.host.ShardNode.Config(), q)
	})
}

// filled stores the conversations that were waiting in a queue at a seq, and then applies the events that have arrived since.
func (d *distributor) filled(q id.ID, at uint64, list []routing.Waiting) {
	l := d.queues[q]
	kept := l.kept
	l.seq, l.known, l.kept = at, true, nil
	for _, w := range list {
		d.put(w)
	}
	d.follow(q, kept)
}

// reroute wakes a queue that has no members, or that may have been closed, so that it moves its waiting conversations to another queue.
func (d *distributor) reroute(c *centre.Config, q id.ID) {
	// The index lacks a conversation whose entry is not committed yet. Nothing else would move it out of a queue without members.
	if !c.Served(q) || d.index.Waiting(q) > 0 && c.Queue(q).OverflowsWhen(centre.Closed|centre.Unstaffed) {
		d.s.wakes.wakeOutOfTurn(id.Ref{Kind: id.Queue, ID: q})
	}
}

func (d *distributor) again(q id.ID) {
	if !d.closed && !d.queues[q].known {
		d.readQueue(q)
	}
}

// readAgent asks an agent for its state, and repeats this until there was an answer, because the agent's shard may start later
// than this one.
func (d *distributor) readAgent(a id.ID) {
	d.ask(id.Ref{Kind: id.Agent, ID: a}, actors.Candidate, func(read *entityactor.Read, ok bool) {
		if ok && !read.Candidate.Agent.IsZero() {
			d.candidate(read.Candidate)
			return
		}
		if k := d.agents[a]; k != nil && !k.told {
			d.readLater(a)
		}
	})
}

// readLater calls readAgent after a delay, for an agent who did not answer.
func (d *distributor) readLater(a id.ID) {
	d.s.after(rosterAgain, func(*shardActor) {
		if !d.closed && d.agents[a] != nil {
			d.readAgent(a)
		}
	})
}

// ask reads an entity and passes the result to the distributor.
func (d *distributor) ask(r id.Ref, what actors.RequestKind, done func(read *entityactor.Read, ok bool)) {
	l := d.s.lease
	read := &entityactor.Read{Kind: what}
	l.host.ShardNode.Route(&entityactor.Call{Class: entityactor.InternalCall, Target: r, Read: read, Deadline: l.host.Now().Add(rosterWait), Done: func(a actors.Answer) {
		l.tell(func(*shardActor) {
			if !d.closed {
				done(read, a.Err == nil && a.Refusal == nil)
			}
		})
	}})
}

// candidate updates the state of an agent.
func (d *distributor) candidate(c routing.Candidate) {
	k := d.agents[c.Agent]
	if k == nil {
		return
	}
	if !k.told || k.version != c.Version {
		k.told, k.version, k.since = true, c.Version, d.s.lease.host.Clock()
		d.heard, d.silent = d.now(), rosterAgain
	}
	config := d.s.lease.host.ShardNode.Config()
	c.Skills = config.SkillsOf(c.Agent) // other nodes do not send them
	// The agent's node may get a change of queues or limits later than this one, and sends no state when it does.
	if c.Config != 0 && c.Config < config.Version && !k.stale {
		k.stale = true
		d.s.after(rosterAgain, func(*shardActor) {
			if k.stale = false; !d.closed {
				d.readAgent(c.Agent)
			}
		})
	}
	d.index.PutCandidate(c)
	d.lookAtStaffing(staffingAfter)
	d.run()
}

// distribute passes the events of a queue to the distributor of its pool, which is in the same shard.
func (s *shardActor) distribute(r id.Ref, events actors.EventBatch) {
	if s.lease.host.Types[r.Kind].Routing != entity.HoldsQueue {
		return
	}
	d := s.pools[s.lease.host.ShardNode.Config().PoolOf(r.ID)]
	if d == nil {
		return
	}
	if list, err := events.Decoded(); err == nil {
		d.follow(r.ID, list)
	}
}
