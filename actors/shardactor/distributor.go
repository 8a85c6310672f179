package shardactor

import (
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/que"
	"parley/engine/routing"
)

const (
	reserveWait = routing.AnswerWithin // time for an agent's answer; after that the next agent is asked
	rosterWait  = 2 * time.Second      // time to wait for the state of an agent or a queue
	rosterAgain = time.Second          // silence of all agents after which members are asked for their state, if conversations wait and no free agent is known
	rosterLast  = 8 * time.Second      // longest delay between such requests; it doubles while they bring nothing new
)

// distributor assigns the conversations in the queues of one pool to the pool's agents. It has no log. It follows the queues
// through the applied batches, because they are in the same shard, and the agents through messages, which may be lost. When the
// shard starts, it requests the state of all of them again. It runs on the shard's goroutine and does not poll: it is started by
// new conversations, released capacity, changes of presence, and the end of an exclusion.
type distributor struct {
	s       *shardActor
	pool    id.ID
	index   *routing.Pool
	queues  map[id.ID]*queueState
	agents  map[id.ID]*agentState  // members of the pool
	waiting map[id.ID]time.Time    // by conversation: the time since which it can be assigned
	offerOf map[id.ID]*openOffer   // by conversation
	offerTo map[id.ID][]*openOffer // by agent
	planned time.Time              // time of the next run; zero = none is scheduled
	heard   time.Time              // time of the last message from an agent
	silent  time.Duration
	asking  bool // a request for the state of the members is scheduled
	looking bool // a check of the staffing of the queues is scheduled
	closed  bool
}

// queueState is the distributor's knowledge about a queue.
type queueState struct {
	seq   uint64 // seq of the state that was read; it includes all earlier events
	known bool
	kept  []event.Event // events that were applied during the read, because the result may be older
	staff staffing
}

// agentState is what the distributor has last learned about an agent, and when.
type agentState struct {
	since   time.Time // time since which the state has not changed
	version uint64
	told    bool
	stale   bool // the state was read with an older configuration, and will be read again
}

func newDistributor(s *shardActor, pool id.ID) *distributor {
	return &distributor{s: s, pool: pool, index: routing.NewPool(), queues: map[id.ID]*queueState{}, agents: map[id.ID]*agentState{},
		waiting: map[id.ID]time.Time{}, offerOf: map[id.ID]*openOffer{}, offerTo: map[id.ID][]*openOffer{}, silent: rosterAgain}
}

func (d *distributor) now() time.Time { return d.s.lease.host.Now() }

// follow applies the events of one of the pool's queues.
func (d *distributor) follow(q id.ID, list []event.Event) {
	l := d.queues[q]
	if l == nil {
		return // the configuration with this queue was not applied yet; the queue is read then
	}
	if !l.known {
		l.kept = append(l.kept, list...)
		return
	}
	for i := range list {
		body, ok := list[i].Body.(*que.Event)
		if !ok || list[i].Seq <= l.seq {
			continue
		}
		conversation, waits := d.index.Apply(q, body)
		if conversation.IsZero() {
			continue
		}
		d.followOffer(q, conversation, body)
		if waits {
			d.waiting[conversation] = d.s.lease.host.Clock()
		} else {
			delete(d.waiting, conversation)
		}
	}
	d.run()
}

func (d *distributor) put(w routing.Waiting) {
	d.waiting[w.Conversation] = d.s.lease.host.Clock()
	d.index.PutWaiting(w)
	d.noteOffer(w.Conversation, id.FromBytes(w.Agent), time.Time{})
}

// run assigns all conversations for which there is an agent, and schedules the next run.
func (d *distributor) run() {
	now := d.now()
	for {
		p, ok := d.index.Next(now)
		if !ok {
			break
		}
		if d.awaitsRequeue(p.Agent, now) {
			d.index.Unanswered(p.Waiting.Conversation, p.Agent)
			d.readLater(p.Agent)
			continue
		}
		d.reserve(p)
	}
	if next := d.index.NextChange(); !next.IsZero() && (d.planned.IsZero() || next.Before(d.planned)) {
		d.planned = next
		d.s.at(next, func(*shardActor) {
			if !d.closed {
				d.planned = time.Time{}
				d.lookAtStaffing(staffingAfter) // a requirement may have ended
				d.run()
			}
		})
	}
	d.askMembersAgain()
}

// reserve asks an agent to reserve capacity for a conversation. The id of the reservation is random, because a counter could
// repeat its values after a crash. If the agent does not answer, the next agent is asked with a new id. The first agent releases
// the reservation itself when its lease has ended.
func (d *distributor) reserve(p routing.Pair) {
	l := d.s.lease
	h := l.host
	body := p.Reserve(h.IDs.Random(), h.ShardNode.Config())
	eligible := d.agents[p.Agent].since
	if since := d.waiting[p.Waiting.Conversation]; since.After(eligible) {
		eligible = since
	}
	d.s.askEntity(id.Ref{Kind: id.Agent, ID: p.Agent}, body, reserveWait, func(a actors.Answer) {
		l.tell(func(*shardActor) {
			if !d.closed {
				d.reserved(p, a, eligible)
			}
		})
	})
}

func (d *distributor) reserved(p routing.Pair, a actors.Answer, eligible time.Time) {
	m := d.s.lease.host.Metrics
	reply, _ := a.Reply.(*agt.Reply)
	switch {
	case a.Err != nil:
		m.reserves.WithLabelValues(actors.ErrorName(a.Err)).Inc()
		d.index.Unanswered(p.Waiting.Conversation, p.Agent)
		d.readLater(p.Agent)
	case a.Refusal != nil:
		m.reserves.WithLabelValues("refused").Inc()
		d.index.Refused(p.Waiting.Conversation, p.Agent, reply.GetVersion())
		d.readAgent(p.Agent)
	default:
		m.reserves.WithLabelValues("granted").Inc()
		m.assignSeconds.Observe(d.s.lease.host.Clock().Sub(eligible).Seconds())
		d.index.Granted(p.Waiting.Conversation, p.Agent, reply.GetVersion(), d.now())
	}
	d.run()
}

// askMembersAgain asks all members for their state if conversations wait, no agent is known to be free, and no agent has sent a
// message for a while, because messages may have been lost during a change of the leader.
func (d *distributor) askMembersAgain() {
	if d.asking || len(d.waiting) == 0 { // starved visits all queues, so only the timer calls it
		return
	}
	d.asking = true
	d.s.after(d.silent, func(*shardActor) {
		if d.closed {
			return
		}
		d.asking = false
		if d.starved() && d.now().Sub(d.heard) >= d.silent {
			for a := range d.agents {
				d.readAgent(a)
			}
			d.silent = min(rosterLast, 2*d.silent)
		}
		d.askMembersAgain()
	})
}

// starved reports whether conversations wait in a queue for which no free agent is known.
func (d *distributor) starved() bool {
	for q := range d.queues {
		if d.index.Starved(q) {
			return true
		}
	}
	return false
}

func (d *distributor) close() { d.closed = true }
