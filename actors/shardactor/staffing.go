package shardactor

import (
	"sync"
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/que"
)

const (
	staffingAfter = 250 * time.Millisecond // changes of agents within this time are handled together

	// How long a queue is without agents before it counts as unstaffed. An agent who loses the connection still accepts during the grace
	// period, but agents who only pick by hand count while they are connected: for them it is longer than a console takes to reload.
	unstaffedAfter = time.Second
	pickersAfter   = 5 * time.Second
)

// staffing is the last message that a queue has received about whether an agent serves it.
type staffing struct {
	told    bool
	staffed bool
	skills  bool      // conversations that require skills were waiting at the last check
	free    bool      // an agent can take another conversation
	empty   time.Time // time since which no agent serves the queue; zero = an agent does
}

// lookAtStaffing schedules the next check of which queues have agents. Waiting customers are shown a position only while an agent
// serves their queue.
func (d *distributor) lookAtStaffing(after time.Duration) {
	if d.looking {
		return
	}
	d.looking = true
	d.s.after(after, func(*shardActor) {
		d.looking = false
		if !d.closed {
			d.updateStaffing()
		}
	})
}

// updateStaffing informs each queue that has its first agent, or that has had none for a while. After a start, no queue counts as
// unstaffed until the state of all members is known.
func (d *distributor) updateStaffing() {
	known := sync.OnceValue(d.knowsAllMembers)
	now, again, c := d.s.lease.host.Clock(), false, d.s.lease.host.ShardNode.Config()
	for q, l := range d.queues {
		if free := d.index.Free(q); l.staff.free != free {
			l.staff.free = free
			d.s.publisher.publishNow(id.Ref{Kind: id.Queue, ID: q})
		}
		d.publishLacks(q)
		staffed, after := d.index.Staffed(q), unstaffedAfter
		if c.Queue(q).GetPullOnly() {
			after = pickersAfter
		}
		switch {
		case staffed:
			l.staff.empty = time.Time{}
		case l.staff.empty.IsZero():
			l.staff.empty = now
		}
		switch {
		case l.staff.told && l.staff.staffed == staffed:
		case !staffed && (!known() || now.Sub(l.staff.empty) < after):
			again = true
		default:
			d.tellStaffing(q, staffed)
		}
	}
	if again {
		d.lookAtStaffing(time.Second)
	}
}

func (d *distributor) knowsAllMembers() bool {
	for _, k := range d.agents {
		if !k.told {
			return false
		}
	}
	return true
}

// publishLacks schedules a digest while conversations that require skills wait, and once after that, because what they lack changes with
// the agents and with time, and not only with the queue's events.
func (d *distributor) publishLacks(q id.ID) {
	staff, skills := &d.queues[q].staff, d.index.RequiresSkills(q)
	if t := d.s.publisher.topics[id.Ref{Kind: id.Queue, ID: q}]; t != nil && (skills || staff.skills) {
		d.s.publisher.scheduleView(t)
	}
	staff.skills = skills
}

// addStaffing adds to the digest of a queue whether an agent can take another conversation, and for which skills there is no agent.
func (s *shardActor) addStaffing(r id.Ref, view event.Message) {
	digest, ok := view.(*que.Digest)
	if d := s.pools[s.lease.host.ShardNode.Config().PoolOf(r.ID)]; ok && d != nil && d.queues[r.ID] != nil {
		digest.Free, digest.Lacks = d.queues[r.ID].staff.free, d.index.Lacks(r.ID)
	}
}

func (d *distributor) tellStaffing(q id.ID, staffed bool) {
	l := d.queues[q]
	l.staff.told, l.staff.staffed = true, staffed
	body := &que.Command{Body: &que.Command_Staffing{Staffing: &que.Staffing{Staffed: staffed}}}
	d.s.askEntity(id.Ref{Kind: id.Queue, ID: q}, body, rosterWait, func(a actors.Answer) {
		if a.Err == nil && a.Refusal == nil {
			return
		}
		d.s.lease.tell(func(*shardActor) {
			l.staff.told = false
			if !d.closed {
				d.lookAtStaffing(rosterLast)
			}
		})
	})
}
