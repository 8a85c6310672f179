package calls

import (
	"time"

	"parley/actors"
	"parley/actors/calls/wire"
	"parley/cluster/link"
	"parley/engine/id"
)

// ping asks peers about calls that were not answered for a while: whether the peer is alive, and whether it is still executing
// them. An answer can be lost even if the connection of this node is intact. The lock must be held.
func (c *Calls) ping(now time.Time) {
	old := map[id.ID]*wire.Ping{}
	for attempt, a := range c.mu.asks {
		if now.Sub(a.sent) < pingAfter {
			continue // this is the case for nearly all requests
		}
		p := c.mu.peers[a.to]
		if p == nil || !p.up || now.Sub(p.pinged) < pingAfter {
			continue
		}
		if old[a.to] == nil {
			old[a.to] = &wire.Ping{Run: c.run}
		}
		old[a.to].Ids = append(old[a.to].Ids, attempt)
	}
	for node, w := range old {
		c.mu.peers[node].pinged = now
		c.links.Send(node, link.Command, encode(kindPing, w)) // if the ping is lost, the peer remains silent
	}
}

// pong informs a peer which of its calls this node is not executing. Their answers were sent earlier in the same lane.
func (c *Calls) pong(to id.ID, w *wire.Ping) {
	out := wire.Pong{Run: w.Run}
	c.mu.Lock()
	p := c.peer(to)
	for _, n := range w.Ids {
		if served, under := p.serving[call{w.Run, n}]; !under {
			out.Gone = append(out.Gone, n)
		} else if !served.Inner {
			out.Running = append(out.Running, withReport(served.timer.Report(), &wire.Answer{Id: n}))
		}
	}
	c.mu.Unlock()
	c.links.Send(to, link.Command, encode(kindPong, &out)) // if the pong is lost, the peer asks again
}

// noteProgress takes over the times of the calls that a peer is still executing. A call that times out gets no others.
func (c *Calls) noteProgress(from id.ID, w *wire.Pong) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, running := range w.Running {
		if a := c.mu.asks[running.Id]; a != nil && a.to == from && w.Run == c.run {
			a.report(reportOf(running))
		}
	}
}

// endLostAttempts ends the attempts that a peer is not executing any more and whose answers were lost, because an answer would
// have arrived before this message. They may have been executed.
func (c *Calls) endLostAttempts(from id.ID, w *wire.Pong) {
	if w.Run != c.run {
		return
	}
	now := c.opts.Now()
	var then []func()
	c.mu.Lock()
	for _, n := range w.Gone {
		a := c.mu.asks[n]
		switch {
		case a == nil || a.to != from:
		case a.request.Repeatable():
			c.retryInDoubt(a, "lost", now)
		default:
			then = append(then, c.end(a, actors.Response{Err: actors.ErrUnknown}))
		}
	}
	c.mu.Unlock()
	for _, f := range then {
		f()
	}
}
