package pushes

import (
	"sync"
	"time"

	"parley/engine/id"
)

// ackEvery is the number of received bytes after which an acknowledgement is sent immediately instead of with the next heartbeat.
const ackEvery = 256 << 10

// peer is another node, with the subscriptions of this node there and the subscriptions of that node here.
type peer struct {
	p      *Pushes
	node   id.ID
	remote remoteSubscriber
	quota  quota

	mu struct {
		sync.Mutex
		up            bool
		session       uint64 // session in which this node follows entities of the peer
		answered      int    // attachments that the peer has confirmed in this session
		lastHeartbeat time.Time
		channels      map[uint16]*receivedPosition
		attached      map[uint64]*attachment
		got           uint64 // bytes received in this session
		told          uint64 // bytes acknowledged
	}
}

// receivedPosition is the position of the last push that was received for a shard.
type receivedPosition struct{ term, last uint64 }

// attachment is one subscription at the peer.
type attachment struct {
	f        *follow
	gen      uint64
	shard    uint16
	asked    time.Time
	answered bool
}

func newPeer(p *Pushes, node id.ID) *peer {
	o := &peer{p: p, node: node}
	o.remote.init(p, node)
	o.renew()
	return o
}

// renew starts a new session and returns the attachments of the old one. The lock must be held unless the peer was just created.
func (o *peer) renew() (was map[uint64]*attachment) {
	was = o.mu.attached
	o.mu.session, o.mu.answered, o.mu.got, o.mu.told = o.p.session(), 0, 0, 0
	o.mu.channels, o.mu.attached = map[uint16]*receivedPosition{}, map[uint64]*attachment{}
	return was
}

func (o *peer) connected() {
	o.mu.Lock()
	o.mu.up, o.mu.lastHeartbeat = true, o.p.opts.Now()
	was := o.renew()
	o.mu.Unlock()
	o.p.attachAgain(was, "up")
}

// disconnected renews everything that was followed at the peer, either there or at another leader.
func (o *peer) disconnected(why string) {
	o.mu.Lock()
	if why == "down" {
		o.mu.up = false
	}
	o.mu.lastHeartbeat = o.p.opts.Now()
	was := o.renew()
	o.mu.Unlock()
	o.p.attachAgain(was, why)
}

// attach requests the events that a follow has not received yet. It returns no error, because an unanswered request is repeated.
func (o *peer) attach(f *follow, gen, cursor uint64, shard uint16) (sub uint64, ok bool) {
	sub = o.p.nextSub.Add(1)
	o.mu.Lock()
	defer o.mu.Unlock()
	if !o.mu.up {
		return 0, false
	}
	w := begin(kindSubscribe, 48)
	w.fixed(o.mu.session)
	w.uint(sub)
	w.ref(f.ref)
	w.uint(cursor)
	if !o.p.send(o.node, w) {
		return 0, false
	}
	if len(o.mu.attached) == 0 {
		o.mu.lastHeartbeat = o.p.opts.Now()
	}
	o.mu.attached[sub] = &attachment{f: f, gen: gen, shard: shard, asked: o.p.opts.Now()}
	return sub, true
}

// detach ends a subscription at the peer.
func (o *peer) detach(sub uint64) {
	o.mu.Lock()
	defer o.mu.Unlock()
	a := o.mu.attached[sub]
	if a == nil {
		return
	}
	o.forget(sub, a)
	w := begin(kindCancel, 24)
	w.fixed(o.mu.session)
	w.uint(sub)
	o.p.send(o.node, w)
}

func (o *peer) forget(sub uint64, a *attachment) {
	delete(o.mu.attached, sub)
	if a.answered {
		o.mu.answered--
	}
}

