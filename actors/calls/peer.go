package calls

import (
	"bytes"
	"slices"
	"time"

	"parley/actors"
	"parley/actors/calls/wire"
	"parley/actors/stages"
	"parley/cluster/link"
	"parley/engine/id"
)

// overhead is the number of bytes that a request counts as in addition to its body.
const overhead = 200

// peer is the state of another node. It is guarded by the lock of Calls.
type peer struct {
	up        bool
	lost      time.Time // when the connection was last lost
	lastHeard time.Time // when the last message was received
	pinged    time.Time
	inFlight  int // number of unanswered calls to the peer
	bytes     int // their size in bytes

	serving      map[call]*servedCall // the peer's calls that this node is executing
	servingBytes int                  // their total size
}

// call identifies a call of a peer.
type call struct{ run, id uint64 }

// servedCall is a call of a peer with its timer, in one allocation.
type servedCall struct {
	wire.Call
	timer stages.Timer // not started for the cluster's own calls
}

func (c *Calls) peer(node id.ID) *peer {
	p := c.mu.peers[node]
	if p == nil {
		p = &peer{serving: map[call]*servedCall{}}
		c.mu.peers[node] = p
	}
	return p
}

// Up reports that a peer is reachable.
func (c *Calls) Up(node id.ID) {
	c.mu.Lock()
	c.peer(node).up = true
	c.mu.Unlock()
	c.checkPending()
}

// Down reports that a peer has become unreachable. The outcome of its unanswered calls is in doubt.
func (c *Calls) Down(node id.ID) {
	c.mu.Lock()
	p := c.peer(node)
	p.up, p.lost = false, c.opts.Now()
	c.mu.Unlock()
	c.checkPending()
}

// send sends a request to the leader of its shard. If it cannot be sent, it waits. The lock must be held. The caller has to call
// then after releasing the lock.
func (c *Calls) send(a *pendingRequest, now time.Time) (then func(), sent bool) {
	if !c.used.Load() {
		return nil, false
	}
	node := c.leaderOf(a.request.Shard)
	if node == c.opts.Node {
		return c.sendHere(a, now), true
	}
	p := c.mu.peers[node]
	if p == nil || !p.up {
		return nil, false
	}
	if p.inFlight >= bound(c.opts.InFlight, a.request.Inner) || p.bytes+a.size > bound(c.opts.InFlightBytes, a.request.Inner) {
		return c.end(a, busy), true
	}
	c.beginAttempt(a)
	if !c.links.Send(node, link.Command, c.encode(&a.request, a.attempt, a.due.Sub(now))) {
		c.endAttempt(a) // certainly not executed
		return nil, false
	}
	p.inFlight++
	p.bytes += a.size
	a.to, a.sent, a.reported = node, now, stages.Report{}
	a.enter(stages.Link, stages.Route{Leader: node})
	c.metrics.sent.Inc()
	return nil, true
}

// leaderOf returns the node to which a request to a shard is sent, or the zero ID if there is none. If no leader is known, the
// peers are asked in turn, because each of them answers with the leader that it knows.
func (c *Calls) leaderOf(shard uint16) id.ID {
	node, _ := c.directory.leader(shard)
	if p := c.mu.peers[node]; node == c.opts.Node || p != nil && p.up || c.directory.holds(shard) {
		return node
	}
	var up []id.ID
	for other, p := range c.mu.peers {
		if p.up && other != node {
			up = append(up, other)
		}
	}
	if len(up) == 0 {
		return id.ID{}
	}
	slices.SortFunc(up, func(a, b id.ID) int { return bytes.Compare(a[:], b[:]) })
	return up[int(c.queues[shard].tries)%len(up)]
}

// beginAttempt starts a new attempt of a request.
func (c *Calls) beginAttempt(a *pendingRequest) {
	c.mu.attempt++
	a.attempt = c.mu.attempt
	c.mu.asks[a.attempt] = a
	c.metrics.waiting.Inc()
	c.scheduleCheck()
}

// sendHere passes a request to this node, which has become the leader in the meantime.
func (c *Calls) sendHere(a *pendingRequest, now time.Time) func() {
	c.beginAttempt(a)
	a.to, a.sent = c.opts.Node, now
	a.enter(stages.Mailbox, stages.Route{Local: true})
	r, attempt := a.request, a.attempt
	r.Within = a.due.Sub(now)
	r.Done = func(answer actors.Response) { c.answered(c.opts.Node, attempt, answer, stages.Report{}) }
	return func() { c.server.Serve(r) }
}

// unresponsiveSince reports whether a peer may not answer a request, and since when: the connection was lost, or the peer is
// silent. If another node already leads the shard, a short silence is sufficient.
func (p *peer) unresponsiveSince(a *pendingRequest, now time.Time, leader id.ID) (since time.Time, is bool) {
	if !p.lost.Before(a.sent) {
		return p.lost, true
	}
	quiet := a.sent
	if p.lastHeard.After(quiet) {
		quiet = p.lastHeard
	}
	silent := unknownAfter
	if leader != a.to && !leader.IsZero() {
		silent = deposedAfter
	}
	return quiet, now.Sub(quiet) >= silent
}
