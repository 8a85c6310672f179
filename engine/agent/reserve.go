package agent

import (
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
)

// Durations that concern reservations.
const (
	longestLease  = 5 * time.Minute // the longest lease that a queue can configure
	questionAfter = 5 * time.Second // time after the end of the lease after which the agent asks the conversation
	rememberFor   = 2 * longestLease
	yieldsWithin  = 5 * time.Second // period in which an offer of the distributor yields to a customer who returns
)

// reserve reserves capacity. A refusal contains the version of the state on which it is based. A repeated command with the same r
// receives the same answer. Which obstacles count depends on the sender:
//   - the distributor: all of them
//   - a conversation that names the agent: all except the presence "not accepting" and a break, because somebody has
//     chosen this agent (docs/internals/rules.md 2.3)
//   - a conversation that returns to the agent: all except the presence "not accepting", and except the limit
//     unless the customer has waited (T14, T15)
//   - a forced assignment: all except the limit and the membership in the queue, because a person has decided this knowingly
//   - a colleague who transfers a conversation to the agent: all, unless the transfer is forced
//   - a colleague who invites the agent: only a call and a lost connection. Taking part uses no capacity.
//
// Open offers count as used capacity; otherwise two queues could offer the same capacity. While an offer is open, the distributor
// gets no second reservation, because an agent answers one offer at a time. Only the offer of a ticket ends at once for a live
// conversation.
func (m *Machine) reserve(c *agt.Reserve, by event.Author, env *entity.Env) (entity.Outcome, error) {
	o := m.begin(env)
	r, conversation, queue := id.FromBytes(c.R), id.FromBytes(c.Conversation), id.FromBytes(c.Queue)
	if r.IsZero() || conversation.IsZero() || c.Weight < 0 || c.LeaseMs < 0 || c.LeaseMs > longestLease.Milliseconds() {
		return entity.Outcome{}, entity.ErrInvalid
	}
	if row := m.reservations[r]; row != nil {
		if id.FromBytes(row.Conversation) != conversation {
			return entity.Outcome{}, entity.ErrInvalid
		}
		return o.answer(true), nil
	}
	if err := m.obstacle(c, by, queue, env); err != nil {
		return entity.Outcome{}, err.With(m.reply(0))
	}
	if offer := m.yieldingOffer(c, queue, env); offer != nil {
		o.send(offer, &conv.Command{Body: &conv.Command_Withdraw{Withdraw: &conv.Withdraw{R: offer.R, Agent: env.Self.ID.Bytes()}}})
	}
	if by.Kind != event.Actor_ENTITY && !c.Ticket {
		m.replaceTickets(o)
	}
	if w := m.wrapUpOf(c.Conversation); w != nil {
		o.endWrapUp(w)
	}
	lease := c.LeaseMs
	if lease == 0 {
		lease = env.Config.Queue(queue).OfferLease().Milliseconds()
	}
	weight := max(1, c.Weight)
	if c.Ask == agt.Ask_TAKE_PART {
		weight = 0
	}
	row := &agt.Reservation{R: c.R, Conversation: c.Conversation}
	o.event(&agt.Event{Body: &agt.Event_Reserved{Reserved: &agt.Reserved{
		R: c.R, Conversation: c.Conversation, N: c.N, Queue: c.Queue, Weight: weight,
		Until: env.Now.UnixMilli() + lease + questionAfter.Milliseconds(), Forced: c.Forced, LeaseMs: lease, Record: c.Record,
		ByName: by.Kind == event.Actor_ENTITY, Ask: c.Ask, Ticket: c.Ticket,
	}}})
	if c.Ask != agt.Ask_ASK_UNSET {
		return o.answer(true), nil // the conversation invites the agent when it gets this answer
	}
	o.send(row, &conv.Command{Body: &conv.Command_Offer{Offer: &conv.Offer{R: c.R, Agent: env.Self.ID.Bytes(), N: c.N, LeaseMs: lease}}})
	return o.answer(true), nil
}

// obstacle returns the first reason against a reservation, or nil if there is none.
func (m *Machine) obstacle(c *agt.Reserve, by event.Author, queue id.ID, env *entity.Env) *entity.Refusal {
	distributor := by.Kind != event.Actor_ENTITY
	byName := !distributor && !c.Returning && (c.Ask != agt.Ask_TAKE_OVER || c.Forced)
	_, member := env.Config.Serves(env.Self.ID, queue)
	a := env.Config.Agent(env.Self.ID)
	switch {
	case m.releasedBefore(id.FromBytes(c.R), env):
		return ErrReleased
	case a == nil:
		return ErrGone
	case a.Deactivated:
		return ErrDeactivated
	case m.head.Presence == agt.Presence_OFFLINE, !m.present():
		return ErrOffline
	case m.head.Presence == agt.Presence_CALL:
		return ErrOnCall
	case m.head.Presence == agt.Presence_BREAK && !byName:
		return ErrOnBreak
	case m.head.Presence == agt.Presence_NOT_ACCEPTING && !byName && !c.Returning:
		return ErrNotAccepting
	case !member && !c.Forced:
		return ErrNotMember
	case len(m.reservations)+len(m.head.WrapUps) >= maxReservations, distributor && !c.Forced && m.offered(c.Ticket):
		return ErrFull
	case !c.Forced && (!c.Returning || c.WithinLimits) && !m.fits(c, queue, id.ID{}, env) && m.yieldingOffer(c, queue, env) == nil:
		return ErrFull
	}
	return nil
}

