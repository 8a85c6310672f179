package intake_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/integration/mail/intake"
	"parley/integration/mail/text"
	"parley/service/backend"
)

func TestAnEmailBeginsATicket(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		raw := r.mail("Ann <"+ann+">", "help@shop.example", "They are too small.")
		r.take(raw, "")
		r.take(raw, "")
		c := r.count(ann, 1)[0]
		if c.Kind != conv.Kind_KIND_TICKET || c.Subject != "Boots" || c.Email != ann || c.Name != "Ann" || c.Last.Via != "email" || c.Messages != 1 {
			t.Errorf("%v", c)
		}
	})
}

func TestAReplyJoinsItsConversation(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, address := r.begin()
		of := id.FromBytes(c.Id)
		raw := r.mail(ann, address, "And the laces?\n\nOn 20 Dec 2026 at 17:00, Shop wrote:\n> Hello")
		r.take(raw, "")
		r.take(raw, "")
		r.take(r.mail("ANN@example.org", "help@shop.example", "Hello?", "References: <"+text.Derive(r.node.Derive).MessageID("help@shop.example", of, 7)+">"), "")
		m := r.messages(r.count(ann, 1)[0])
		if len(m) != 3 || m[1].Text != "And the laces?" || !strings.Contains(m[1].Quoted, "> Hello") || m[2].Text != "Hello?" {
			t.Errorf("%v", m)
		}
	})
}

// Who knows the address of a conversation cannot write into it.
func TestTheAddressAloneGivesNoAccess(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, address := r.begin()
		r.take(r.mail("eve@evil.example", address, "Send them to me instead."), "")
		if m := r.messages(r.count("eve@evil.example", 1)[0]); m[0].Doubt != "other_sender" {
			t.Errorf("the message of another sender: %v", m)
		}
		results := "Authentication-Results: mx.shop.example; "
		r.take(r.mail(ann, address, "Forged", results+"dmarc=fail header.from=example.org", results+"dmarc=pass header.from=example.org"), "mx.shop.example")
		r.take(r.mail(ann, address, "Unchecked"), "mx.shop.example")
		r.take(r.mail(ann, address, "Of another domain", results+"spf=pass smtp.mailfrom=evil.example; dkim=pass header.d=evil.example"), "mx.shop.example")
		for _, other := range r.count(ann, 4) {
			if m := r.messages(other); m[0].Doubt != "forged" && string(other.Id) != string(c.Id) {
				t.Errorf("%v", m)
			}
		}
		r.take(r.mail(ann, address, "Confirmed", results+"dkim=pass header.d=example.org"), "mx.shop.example")
		if m := r.messages(r.node.Conversation(id.FromBytes(c.Id))); len(m) != 2 || m[1].Text != "Confirmed" {
			t.Errorf("the conversation of the address: %v", m)
		}
	})
}

func TestAReplyToAClosedTicketBeginsTheNext(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		r.node.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, &cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{
			Id: gatewaytest.Inbox.Bytes(), Name: "Shop", Queue: gatewaytest.Queue.Bytes(), Style: centre.Style_MESSAGING, CloseAfterMs: time.Hour.Milliseconds(),
		}}})
		c, address := r.begin()
		r.node.Connect(gatewaytest.Ana)
		r.node.Assign(id.FromBytes(c.Id), gatewaytest.Ana)
		r.node.Converse(event.Agent(gatewaytest.Ana), id.FromBytes(c.Id), &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}})
		time.Sleep(3 * time.Hour)
		raw := r.mail(ann, address, "One more question.\n")
		r.take(raw, "")
		r.take(raw, "")
		all := r.count(ann, 2)
		next := all[slices.IndexFunc(all, func(v *conv.View) bool { return string(v.Id) != string(c.Id) })]
		if next.Kind != conv.Kind_KIND_TICKET || string(next.Previous) != string(c.Id) || next.Last.Text != "One more question." || next.Subject != "Boots" {
			t.Errorf("%v", next)
		}
	})
}

// lacking is a backend without one conversation, as after a backup was restored.
type lacking struct {
	backend.Backend
	conversation id.ID
}

func (l lacking) View(ctx context.Context, ref id.Ref) (event.Message, error) {
	if ref.ID == l.conversation {
		return nil, entity.ErrUnknownEntity
	}
	return l.Backend.View(ctx, ref)
}

// A customer's record that names a missing conversation does not hold up the mailbox.
func TestAMissingConversationHoldsUpNothing(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, _ := r.begin()
		r.Service.Backend = lacking{r.Service.Backend, id.FromBytes(c.Id)}
		r.take(r.mail(ann, "help@shop.example", "Another matter"), "")
	})
}

// failing is a backend that fails every command.
type failing struct {
	backend.Backend
	err error
}

func (f failing) Ask(a actors.Ask) { a.Done(actors.Answer{Err: f.err}) }

