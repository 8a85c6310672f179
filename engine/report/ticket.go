package report

import (
	"time"

	"parley/engine/centre"
	"parley/engine/id"
)

// ticketsSince is the cluster version from which all nodes measure TicketFirstReply.
const ticketsSince = 7

// TicketFirstReply is the first reply time of tickets. That of chats is first_response.
var TicketFirstReply = &Metric{Name: "ticket_first_reply", Unit: Duration, counts: Kind_TICKET_REPLIED,
	Means: "time from the start of a ticket, or a later handover or reopening, to the first message of " +
		"an agent. A ticket counts once, for that agent. Notes, automatic replies and tickets that an " +
		"agent began do not count"}

// InBusinessHours returns the part of a duration that is within the present business hours of its
// queue, as a report counts it. zone finds a time zone by its name.
func (m *Measurement) InBusinessHours(c *centre.Config, zone func(string) *time.Location) int64 {
	hours := c.Hours(id.FromBytes(m.Queue), zone).Regular()
	return hours.Between(time.UnixMilli(m.At-m.Value), time.UnixMilli(m.At)).Milliseconds()
}