// take handles a push from the peer. It checks the number of the push before passing it on.
func (o *peer) take(m *message, size int) {
	o.mu.Lock()
	if m.head.session != o.mu.session || m.head.shard >= id.MaxShards {
		o.mu.Unlock()
		o.p.metrics.refused.WithLabelValues("stale").Inc()
		return
	}
	o.mu.got += uint64(size)
	ack := o.mu.got-o.mu.told >= ackEvery
	if ack {
		o.mu.told = o.mu.got
	}
	got, session := o.mu.got, o.mu.session
	ok, hole := o.count(m.head)
	a := o.mu.attached[m.head.sub]
	if !ok {
		a = nil
	}
	var heal map[uint64]*attachment
	if hole {
		heal = o.attachedTo(m.head.shard)
		delete(heal, m.head.sub)
		if a != nil && (m.kind == kindOpened || m.kind == kindResumed) && !a.answered {
			// The answer itself is complete, even if pushes before it were lost.
		} else if a != nil {
			heal[m.head.sub], a = a, nil
		}
	}
	if a != nil {
		switch m.kind {
		case kindOpened, kindResumed:
			if !a.answered {
				a.answered = true
				o.mu.answered++
			}
		case kindLost:
			o.forget(m.head.sub, a)
		}
	}
	o.mu.Unlock()
	if ack {
		o.p.send(o.node, acked(session, got))
	}
	o.p.attachAgain(heal, "hole")
	switch {
	case !ok:
		o.p.metrics.repeated.Inc()
	case a != nil:
		a.f.receive(a.gen, m)
	}
}

func acked(session, bytes uint64) writer {
	w := begin(kindAck, 24)
	w.fixed(session)
	w.uint(bytes)
	return w
}

// count checks the number of a push. ok is false for a repeated push and for a push of an earlier term. hole reports that an
// earlier push was lost. The lock must be held.
func (o *peer) count(h head) (ok, hole bool) {
	if h.number == 0 {
		return true, false
	}
	c := o.mu.channels[h.shard]
	if c == nil {
		c = &receivedPosition{}
		o.mu.channels[h.shard] = c
	}
	if h.term < c.term || h.term == c.term && h.number <= c.last {
		return false, false
	}
	hole = h.number != c.last+1
	if h.term > c.term {
		hole = c.term != 0 || h.number != 1
	}
	c.term, c.last = h.term, h.number
	return true, hole
}

// attachedTo returns the attachments of a shard. The lock must be held.
func (o *peer) attachedTo(shard uint16) map[uint64]*attachment {
	list := map[uint64]*attachment{}
	for sub, a := range o.mu.attached {
		if a.shard == shard {
			list[sub] = a
		}
	}
	return list
}

// beat compares the positions in a heartbeat with the received pushes, and records which shards the peer leads.
func (o *peer) beat(b heartbeat) {
	o.remote.ack(b.heard, b.bytes)
	o.p.claimed(o.node, b.claims)
	o.mu.Lock()
	o.mu.lastHeartbeat = o.p.opts.Now()
	if b.session != o.mu.session {
		var was map[uint64]*attachment
		if o.mu.answered > 0 { // the peer does not know the session: it was restarted, or considered this node dead
			was = o.renew()
		}
		o.mu.Unlock()
		o.p.attachAgain(was, "session")
		return
	}
	heal := o.differing(b.places)
	o.mu.Unlock()
	o.p.attachAgain(heal, "beat")
}

// differing returns the attachments of shards whose position differs from the received one. The lock must be held.
func (o *peer) differing(places []shardPosition) map[uint64]*attachment {
	heal, listed := map[uint64]*attachment{}, map[uint16]bool{}
	for _, p := range places {
		listed[p.shard] = true
		c := o.mu.channels[p.shard]
		if c == nil {
			c = &receivedPosition{}
			o.mu.channels[p.shard] = c
		}
		if c.term == p.term && c.last == p.last {
			continue
		}
		c.term, c.last = p.term, p.last
		for sub, a := range o.mu.attached {
			if a.shard == p.shard {
				heal[sub] = a
			}
		}
	}
	for sub, a := range o.mu.attached {
		if a.answered && !listed[a.shard] { // the peer has stopped leading the shard, or has lost the subscription
			heal[sub] = a
		}
	}
	return heal
}

// overdue returns the attachments whose request was not answered in time, or all attachments if the peer is silent.
func (o *peer) overdue(now time.Time) (list map[uint64]*attachment, why string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if len(o.mu.attached) > 0 && now.Sub(o.mu.lastHeartbeat) >= silentAfter {
		o.mu.lastHeartbeat = now
		return o.renew(), "silence"
	}
	list = map[uint64]*attachment{}
	for sub, a := range o.mu.attached {
		if !a.answered && now.Sub(a.asked) >= answerWait {
			list[sub] = a
		}
	}
	return list, "unanswered"
}

// followerHeartbeat returns the part of a heartbeat that concerns this node as a follower of the peer.
func (o *peer) followerHeartbeat() (session, got uint64, up bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.mu.told = o.mu.got
	if len(o.mu.attached) == 0 {
		return 0, 0, o.mu.up
	}
	return o.mu.session, o.mu.got, o.mu.up
}
