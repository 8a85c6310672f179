package report

import (
	"bytes"
	"slices"

	"parley/engine/event"
	"parley/engine/msg/conv"
)

// The values of a measurement of the kind DEMANDED.
const (
	noDemand = -1 // the queue needed no agent for it after all, or has counted it before
	unserved = 0  // it still waits, or the customer gave up
	served   = 1  // an agent got it
)

// The figures from which staffing forecasts. They are no reports of their own.
var (
	// Demand counts the conversations that needed an agent, at the time when they began to wait. One that moves while it waits counts
	// only in its last queue. One that an agent passes on counts in the next queue too, but in no queue twice.
	Demand = &Metric{Name: "demand", Unit: Count, counts: Kind_DEMANDED, good: unserved, NoAgent: true}
	// Served is the part of Demand that got an agent.
	Served = &Metric{Name: "served", Unit: Count, counts: Kind_DEMANDED, good: served, NoAgent: true}
)

// followDemand measures the need for an agent when it begins, and replaces that measurement when the conversation moves or the need ends.
// The event has been applied. wasTicket is the kind before it.
func (m *measuring) followDemand(body *conv.Event, by event.Author, wasTicket bool) {
	queued, assigned := body.GetQueued() != nil && !body.GetQueued().Assigning, len(body.GetAssigned().GetR()) > 0
	waits := queued || body.GetStarted() != nil && m.Ticket // an imported ticket may never have been queued
	if m.DemandedSeq == 0 && (waits || assigned) {
		m.DemandedAt, m.DemandedSeq = m.at, m.seq
	}
	switch {
	case m.DemandedSeq == 0:
	case waits:
		m.demanded(unserved, m.Ticket)
	case assigned:
		if m.demanded(served, m.Ticket) {
			m.ServedIn = append(slices.Clip(m.ServedIn), m.Queue)
		}
		m.DemandedAt, m.DemandedSeq = 0, 0
	case body.GetBotAssigned() != nil, closesAsMerged(body):
		m.endDemand(false, wasTicket)
	case body.GetKindSet() != nil: // a customer who leaves a ticket instead of waiting has wanted a chat
		m.endDemand(!wasTicket, wasTicket)
	case body.GetResolved() != nil, body.GetClosed() != nil:
		m.endDemand(!(by.IsProgram() && m.ProgramReplied), wasTicket)
	}
	if body.GetKindSet() != nil {
		m.ServedIn = nil
	}
}

// endDemand ends a wait without an agent. One that took no time was ended by a rule, and does not count.
func (m *measuring) endDemand(counts, ticket bool) {
	if !counts || m.at == m.DemandedAt {
		m.demanded(noDemand, ticket)
	}
	m.DemandedAt, m.DemandedSeq = 0, 0
}

// demanded measures the present need for an agent, and reports whether it is the first one that the queue serves.
func (m *measuring) demanded(value int64, ticket bool) (first bool) {
	if first = !slices.ContainsFunc(m.ServedIn, func(q []byte) bool { return bytes.Equal(q, m.Queue) }); !first {
		value = noDemand
	}
	m.out = append(m.out, &Measurement{Kind: Kind_DEMANDED, At: m.DemandedAt, Seq: m.DemandedSeq, Value: value, Queue: m.Queue, Ticket: ticket})
	return first
}
