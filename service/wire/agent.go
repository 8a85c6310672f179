package wire

import (
	"cmp"
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/que"
	"parley/engine/synthetic"
	"parley/gateway/protocol"
	"parley/internal/zone"
)

// Me returns an agent's own state without offers. Only a session that follows the conversations knows the open offers.
func Me(v *agt.View, c *centre.Config) protocol.Me {
	m := protocol.Me{
		Presence: presences[v.Presence], Reason: v.Reason, Since: v.PresenceSince, Automatic: v.Automatic, Connected: v.Connected,
		Workload: int(v.Workload), Limit: int(v.Limit), Tickets: int(v.Tickets), TicketLimit: int(v.TicketLimit), Misses: int(v.Misses), Unreported: v.Unreported,
		Offers: []protocol.Offer{}, Work: []protocol.Work{}, Done: make([]protocol.Done, 0, len(v.Done)), Mentions: []protocol.Mention{},
	}
	m.By, m.Say = SetBy(v, c)
	m.Paused, m.Name = c.Paused(), c.Agent(id.FromBytes(v.Id)).GetName()
	m.SecondFactorUntil = SecondFactorUntil(v, c)
	for _, r := range v.Reservations {
		if r.Confirmed && r.Ask != agt.Ask_TAKE_PART {
			m.Work = append(m.Work, protocol.Work{
				Conv: id.Format(id.Conversation, id.FromBytes(r.Conversation)), Offer: protocol.FormatOffer(id.FromBytes(r.R)), Since: r.Since,
			})
		}
	}
	for _, w := range v.WrapUps {
		m.WrapUps = append(m.WrapUps, protocol.WrapUp{Conv: id.Format(id.Conversation, id.FromBytes(w.Conversation)), Until: w.Until})
	}
	for _, d := range slices.Backward(v.Done) {
		m.Done = append(m.Done, protocol.Done{Conv: id.Format(id.Conversation, id.FromBytes(d.Conversation)), At: d.At})
	}
	for _, x := range v.Mentions {
		by := id.FromBytes(x.By)
		m.Mentions = append(m.Mentions, protocol.Mention{
			Conv: id.Format(id.Conversation, id.FromBytes(x.Conversation)), Number: x.Number, Seq: x.Seq, At: x.At, Unread: !x.Read,
			By: Named(by, c), Reason: x.Reason,
		})
	}
	return m
}

// SecondFactorUntil returns when the second factor of an agent ends with its key, or 0 if it does not, or if the agent cannot use it. v may be nil.
func SecondFactorUntil(v *agt.View, c *centre.Config) int64 {
	if v.GetSecondFactor() == nil || !c.SignIn.AllowsPassword(id.FromBytes(v.Id)) {
		return 0
	}
	return c.SecretKeys.End(v.SecondFactor.KeyVersion)
}

// SetBy returns the supervisor who set an agent's presence or signed the agent out, and the message. It is nil if nobody did.
func SetBy(v *agt.View, c *centre.Config) (*protocol.Named, string) {
	if len(v.By) == 0 {
		return nil, ""
	}
	by := id.FromBytes(v.By)
	return new(Named(by, c)), v.Say
}

// AgentRow returns an agent for the supervisors' page. If the view is nil, the agent is shown as offline.
func AgentRow(agent id.ID, v *agt.View, c *centre.Config) protocol.AgentRow {
	if v == nil {
		v = &agt.View{Limit: int32(c.Limit(agent)), TicketLimit: int32(c.TicketLimit(agent))}
	}
	offered := 0
	for _, r := range v.Reservations {
		if !r.Confirmed && !r.Ticket {
			offered += int(r.Weight)
		}
	}
	return protocol.AgentRow{
		ID: id.Format(id.Agent, agent), Name: c.Agent(agent).GetName(), Presence: presences[v.Presence], Reason: v.Reason,
		Since: v.PresenceSince, Connected: v.Connected, Workload: int(v.Workload), Offered: offered, Limit: int(v.Limit), Unreported: v.Unreported,
		Tickets: int(v.Tickets), TicketLimit: int(v.TicketLimit), WrapUps: len(v.WrapUps),
	}
}

