package shardactor

import (
	"slices"
	"time"

	"parley/engine/id"
	"parley/engine/msg/que"
	"parley/engine/routing"
)

// openOffer is an offer of whose end the queue has not learned yet.
type openOffer struct {
	agent      id.ID
	mayLapse   time.Time // from this time on; zero = at any time
	awaitUntil time.Time // zero until its agent is found to be free
}

// noteOffer records the agent to whom the queue has a conversation offered now; zero = nobody.
func (d *distributor) noteOffer(conversation, agent id.ID, mayLapse time.Time) {
	if old := d.offerOf[conversation]; old != nil {
		delete(d.offerOf, conversation)
		d.offerTo[old.agent] = slices.DeleteFunc(d.offerTo[old.agent], func(o *openOffer) bool { return o == old })
		if len(d.offerTo[old.agent]) == 0 {
			delete(d.offerTo, old.agent)
		}
		if !old.awaitUntil.IsZero() {
			d.readAgent(old.agent)
		}
	}
	if !agent.IsZero() {
		o := &openOffer{agent: agent, mayLapse: mayLapse}
		d.offerOf[conversation], d.offerTo[agent] = o, append(d.offerTo[agent], o)
	}
}

// followOffer notes what an event of a queue means for the offer of its conversation.
func (d *distributor) followOffer(q, conversation id.ID, e *que.Event) {
	var mayLapse time.Time
	if e.GetOfferOut() != nil {
		mayLapse = d.now().Add(d.s.lease.host.ShardNode.Config().Queue(q).OfferLease() - routing.OfferWithin)
	}
	d.noteOffer(conversation, id.FromBytes(e.GetOfferOut().GetAgent()), mayLapse)
}

// awaitsRequeue reports whether a free agent has to wait for the conversation of an offer that may have lapsed. After an outage
// that conversation keeps its turn, but the agent and the queue learn of the end of its offer in any order.
func (d *distributor) awaitsRequeue(agent id.ID, now time.Time) (awaits bool) {
	for _, o := range d.offerTo[agent] {
		if o.awaitUntil.IsZero() && !now.Before(o.mayLapse) {
			o.awaitUntil = now.Add(routing.OfferWithin)
		}
		awaits = awaits || now.Before(o.awaitUntil)
	}
	return awaits
}
