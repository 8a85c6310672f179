package calls

import (
	"time"

	"parley/actors"
	"parley/actors/calls/wire"
	"parley/actors/stages"
	"parley/cluster/link"
	"parley/engine/id"
)

// Receive handles a message in the command lane. A message that cannot be decoded is dropped and counted, because the peer may
// run a newer version.
func (c *Calls) Receive(from id.ID, msg []byte) {
	if !c.used.Load() {
		return // the peer repeats the request
	}
	c.mu.Lock()
	now := c.opts.Now()
	c.peer(from).lastHeard = now
	c.mu.Unlock()
	if what := c.receive(from, msg, now); what != "" {
		c.metrics.broken.WithLabelValues(what).Inc()
		c.opts.Logger.Debug("a message from a peer cannot be decoded", "node", from.String(), "what", what)
	}
}

// receive returns the reason why a message was dropped, or an empty string if it was not dropped.
func (c *Calls) receive(from id.ID, msg []byte, now time.Time) string {
	if len(msg) < 2 || msg[0] != format {
		return "format"
	}
	switch msg[1] {
	case kindCall:
		var w servedCall
		if w.UnmarshalVT(msg[2:]) != nil {
			return "call"
		}
		c.serve(from, &w, len(msg), now)
	case kindAnswer:
		var w wire.Answer
		if w.UnmarshalVT(msg[2:]) != nil {
			return "answer"
		}
		c.answer(from, &w)
	case kindPing:
		var w wire.Ping
		if w.UnmarshalVT(msg[2:]) != nil {
			return "ping"
		}
		c.pong(from, &w)
	case kindPong:
		var w wire.Pong
		if w.UnmarshalVT(msg[2:]) != nil {
			return "pong"
		}
		c.noteProgress(from, &w)
		c.endLostAttempts(from, &w)
	default:
		return "kind"
	}
	return ""
}

// serve executes the request of a peer and sends the answer.
func (c *Calls) serve(from id.ID, w *servedCall, size int, now time.Time) {
	c.metrics.served.Inc()
	r := c.decode(&w.Call)
	r.From = from
	if w.Id == 0 {
		r.Done = nil
		c.server.Serve(r)
		return
	}
	if !r.Inner {
		r.Timer = &w.timer
		r.Timer.Start(c.opts.Now, stages.Mailbox, now)
	}
	c.mu.Lock()
	p := c.peer(from)
	// A peer that observes its own limits reaches at most twice these values, because it may have given up calls that are still being
	// executed here.
	name := call{w.Run, w.Id}
	_, twice := p.serving[name]
	full := len(p.serving) >= 2*bound(c.opts.InFlight, r.Inner) || p.servingBytes+size > 2*bound(c.opts.InFlightBytes, r.Inner)
	if !full && !twice {
		p.serving[name] = w
		p.servingBytes += size
	}
	c.mu.Unlock()
	switch {
	case twice:
		return // the call is already being executed and will be answered once
	case full:
		c.flooded.Do(func() {
			c.opts.Logger.Warn("another node sends more requests than allowed and is answered with busy. Check whether it runs the same version as the others, and stop it if this continues", "node", from.String())
		})
		c.reply(from, w, busy)
		return
	}
	r.Done = func(answer actors.Response) {
		c.reply(from, w, answer) // before the call is removed, so that a peer that asks about it does not receive "gone" first
		c.mu.Lock()
		p.servingBytes -= size
		delete(p.serving, name)
		c.mu.Unlock()
	}
	c.server.Serve(r)
}

// reply sends an answer. If it is lost, the peer notices this with a ping.
func (c *Calls) reply(to id.ID, w *servedCall, r actors.Response) {
	var leader id.ID
	var term uint64
	if r.Err == actors.ErrNotHere {
		leader, term = c.directory.leader(uint16(min(w.Shard, id.MaxShards-1)))
	}
	times := w.timer.Report()
	msg := encodeAnswer(&w.Call, r, leader, term, times)
	if len(msg) > link.MaxMessage {
		c.opts.Logger.Error("an answer is too large for another node", "what", w.What, "bytes", len(msg))
		msg = encodeAnswer(&w.Call, actors.Response{Err: actors.ErrInternal}, leader, term, times)
	}
	c.links.Send(to, link.Command, msg)
}

// answer handles the answer of a peer. Answers to an earlier run of this node are ignored, because all runs use the same numbers.
func (c *Calls) answer(from id.ID, w *wire.Answer) {
	if w.Run != c.run && !c.opts.Faults.AnyRun {
		c.metrics.late.Inc()
		return
	}
	r := decodeAnswer(w)
	if r.Err == actors.ErrNotHere {
		if leader := id.FromBytes(w.Leader); !leader.IsZero() {
			c.claimFor(w.Id, w.Term, leader)
		}
	}
	c.answered(from, w.Id, r, reportOf(w))
}

// claimFor records the leader of the shard to which the request was sent.
func (c *Calls) claimFor(attempt, term uint64, leader id.ID) {
	c.mu.Lock()
	a := c.mu.asks[attempt]
	c.mu.Unlock()
	if a != nil {
		c.directory.claim(a.request.Shard, term, leader)
	}
}

// answered ends an attempt. The request is completed, or sent again if it was certainly not executed.
func (c *Calls) answered(from id.ID, attempt uint64, r actors.Response, times stages.Report) {
	now := c.opts.Now()
	c.mu.Lock()
	a := c.mu.asks[attempt]
	if a == nil || a.to != from {
		c.mu.Unlock()
		c.metrics.late.Inc()
		return
	}
	a.report(times)
	var then func()
	switch {
	case r.Err == actors.ErrUnknown && a.request.Repeatable() && now.Sub(a.sent) < unknownAfter:
		// The leader has changed while the batch was in flight. The new leader knows the outcome and remembers the key.
		c.retryInDoubt(a, "doubt", now)
	case r.Err == actors.ErrNotHere || r.Err == actors.ErrStopped || r.Err == actors.ErrBehind:
		c.metrics.again.WithLabelValues(resultName(&r)).Inc()
		c.enqueue(a, now)
	default:
		c.queues[a.request.Shard].tries = 0
		then = c.end(a, r)
	}
	c.mu.Unlock()
	if then != nil {
		then()
	}
}

func (c *Calls) encode(r *actors.Request, attempt uint64, within time.Duration) []byte {
	if c.opts.Faults.AbsoluteDeadline {
		within = time.Duration(c.opts.Now().Add(within).UnixMilli()) * time.Millisecond
	}
	return encodeCall(r, c.run, attempt, within)
}

func (c *Calls) decode(w *wire.Call) actors.Request {
	if c.opts.Faults.AbsoluteDeadline {
		w.WithinMs = uint64(max(0, int64(w.WithinMs)-c.opts.Now().UnixMilli()))
	}
	return decodeCall(w)
}
