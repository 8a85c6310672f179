package conversations_test

import (
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

// A customer leaves a ticket beside an open chat, and turns a waiting chat into one. Both keep their numbers (F33, F35).
func TestTicketsOfCustomers(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		chat := Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello?"})
		ticket := Do[protocol.StartOK](r.Visitor(1), "ticket", protocol.Ticket{Email: "Cy@Example.org", Subject: "Invoice", Text: "Please send it again."})
		if ticket.Conv == chat.Conv || ticket.Number == 0 {
			t.Errorf("%+v beside %+v", ticket, chat)
		}
		same := Do[protocol.StartOK](r.Visitor(1), "ticket", protocol.Ticket{Conv: chat.Conv, Subject: "Boots"})
		if same.Conv != chat.Conv || same.Number != chat.Number {
			t.Errorf("%+v became %+v", chat, same)
		}
		for conv, subject := range map[string]string{ticket.Conv: "Invoice", chat.Conv: "Boots"} {
			row := Do[protocol.RowOK](r.As(service.Agent), "view", protocol.OfConv{Conv: conv}).Row
			if row.Kind != "ticket" || row.Subject != subject || row.Email != "cy@example.org" || row.CustomerOnline || row.Status != "new" {
				t.Errorf("%+v", row)
			}
		}
		Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "A chat beside both tickets"})
	})
}

// A muted customer begins no ticket in that inbox, neither beside the muted conversation nor from it, until it is unmuted (F30).
func TestAMutedCustomerBeginsNoTicket(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		chat := Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello?"})
		leader := r.As(service.Supervisor)
		Do[protocol.Empty](leader, "mute", protocol.OfConv{Conv: chat.Conv})
		form := protocol.Ticket{Email: "cy@example.org", Subject: "Again", Text: "Hello?"}
		for _, form.Conv = range []string{"", chat.Conv} {
			if a := r.Visitor(1).Call("ticket", form); a.Code() != "conversation_open" {
				t.Errorf("a ticket of %q: %s", form.Conv, a.Body)
			}
		}
		Do[protocol.Empty](leader, "unmute", protocol.OfConv{Conv: chat.Conv})
		Do[protocol.StartOK](r.Visitor(1), "ticket", form)
	})
}

// An agent creates a ticket from a chat. Customers see neither the note nor the link, and each ends for itself (F32).
func TestTicketsOfAgents(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		chat := Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello?"})
		agent := r.As(service.Agent)
		form := protocol.Ticket{Conv: chat.Conv, Subject: "Boots", Text: "secret", Agent: id.Format(id.Agent, gatewaytest.Bo)}
		ticket := Do[protocol.StartOK](agent, "ticket", form)
		Do[protocol.Empty](r.Visitor(1), "end", protocol.OfConv{Conv: chat.Conv})
		r.Pass(time.Second)
		row := Do[protocol.RowOK](agent, "view", protocol.OfConv{Conv: ticket.Conv}).Row
		if row.Status != "on_hold" || row.Owner == nil || row.Owner.ID != form.Agent || len(row.Linked) != 1 || row.Linked[0].Number != chat.Number || row.Linked[0].Status != "closed" {
			t.Errorf("the ticket %+v", row)
		}
		row = Do[protocol.RowOK](agent, "view", protocol.OfConv{Conv: chat.Conv}).Row
		if len(row.Linked) != 1 || row.Linked[0].Conv != ticket.Conv || row.Linked[0].Status != "on_hold" {
			t.Errorf("the chat %+v", row)
		}
		for c, code := range map[string]string{chat.Conv: "", ticket.Conv: protocol.NotFound} {
			if a := r.Visitor(1).Call("history", protocol.History{Conv: c}); a.Code() != code || strings.Contains(string(a.Body), "secret") || strings.Contains(string(a.Body), "linked") {
				t.Errorf("the customer reads %s", a.Body)
			}
		}
	})
}

// An agent writes a ticket down for somebody who has telephoned. The tickets for a new address share an entered record, and that
// of a known customer is on the customer's (F32).
func TestTicketsWithoutAConversation(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		agent := r.As(service.Agent)
		form := protocol.Ticket{Name: "Cy", Email: "Cy@Example.org", Subject: "Invoice", Text: "secret"}
		first := Do[protocol.StartOK](agent, "ticket", form)
		second := Do[protocol.StartOK](agent, "ticket", form)
		a := Do[protocol.RowOK](agent, "view", protocol.OfConv{Conv: first.Conv}).Row
		b := Do[protocol.RowOK](agent, "view", protocol.OfConv{Conv: second.Conv}).Row
		if a.Kind != "ticket" || a.Status != "new" || a.Name != "Cy" || a.Email != "cy@example.org" || a.Subject != "Invoice" || a.Contact != b.Contact || a.Conv == b.Conv {
			t.Errorf("%+v\n%+v", a, b)
		}
		chat := Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello?"})
		known := Do[protocol.RowOK](agent, "view", protocol.OfConv{Conv: chat.Conv}).Row.Contact
		third := Do[protocol.StartOK](agent, "ticket", protocol.Ticket{Contact: known, Email: "vi@example.org", Subject: "Boots", Text: "secret"})
		if row := Do[protocol.RowOK](agent, "view", protocol.OfConv{Conv: third.Conv}).Row; row.Contact != known {
			t.Errorf("%+v is not of %s", row, known)
		}
		for name, change := range map[string]func(*protocol.Ticket){
			"email": func(b *protocol.Ticket) { b.Email = "" }, "subject": func(b *protocol.Ticket) { b.Subject = " " },
			"queue": func(b *protocol.Ticket) { b.Queue = id.Format(id.Queue, id.ID{1: 9}) },
		} {
			wrong := form
			change(&wrong)
			if a := agent.Call("ticket", wrong); a.Code() != "invalid" || !strings.Contains(string(a.Body), name) {
				t.Errorf("without a valid %s: %s", name, a.Body)
			}
		}
	})
}