// fits reports whether the agent has capacity for a reservation, not counting another one that ends (zero: none). A conversation that
// is reopened gets the capacity of its own wrap-up.
func (m *Machine) fits(c *agt.Reserve, queue, ended id.ID, env *entity.Env) bool {
	return m.room(env.Config, env.Self.ID, ended, m.wrapUpOf(c.Conversation)).in(queue, c.Ticket) >= max(1, int(c.Weight))
}

// yieldingOffer returns an offer of the distributor that is withdrawn in favour of a customer who returns to this agent (T15), or
// nil if there is none or it is not needed. The distributor learns that the agent has capacity at the same time as the customer's
// conversation, and usually asks first. An offer that the agent has had time to read stays. So does one that is accepted
// automatically, because it would be an assignment before the withdrawal arrives.
func (m *Machine) yieldingOffer(c *agt.Reserve, queue id.ID, env *entity.Env) *agt.Reservation {
	if c.Forced || !c.Returning || !c.WithinLimits || m.fits(c, queue, id.ID{}, env) {
		return nil
	}
	for _, r := range sortedKeys(m.reservations) {
		row := m.reservations[r]
		unread := !row.Confirmed && !row.ByName && env.Now.UnixMilli()-row.Since < yieldsWithin.Milliseconds()
		if unread && !env.Config.Queue(id.FromBytes(row.Queue)).GetAutoAccept() && m.fits(c, queue, r, env) {
			return row
		}
	}
	return nil
}

// present reports whether the agent has a connected session. During the grace period the agent keeps assigned work and presence,
// but receives no offers, because nobody would see them.
func (m *Machine) present() bool { return len(m.sessions) > 0 }

// offered reports whether an open offer keeps the agent from being offered a ticket or a live conversation. Offers of tickets give way to
// live conversations, whose customers wait. Questions of colleagues do not count, because the agent has more time for them.
func (m *Machine) offered(ticket bool) bool {
	for _, r := range m.reservations {
		if !r.Confirmed && r.Ask == agt.Ask_ASK_UNSET && (ticket || !r.Ticket) {
			return true
		}
	}
	return false
}

// replaceTickets withdraws the open offer of a ticket when the distributor has a live conversation for the agent.
func (m *Machine) replaceTickets(o *outcome) {
	for _, r := range sortedKeys(m.reservations) {
		if row := m.reservations[r]; row.Ticket && !row.Confirmed && !row.ByName && row.Ask == agt.Ask_ASK_UNSET {
			o.send(row, &conv.Command{Body: &conv.Command_Withdraw{Withdraw: &conv.Withdraw{R: row.R, Agent: o.env.Self.ID.Bytes()}}})
		}
	}
}

// starting reports whether an offer arrived while the agent was starting to read another conversation that the agent had just
// accepted. This is assumed for as long as the lease of that conversation's offer.
func (m *Machine) starting(offer *agt.Reservation) bool {
	for _, r := range m.reservations {
		if after := offer.Since - r.Since; r != offer && r.Confirmed && after >= 0 && after <= r.LeaseMs {
			return true
		}
	}
	return false
}

// workload returns the number of units of work that are assigned or offered to the agent or in wrap-up, of tickets or of live conversations.
func (m *Machine) workload(tickets bool) int {
	n := 0
	for _, r := range m.reservations {
		if r.Ticket == tickets {
			n += int(r.Weight)
		}
	}
	if !tickets {
		for _, w := range m.head.WrapUps {
			n += int(w.Weight)
		}
	}
	return n
}

// freeCapacity is the remaining capacity of an agent with respect to the agent's own limits and each queue's limit per agent. Tickets
// have a limit of their own, so that they take no capacity from live conversations.
type freeCapacity struct {
	config  *centre.Config
	units   int           // left of the agent's own limit; negative if more work was assigned manually
	tickets int           // likewise
	slots   int           // number of reservations that the state can still hold
	held    map[id.ID]int // units by queue, without tickets
}

