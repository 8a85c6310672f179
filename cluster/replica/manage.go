package replica

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
	"google.golang.org/protobuf/proto"

	"parley/engine/id"
)

// A learner has caught up when its log is at most caughtUp entries behind the committed index. A change of members that is not
// applied after changeLost is given up, and proposed again if it is still wanted.
const (
	caughtUp   = 200
	changeLost = 10 * time.Second
)

// Want sets the nodes that should hold the shard's replicas. It may be called on any node; the leader makes the change step by
// step. It adds a learner for each new node, and when all of them have caught up, one joint change makes them voters and removes
// the unwanted replicas, unless their indexes are still needed. nil: no change.
func (h *Host) Want(shard uint16, nodes []id.ID) {
	if shard >= h.Shards() {
		return
	}
	if nodes == nil {
		h.shards[shard].want.Store(nil)
		return
	}
	nodes = slices.Clone(nodes)
	if old := h.shards[shard].want.Swap(&nodes); old != nil && slices.Equal(*old, nodes) {
		return
	}
	h.worker(shard).mailbox.put(event{kind: request, shard: shard, do: func(w *worker, g *group) {
		if g != nil {
			g.continueMove(w)
		}
	}})
}

// continueMove takes the next step towards the wanted members as soon as the previous one is complete. stepMove alone, which is
// called twice a second, would take seconds for one shard.
func (g *group) continueMove(w *worker) {
	if g.led != 0 && !g.leaving && !g.members.joint() { // raft leaves a joint configuration itself
		g.stepMove(w)
	}
}

// stepMove takes the next step towards the wanted members, if there is one.
func (g *group) stepMove(w *worker) {
	g.report()
	want := g.h.shards[g.shard].want.Load()
	if w.now.Sub(g.changing) >= changeLost {
		g.changing = time.Time{}
	}
	if g.led == 0 || g.changed != 0 || !g.changing.IsZero() {
		return
	}
	if g.members.joint() {
		// raft leaves a joint configuration itself, but not during a transfer of the leadership. After a transfer it waits for the next
		// entry, and in an idle shard there is none.
		g.propose(w, nil)
		return
	}
	if want == nil || len(*want) == 0 {
		return
	}
	for _, node := range *want {
		if g.members.replicaOn(node) == 0 {
			g.propose(w, map[uint64]id.ID{g.members.next: node}, single(pb.ConfChangeAddLearnerNode, g.members.next))
			return
		}
	}
	needed := g.neededForIndexes(*want)
	if len(needed) > 0 && g.activeVoters() >= len(*want) {
		return // otherwise the learners get their votes at once, and only the needed replicas stay
	}
	var changes []*pb.ConfChangeSingle
	for _, m := range g.members.list() {
		wanted := slices.Contains(*want, m.Node) || slices.Contains(needed, m.Replica)
		switch {
		case wanted && m.Learner && (!g.caughtUp(m.Replica) || !g.hasFiles(m)):
			return
		case wanted && m.Learner:
			changes = append(changes, single(pb.ConfChangeAddNode, m.Replica))
		case !wanted && m.Replica == g.replica:
			if to := g.successor(*want); to != 0 {
				g.transferTo(to)
				w.touch(g)
				return
			}
			if !g.hasLearnerOn(*want) { // otherwise it stays until that one votes, which saves an election
				changes = append(changes, single(pb.ConfChangeRemoveNode, m.Replica))
			}
		case !wanted:
			changes = append(changes, single(pb.ConfChangeRemoveNode, m.Replica))
		}
	}
	if len(changes) > 0 {
		g.propose(w, nil, changes...)
	}
}

func (g *group) hasLearnerOn(nodes []id.ID) bool {
	return slices.ContainsFunc(g.members.list(), func(m Member) bool { return m.Learner && slices.Contains(nodes, m.Node) })
}

// neededForIndexes returns the unwanted voters that stay for now, because they have indexes that a wanted node still lacks.
func (g *group) neededForIndexes(want []id.ID) (needed []uint64) {
	lacks := func(node id.ID) bool {
		r := g.members.replicaOn(node)
		return g.answers(r) && !g.indexed(r)
	}
	if !slices.ContainsFunc(want, lacks) {
		return nil
	}
	for _, r := range g.members.voters {
		if !slices.Contains(want, g.members.nodes[r]) && g.answers(r) && g.indexed(r) {
			needed = append(needed, r)
		}
	}
	return needed
}

func (g *group) indexed(replica uint64) bool {
	return g.h.opts.Indexed(g.shard, g.members.nodes[replica])
}

// answers reports whether a replica is the leader itself, or active.
func (g *group) answers(replica uint64) bool { return replica == g.replica || g.active(replica) }

func (g *group) activeVoters() (n int) {
	for _, r := range g.members.voters {
		if g.answers(r) {
			n++
		}
	}
	return n
}

func single(t pb.ConfChangeType, replica uint64) *pb.ConfChangeSingle {
	return &pb.ConfChangeSingle{Type: t.Enum(), NodeId: &replica}
}

func (g *group) propose(w *worker, added map[uint64]id.ID, changes ...*pb.ConfChangeSingle) {
	cc := &pb.ConfChangeV2{Changes: changes}
	if len(added) > 0 {
		cc.Context = changeContext(added)
	}
	if err := g.rn.ProposeConfChange(cc); err != nil {
		return // a transfer is in progress: try again at the next call
	}
	g.h.opts.Logger.Info("members change", "shard", g.shard, "change", pb.ConfChangesToString(changes))
	g.changing = w.now
	w.touch(g)
}

// caughtUp reports whether a replica's log is close to the committed index.
func (g *group) caughtUp(replica uint64) bool {
	var match uint64
	var live bool
	g.rn.WithProgress(func(r uint64, _ raft.ProgressType, p tracker.Progress) {
		if r == replica {
			match, live = p.Match, p.State == tracker.StateReplicate
		}
	})
	return live && match+caughtUp >= g.rn.BasicStatus().GetCommit()
}

// successor returns the voter with the longest log on one of the given nodes, or 0 if there is none other than this node. Voters
// with indexes come first.
func (g *group) successor(among []id.ID) uint64 {
	var best, match uint64
	var bestIndexed bool
	g.rn.WithProgress(func(r uint64, t raft.ProgressType, p tracker.Progress) {
		fit := t == raft.ProgressTypePeer && r != g.replica && g.active(r) && slices.Contains(g.members.voters, r)
		if !fit || among != nil && !slices.Contains(among, g.members.nodes[r]) {
			return
		}
		indexed := g.indexed(r)
		if best == 0 || indexed && !bestIndexed || indexed == bestIndexed && p.Match > match {
			best, match, bestIndexed = r, p.Match, indexed
		}
	})
	return best
}

var errChange = errors.New("replica: unreadable change of members")

// readChange decodes an entry that changes the members.
func readChange(data []byte) (*pb.ConfChangeV2, map[uint64]id.ID, error) {
	cc := &pb.ConfChangeV2{}
	if err := proto.Unmarshal(data, cc); err != nil {
		return nil, nil, fmt.Errorf("%w: %w", errChange, err)
	}
	added, err := readContext(cc.GetContext())
	return cc, added, err
}
