package replica

import (
	"time"

	pb "go.etcd.io/raft/v3/raftpb"
)

// lastAppend is the state of the appends from a leader to one follower.
type lastAppend struct {
	replica  uint64
	sent     time.Time
	withheld *pb.Message // a later append without entries that was not sent; nil: there is none
	firstAck uint64      // the first index that the follower has acknowledged in this term; 0: none yet
}

// withholds reports whether an append is kept back. raft sends an append without entries for each new commit index, and the
// follower answers it. This doubles the messages, although the next append or heartbeat has the index too.
//
// raft also uses such appends as probes, which find lost entries. It repeats a probe after each heartbeat, so an append is kept
// back only for a tick after the last one that was sent.
func (g *group) withholds(m *pb.Message, now time.Time) bool {
	last := g.lastAppendTo(m.GetTo())
	if len(m.GetEntries()) == 0 && now.Sub(last.sent) < TickEvery && !g.commitIsAwaited(now) {
		last.withheld = m
		return true
	}
	last.sent, last.withheld = now, nil
	return false
}

func (g *group) lastAppendTo(replica uint64) *lastAppend {
	for i := range g.appends {
		if g.appends[i].replica == replica {
			return &g.appends[i]
		}
	}
	g.appends = append(g.appends, lastAppend{replica: replica})
	return &g.appends[len(g.appends)-1]
}

// commitIsAwaited reports whether something may wait for the followers to apply: a change of members, a backup, or the nodes that
// read the records of the cluster from their own replica of shard 0.
func (g *group) commitIsAwaited(now time.Time) bool {
	return g.shard == 0 || g.changingMembers() || g.h.isFrozen(now)
}

// changingMembers reports whether the leader is in any step of a change of members.
func (g *group) changingMembers() bool {
	return g.changed != 0 || !g.changing.IsZero() || g.members.joint() || len(g.members.learners) > 0
}

// sendWithheld sends the appends that were kept back. The host must be frozen.
func (w *worker) sendWithheld(g *group) {
	for _, last := range g.appends {
		if last.withheld != nil {
			w.send(g, last.withheld)
		}
	}
}