// room returns the remaining capacity. It counts all reservations and wrap-ups except ended (zero: none) and wrappedUp, which end in the same
// decision.
func (m *Machine) room(c *centre.Config, self, ended id.ID, wrappedUp ...*agt.WrapUp) *freeCapacity {
	left := &freeCapacity{config: c, units: c.Limit(self), tickets: c.TicketLimit(self), slots: maxReservations, held: map[id.ID]int{}}
	for r, row := range m.reservations {
		if r != ended {
			left.take(id.FromBytes(row.Queue), int(row.Weight), row.Ticket)
		}
	}
	for _, w := range m.head.WrapUps {
		if !slices.Contains(wrappedUp, w) {
			left.take(id.FromBytes(w.Queue), int(w.Weight), false)
		}
	}
	return left
}

func (r *freeCapacity) take(queue id.ID, units int, ticket bool) {
	r.slots--
	if ticket {
		r.tickets -= units
		return
	}
	r.units -= units
	r.held[queue] += units
}

// in returns the number of further units of the queue that the agent may hold. Zero or less means none.
func (r *freeCapacity) in(queue id.ID, ticket bool) int {
	if ticket {
		return min(r.tickets, r.slots)
	}
	return min(r.units, r.slots, r.config.QueueLimit(queue)-r.held[queue])
}

// confirm turns an offer into assigned work. An unknown reservation is not created, because a late copy of the command may arrive
// after the release and must not use the capacity again.
func (m *Machine) confirm(c *agt.Confirm) (entity.Outcome, error) {
	row := m.reservations[id.FromBytes(c.R)]
	switch {
	case row == nil:
		return entity.Outcome{}, ErrUnknownReservation.With(m.reply(0))
	case row.Confirmed:
		return entity.Outcome{}, nil
	}
	o := m.begin(nil)
	o.event(&agt.Event{Body: &agt.Event_Confirmed{Confirmed: &agt.Confirmed{R: c.R}}})
	return o.Outcome, nil
}

// release ends the given reservation. If the reservation is unknown, the release is remembered, because the reservation may still
// arrive.
func (m *Machine) release(c *agt.Release, env *entity.Env) (entity.Outcome, error) {
	r := id.FromBytes(c.R)
	if r.IsZero() {
		return entity.Outcome{}, entity.ErrInvalid
	}
	o := m.begin(env)
	switch {
	case m.reservations[r] != nil:
		m.free(o, m.reservations[r], c.Why)
	case !m.releasedBefore(r, env):
		o.event(&agt.Event{Body: &agt.Event_ReleasedUnknown{ReleasedUnknown: &agt.ReleasedUnknown{
			R: c.R, Until: env.Now.Add(rememberFor).UnixMilli()}}})
	}
	return o.Outcome, nil
}

// releasedBefore reports whether a release of r recently arrived before its reservation.
func (m *Machine) releasedBefore(r id.ID, env *entity.Env) bool {
	u := m.remembered[r]
	return u != nil && u.Until > env.Now.UnixMilli()
}

// free ends a reservation, so that the next conversation that expects the agent can use the capacity. After several consecutive
// lapses the agent is put on a break. An offer does not count as lapsed if the agent had no connected session or an outage has hidden
// it, or if it arrived while the agent was starting another conversation.
func (m *Machine) free(o *outcome, row *agt.Reservation, why agt.ReleaseWhy) {
	if why == agt.ReleaseWhy_LAPSED && (!m.couldAnswer(row, o.env.Outage) || m.starting(row)) {
		why = agt.ReleaseWhy_GONE
	}
	wrapUp := m.wrapUpAfter(row, why, o.env)
	o.event(&agt.Event{Body: &agt.Event_Released{Released: &agt.Released{R: row.R, Why: why, WrapUp: wrapUp}}})
	if wrapUp != nil {
		return
	}
	if why != agt.ReleaseWhy_LAPSED || m.head.Presence != agt.Presence_ACCEPTING ||
		int(m.head.Misses)+1 < o.env.Config.Queue(id.FromBytes(row.Queue)).MissesAllowed() {
		m.notifyNextExpecting(o, id.FromBytes(row.R))
		return
	}
	o.presence(&agt.PresenceSet{Presence: agt.Presence_BREAK, Reason: ReasonMissedOffers, Automatic: true})
	m.withdraw(o, id.FromBytes(row.R))
}

// withdraw withdraws all open offers except the one that ends anyway. Questions of colleagues stay: they may be asked during a break.
func (m *Machine) withdraw(o *outcome, but id.ID) {
	for _, r := range sortedKeys(m.reservations) {
		if row := m.reservations[r]; !row.Confirmed && row.Ask == agt.Ask_ASK_UNSET && r != but {
			o.send(row, &conv.Command{Body: &conv.Command_Withdraw{Withdraw: &conv.Withdraw{R: row.R, Agent: o.env.Self.ID.Bytes()}}})
		}
	}
}
