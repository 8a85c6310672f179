package replica

import (
	"fmt"
	"sync/atomic"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"parley/cluster/journal"
	"parley/engine/id"
)

// group is the Raft group of one shard on this node. It is used only by its worker, except cutLimit, cutTo and awaited.
type group struct {
	h       *Host
	shard   uint16
	replica uint64
	rn      *raft.RawNode
	members members              // as of the last entry that was passed to the applier
	learned map[uint64]id.ID     // nodes of replicas that have sent messages before this replica knew the members
	heard   map[uint64]time.Time // time of the last message of each replica

	spoken time.Time // time of the last message of any replica

	dirty    bool
	cutLimit atomic.Uint64 // index up to which the log may be truncated; read by the writer
	cutTo    atomic.Uint64 // index up to which the log must be truncated because of an erasure

	term uint64 // the last known term
	lead uint64 // the replica that leads; 0 = unknown
	led  uint64 // the term in which this node leads; 0 = it does not lead

	grace int // number of heartbeats for which a leader's clock still runs at half speed; see graceBeats

	lastIndex uint64 // index of the last entry that raft has appended since the start; a leader has appended at least one

	appends []lastAppend // one for each follower that this node has written to in the term that it leads

	queued  []*proposal // proposals that are not in the log yet
	since   time.Time   // time since which the first queued proposal is held back; zero: it is not held back
	stepped []*proposal // proposals that were passed to raft but whose index is not known yet
	flying  []*proposal // proposals that are in the log but were not passed on to be applied yet

	asks    []read                // reads of this round
	asked   map[uint64][]read     // reads that wait for confirmation by a quorum, by context
	pending []pendingRead         // reads that wait for an index to be applied
	calms   []func(uint64, error) // calls that wait until nothing is in flight
	applied uint64                // the last applied index

	writes  int               // number of jobs in the writer
	applies int               // number of jobs in the applier
	awaited bool              // results of the applier start a round; written under the lock of the mailbox
	offered *journal.Incoming // a received snapshot that raft has not accepted yet
	install *install
	behind  []logJob // jobs that wait until the snapshot is installed
	leaving bool
	left    bool // the store is removing the replica

	files
	quiet    quiet
	compared comparison
	erasing  erasing
	changing time.Time // time at which a change of members was last proposed; zero: there is none
	changed  uint64    // index of a change that is not applied yet; 0: none; until then raft accepts no other change
}

type pendingRead struct {
	index uint64
	reads []read
}

// newGroup creates a group from the state in the store.
func newGroup(h *Host, shard uint16, now time.Time) (*group, error) {
	s := h.Store.Group(shard)
	m, err := h.membersOf(s)
	if err != nil {
		return nil, fmt.Errorf("shard %d: %w", shard, err)
	}
	g := &group{h: h, shard: shard, replica: s.Replica, members: m, term: s.Hard.Term, applied: s.Applied,
		spoken: now, learned: map[uint64]id.ID{}, heard: map[uint64]time.Time{}, asked: map[uint64][]read{},
		filed: map[uint64]uint64{}, lent: map[uint64]bool{}}
	g.rn, err = raft.NewRawNode(&raft.Config{
		ID: s.Replica, Storage: groupLog{h, shard}, Applied: s.Applied, Logger: raftLog{h.opts.Logger, shard},
		ElectionTick: electionTick, HeartbeatTick: heartbeatTick, PreVote: true, CheckQuorum: true,
		AsyncStorageWrites: true, DisableProposalForwarding: true, StepDownOnRemoval: true,
		MaxSizePerMsg: maxMessage, MaxCommittedSizePerReady: maxApplying, MaxInflightMsgs: maxInflight,
		MaxUncommittedEntriesSize: 2 * uint64(h.opts.ShardBytes), // never reached, because Propose refuses proposals earlier
	})
	if err != nil {
		return nil, fmt.Errorf("replica: shard %d: %w", shard, err)
	}
	g.limitCut(now)
	if g.members.alone(g.replica) {
		g.campaign()
	}
	return g, nil
}

// step passes one message to raft. A message that raft refuses is treated as lost.
func (g *group) step(m *pb.Message) {
	defer g.stopIfOutdated()
	if err := g.rn.Step(m); err != nil {
		g.h.opts.Logger.Debug("message refused", "shard", g.shard, "kind", m.GetType().String(), "err", err)
	}
}

func (g *group) campaign() {
	if err := g.rn.Campaign(); err != nil {
		g.h.opts.Logger.Debug("no campaign", "shard", g.shard, "err", err)
	}
}

// removedFromGroup reports whether this replica was removed from the members.
func (g *group) removedFromGroup() bool {
	_, in := g.members.nodes[g.replica]
	return !in && len(g.members.voters) > 0
}

// nodeOf returns the node of a replica.
func (g *group) nodeOf(replica uint64) id.ID {
	if n, ok := g.members.nodes[replica]; ok {
		return n
	}
	return g.learned[replica]
}

// submit writes the queued proposals to the log as one message. During a transfer of the leadership, or if raft does not accept
// them, they wait for at most half a second.
func (g *group) submit(now time.Time) {
	if len(g.queued) == 0 {
		return
	}
	if g.led != 0 && !g.h.isFrozen(now) && g.offer() {
		g.since = time.Time{}
		return
	}
	if g.since.IsZero() {
		g.since = now
	}
	if g.led == 0 || now.Sub(g.since) >= holdFor {
		g.h.drop(g.shard, g.queued)
		g.queued, g.since = nil, time.Time{}
	}
}

func (g *group) offer() bool {
	m := &pb.Message{Type: pb.MsgProp.Enum(), From: &g.replica, Entries: make([]*pb.Entry, len(g.queued))}
	for i, p := range g.queued {
		m.Entries[i] = &p.entry
	}
	if err := g.rn.Step(m); err != nil {
		return false
	}
	g.stepped, g.queued = g.queued, g.stepped
	return true
}

// noteTerm updates the state of the group when the term or the leader has changed. It compares terms instead of roles, because a
// leader may lose the leadership and win it again between two calls.
func (g *group) noteTerm(w *worker) {
	st := g.rn.BasicStatus()
	leads := st.RaftState == raft.StateLeader
	if g.led != 0 && (!leads || st.GetTerm() != g.led) {
		g.endTerm()
	}
	if st.GetTerm() != g.term {
		g.term = st.GetTerm()
		g.h.metrics.terms.Inc()
	}
	g.lead = st.Lead
	g.h.shards[g.shard].leader.Store(&leader{g.nodeOf(g.lead), g.term})
	if leads && g.led == 0 {
		g.led, g.grace = g.term, graceBeats
		g.h.shards[g.shard].led.Store(g.led)
		g.beginFiles()
		for r := range g.members.nodes {
			g.heard[r] = w.now
		}
	}
}

// endTerm ends the proposals of the term. Those in the log may still be committed by another leader; the others will not be. Both
// are reported after the entries that were passed on to be applied.
func (g *group) endTerm() {
	g.h.shards[g.shard].led.Store(0)
	g.forget()
	g.appends = nil
	g.h.applier(g.shard).put(applyJob{g: g, end: &termEnd{shard: g.shard, term: g.led, lead: true,
		unknown: append(g.flying, g.stepped...), dropped: g.queued}})
	g.led, g.flying, g.stepped, g.queued, g.since = 0, nil, nil, nil, time.Time{}
	g.failReads(journal.ErrNotLeader)
	g.failRestWaiters(journal.ErrNotLeader)
}
