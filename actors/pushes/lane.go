package pushes

import (
	"sync"
	"sync/atomic"
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
)

// quotaBytes is the maximum number of bytes in the volatile lane that are sent to one node per second. Further messages are
// dropped, because newer ones will follow.
const quotaBytes = 2 << 20

// quota limits volatile messages and marks to and from a node, which are the only messages without an acknowledgement. Twice the
// quota is accepted from a node, because its seconds start at other times.
type quota struct{ sent, received atomic.Int64 }

func (q *quota) fill()                  { q.sent.Store(0); q.received.Store(0) }
func (q *quota) take(n int) bool        { return q.sent.Add(int64(n)) <= quotaBytes }
func (q *quota) addReceived(n int) bool { return q.received.Add(int64(n)) <= 2*quotaBytes }

// leader returns the peer that leads a shard, or nil if none is known or if it is this node.
func (p *Pushes) leader(shard uint16) *peer {
	if node, ok := p.leaderOf(shard); ok && p.begun.Load() {
		return p.peer(node)
	}
	return nil
}

// Volatile implements actors.Pushes.
func (p *Pushes) Volatile(conv id.ID, v actors.Volatile) {
	if !p.lane(kindVolatile, conv, v) {
		p.metrics.shed.Inc()
	}
}

// shardOf returns the shard of a conversation.
func (p *Pushes) shardOf(conv id.ID) uint16 {
	shard, _ := p.localShards.Shard(id.Ref{Kind: id.Conversation, ID: conv}) // only a queue can be unknown
	return shard
}

func (p *Pushes) lane(kind byte, conv id.ID, v actors.Volatile) bool {
	o := p.leader(p.shardOf(conv))
	if o == nil {
		return false
	}
	w := begin(kind, 96+len(v.Text))
	w.id(conv)
	w.volatile(v)
	return o.quota.take(len(w)) && p.send(o.node, w)
}

// Mark implements actors.Pushes. If marks cannot be sent, the highest marks of each participant are kept for a while.
func (p *Pushes) Mark(conv id.ID, v actors.Volatile) {
	if !p.lane(kindMark, conv, v) {
		p.marks.keep(markKey{conv, v.By}, v, p.opts.Now())
	}
}

// deliverMark passes marks to the leader, which may be this node. It returns false if they cannot be sent.
func (p *Pushes) deliverMark(conv id.ID, v actors.Volatile) bool {
	if _, leads := p.localShards.Leads(p.shardOf(conv)); leads {
		p.localShards.Mark(conv, v)
		return true
	}
	return p.lane(kindMark, conv, v)
}

const (
	maxMarks  = 4096             // marks that wait for a leader; if there are more, clients have to send theirs again
	marksWait = 10 * time.Second // how long they wait
)

type markKey struct {
	conv id.ID
	by   event.Author
}

type marks struct {
	mu struct {
		sync.Mutex
		of map[markKey]delayedMark
	}
}

type delayedMark struct {
	v     actors.Volatile
	since time.Time
}

func (m *marks) init() { m.mu.of = map[markKey]delayedMark{} }

func (m *marks) keep(k markKey, v actors.Volatile, now time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	old, there := m.mu.of[k]
	if !there && len(m.mu.of) >= maxMarks {
		return
	}
	since := now
	if there {
		since = old.since
	}
	m.mu.of[k] = delayedMark{v.HighestMarks(old.v), since}
}

// flush sends the waiting marks.
func (m *marks) flush(p *Pushes, now time.Time) {
	m.mu.Lock()
	late := m.mu.of
	m.mu.of = map[markKey]delayedMark{}
	m.mu.Unlock()
	for k, l := range late {
		if !p.deliverMark(k.conv, l.v) && now.Sub(l.since) < marksWait {
			m.keep(k, l.v, l.since)
		}
	}
}

const (
	maxSessions  = 4000            // sessions in one message
	sessionsWait = 5 * time.Second // how long a list waits for a leader; then it is replaced by the next list
)

// pendingHeartbeats contains the lists of connected sessions that could not be sent to a leader yet.
type pendingHeartbeats struct {
	mu struct {
		sync.Mutex
		late map[uint16]sessionList
	}
}

type sessionList struct {
	live []actors.SessionPair
	at   time.Time
}

func (b *pendingHeartbeats) init() { b.mu.late = map[uint16]sessionList{} }

// Beat implements actors.Pushes.
func (p *Pushes) Beat(shard uint16, live []actors.SessionPair) {
	if !p.list(shard, live) {
		p.beats.mu.Lock()
		p.beats.mu.late[shard] = sessionList{live, p.opts.Now()}
		p.beats.mu.Unlock()
	}
}

func (p *Pushes) list(shard uint16, live []actors.SessionPair) bool {
	o := p.leader(shard)
	if o == nil {
		return false
	}
	for len(live) > 0 {
		part := live[:min(len(live), maxSessions)]
		w := begin(kindSessions, 8+33*len(part))
		w.sessions(shard, part)
		if !p.send(o.node, w) {
			return false
		}
		live = live[len(part):]
	}
	return true
}

func (b *pendingHeartbeats) flush(p *Pushes, now time.Time) {
	b.mu.Lock()
	late := b.mu.late
	b.mu.late = map[uint16]sessionList{}
	b.mu.Unlock()
	for shard, l := range late {
		if _, leads := p.localShards.Leads(shard); leads {
			p.localShards.Beat(shard, l.live)
		} else if !p.list(shard, l.live) && now.Sub(l.at) < sessionsWait {
			b.mu.Lock()
			b.mu.late[shard] = l
			b.mu.Unlock()
		}
	}
}
