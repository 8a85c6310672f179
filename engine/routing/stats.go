package routing

import (
	"parley/engine/id"
	"parley/engine/msg/que"
)

// QueueStats are the figures of one queue for monitoring.
type QueueStats struct {
	Live, Tickets Backlog
	Agents        int // number of agents who serve the queue, as Staffed defines it
	Flow
}

// Backlog describes the conversations of one kind that wait for an agent, including offered ones.
type Backlog struct {
	Count  int
	Oldest int64 // start of the longest wait, in Unix milliseconds; 0 if none waits
}

// Flow counts the live conversations that no agent has had before, in the events that the index has applied.
type Flow struct {
	Started   uint64 // have entered the queue
	Assigned  uint64 // have left it with an agent
	Abandoned uint64 // have ended in it
}

// Stats returns the figures of the pool's queues. It visits every waiting conversation and every membership.
func (p *Pool) Stats() map[id.ID]*QueueStats {
	all := make(map[id.ID]*QueueStats, len(p.queues))
	for queue, l := range p.queues {
		stats := &QueueStats{Flow: l.flow, Agents: l.chats.free.Len()}
		for s := range l.chats.busy.All() {
			if l.servedBy(s.member) {
				stats.Agents++
			}
		}
		all[queue] = stats
	}
	for _, w := range p.waiting {
		switch stats := all[w.Queue]; {
		case w.Unattended():
		case w.ticket():
			stats.Tickets.add(w.Rank.GetSinceMs())
		default:
			stats.Live.add(w.Rank.GetSinceMs())
		}
	}
	return all
}

func (b *Backlog) add(since int64) {
	if b.Count == 0 || since < b.Oldest {
		b.Oldest = since
	}
	b.Count++
}

// countEntry counts an attempt, unless it continues the wait of the previous one, which may be nil.
func (p *Pool) countEntry(w *Waiting, previous *waitingConversation) {
	continues := previous != nil && previous.Queue == w.Queue && !previous.Aside()
	if !continues && !w.Aside() && !w.Rank.GetAgain() {
		p.queue(w.Queue).flow.Started++
	}
}

// countExit counts the end of a wait as the queue's digest does.
func (p *Pool) countExit(w *Waiting, left *que.Left) {
	if w.Aside() || left.Again {
		return
	}
	flow := &p.queue(w.Queue).flow
	switch left.Why {
	case que.LeftWhy_ASSIGNED, que.LeftWhy_MOVED:
		flow.Assigned++
	case que.LeftWhy_ENDED:
		flow.Abandoned++
	}
}
