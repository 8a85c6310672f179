package replica

import (
	"slices"
	"sync"

	pb "go.etcd.io/raft/v3/raftpb"

	"parley/engine/id"
)

// eventKind is the type of an event.
type eventKind uint8

const (
	fromPeer eventKind = iota // a message from another node
	pulsed                    // a pulse from another node
	written                   // the writer has finished a job, so its messages may be sent
	applied                   // entries are applied up to index
	request                   // a request of this node
)

// event is an event for one group.
type event struct {
	kind  eventKind
	shard uint16
	group *group        // group of a written or applied event; if it was replaced in the meantime, the event is dropped
	from  id.ID         // the node that has sent the message
	bytes int           // size of the message
	own   byte          // kind of a message of this package; 0: a raft message
	msg   *pb.Message   // the message of another node
	msgs  []*pb.Message // the messages that have waited for a result
	pulse *pulse
	index uint64
	do    func(*worker, *group) // of a request; the group is nil if this node does not hold the shard
}

// read is a pending ReadIndex.
type read struct {
	shard    uint16
	term     uint64
	done     func(error)
	termOnly bool // the read does not wait for the applier
}

// inbox contains the input of a worker.
type inbox struct {
	events []event
	props  []*proposal
	reads  []read
	ticks  int
	pulse  bool
}

// Limits for the messages that other nodes send to one worker. If the messages of one node exceed maxPeerBytes, further ones are
// dropped, and the groups repeat them. Each round handles at most turnBytes from each node, so that one node does not delay the
// others. Even if all messages are as small as possible, this takes only a few milliseconds.
const (
	maxPeerBytes = 64 << 20
	turnBytes    = 1 << 20
	overhead     = 256 // added to the size of each message
)

// peerMessages contains the pending messages of another node.
type peerMessages struct {
	node   id.ID
	events []event
	bytes  int
}

// take moves the messages for this round to round.
func (s *peerMessages) take(round []event) []event {
	n := 0
	for bytes := 0; n < len(s.events) && bytes < turnBytes; n++ {
		bytes += s.events[n].bytes
		s.bytes -= s.events[n].bytes
	}
	round = append(round, s.events[:n]...)
	if n == len(s.events) {
		s.events = emptied(s.events)
		return round
	}
	clear(s.events[:n]) // the remaining slice shares this memory
	s.events = s.events[n:]
	return round
}

// mailbox collects the input of a worker. The number of proposals in it is limited by the budget, and the number of results by
// the number of jobs. The mailbox itself limits the messages of other nodes.
type mailbox struct {
	signal func() // requests a round
	spare  inbox  // empty; used only by the worker
	mu     struct {
		sync.Mutex
		inbox
		speakers []*peerMessages
		due      bool // some input needs a round; the rest waits for the next one
		stopped  bool
	}
}

// add calls change under the lock and requests a round. It returns false after stop was called.
func (b *mailbox) add(change func(*inbox)) bool {
	b.mu.Lock()
	if b.mu.stopped {
		b.mu.Unlock()
		return false
	}
	change(&b.mu.inbox)
	b.mu.due = true
	b.mu.Unlock()
	b.signal()
	return true
}

func (b *mailbox) put(e event) { b.add(func(in *inbox) { in.events = append(in.events, e) }) }

// putResult adds a result of the writer or the applier. Their stages start the round, if one is needed.
func (b *mailbox) putResult(e event) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !b.mu.stopped {
		b.mu.events = append(b.mu.events, e)
		b.mu.due = b.mu.due || e.kind == written || e.group.awaited
	}
}

// await sets whether the applier's results for a group need a round, including those that are here already.
func (b *mailbox) await(g *group, awaited bool) {
	b.mu.Lock()
	g.awaited = awaited
	due := awaited && len(b.mu.events) > 0
	b.mu.due = b.mu.due || due
	b.mu.Unlock()
	if due {
		b.signal()
	}
}

// receive adds a message from another node. It returns false if too many messages of that node are pending.
func (b *mailbox) receive(e event) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.mu.stopped {
		return true
	}
	i := slices.IndexFunc(b.mu.speakers, func(s *peerMessages) bool { return s.node == e.from })
	if i < 0 {
		i = len(b.mu.speakers)
		b.mu.speakers = append(b.mu.speakers, &peerMessages{node: e.from})
	}
	s := b.mu.speakers[i]
	e.bytes += overhead
	if s.bytes > 0 && s.bytes+e.bytes > maxPeerBytes {
		return false
	}
	s.events = append(s.events, e)
	s.bytes += e.bytes
	if e.kind != pulsed {
		b.mu.due = true
		b.signal()
	}
	return true
}

// propose adds a proposal. It returns false after stop was called.
func (b *mailbox) propose(p *proposal) bool {
	return b.add(func(in *inbox) { in.props = append(in.props, p) })
}

func (b *mailbox) ask(r read) bool {
	return b.add(func(in *inbox) { in.reads = append(in.reads, r) })
}

// tick counts a tick. A worker that was delayed performs at most two ticks at once: with more, every group would start an
// election after the process was suspended.
func (b *mailbox) tick() { b.add(func(in *inbox) { in.ticks = min(in.ticks+1, 2) }) }

// pulse asks the worker for the entries of the next pulse.
func (b *mailbox) pulse() { b.add(func(in *inbox) { in.pulse = true }) }

func (b *mailbox) take() inbox {
	b.mu.Lock()
	defer b.mu.Unlock()
	in := b.mu.inbox
	b.mu.inbox, b.spare, b.mu.due = b.spare, inbox{}, false
	for _, s := range b.mu.speakers {
		in.events = s.take(in.events)
		b.mu.due = b.mu.due || len(s.events) > 0
	}
	if b.mu.due {
		b.signal()
	}
	return in
}

// recycle keeps the memory of a finished round for a later one.
func (b *mailbox) recycle(in inbox) {
	b.spare = inbox{events: emptied(in.events), props: emptied(in.props), reads: emptied(in.reads)}
}

// waiting reports whether some input needs a round.
func (b *mailbox) waiting() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.mu.due
}

// stop makes the mailbox accept no further input, and returns the remaining input.
func (b *mailbox) stop() inbox {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.mu.stopped = true
	in := b.mu.inbox
	b.mu.inbox, b.mu.speakers = inbox{}, nil
	return in
}
