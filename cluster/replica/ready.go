package replica

import (
	"fmt"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"parley/cluster/journal"
)

// ready handles what raft wants to be written, applied and sent, until there is nothing more.
func (w *worker) ready(g *group) {
	for g.rn.HasReady() {
		rd := g.rn.Ready()
		g.setIndexes(rd.Entries)
		if n := len(rd.Entries); n > 0 {
			g.lastIndex = rd.Entries[n-1].GetIndex()
		}
		for _, m := range rd.Messages {
			switch m.GetTo() {
			case raft.LocalAppendThread:
				w.append(g, m)
			case raft.LocalApplyThread:
				g.apply(m)
			default:
				w.send(g, m)
			}
		}
		g.confirmed(rd.ReadStates)
		if rd.SoftState != nil || rd.HardState != nil && rd.GetTerm() != g.term {
			g.noteTerm(w)
		}
	}
	g.releaseRestWaiters()
	w.awaitApplier(g)
	w.wakeIfChanged(g)
	if g.removedFromGroup() {
		w.leave(g)
	}
}

// setIndexes sets the positions in the log for this round's proposals. They are the last entries of the log, because nothing is
// appended between their message and this call.
func (g *group) setIndexes(entries []*pb.Entry) {
	if len(g.stepped) == 0 {
		return
	}
	tail := entries[len(entries)-len(g.stepped):]
	for i, p := range g.stepped {
		p.index, p.term = tail[i].GetIndex(), tail[i].GetTerm()
	}
	g.flying = append(g.flying, g.stepped...)
	g.stepped = emptied(g.stepped)
}

// append passes entries, the hard state and the messages that depend on them to the writer. A new commit index alone is not
// written, because after a crash the applied index is used and the leader sends the rest. A new term is written even if nothing
// depends on it (it was received in a heartbeat), because raft reports it only once.
func (w *worker) append(g *group, m *pb.Message) {
	j := logJob{g: g, responses: m.GetResponses(), at: w.now, write: journal.LogWrite{Shard: g.shard}}
	j.write.Entries = make([]journal.LogEntry, len(m.GetEntries()))
	for i, e := range m.GetEntries() {
		j.write.Entries[i] = toLog(e)
		if j.write.Entries[i].Type == journal.Change { // the previous change must be stored as committed, also if a heartbeat has said so
			st := g.rn.BasicStatus()
			j.write.Hard = &journal.HardState{Term: st.GetTerm(), Vote: st.GetVote(), Commit: st.GetCommit()}
		}
	}
	if m.GetTerm() != 0 {
		j.write.Hard = &journal.HardState{Term: m.GetTerm(), Vote: m.GetVote(), Commit: m.GetCommit()}
	}
	j.vote = len(j.write.Entries) == 0
	if s := m.GetSnapshot(); s != nil {
		w.beginInstall(g, s, j)
		return
	}
	if len(j.write.Entries) == 0 && len(j.responses) == 0 && (j.write.Hard == nil || j.write.Hard.Term == g.term) {
		return
	}
	w.enqueue(g, j)
}

// enqueue passes a job of a group to the writer. While a snapshot is being installed, the jobs wait, so that their order is kept.
func (w *worker) enqueue(g *group, j logJob) {
	if g.install != nil {
		g.behind = append(g.behind, j)
		return
	}
	g.writes++
	w.jobs = append(w.jobs, j)
}

// apply passes committed entries together with their proposals to the applier. Changes of the members take effect here, because
// the entry is committed and raft must not use the old members any more.
func (g *group) apply(m *pb.Message) {
	j := applyJob{g: g, lead: g.led, responses: m.GetResponses()}
	j.entries = make([]journal.Committed, 0, len(m.GetEntries()))
	j.props = make([]*proposal, 0, len(m.GetEntries()))
	for _, e := range m.GetEntries() {
		c := journal.Committed{Shard: g.shard, Entry: toLog(e)}
		if e.GetType() == pb.EntryConfChangeV2 {
			c.Conf = g.change(e)
		}
		if c.Scrubs() && g.led != 0 {
			g.compare(e.GetIndex())
		}
		p := g.proposerOf(e)
		if p != nil {
			c.Batch = p.batch
			g.noteAttachments(p.batch, e.GetIndex())
		}
		j.entries, j.props = append(j.entries, c), append(j.props, p)
	}
	g.applies++
	g.h.applier(g.shard).put(j)
}

// proposerOf returns the proposal of an entry that was proposed on this node in this term, or nil for other entries.
func (g *group) proposerOf(e *pb.Entry) *proposal {
	if len(g.flying) == 0 || g.flying[0].index != e.GetIndex() || g.flying[0].term != e.GetTerm() {
		return nil
	}
	p := g.flying[0]
	g.flying = g.flying[1:]
	return p
}

// change switches to the members in an entry, and returns their encoding.
func (g *group) change(e *pb.Entry) []byte {
	cc, added, err := readChange(e.GetData())
	if err != nil {
		panic(fmt.Sprintf("replica: shard %d: entry %d: %v", g.shard, e.GetIndex(), err))
	}
	g.members = g.members.changed(g.rn.ApplyConfChange(cc), added)
	g.changing, g.changed = time.Time{}, e.GetIndex()
	return g.members.encode()
}
