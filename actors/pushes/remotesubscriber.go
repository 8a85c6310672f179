package pushes

import (
	"sync"
	"sync/atomic"
	"time"

	"parley/actors"
	"parley/engine/id"
)

// Limits of the data that was sent to one follower and not acknowledged yet. If there is more, volatile messages are dropped, and
// pushes are skipped, which the follower detects and repairs when it has caught up.
const (
	maxVolatileBytes = 1 << 20
	maxPushBytes     = 32 << 20
	maxSubscriptions = 200_000 // subscriptions of one follower
)

// remoteSubscriber is another node that follows entities of this node. All its subscriptions belong to one session, which is
// identified by the follower. A new session ends all subscriptions of the old one.
type remoteSubscriber struct {
	p    *Pushes
	node id.ID

	// order is held shared by a push, and exclusively by a heartbeat or a new session, so that no push overtakes the numbers in a
	// heartbeat.
	order    sync.RWMutex
	session  uint64 // guarded by order, like the next two fields
	newest   uint64 // the last session that was not 0
	channels [id.MaxShards]channel
	sent     atomic.Uint64 // bytes sent in this session
	acked    atomic.Uint64

	mu struct {
		sync.Mutex
		subs          map[uint64]*subscription
		lastHeartbeat time.Time
	}
}

// channel counts the pushes of one shard to the follower.
type channel struct {
	sync.Mutex
	term, last uint64 // term 0 = nothing was pushed in this session
}

func (g *remoteSubscriber) init(p *Pushes, node id.ID) {
	g.p, g.node = p, node
	g.mu.subs = map[uint64]*subscription{}
}

// begin starts a session and ends the previous one; 0 means that there is no session. It returns false for a late message of an
// earlier session, because subscriptions may arrive over two paths at the same time.
func (g *remoteSubscriber) begin(session uint64) bool {
	g.order.Lock()
	same, late := g.session == session, session != 0 && replaced(session, g.newest)
	if same || late {
		g.order.Unlock()
		return same
	}
	g.session = session
	if session != 0 {
		g.newest = session
	}
	for i := range g.channels {
		g.channels[i].term, g.channels[i].last = 0, 0
	}
	g.sent.Store(0)
	g.acked.Store(0)
	g.mu.Lock()
	old := g.mu.subs
	g.mu.subs = map[uint64]*subscription{}
	g.mu.Unlock()
	g.order.Unlock()
	for _, s := range old {
		s.end()
	}
	return true
}

func (g *remoteSubscriber) end() { g.begin(0) }

func (g *remoteSubscriber) subscribe(m message) {
	if m.head.session == 0 {
		g.p.metrics.refused.WithLabelValues("broken").Inc()
		return
	}
	if !g.begin(m.head.session) {
		g.p.metrics.refused.WithLabelValues("stale").Inc()
		return
	}
	shard, err := g.p.localShards.Shard(m.ref)
	s := &subscription{remote: g, ref: m.ref, head: head{session: m.head.session, shard: shard, sub: m.head.sub}}
	if err == nil {
		err = g.add(s)
	}
	if err != nil {
		s.lost(err)
		return
	}
	s.run(g.p.localShards.Listen(m.ref, m.after, s))
}

// add adds a subscription. If its session has ended in the meantime, nothing is sent, not even an error.
func (g *remoteSubscriber) add(s *subscription) error {
	g.order.RLock()
	defer g.order.RUnlock()
	g.mu.Lock()
	defer g.mu.Unlock()
	g.mu.lastHeartbeat = g.p.opts.Now()
	if len(g.mu.subs) >= maxSubscriptions {
		return actors.ErrBusy
	}
	if _, leads := g.p.localShards.Leads(s.head.shard); !leads || g.session != s.head.session {
		return actors.ErrNotHere
	}
	g.mu.subs[s.head.sub] = s
	g.p.metrics.subscriptions.Inc()
	return nil
}

func (g *remoteSubscriber) cancel(h head) {
	g.order.RLock()
	same := g.session == h.session
	g.order.RUnlock()
	if same { // numbers of subscriptions are never reused
		g.remove(h.sub)
	}
}

func (g *remoteSubscriber) remove(sub uint64) {
	g.mu.Lock()
	s := g.mu.subs[sub]
	delete(g.mu.subs, sub)
	g.mu.Unlock()
	if s != nil {
		s.end()
	}
}

func (g *remoteSubscriber) ack(session, bytes uint64) {
	g.order.RLock()
	defer g.order.RUnlock()
	if session == g.session && session != 0 {
		g.acked.Store(bytes)
	}
	g.mu.Lock()
	g.mu.lastHeartbeat = g.p.opts.Now()
	g.mu.Unlock()
}

// silent reports whether the follower has subscriptions and has sent nothing for too long.
func (g *remoteSubscriber) silent(now time.Time) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return len(g.mu.subs) > 0 && now.Sub(g.mu.lastHeartbeat) >= goneAfter
}

// push sends one message in the channel of its shard. Messages that may be dropped are not counted.
func (g *remoteSubscriber) push(kind byte, h head, droppable bool, room int, body func(w *writer)) {
	g.order.RLock()
	defer g.order.RUnlock()
	if g.session != h.session || h.shard >= id.MaxShards {
		return
	}
	c := &g.channels[h.shard]
	c.Lock()
	defer c.Unlock()
	waiting := g.waiting()
	switch {
	case h.term < c.term:
		return // the term has ended, so the message is obsolete
	case droppable && waiting > maxVolatileBytes:
		g.p.metrics.shed.Inc()
		return
	case h.term > c.term:
		c.term, c.last = h.term, 0
	}
	c.last++
	h.number = c.last
	if waiting > maxPushBytes {
		g.p.metrics.lost.Inc()
		return
	}
	w := begin(kind, 32+room)
	w.head(h)
	body(&w)
	if g.p.send(g.node, w) {
		g.sent.Add(uint64(len(w)))
	} else {
		g.p.metrics.lost.Inc()
	}
}

// waiting returns the number of bytes that were sent but not acknowledged.
func (g *remoteSubscriber) waiting() uint64 {
	sent, acked := g.sent.Load(), g.acked.Load()
	return sent - min(sent, acked)
}

// refuse answers a subscription that was not started. The answer is not counted.
func (g *remoteSubscriber) refuse(h head, err error) {
	g.order.RLock()
	defer g.order.RUnlock()
	w := begin(kindLost, 64)
	w.head(h)
	w.err(err)
	if g.session == h.session && g.p.send(g.node, w) {
		g.sent.Add(uint64(len(w)))
	}
}

// beat adds the position of each shard in the follower's session to a heartbeat.
func (g *remoteSubscriber) beat(b *heartbeat, send func()) {
	g.order.Lock()
	defer g.order.Unlock()
	b.session = g.session
	for i := range g.channels {
		c := &g.channels[i]
		if term, leads := g.p.localShards.Leads(uint16(i)); c.term != 0 && leads && term == c.term {
			b.places = append(b.places, shardPosition{uint16(i), c.term, c.last})
		}
	}
	send()
}
