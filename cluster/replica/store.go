package replica

import (
	"errors"
	"fmt"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"parley/cluster/journal"
)

// groupLog implements raft.Storage for one shard of the store. It is used only by the worker.
type groupLog struct {
	h     *Host
	shard uint16
}

// InitialState is called once, when the group is created.
func (l groupLog) InitialState() (*pb.HardState, *pb.ConfState, error) {
	g := l.h.Store.Group(l.shard)
	m, err := l.h.membersOf(g)
	if err != nil {
		return nil, nil, err
	}
	return &pb.HardState{Term: &g.Hard.Term, Vote: &g.Hard.Vote, Commit: &g.Hard.Commit}, m.confState(), nil
}

// membersOf returns the stored members of a group. There are none for a replica that waits for its first snapshot.
func (h *Host) membersOf(g journal.Group) (members, error) { return storedMembers(h.Store, g) }

func storedMembers(s *journal.Store, g journal.Group) (members, error) {
	switch {
	case g.State == journal.Waiting:
		return members{}, nil
	case g.Conf == nil:
		return founder(s.NodeID()), nil
	}
	return decodeMembers(g.Conf)
}

func (l groupLog) Entries(lo, hi, maxSize uint64) ([]*pb.Entry, error) {
	es, err := l.h.Store.Entries(l.shard, lo, hi, max(maxSize, 1))
	if err != nil {
		return nil, logError(err)
	}
	out, memory := make([]*pb.Entry, len(es)), make([]raftEntry, len(es))
	for i, e := range es {
		t := pb.EntryNormal
		if e.Type == journal.Change {
			t = pb.EntryConfChangeV2
		}
		out[i] = memory[i].set(t, e.Index, e.Term, e.Payload)
	}
	return out, nil
}

func (l groupLog) Term(i uint64) (uint64, error) {
	t, err := l.h.Store.Term(l.shard, i)
	return t, logError(err)
}

func (l groupLog) LastIndex() (uint64, error) { return l.h.Store.Group(l.shard).Last, nil }

func (l groupLog) FirstIndex() (uint64, error) { return l.h.Store.Group(l.shard).First, nil }

// Snapshot returns the current index of the state. The data is sent on a stream, at this index or a later one; raft accepts any
// index from which the follower can continue with the log. A slot is reserved here, so that the queue cannot overflow.
func (l groupLog) Snapshot() (*pb.Snapshot, error) {
	if !l.h.snapshots.acquire() {
		return nil, raft.ErrSnapshotTemporarilyUnavailable
	}
	g := l.h.Store.Group(l.shard)
	m, err := l.h.membersOf(g)
	if err != nil {
		return nil, err
	}
	return &pb.Snapshot{Metadata: &pb.SnapshotMetadata{Index: &g.Applied, Term: &g.AppliedTerm, ConfState: m.confState()}}, nil
}

// logError converts an error into one that raft handles. raft panics on other errors, which is intended, because the store has
// already called Fatal.
func logError(err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, journal.ErrCompacted):
		return raft.ErrCompacted
	case errors.Is(err, journal.ErrUnavailable):
		return raft.ErrUnavailable
	}
	return fmt.Errorf("replica: read the log: %w", err)
}

// raftEntry is an entry together with the values that its fields point to, so that a list of entries needs no allocation for each.
type raftEntry struct {
	entry       pb.Entry
	kind        pb.EntryType
	index, term uint64
}

func (e *raftEntry) set(kind pb.EntryType, index, term uint64, data []byte) *pb.Entry {
	e.kind, e.index, e.term = kind, index, term
	e.entry.Type, e.entry.Index, e.entry.Term, e.entry.Data = &e.kind, &e.index, &e.term, data
	return &e.entry
}

func toLog(e *pb.Entry) journal.LogEntry {
	t := journal.Normal
	if e.GetType() == pb.EntryConfChangeV2 {
		t = journal.Change
	}
	return journal.LogEntry{Index: e.GetIndex(), Term: e.GetTerm(), Type: t, Payload: e.GetData()}
}
