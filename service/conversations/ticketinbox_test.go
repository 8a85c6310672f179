package conversations_test

import (
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

var (
	sofas = id.Format(id.Inbox, gatewaytest.Inbox)
	lamps = id.Format(id.Inbox, gatewaytest.Other)
)

// putBrand gives an inbox a public name.
func putBrand(r *Centre, inbox id.ID, publicName string) {
	r.Configure(&cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{
		Id: inbox.Bytes(), Name: inbox.String(), PublicName: publicName, Queue: gatewaytest.Queue.Bytes(),
		Anonymous: true, Style: centre.Style_LIVE_RETURN,
	}}})
}

// putAccount lets an inbox send e-mail.
func putAccount(r *Centre, inbox id.ID, from string) {
	server := &centre.MailServer{Host: "mail.example", Security: centre.MailTLS}
	box := &centre.Mailbox{Id: inbox.Bytes(), Smtp: &centre.Smtp{Server: server, From: from}}
	r.Configure(&cfg.Command{Body: &cfg.Command_PutMailbox{PutMailbox: box}})
}

// storeUser stores a user of an inbox's site, and returns the contact.
func storeUser(r *Centre, inbox, email string) string {
	user := protocol.PutContact{Inbox: inbox, SiteID: email, Name: "Kim Lee", Email: email}
	stored := Do[protocol.PutContactOK](r.As(service.Administrator), "put_contact", user)
	r.Pass(time.Second)
	return stored.Contact
}

// inboxOfTicket creates a ticket and returns its inbox.
func inboxOfTicket(caller *Client, form protocol.Ticket) string {
	form.Subject, form.Text = "Delivery", "She has called."
	ticket := Do[protocol.StartOK](caller, "ticket", form)
	caller.Pass(time.Second)
	return caller.As(service.Administrator).Row(ticket.Conv).Inbox
}

func TestATicketIsAnsweredFromTheBrandOfItsCustomer(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		putAccount(r, gatewaytest.Inbox, "help@sofas.example")
		putAccount(r, gatewaytest.Other, "help@lamps.example")
		admin := r.As(service.Administrator)
		for inbox, email := range map[string]string{sofas: "sue@web.example", lamps: "kim@web.example"} {
			user := storeUser(r, inbox, email)
			for _, form := range []protocol.Ticket{{Contact: user}, {Email: email}} {
				if got := inboxOfTicket(admin, form); got != inbox {
					t.Errorf("%+v is in %s, want %s", form, got, inbox)
				}
			}
			chat := Do[protocol.StartOK](r.VisitorOf(inbox, 1), "start", protocol.Start{Text: "Hello?"})
			visitor := protocol.Ticket{Contact: admin.Row(chat.Conv).Contact, Email: "vi@web.example"}
			if got := inboxOfTicket(admin, visitor); got != inbox {
				t.Errorf("the ticket of a visitor of %s is in %s", inbox, got)
			}
		}
		named := protocol.Ticket{Contact: storeUser(r, lamps, "lu@web.example"), Inbox: sofas}
		if got := inboxOfTicket(admin, named); got != sofas {
			t.Errorf("a ticket that names %s is in %s", sofas, got)
		}
	})
}

func TestAnInboxWithoutEmailPassesTicketsOnlyToItsOwnBrand(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		putAccount(r, gatewaytest.Inbox, "help@sofas.example")
		admin := r.As(service.Administrator)
		form := protocol.Ticket{Contact: storeUser(r, lamps, "kim@web.example")}
		if got := inboxOfTicket(admin, form); got != sofas {
			t.Errorf("with one public name the ticket is in %s, which cannot send it", got)
		}
		putBrand(r, gatewaytest.Other, "Lamps")
		if got := inboxOfTicket(admin, form); got != lamps {
			t.Errorf("with two public names the ticket is in %s", got)
		}
	})
}

func TestAHiddenCustomerDoesNotChooseTheInboxOfATicket(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		storeUser(r, lamps, "kim@web.example") // only those who see all queues can read her
		agent := r.As(service.Agent)
		hidden := inboxOfTicket(agent, protocol.Ticket{Email: "kim@web.example"})
		unknown := inboxOfTicket(agent, protocol.Ticket{Email: "nobody@web.example"})
		if hidden != unknown || hidden != sofas {
			t.Errorf("a hidden customer's ticket is in %s, and a stranger's in %s", hidden, unknown)
		}
	})
}
