package replica

import (
	"slices"
	"time"

	"go.etcd.io/raft/v3"

	"parley/cluster/journal"
	"parley/engine/id"
)

// Delays for the election of a leader after the connection to the old one was lost. First all followers forget the leader,
// because a follower that still has a leader refuses to vote. Then they campaign one after the other, so that the votes are not
// split.
const (
	forgetFor = 10 * time.Millisecond
	turnEvery = 80 * time.Millisecond
)

// Down reports that the connection to a node was lost. Every group that the node led immediately elects a new leader instead of
// waiting for its timers. A wrong report is harmless, because a follower that still receives messages from the leader refuses to
// vote.
func (h *Host) Down(peer id.ID) {
	h.forEachGroup(func(w *worker, g *group) {
		if g.led == 0 && g.lead != raft.None && g.nodeOf(g.lead) == peer {
			g.elect(w, peer)
		} else if g.led != 0 && g.members.replicaOn(peer) != 0 {
			w.wake(g) // a follower that restarts learns of its leader from a heartbeat
		}
	})
}

func (g *group) elect(w *worker, gone id.ID) {
	if err := g.rn.ForgetLeader(); err != nil {
		return
	}
	w.touch(g)
	turn := g.campaignRank(gone)
	if turn < 0 {
		return
	}
	w.after(forgetFor+time.Duration(turn)*turnEvery, func() {
		st := g.rn.BasicStatus()
		if w.groups[g.shard] == g && !g.leaving && st.Lead == raft.None && st.RaftState == raft.StateFollower {
			g.campaign()
			w.touch(g)
		}
	})
}

// campaignRank returns this replica's position among the remaining voters, or -1 if it is not one of them. The order starts with
// a different voter for each shard, so that the groups of the lost node are distributed among the remaining nodes. Voters
// with indexes come first.
func (g *group) campaignRank(gone id.ID) int {
	left := slices.DeleteFunc(slices.Clone(g.members.voters), func(r uint64) bool { return g.members.nodes[r] == gone })
	slices.Sort(left)
	if !slices.Contains(left, g.replica) {
		return -1
	}
	indexed := g.indexed(g.replica)
	alike := slices.DeleteFunc(slices.Clone(left), func(r uint64) bool { return r != g.replica && g.indexed(r) != indexed })
	rank := (slices.Index(alike, g.replica) + int(g.shard)) % len(alike)
	if !indexed {
		rank += len(left) - len(alike)
	}
	return rank
}

// Transfer transfers the leadership of a shard to the replica on a node. The zero ID stands for the replica with the longest log.
// Transfer returns immediately. Proposals wait during the transfer, but at most for half a second. Errors: ErrNotLeader.
func (h *Host) Transfer(shard uint16, to id.ID) error {
	if h.Term(shard) == 0 {
		return journal.ErrNotLeader
	}
	h.worker(shard).mailbox.put(event{kind: request, shard: shard, do: func(w *worker, g *group) {
		if g == nil || g.led == 0 || g.leaving {
			return
		}
		replica := g.members.replicaOn(to)
		if to.IsZero() {
			replica = g.successor(nil)
		}
		if replica != 0 && replica != g.replica {
			g.transferTo(replica)
			w.touch(g)
		}
	}})
	return nil
}

// TransferAll transfers the leadership of all shards that this node leads, where possible. It is called before the node stops.
func (h *Host) TransferAll() {
	for s := range h.Shards() {
		// Shards that this node does not lead need no transfer.
		_ = h.Transfer(s, id.ID{})
	}
}

// forEachGroup calls a function for all groups on their workers.
func (h *Host) forEachGroup(do func(*worker, *group)) {
	for i, w := range h.workers {
		w.mailbox.put(event{kind: request, shard: uint16(i), do: func(w *worker, _ *group) {
			for _, g := range w.groups {
				if g != nil && !g.leaving {
					do(w, g)
				}
			}
		}})
	}
}
