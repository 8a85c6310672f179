package replica

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"

	pb "go.etcd.io/raft/v3/raftpb"

	"parley/cluster/journal"
)

// Raft assumes that no disk forgets. If a node with an older copy of its folder forms a majority with a node that was
// away, they elect a leader that lacks committed entries, and the log forks. The checks in this file let the replica
// that has these entries notice the fork before it follows that leader. See "Older copies of a folder" in DESIGN.md.

// ErrForked is the error of a host that has committed entries which the leader of their shard lacks.
var ErrForked = errors.New("this node has acknowledged changes that the other nodes lack, " +
	"because a majority was formed with an older copy of a data folder")

// noChecksum stands for the checksum of an entry that is not in the store.
const noChecksum = 0

// entryChecksum returns the checksum of a stored entry, or noChecksum if the store has no entry with this index and
// term.
func (g *group) entryChecksum(index, term uint64) uint32 {
	entries, err := g.h.Store.Entries(g.shard, index, index+1, 1)
	if err != nil || len(entries) == 0 || entries[0].Term != term {
		return noChecksum
	}
	return crc32.ChecksumIEEE(entries[0].Payload) | 1
}

// addChecksum gives an append the checksum of the entry that precedes it, until the follower is known to have the log
// of this leader. Both sides of a fork can use the same term, so the term of that entry proves nothing.
//
// The first acknowledgement is not enough. raft answers an append that begins below its commit index with that index,
// and compares nothing.
func (g *group) addChecksum(m *pb.Message) {
	firstAck := g.lastAppendTo(m.GetTo()).firstAck
	if firstAck == 0 || m.GetIndex() <= firstAck {
		m.Context = binary.BigEndian.AppendUint32(nil, g.entryChecksum(m.GetIndex(), m.GetLogTerm()))
	}
}

// contradictsLog reports whether an append with a checksum follows an entry that cannot be in a log with the entries
// of this replica.
func (g *group) contradictsLog(m *pb.Message) bool {
	if len(m.GetContext()) != crc32.Size || m.GetTerm() < g.term || g.install != nil {
		return false
	}
	term, err := g.h.Store.Term(g.shard, m.GetIndex())
	if err != nil {
		return false
	}
	if term != m.GetLogTerm() {
		return m.GetIndex() <= g.applied // a later entry may be left over from a deposed leader
	}
	theirs, own := binary.BigEndian.Uint32(m.GetContext()), g.entryChecksum(m.GetIndex(), term)
	return theirs != noChecksum && own != noChecksum && theirs != own
}

// acceptAck reports whether the answer to an append may be passed to raft. A follower that acknowledges more than the
// leader has is told of the fork instead.
func (g *group) acceptAck(w *worker, m *pb.Message) bool {
	if m.GetReject() || m.GetTerm() != g.led {
		return true
	}
	if m.GetIndex() > g.lastIndex {
		node := g.nodeOf(m.GetFrom())
		g.h.logFork.Do(func() {
			g.h.opts.Logger.Error("another node has acknowledged changes that this one lacks. Read its log, and keep its data folder",
				"shard", g.shard, "node", node.String())
		})
		w.sendReport(g, node, kindForked, m.GetFrom())
		return false
	}
	if last := g.lastAppendTo(m.GetFrom()); last.firstAck == 0 {
		last.firstAck = m.GetIndex()
	}
	return true
}

// stopForked stops this node. Following the leader would overwrite its entries, or mix them with others.
func (g *group) stopForked() {
	const remedy = "Do not empty this folder: it may have the only copy of these changes, such as messages and " +
		"revoked keys. To continue with it, stop all other nodes, and run parley cluster recover here. That drops " +
		"what they have acknowledged since. To continue with their data instead, move this folder away, and start " +
		"this node with --join"
	g.h.blockFolder(journal.Forked, fmt.Errorf("shard %d: %w. %s", g.shard, ErrForked, remedy))
}