// QueueRow returns a queue without its pace. agent returns the view of an agent, or nil if there is none yet.
func QueueRow(queue id.ID, d *que.Digest, c *centre.Config, agent func(id.ID) *agt.View) protocol.QueueRow {
	r := protocol.QueueRow{
		ID: id.Format(id.Queue, queue), Name: c.Queue(queue).GetName(), Waiting: int(d.GetWaiting()), OldestSince: d.GetOldestSince(),
		ReplyMS:  c.Queue(queue).ReplyLimit().Milliseconds(),
		Assigned: int(d.GetAssigned()), Ended: int(d.GetEnded()), First: []protocol.Waiting{},
		Tickets: int(d.GetTickets()), OldestTicket: d.GetOldestTicket(), Thresholds: thresholds(c.Queue(queue)),
		ServiceLevelGoal: c.Queue(queue).ServiceLevelTarget(), ServiceLevelMS: c.Queue(queue).ServiceLevelThreshold().Milliseconds(),
	}
	for _, e := range d.GetFirst() {
		r.First = append(r.First, protocol.Waiting{
			Conv: id.Format(id.Conversation, id.FromBytes(e.Conversation)), Since: e.Rank.GetSinceMs(), OfferedTo: id.Format(id.Agent, id.FromBytes(e.Agent)),
		})
	}
	for _, l := range d.GetLacks() {
		r.Lacks = append(r.Lacks, protocol.Lack{Skills: Requirements(l.Skills), Waiting: int(l.Waiting)})
	}
	if agent == nil { // the caller counts the members
		return r
	}
	for _, a := range c.Members(queue) {
		v := agent(a)
		if v == nil || v.Presence != agt.Presence_ACCEPTING || !v.Connected {
			continue
		}
		r.Accepting++
		if v.Workload < v.Limit {
			r.Free++
		}
	}
	return r
}

// thresholds returns nil for a queue that has none.
func thresholds(q *centre.Queue) *protocol.Thresholds {
	t := protocol.Thresholds{
		Waiting: q.GetAlertWaiting(), WaitMS: q.GetAlertWaitMs(), Accepting: q.GetAlertAccepting(), ServiceLevel: q.GetAlertServiceLevel(), Abandoned: q.GetAlertAbandoned(),
	}
	if t == (protocol.Thresholds{}) {
		return nil
	}
	return new(t)
}

// Queues returns the queues, sorted by name, without that of the probe.
func Queues(c *centre.Config) []protocol.Named {
	out := []protocol.Named{}
	for q, conf := range c.Queues {
		if q != synthetic.ProbeQueue {
			out = append(out, protocol.Named{ID: id.Format(id.Queue, q), Name: conf.Name})
		}
	}
	slices.SortFunc(out, func(a, b protocol.Named) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID)) })
	return out
}

// Person returns an agent with its role.
func Person(a *centre.Agent) protocol.Person {
	return protocol.Person{ID: id.Format(id.Agent, id.FromBytes(a.Id)), Name: a.Name, Role: RoleWord(a.Role)}
}

// Centre returns the part of the configuration that an agent's client needs. Deactivated agents are left out.
func Centre(c *centre.Config) *protocol.Centre {
	out := centreWith(c, Queues(c))
	for _, a := range c.Agents {
		if !a.Deactivated {
			out.Agents = append(out.Agents, Person(a))
		}
	}
	slices.SortFunc(out.Agents, func(a, b protocol.Person) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID)) })
	return out
}

// shortQueues is the number of queues up to which ShortCentre has them.
const shortQueues = 100

// ShortCentre is Centre without agents, and without queues if there are many, so it does not grow with the centre.
func ShortCentre(c *centre.Config) *protocol.Centre {
	queues := []protocol.Named{}
	if len(c.Queues) <= shortQueues {
		queues = Queues(c)
	}
	out := centreWith(c, queues)
	out.AgentCount = c.AgentCount()
	return out
}

func centreWith(c *centre.Config, queues []protocol.Named) *protocol.Centre {
	out := &protocol.Centre{
		Name: c.Settings.GetName(), Zone: zone.OrUTC(c.Settings.GetZone()).String(), Assistant: c.AgentAssistant() != nil,
		Queues: queues, Agents: []protocol.Person{}, BreakReasons: []protocol.Named{},
	}
	for _, r := range c.Settings.GetBreakReasons() {
		out.BreakReasons = append(out.BreakReasons, protocol.Named{ID: r, Name: r})
	}
	return out
}
