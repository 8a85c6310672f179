package replica

import (
	"cmp"
	"maps"
	"slices"
	"time"

	pb "go.etcd.io/raft/v3/raftpb"

	"parley/engine/id"
)

// peerBuffer collects the messages of one round to one node, so that heartbeats and entries of all groups are sent together.
type peerBuffer struct {
	node    id.ID
	buf     []byte
	appends []appended
}

// mostKeptBytes is the capacity up to which the memory of a peerBuffer is used again. The transport gets a copy.
const mostKeptBytes = 128 << 10

// appended identifies a message with entries in a buffer. If the buffer is lost on this node, raft is informed.
type appended struct {
	g       *group
	replica uint64
}

// send adds a message to the buffer for the node that has the replica. The buffer is sent at the end of the round. Messages to an
// unknown node are lost, which raft tolerates.
func (w *worker) send(g *group, m *pb.Message) {
	node := g.nodeOf(m.GetTo())
	if m.GetType() == pb.MsgSnap {
		w.h.snapshots.start(g, node, m)
		return
	}
	// raft would forward this read or transfer to the new leader, but it was intended for this node, whose term has ended.
	if _, ok := kindOf[m.GetType()]; !ok || node.IsZero() {
		return
	}
	if m.GetType() == pb.MsgApp {
		if g.withholds(m, w.now) {
			return
		}
		g.addChecksum(m)
	}
	p := w.buffer(node)
	p.buf = frame(p.buf, func(b []byte) []byte { return appendMessage(b, g.shard, m) })
	if m.GetType() == pb.MsgApp {
		p.appends = append(p.appends, appended{g, m.GetTo()})
	}
	if len(p.buf) > maxMessage {
		w.flushPeer(p)
	}
}

func (w *worker) buffer(node id.ID) *peerBuffer {
	for _, p := range w.out {
		if p.node == node {
			return p
		}
	}
	p := &peerBuffer{node: node}
	w.out = append(w.out, p)
	return p
}

func (w *worker) flush() {
	for _, p := range w.out {
		w.flushPeer(p)
	}
}

func (w *worker) flushPeer(p *peerBuffer) {
	if len(p.buf) == 0 {
		return
	}
	if !w.h.opts.Transport.Send(p.node, slices.Clone(p.buf)) {
		w.h.metrics.unsent.Inc()
		for _, a := range p.appends {
			if w.groups[a.g.shard] == a.g && !a.g.leaving {
				a.g.rn.ReportUnreachable(a.replica)
			}
		}
	}
	p.buf, p.appends = p.buf[:0], p.appends[:0]
	if cap(p.buf) > mostKeptBytes {
		p.buf = nil
	}
}

// Receive handles a buffer from another node and takes ownership of its memory. The transport has authenticated the sender. If
// the buffer contains unreadable messages, it returns an error and handles the others.
func (h *Host) Receive(from id.ID, buffer []byte) error {
	es, err := unframe(buffer)
	for _, e := range es {
		if e.shard == pulseShard && e.kind == kindHere {
			err = cmp.Or(err, h.receivePulse(from, e.msg.GetContext()))
		} else if e.shard < h.Shards() && !h.worker(e.shard).mailbox.receive(e.event(from, len(buffer)/len(es))) {
			h.metrics.unheard.Inc()
		}
	}
	return err
}

func (e envelope) event(from id.ID, bytes int) event {
	ev := event{kind: fromPeer, shard: e.shard, from: from, bytes: bytes, msg: e.msg}
	if e.kind >= kindGone {
		ev.own = e.kind
	}
	return ev
}

// sendReport adds a message of this package to the buffer for a node.
func (w *worker) sendReport(g *group, node id.ID, kind byte, to uint64) {
	p := w.buffer(node)
	p.buf = frame(p.buf, func(b []byte) []byte { return appendOwn(b, g.shard, kind, to, g.replica) })
}

// report sends a message about an index to the leader's replica.
func (w *worker) report(g *group, kind byte, index uint64, context []byte) {
	w.reportAs(g, g.replica, kind, index, context)
}

