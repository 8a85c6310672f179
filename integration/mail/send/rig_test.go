package send

import (
	"fmt"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/gatewaytest"
	"parley/integration/mail/mailstate"
)

// ticketMail is how long after a reply to a ticket its e-mail is requested.
const ticketMail = 20 * time.Second

// rig is a node whose inboxes send by a provider.
type rig struct {
	*provider
	node    *gatewaytest.Node
	sender  *Sender
	tickets int
}

// inRig runs a test in a bubble.
func inRig(t *testing.T, p *provider, test func(t *testing.T, r *rig)) {
	synctest.Test(t, func(t *testing.T) {
		p.t = t
		t.Cleanup(p.serving.Wait)
		s := New(Options{Now: time.Now, Zone: func(string) *time.Location { return time.UTC }, Logger: slog.New(slog.DiscardHandler)})
		s.dial = p.dial
		r := &rig{provider: p, sender: s, node: gatewaytest.Start(t, gatewaytest.Options{Handlers: []actors.Handler{s.Handler()}})}
		s.Backend = r.node
		r.setAccount(gatewaytest.Inbox, "help", "right")
		test(t, r)
	})
}

func (r *rig) setAccount(inbox id.ID, user, password string) {
	server := &centre.MailServer{Host: "localhost", Security: centre.MailPlain, User: user, Password: password}
	box := &centre.Mailbox{Id: inbox.Bytes(), Smtp: &centre.Smtp{From: "help@shop.example", Server: server}}
	r.node.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, &cfg.Command{Body: &cfg.Command_PutMailbox{PutMailbox: box}})
}

func customer(n int) string { return fmt.Sprintf("cy%d@example.org", n) }

// ticket begins a ticket of the next customer. The first one is customer(1).
func (r *rig) ticket(inbox id.ID) id.ID { return r.ticketWith(inbox, "Where is it?") }

func (r *rig) ticketWith(inbox id.ID, text string) id.ID {
	r.tickets++
	contact := id.ID{0: byte(r.tickets), 1: 9, 2: byte(r.tickets >> 8)}
	reply := r.node.Do(event.Customer(contact), id.Ref{Kind: id.Contact, ID: contact}, &ctc.Command{Body: &ctc.Command_Start{Start: &ctc.Start{
		Key: contact.Bytes(), Inbox: inbox.Bytes(), Kind: conv.Kind_KIND_TICKET, Email: customer(r.tickets), Subject: "Tent",
		Message: &conv.Post{Text: text},
	}}})
	return id.FromBytes(reply.(*ctc.Reply).Conversation)
}

// bulkReply begins n tickets, sends them a bulk reply, and returns when their e-mails are requested.
func (r *rig) bulkReply(n int) (tickets []id.ID) {
	for range n {
		c := r.ticket(gatewaytest.Inbox)
		announce := &conv.Announce{Text: "We know about the outage.", By: gatewaytest.Sofia.Bytes()}
		r.node.Converse(event.System, c, &conv.Command{Body: &conv.Command_Announce{Announce: announce}})
		tickets = append(tickets, c)
	}
	synctest.Sleep(ticketMail)
	return tickets
}

// transcript requests one e-mail, for a new customer, and returns when nothing more happens at this time.
func (r *rig) transcript(inbox id.ID) id.ID {
	c := r.ticket(inbox)
	r.node.Converse(event.Agent(gatewaytest.Sofia), c, &conv.Command{Body: &conv.Command_Transcript{Transcript: &conv.Transcript{}}})
	synctest.Wait()
	return c
}

// states returns what a conversation has recorded about its e-mails.
func (r *rig) states(c id.ID) (all []conv.MailState) {
	r.t.Helper()
	events, err := r.node.History(r.t.Context(), actors.History{Target: id.Ref{Kind: id.Conversation, ID: c}, Limit: page})
	if err != nil {
		r.t.Fatal(err)
	}
	for _, e := range events {
		m := e.Body.(*conv.Event).GetMail()
		if m != nil {
			all = append(all, m.State)
		}
	}
	return all
}

// trouble returns what administrators are told about the account.
func (r *rig) trouble() string {
	r.t.Helper()
	v, err := mailstate.Read(r.t.Context(), r.node, gatewaytest.Inbox)
	if err != nil {
		r.t.Fatal(err)
	}
	return v.GetSendTrouble().GetWhy()
}

// status returns the warning of the sender while e-mails of the inbox wait.
func (r *rig) status() string {
	return r.sender.Status([]actors.Unsent{{Target: id.Ref{Kind: id.Mail, ID: gatewaytest.Inbox}}})
}
