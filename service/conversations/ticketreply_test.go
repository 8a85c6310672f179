package conversations_test

import (
	"testing"
	"time"

	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

// A bubble begins on a Saturday at midnight.
func TestFirstReplyOfATicketInCalendarAndBusinessHours(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		admin, ana := r.As(service.Administrator), r.As(service.Agent)
		for _, q := range Do[protocol.ConfigOK](admin, "config", protocol.Empty{}).Queues {
			q.Hours = &protocol.Hours{Zone: "UTC", Week: &protocol.Week{Sat: []string{"00:02-09:00"}}}
			Do[protocol.VersionOK](admin, "put_queue", q)
		}
		since := time.Now().UnixMilli()
		ticket := protocol.Ticket{Email: "di@example.org", Subject: "Tent", Text: "Hello?"}
		conv := Do[protocol.StartOK](r.Visitor(1), "ticket", ticket).Conv
		r.Pass(3 * time.Minute)
		r.Node.Connect(gatewaytest.Ana)
		Do[protocol.Empty](ana, "pick", protocol.OfConv{Conv: conv})
		Do[protocol.SendOK](ana, "send", protocol.Send{Conv: conv, Text: "Dear Di,"})
		r.Pass(time.Second)

		d := Do[protocol.ListOK](admin, "list", protocol.List{Details: true}).Rows[0].Details
		for business, listed := range map[bool]*int64{false: d.TicketReplyMS, true: d.TicketReplyBusinessMS} {
			body := protocol.Report{
				Metric: "ticket_first_reply", Since: since, Until: since + 3_600_000, BusinessHours: business,
			}
			reported := Do[protocol.ReportOK](admin, "report", body).Rows[0].MeanMS
			minutes := map[bool]int64{false: 3, true: 1}[business]
			if listed == nil || *listed != reported || reported/60_000 != minutes {
				t.Errorf("business hours %v: the report has %d ms, and the list %+v", business, reported, d)
			}
		}
		if d.FirstResponseMS != nil {
			t.Errorf("it counts as a chat: %+v", d)
		}
	})
}
