package intake_test

import (
	"testing"
	"time"

	"parley/engine/bans"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ban"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/integration/mail/text"
)

// Programs that answer each other stop.
func TestLoops(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, address := r.begin()
		own := text.Derive(r.node.Derive).MessageID("help@shop.example", id.FromBytes(c.Id), 1)
		r.take([]byte("From: "+ann+"\nTo: "+address+"\nMessage-ID: <"+own+">\n\nour own message"), "")
		r.take(r.mail(ann, address, "I am away.", "Auto-Submitted: auto-replied"), "")
		r.take(r.mail("news@shop.example", "help@shop.example", "Sale", "List-Id: <news.shop.example>"), "")
		if m := r.messages(r.count(ann, 1)[0]); len(m) != 1 {
			t.Errorf("%v", m)
		}
		r.count("news@shop.example", 0)
		for range 30 {
			r.take(r.mail(ann, "help@shop.example", "Your request has been received."), "")
		}
		r.count(ann, 30)
		r.setAside("rate_limited", "list", "automatic", "loop")
		time.Sleep(time.Hour)
		r.take(r.mail(ann, "help@shop.example", "An hour later"), "")
	})
}

// Who writes in somebody else's name does not use up what that person may send.
func TestForgedMessagesAreCountedApart(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		_, address := r.begin()
		for range 30 {
			r.take(r.mail(ann, "help@shop.example", "Forged"), "mx.shop.example")
		}
		r.take(r.mail(ann, "help@shop.example", "Forged"), "mx.shop.example")
		r.setAside("rate_limited")
		r.take(r.mail(ann, address, "Genuine", "Authentication-Results: mx.shop.example; dmarc=pass header.from=example.org"), "mx.shop.example")
	})
}

func TestBansHoldForEmail(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, address := r.begin()
		r.node.Do(event.Agent(gatewaytest.Ana), bans.All, &ban.Command{Body: &ban.Command_Put{Put: &ban.Ban{Contact: c.Contact, Until: time.Now().Add(time.Hour).UnixMilli(), Reason: "spam"}}})
		for _, raw := range [][]byte{r.mail(ann, "help@shop.example", "A ticket"), r.mail(ann, address, "An answer"), r.mail("ann@other.example", address, "From elsewhere")} {
			r.take(raw, "")
		}
		if _, err := r.run("accept_mail", protocol.AcceptMail{ID: r.setAside("banned", "banned", "banned")[2].ID}); err == nil || err.Details["reason"] != "banned" {
			t.Errorf("a ticket of a banned customer: %v", err)
		}
		time.Sleep(2 * time.Hour)
		r.take(r.mail(ann, "help@shop.example", "After the ban"), "")
	})
}

// A muted conversation takes what its customer writes later, also in a new e-mail, and reaches nobody (F30).
func TestAMutedCustomerBeginsNoTicket(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, _ := r.begin()
		mute := func(off bool) {
			r.node.Converse(event.Agent(gatewaytest.Sofia), id.FromBytes(c.Id), &conv.Command{Body: &conv.Command_Mute{Mute: &conv.Mute{Off: off}}})
		}
		mute(false)
		r.take(r.mail(ann, "help@shop.example", "Are you there?"), "")
		r.take(r.mail("ben@example.org", "help@shop.example", "Hello"), "")
		r.count("ben@example.org", 1)
		v := r.count(ann, 1)[0]
		if m := r.messages(v); len(m) != 2 || m[1].Text != "Are you there?" || v.Status != conv.Status_RESOLVED {
			t.Errorf("%v in %v", m, v)
		}
		mute(true)
		r.take(r.mail(ann, "help@shop.example", "Another matter"), "")
		r.count(ann, 2)
	})
}

// Bans and mutes of a customer who began in the chat hold for the e-mails of that customer, and not for those of somebody else whose address was
// typed into the form.
func TestWhoIsBlockedInTheChatIsBlockedByEmail(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		form := func(visitor byte, email string) *conv.View {
			card := id.ID{0: visitor}
			began := r.node.Do(event.Customer(card), id.Ref{Kind: id.Contact, ID: card}, &ctc.Command{Body: &ctc.Command_Start{Start: &ctc.Start{
				Key: card.Bytes(), Inbox: gatewaytest.Inbox.Bytes(), Email: email, Kind: conv.Kind_KIND_TICKET, Subject: "Boots", Message: &conv.Post{Text: "Hello"},
			}}})
			return r.node.Conversation(id.FromBytes(began.(*ctc.Reply).Conversation))
		}
		typed, answers := form(1, "victim@example.org"), form(2, ann)
		r.take(r.mail(ann, text.Derive(r.node.Derive).ReplyAddress("help@shop.example", id.FromBytes(answers.Id)), "By e-mail"), "")
		for _, c := range []*conv.View{typed, answers} {
			r.node.Do(event.Agent(gatewaytest.Ana), bans.All, &ban.Command{Body: &ban.Command_Put{Put: &ban.Ban{Contact: c.Contact, Reason: "spam"}}})
		}
		r.take(r.mail(ann, "help@shop.example", "Again"), "")
		r.setAside("banned")
		r.take(r.mail("victim@example.org", "help@shop.example", "I have never been in your chat."), "")
		r.count("victim@example.org", 1)
	})
}
