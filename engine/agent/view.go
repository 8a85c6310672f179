package agent

import (
	"cmp"
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/routing"
)

// View returns the current state of the agent. The limit is taken from the configuration.
func (m *Machine) View(self id.ID, c *centre.Config) *agt.View {
	v := &agt.View{
		Id: self.Bytes(), Presence: m.head.Presence, Reason: m.head.Reason, PresenceSince: m.head.Since,
		Connected: m.present(), Automatic: m.head.Automatic, Workload: int32(m.workload(false)), Limit: int32(c.Limit(self)),
		Tickets: int32(m.workload(true)), TicketLimit: int32(c.TicketLimit(self)),
		IdleSince: m.head.IdleSince, Version: m.head.Version, Misses: m.head.Misses, Password: m.password.GetEncoded(),
		Done: m.worked(), Mentions: m.mentionsNewestFirst(), Unreported: m.head.Unreported, By: m.head.By, Say: m.head.Say,
		WrapUps: m.head.WrapUps, SecondFactor: m.secondFactor, SignedInAt: m.head.SignedInAt,
	}
	for _, r := range sortedKeys(m.reservations) {
		row := m.reservations[r]
		v.Reservations = append(v.Reservations, &agt.Reservation{
			R: row.R, Conversation: row.Conversation, N: row.N, Queue: row.Queue, Weight: row.Weight,
			Confirmed: row.Confirmed, Since: row.Since, Until: row.Until, Forced: row.Forced, LeaseMs: row.LeaseMs, ByName: row.ByName, Ask: row.Ask, Ticket: row.Ticket,
		})
	}
	slices.SortStableFunc(v.Reservations, func(a, b *agt.Reservation) int { return cmp.Compare(a.Since, b.Since) })
	for _, k := range sortedKeys(m.tokens) {
		v.Tokens = append(v.Tokens, &agt.Token{TokenHash: []byte(k), Until: m.tokens[k].Until, Since: m.tokens[k].Since, Name: m.tokens[k].Name, Address: m.tokens[k].Address})
	}
	for _, k := range sortedKeys(m.push) {
		v.PushSubscriptions = append(v.PushSubscriptions, m.push[k])
	}
	return v
}

// worked returns the conversations that the agent had, each of them once, with the newest last.
func (m *Machine) worked() []*agt.Done {
	var out []*agt.Done
	if m.head.Done > 0 {
		out = make([]*agt.Done, 0, len(m.done))
	}
	seen := make([]id.ID, 0, maxDone)
	for i := range min(maxDone, m.head.Done) {
		d := m.done[byte((m.head.Done-1-i)%maxDone)] // rows are replaced, never changed
		if c := id.FromBytes(d.GetConversation()); d != nil && !slices.Contains(seen, c) {
			out, seen = append(out, d), append(seen, c)
		}
	}
	slices.Reverse(out)
	return out
}

// Candidate returns the agent's state for the distributor. Its capacity is never higher than what the agent would grant, because
// an agent who seems to be free but refuses would immediately be asked again. It is zero while an offer is open, except for live
// conversations beside the offer of a ticket.
func (m *Machine) Candidate(self id.ID, c *centre.Config) routing.Candidate {
	left := m.room(c, self, id.ID{})
	cand := routing.Candidate{
		Agent: self, Connected: m.present(), Accepting: m.head.Presence == agt.Presence_ACCEPTING,
		Room: min(left.units, left.slots), TicketRoom: min(left.tickets, left.slots), IdleSince: m.head.IdleSince, Version: m.head.Version,
		Skills: c.SkillsOf(self), Config: c.Version,
	}
	if m.offered(false) {
		cand.Room, cand.RoomAfterOffer = min(cand.Room, 0), cand.Room
	} else {
		cand.WrappingUp = len(m.head.WrapUps) > 0
	}
	if m.offered(true) {
		cand.TicketRoom = min(cand.TicketRoom, 0)
	}
	if !c.MayReply(self) { // a member would make a queue count as staffed
		return cand
	}
	for _, q := range c.Agent(self).GetQueues() {
		queue := id.FromBytes(q.Queue)
		rank, ok := c.Serves(self, queue)
		if !ok {
			continue
		}
		in := routing.Membership{Queue: queue, Rank: rank, Room: c.QueueLimit(queue) - left.held[queue]}
		switch c.Queue(queue).GetStrategy() {
		case centre.LeastLoaded:
			in.Load, in.TicketLoad = m.workload(false), m.workload(true)
		case centre.MostRoom:
			in.Load, in.TicketLoad = -left.in(queue, false), -left.in(queue, true)
		}
		cand.Queues = append(cand.Queues, in)
	}
	return cand
}

// Has reports whether a session token is valid at the given time (Unix milliseconds).
func (m *Machine) Has(tokenHash []byte, now int64) bool {
	t := m.tokens[string(tokenHash)]
	return t != nil && t.Until > now
}