// A message is not refused, and thereby lost, because of an error of the cluster.
func TestErrorsOfTheClusterRefuseNothing(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		raw := r.mail(ann, "help@shop.example", "Hello")
		for cause, held := range map[error]bool{
			actors.ErrBusy: false, actors.ErrNotHere: false, actors.ErrUnknown: false, actors.ErrDiskFull: false, actors.ErrStopped: false,
			actors.ErrInternal: true, actors.ErrQuarantined: true, entity.Refuse(entity.CodeParked, ""): true,
		} {
			r.Service.Backend = failing{r.node, cause}
			err := r.Take(t.Context(), gatewaytest.Inbox, raw, "")
			if err == nil || errors.As(err, new(*intake.Refused)) || errors.As(err, new(*intake.Held)) != held {
				t.Errorf("%v: %T %v", cause, err, err)
			}
		}
		r.Service.Backend = r.node
		r.take(raw, "")
		r.count(ann, 1)
	})
}

func TestBouncesAreShownInTheirConversation(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, _ := r.begin()
		of := id.FromBytes(c.Id)
		sent := text.Derive(r.node.Derive).MessageID("help@shop.example", of, 1)
		bounce := func(action string) []byte {
			return []byte("From: MAILER-DAEMON@mx.example.net\nTo: help@shop.example\nMessage-ID: <" + action + "@mx.example.net>\nContent-Type: multipart/report; boundary=b\n\n" +
				"--b\n\nSorry\n--b\nContent-Type: message/delivery-status\n\nReporting-MTA: dns; mx\n\nFinal-Recipient: rfc822; " + ann + "\nAction: " + action +
				"\nStatus: 5.1.1\nDiagnostic-Code: smtp; 550 no such user\n--b\nContent-Type: text/rfc822-headers\n\nMessage-ID: <" + sent + ">\n--b--\n")
		}
		r.take(bounce("delayed"), "")
		if r.node.Conversation(of).EmailFailed {
			t.Error("a delay counts as a failure")
		}
		r.take(bounce("failed"), "")
		r.take(bounce("failed"), "")
		events, err := r.node.History(t.Context(), actors.History{Target: id.Ref{Kind: id.Conversation, ID: of}, Limit: 1000})
		if err != nil || !r.node.Conversation(of).EmailFailed {
			t.Error("a bounce is not shown", err)
		}
		n := 0
		for _, e := range events {
			if m := e.Body.(*conv.Event).GetMail(); m != nil {
				n++
				if m.Detail != "550 no such user" || m.To != ann {
					t.Errorf("%v", m)
				}
			}
		}
		if n != 1 {
			t.Errorf("%d events", n)
		}
		r.count("mailer-daemon@mx.example.net", 0)
		if got := r.setAside("bounce", "bounce")[0].Conv; got != id.Format(id.Conversation, of) {
			t.Errorf("the bounce is about %q", got)
		}
	})
}

func TestMessagesWithAnEmptyIDAreNotOneConversation(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		for _, body := range []string{"Boots", "Tents"} {
			r.take([]byte("From: "+ann+"\nMessage-ID: <>\nIn-Reply-To: <>\n\n"+body), "")
		}
		r.count(ann, 2)
	})
}

// Customers add something to their own e-mail before anybody has answered.
func TestAReplyToTheOwnEmailJoinsItsTicket(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, _ := r.begin()
		r.take(r.mail(ann, "help@shop.example", "Size 43, I mean.", "In-Reply-To: <1@mail.example.org>"), "")
		r.take(r.mail("ben@example.org", "help@shop.example", "Mine too.", "In-Reply-To: <1@mail.example.org>"), "")
		if m := r.messages(c); len(m) != 2 || m[1].Text != "Size 43, I mean." || m[0].MailId != "1@mail.example.org" || m[1].MailId != "2@mail.example.org" {
			t.Errorf("%v", m)
		}
		r.count(ann, 1)
		r.count("ben@example.org", 1)
	})
}

// Each inbox gets a ticket, but a reply is in its conversation once.
func TestAnEmailToTwoInboxes(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		sales := id.ID{1: 77}
		r.node.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, &cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{
			Id: sales.Bytes(), Name: "Sales", Queue: gatewaytest.Queue.Bytes(), Style: centre.Style_MESSAGING,
		}}})
		both := func(raw []byte) {
			for _, inbox := range []id.ID{gatewaytest.Inbox, sales, sales} {
				if err := r.Take(t.Context(), inbox, raw, ""); err != nil {
					t.Error(err)
				}
			}
		}
		both(r.mail(ann, "help@shop.example, sales@shop.example", "Hello"))
		c := r.count(ann, 2)[0]
		both(r.mail(ann, text.Derive(r.node.Derive).ReplyAddress("help@shop.example", id.FromBytes(c.Id)), "Thanks", "Cc: sales@shop.example"))
		if m := r.messages(c); len(m) != 2 {
			t.Errorf("%v", m)
		}
		r.count(ann, 2)
	})
}
