package memnet

import (
	"bytes"
	"sync"
	"time"

	"parley/cluster/link"
	"parley/engine/id"
	"parley/internal/backoff"
)

// conn is one connection between two nodes. The net's lock guards it.
type conn struct {
	n     *Net
	from  *Node
	to    *Node
	lanes map[link.Lane]*lane
	dead  bool
}

// lane is one lane of a connection.
type lane struct {
	of    *conn
	lane  link.Lane
	bytes int       // sent, but not yet taken by the handler
	last  time.Time // arrival of the latest message, which the next one must not overtake
	box   *inbox    // nil with Step
}

// weight returns what a message counts for in its sender's queue, as in link.
func weight(msg []byte) int { return len(msg) + 32 }

// reader identifies a lane that is being read.
type reader struct {
	from id.ID
	lane link.Lane
}

// dial tries to connect, and schedules the next attempt when that fails.
func (p *peer) dial() {
	n, d := p.n.net, p.n
	n.mu.Lock()
	to := n.mu.nodes[p.addr]
	if p.off || d.gone || p.conn != nil {
		n.mu.Unlock()
		return
	}
	if to == nil || to.id != p.to || to.frozen || n.isCut(d.id, p.to) || n.isCut(p.to, d.id) {
		p.scheduleRetry()
		n.mu.Unlock()
		return
	}
	p.retries = 0
	p.conn = n.connect(d, to)
	n.note("up", d.id, p.to, nil)
	n.mu.Unlock()
	d.callHandler(d.cfg.Handler.Up, p.to)
}

// scheduleRetry schedules the next attempt to connect. A wait is shortened by up to a half. The lock must be held.
func (p *peer) scheduleRetry() {
	n := p.n.net
	wait := backoff.Jitter(backoff.Delay(backoffMin, backoffMax, p.retries), n.mu.dice.Int64N)
	p.retries++
	n.later(wait, p.n, p.dial)
}

// disconnect ends the connection, tells the node, and schedules the next attempt. The lock must be held.
func (p *peer) disconnect() {
	if p.conn == nil {
		return
	}
	n, d := p.n.net, p.n
	p.conn.end()
	p.conn = nil
	n.note("down", d.id, p.to, nil)
	n.later(0, d, func() {
		d.callHandler(d.cfg.Handler.Down, p.to)
		n.mu.Lock()
		defer n.mu.Unlock()
		if !p.off && !d.gone {
			p.scheduleRetry()
		}
	})
}

// connect opens the lanes that both sides know. The lock must be held.
func (n *Net) connect(from, to *Node) *conn {
	c := &conn{n: n, from: from, to: to, lanes: map[link.Lane]*lane{}}
	for _, known := range from.cfg.Lanes {
		for _, taken := range to.cfg.Lanes {
			if known == taken {
				c.open(known)
			}
		}
	}
	return c
}

func (c *conn) open(of link.Lane) {
	l := &lane{of: c, lane: of}
	c.lanes[of] = l
	if c.n.stepped {
		return
	}
	key := reader{c.from.id, of}
	old := c.to.readers[key]
	l.box = newInbox()
	c.to.readers[key] = l.box
	c.to.done.Add(1)
	go l.read(old)
}

// end drops the messages under way. The lock must be held.
func (c *conn) end() {
	c.dead = true
	for _, l := range c.lanes {
		if l.box != nil {
			l.box.end()
		}
	}
}

// send sends one message to the other side, as the path's shape says. When the connection is nil, the message is lost. The
// lock must be held.
func (c *conn) send(l *lane, msg []byte) {
	if c == nil || c != l.of || c.dead {
		return
	}
	n, from, to := c.n, c.from.id, c.to.id
	s := n.shape(from, to)
	switch {
	case n.isCut(from, to):
		l.bytes -= weight(msg)
		n.note("lost in a cut", from, to, msg)
		return
	case n.chance(s.Loss):
		l.bytes -= weight(msg)
		n.note("lost", from, to, msg)
		return
	}
	n.deliver(l, msg, s, weight(msg))
	if n.chance(s.Double) {
		n.note("doubled", from, to, msg)
		n.deliver(l, bytes.Clone(msg), s, 0)
	}
}

// deliver schedules the arrival of a message. counted is its weight in the sender's queue; a duplicate has none.
func (n *Net) deliver(l *lane, msg []byte, s Shape, counted int) {
	due := n.opts.Now().Add(s.Delay)
	if s.Jitter > 0 {
		due = due.Add(time.Duration(n.mu.dice.Int64N(int64(s.Jitter))))
	}
	if due.Before(l.last) {
		if n.chance(s.Reorder) {
			n.note("reordered", l.of.from.id, l.of.to.id, msg)
		} else {
			due = l.last
		}
	}
	if due.After(l.last) {
		l.last = due
	}
	n.plan(due, l.of.to, func() { l.arrive(msg, counted) })
}

func (n *Net) chance(share float64) bool { return share > 0 && n.mu.dice.Float64() < share }

// arrive delivers a message unless the connection has ended.
func (l *lane) arrive(msg []byte, counted int) {
	n, to := l.of.n, l.of.to
	n.mu.Lock()
	if l.of.dead || to.gone {
		n.mu.Unlock()
		return
	}
	n.note("message", l.of.from.id, to.id, msg)
	if l.box != nil {
		l.box.put(item{msg, counted})
		n.mu.Unlock()
		return
	}
	l.bytes -= counted
	n.mu.Unlock()
	if f := to.cfg.Handler.Message; f != nil {
		f(l.of.from.id, l.lane, msg)
	}
}

// read passes messages to the handler until the connection ends. It starts after the previous reader has ended.
func (l *lane) read(old *inbox) {
	defer l.of.to.done.Done()
	defer close(l.box.free)
	if old != nil {
		<-old.free
	}
	for {
		i, ok := l.box.take()
		if !ok {
			return
		}
		if f := l.of.to.cfg.Handler.Message; f != nil {
			f(l.of.from.id, l.lane, i.msg)
		}
		l.of.n.mu.Lock()
		l.bytes -= i.counted
		l.of.n.mu.Unlock()
	}
}

// inbox holds the messages that have arrived and were not yet taken by the handler. The sender's bound includes them.
type inbox struct {
	free chan struct{} // closed when the handler gets no more messages from it
	mu   struct {
		sync.Mutex
		*sync.Cond
		items []item
		ended bool
	}
}

type item struct {
	msg     []byte
	counted int
}

func newInbox() *inbox {
	b := &inbox{free: make(chan struct{})}
	b.mu.Cond = sync.NewCond(&b.mu.Mutex)
	return b
}

func (b *inbox) put(i item) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.mu.items = append(b.mu.items, i)
	b.mu.Signal()
}

// take waits for the next message. It returns false when the connection has ended.
func (b *inbox) take() (item, bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for len(b.mu.items) == 0 && !b.mu.ended {
		b.mu.Wait()
	}
	if b.mu.ended {
		return item{}, false
	}
	i := b.mu.items[0]
	b.mu.items = b.mu.items[1:]
	return i, true
}

func (b *inbox) end() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.mu.ended = true
	b.mu.Broadcast()
}