// reportAs is like report with a replica id other than the current one.
func (w *worker) reportAs(g *group, replica uint64, kind byte, index uint64, context []byte) {
	if node := g.nodeOf(g.lead); g.lead != g.replica && !node.IsZero() {
		p := w.buffer(node)
		p.buf = frame(p.buf, func(b []byte) []byte { return appendReport(b, g.shard, kind, g.lead, replica, index, context) })
	}
}

// receive handles one message from another node.
func (w *worker) receive(g *group, e *event) {
	m := e.msg
	switch {
	case g == nil:
		w.receiveUnheld(e, m)
	case g.leaving:
	case e.own == kindPurged: // a removed replica does not know the current ids
		g.purged(m.GetFrom(), e.from, m.GetIndex())
	case m.GetTo() > g.replica:
		// The group knows a later replica on this node, so either this one was removed or the message is wrong. Only a member can decide
		// this, so a member is asked.
		w.sendReport(g, e.from, kindHere, m.GetFrom())
	case m.GetTo() < g.replica:
	case e.own == kindGone:
		if known := g.members.nodes[m.GetFrom()]; known.IsZero() || known == e.from {
			w.leave(g)
		}
	case g.removed(m.GetFrom()):
		w.sendReport(g, e.from, kindGone, m.GetFrom())
	case e.own != 0:
		g.receiveReport(w, e)
	default:
		if node, known := g.members.nodes[m.GetFrom()]; known && node != e.from {
			return // the replica id belongs to another node
		} else if !known {
			g.learned[m.GetFrom()] = e.from
		}
		g.heard[m.GetFrom()], g.spoken = w.now, w.now
		if g.quiet.listed && g.led != 0 && m.GetType() != pb.MsgHeartbeatResp {
			w.wake(g) // a follower that asks for votes needs a heartbeat
		}
		if m.GetType() == pb.MsgApp && g.contradictsLog(m) {
			g.stopForked()
			return
		}
		if m.GetType() == pb.MsgAppResp {
			if !g.acceptAck(w, m) {
				return
			}
			g.appendAnswered()
		}
		if m.GetType() != pb.MsgSnap {
			g.step(m)
			w.touch(g)
		}
		if m.GetType() == pb.MsgAppResp && slices.Contains(g.members.learners, m.GetFrom()) {
			g.continueMove(w) // the learner may have caught up
		}
	}
}

// receiveReport handles a report from a member.
func (g *group) receiveReport(w *worker, e *event) {
	m := e.msg
	if node := g.members.nodes[m.GetFrom()]; node != e.from {
		return
	}
	switch e.own {
	case kindFiles:
		g.filed[m.GetFrom()] = max(g.filed[m.GetFrom()], m.GetIndex())
		g.continueMove(w)
	case kindSum:
		if len(m.GetContext()) == len(checksum{}) {
			g.receiveChecksum(w, m.GetFrom(), m.GetIndex(), checksum(m.GetContext()))
		}
	case kindUnlike:
		g.stopDiverged(m.GetIndex())
	case kindForked:
		g.stopForked()
	}
}

// removed reports whether a replica was a member and was removed. Ids are assigned in ascending order and never reused.
func (g *group) removed(replica uint64) bool {
	_, known := g.members.nodes[replica]
	return !known && replica < g.members.next
}

// receiveUnheld handles a message for a shard that this node does not hold. If a leader sends a message to a replica of this
// node, the group has added the replica: it is created with that id and without data. Other senders receive no answer.
func (w *worker) receiveUnheld(e *event, m *pb.Message) {
	if e.own != 0 || w.joining[e.shard] || m.GetTerm() == 0 || !isLeaderWord(m) {
		return
	}
	if s := w.h.Store.Group(e.shard); m.GetTo() <= s.Replica {
		return
	}
	w.join(e.shard, m.GetTo())
}

// unheard is the time without messages after which a replica asks whether it is still a member.
const unheard = 3 * time.Second

// askForLeader asks the other members. Leaders and candidates find out without it.
func (g *group) askForLeader(w *worker) {
	if g.led != 0 || w.now.Sub(g.spoken) < unheard {
		return
	}
	g.spoken = w.now
	for _, nodes := range [...]map[uint64]id.ID{g.members.nodes, g.learned} {
		for _, r := range slices.Sorted(maps.Keys(nodes)) {
			if r != g.replica {
				w.sendReport(g, nodes[r], kindHere, r)
			}
		}
	}
}
