package pushes

import "parley/engine/id"

// sendHeartbeats is called every second. It sends a heartbeat to every reachable node, ends the subscriptions of silent nodes,
// and repeats unanswered requests.
func (p *Pushes) sendHeartbeats() {
	now := p.opts.Now()
	p.sendClaims()
	for _, o := range p.all() {
		o.quota.fill()
		list, why := o.overdue(now)
		p.attachAgain(list, why)
		if o.remote.silent(now) {
			o.remote.end()
		}
	}
	p.marks.flush(p, now)
	p.beats.flush(p, now)
}

// sendClaims sends the list of shards that this node leads, and the positions of its channels, to every reachable node.
func (p *Pushes) sendClaims() {
	var mine []claim
	for s := range uint16(id.MaxShards) {
		if term, leads := p.localShards.Leads(s); leads {
			mine = append(mine, claim{s, term})
		}
	}
	for _, o := range p.all() {
		session, got, up := o.followerHeartbeat()
		if !up {
			continue
		}
		b := heartbeat{heard: session, bytes: got, claims: mine}
		o.remote.beat(&b, func() {
			w := begin(kindBeat, 64+8*(len(b.places)+len(b.claims)))
			w.beat(b)
			p.send(o.node, w)
		})
	}
}
