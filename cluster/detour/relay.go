package detour

import (
	"parley/cluster/link"
	"parley/engine/id"
)

// Receive handles a message that a peer sent in the lane of relayed messages. One that cannot be read, or that this node must
// not handle, is counted and has no other effect.
func (r *Relays) Receive(from id.ID, msg []byte) {
	if why := r.receive(from, msg); why != "" {
		r.metrics.refused.WithLabelValues(why).Inc()
	}
}

// receive returns why a message was refused, "" if it was accepted.
func (r *Relays) receive(from id.ID, msg []byte) string {
	if len(msg) < 2 || msg[0] != format {
		return "format"
	}
	switch msg[1] {
	case kindBeat:
		all, ok := decodeBeat(msg[2:])
		if !ok {
			return "broken"
		}
		r.receiveBeat(from, all)
		return ""
	case kindRelay:
		return r.relay(from, msg)
	case kindRelayed:
		return r.deliver(from, msg)
	}
	return "kind"
}

// relay sends a message on to its receiver. A relayed message is never relayed again, so a path has at most one relay.
func (r *Relays) relay(from id.ID, msg []byte) string {
	to, _, _, ok := unwrap(msg)
	if !ok {
		return "broken"
	}
	if !r.isPeer(to) || !r.isPeer(from) {
		return "stranger"
	}
	readdress(msg, from)
	if !r.links.Send(to, link.Detour, msg) {
		return "down"
	}
	r.metrics.passed.Inc()
	return ""
}

// deliver hands over a message for this node. Its sender must be a peer, as the relay is.
func (r *Relays) deliver(relay id.ID, msg []byte) string {
	from, lane, data, ok := unwrap(msg)
	if !ok {
		return "broken"
	}
	if from == relay || !r.isPeer(relay) || !r.isPeer(from) {
		return "stranger"
	}
	r.answerThrough(relay, from)
	r.metrics.received.Inc()
	r.opts.Message(from, lane, data)
	return ""
}

func (r *Relays) isPeer(node id.ID) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.mu.peers[node] != nil
}

// answerThrough answers a peer through the relay that it uses if the direct path is in doubt: the peer noticed the failure
// first, and a direct answer would be lost.
func (r *Relays) answerThrough(relay, from id.ID) {
	now := r.opts.Now()
	r.mu.Lock()
	defer r.mu.Unlock()
	r.alert(now, lasting)
	p, by := r.mu.peers[from], r.mu.peers[relay]
	if p == nil || by == nil || !p.path.relay.IsZero() || now.Sub(p.confirmed()) < doubtful || now.Sub(by.reaches(from)) >= stale {
		return
	}
	p.lacked = now
	r.use(p, path{true, relay})
}
