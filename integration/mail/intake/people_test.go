package intake_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/integration/mail/text"
)

// deliver takes one of the e-mails with which package receive is tested, twice.
func (r *rig) deliver(name string) {
	r.t.Helper()
	raw, err := os.ReadFile("../receive/testdata/cases/" + name + ".eml")
	if err != nil {
		r.t.Fatal(err)
	}
	r.take(raw, "")
	r.take(raw, "")
}

func (r *rig) configure(c *cfg.Command) {
	r.node.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, c)
}

const marta = "marta@shop.example"

// hireMarta gives the agent Ana the address marta.
func (r *rig) hireMarta() {
	a := proto.CloneOf(r.node.Config().Agent(gatewaytest.Ana))
	a.Email = marta
	r.configure(&cfg.Command{Body: &cfg.Command_PutAgent{PutAgent: a}})
}

func TestWhoIsAnsweredAndHow(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		r.hireMarta()
		for _, tt := range []struct{ file, address, want string }{ // name, subject, language, copies
			{"form-from-other-address", "olga@mail.example", "Olga Sand|Contact form|en|[]"},
			{"form-marked-bulk", "ida.brand@mail.example", "Ida Brand|Contact form|en|[]"},
			{"answer-address", "ida@work.example", "Ida Brand|Chair|en|[ida@home.example]"},
			{"copy-to-colleague", "nora23@mail.example", "Nora Falk|Invoice|en|[per@accounts.example]"},
			{"agent-forward", "ida@mail.example", "Ida Brand|Chair||[]"},
			{"german-customer", "nora57@mail.example", "Nora Falk|Wo ist mein Stuhl?|de-DE|[]"},
			{"arabic-customer", "nora85@mail.example", "Nora Falk|سؤال|ar-SA|[]"},
			{"surname-first", "nora.falk@firm.example", "Nora Falk|Question|en|[]"},
			{"no-subject", "nora56@mail.example", "Nora Falk|Where is my chair?|en|[]"},
			{"x-loop", "nora26@mail.example", "Nora Falk|Question|en|[]"},
			{"person-postmaster", "postmaster@firm.example", "Ole Dahl|Your mails land in spam|en|[]"},
		} {
			r.deliver(tt.file)
			c := r.count(tt.address, 1)[0]
			if got := fmt.Sprintf("%s|%s|%s|%v", c.Name, c.Subject, c.Language, c.Copies); got != tt.want {
				t.Errorf("%s: got %s, want %s", tt.file, got, tt.want)
			}
		}
		r.deliver("away-notice")
		if c := r.count("nora.falk@firm.example", 1)[0]; c.Messages != 1 {
			t.Errorf("an away notice has joined %v", c)
		}
		r.deliver("away-notice-of-icloud")
		r.count("nora82@mail.example", 0)
		r.deliver("picture-below-first-mail")
		if c := r.count("nora9@mail.example", 1)[0]; len(c.Last.Attachments) != 1 {
			t.Errorf("the picture of a first e-mail is missing in %v", c)
		}
	})
}

func TestTheLanguageOfATicket(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		for i, tt := range []struct{ header, text, want string }{
			{"", "Guten Tag, mein Stuhl ist noch nicht angekommen.", "de"},
			{"", "Bonjour, ma commande n'est pas encore arrivée.", "fr"},
			{"", "Hola, mi pedido no ha llegado todavía.", "es"},
			{"", "Proszę o zwrot pieniędzy za krzesło.", "pl"},
			{"", "Mijn bestelling is nog niet aangekomen.", "nl"},
			{"", "لم يصل الطلب بعد.", "ar"},
			{"", "Где мой заказ?", "ru"},
			{"", "注文した椅子がまだ届きません。", "ja"},
			{"", "Error 500\nMaria de la Cruz", ""},
			{"en-US", "Guten Tag, mein Stuhl ist noch nicht angekommen.", "de"},
			{"en-GB", "Die Rechnung", "en-GB"},
			{"pl, en", "Where is my chair?", "pl"},
			{"<script>", "4711", ""},
		} {
			from := fmt.Sprintf("c%d@example.org", i)
			r.take(r.mail(from, "help@shop.example", tt.text, "Content-Language: "+tt.header), "")
			if got := r.count(from, 1)[0].Language; got != tt.want {
				t.Errorf("%q with the header %q: got %q, want %q", tt.text, tt.header, got, tt.want)
			}
		}
	})
}

func TestATicketWithoutASubject(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		r.take([]byte("From: "+ann+"\nSubject: Re:\n\nDear shop,\n\n"+strings.Repeat("chair ", 30)), "")
		if got := r.count(ann, 1)[0].Subject; got != strings.Repeat("chair ", 12)+"chair…" {
			t.Errorf("%q", got)
		}
	})
}

func TestSomebodyInCopyJoinsTheConversation(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		const per = "per@accounts.example"
		r.take(r.mail(ann, "help@shop.example", "Hello", "Cc: "+per), "")
		of := id.FromBytes(r.count(ann, 1)[0].Id)
		address := text.Derive(r.node.Derive).ReplyAddress("help@shop.example", of)
		r.take(r.mail("Per <"+per+">", ann, "To all, before any reply", "Cc: help@shop.example", "In-Reply-To: <1@mail.example.org>"), "")
		r.take(r.mail("eve@example.org", ann, "Never in copy", "Cc: help@shop.example", "In-Reply-To: <1@mail.example.org>"), "")
		r.take(r.mail(ann, address, "Between us"), "")
		if c := r.node.Conversation(of); len(c.Copies) != 0 {
			t.Errorf("the customer has left out the copy, but a reply to all goes to %v", c.Copies)
		}
		r.take(r.mail(per, address, "To the reply", "Cc: "+ann), "")
		c := r.count(ann, 1)[0]
		m := r.messages(c)
		if len(m) != 4 || !m[1].People.InCopy || m[1].People.FromName != "Per" || m[2].People.InCopy || m[3].People.From != per || m[3].People.To[0] != "help@shop.example" {
			t.Errorf("%v", m)
		}
		if c.Email != ann || !slices.Equal(c.Copies, []string{per}) {
			t.Errorf("%v", c)
		}
		r.count(per, 0)
		r.count("eve@example.org", 1)

		// A copy of one conversation opens no other, and a forged sender none at all.
		r.take(r.mail(ann, "help@shop.example", "Another matter"), "")
		other := r.count(ann, 2)[slices.IndexFunc(r.conversations(ann), func(v *conv.View) bool { return id.FromBytes(v.Id) != of })]
		r.take(r.mail(per, text.Derive(r.node.Derive).ReplyAddress("help@shop.example", id.FromBytes(other.Id)), "And this?"), "")
		r.take(r.mail(per, address, "Unconfirmed"), "mx.shop.example")
		r.count(per, 2)
	})
}

func TestAReplyThatNamesOnlyALaterEmailJoinsItsTicket(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		const per = "per@accounts.example"
		r.take(r.mail(ann, "help@shop.example", "Hello", "Cc: "+per), "")
		for n, from := range []string{ann, per, ann, "eve@example.org"} {
			raw := r.mail(from, "help@shop.example", fmt.Sprint("Reply ", n), "Cc: "+ann+", "+per, fmt.Sprintf("In-Reply-To: <%d@mail.example.org>", n+1))
			r.take(raw, "")
			r.take(raw, "")
		}
		if m := r.messages(r.count(ann, 1)[0]); len(m) != 4 {
			t.Errorf("%v", m)
		}
		r.count(per, 0)
		r.count("eve@example.org", 1)
		r.take(r.mail(ann, "help@shop.example", "Something else", "In-Reply-To: <other@mail.example.org>"), "")
		r.count(ann, 2)
	})
}

func TestOwnAddressesAreNeverCopied(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		for i, tt := range []struct{ to, header, want string }{
			{"HELP@shop.example, help+x@shop.example, per@a.example", "Cc: no-reply@a.example, per@a.example, " + marta, "per@a.example " + marta},
			{"alias@brand.example", "Cc: per@a.example, info@shop.example", "per@a.example"},
			{"help@shop.example, info@shop.example", "X-Original-To: info@shop.example", ""},
			{"help@shop.example", "Reply-To: help@shop.example", ""},
		} {
			from := fmt.Sprintf("c%d@example.org", i)
			r.take(r.mail(from, tt.to, "Hello", tt.header, "Cc: "+from), "")
			if got := strings.Join(r.count(from, 1)[0].Copies, " "); got != tt.want {
				t.Errorf("to %s: got %q, want %q", tt.to, got, tt.want)
			}
		}
	})
}

func TestSendersOfContactForms(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		form := func() { r.take(r.mail("leads@platform.example", "help@shop.example", "Hello", "Reply-To: "+ann), "") }
		form()
		r.count(ann, 0)
		inbox := proto.CloneOf(r.node.Config().Inbox(gatewaytest.Inbox))
		inbox.FormSenders = []string{"Leads@platform.example"}
		r.configure(&cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: inbox}})
		form()
		if m := r.messages(r.count(ann, 1)[0]); m[0].People.From != "leads@platform.example" || m[0].People.InCopy {
			t.Errorf("%v", m)
		}

		// Everybody has an address at the domain of a public provider.
		r.configure(&cfg.Command{Body: &cfg.Command_PutMailbox{PutMailbox: &centre.Mailbox{
			Id: gatewaytest.Inbox.Bytes(), Smtp: &centre.Smtp{Server: &centre.MailServer{Host: "mail.example", Security: centre.MailTLS}, From: "shop@gmail.com"},
		}}})
		r.take(r.mail("eve@gmail.com", "shop@gmail.com", "Hello", "Reply-To: "+ann), "")
		r.count("eve@gmail.com", 1)
	})
}

func TestAnAgentsTextAboveAForwardIsANote(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		r.hireMarta()
		forward := func(from, body, checkedBy string) {
			r.n++
			r.take(fmt.Appendf(nil, "From: %s\nTo: help@shop.example\nCc: boss@shop.example\nSubject: FW: Chair\nMessage-ID: <%d@shop.example>\n%s", from, r.n, body), checkedBy)
		}
		const outlook = "\nInternal\n\n________________\nFrom: Brand, Ida [mailto:%s]\nSent: 20 December 2026\nSubject: Chair\n\nIt wobbles."
		for i, tt := range []struct{ name, body, note string }{
			{"Outlook", outlook, "Internal"},
			{"Thunderbird", "\nInternal\n\n-------- Forwarded Message --------\nSubject: Chair\nDate: today\nFrom: Ida Brand <%s>\n\nIt wobbles.", "Internal"},
			{"Apple Mail", "Content-Type: text/html\n\nInternal<blockquote type=cite>Begin forwarded message:<br><br><b>From: </b>Ida Brand &lt;%s&gt;<br><b>Subject: Chair</b><br><br>It wobbles.</blockquote>", "Internal"},
			{"text below a quoted one", "\nInternal\n\nBegin forwarded message:\n\n> From: Ida Brand <%s>\n> Subject: Chair\n>\nWho?\n> It wobbles.\n\nNo refund.", "Internal\n\nWho?\n\nNo refund."},
			{"attached", "Content-Type: multipart/mixed; boundary=b\n\n--b\n\nInternal\n--b\nContent-Type: message/rfc822\n\nFrom: Ida Brand <%s>\nSubject: Chair\n\nIt wobbles.\n--b--", "Internal"},
			{"by a colleague", "\nSee below\n\nFrom: Tim <tim@shop.example>\nSubject: Fwd: Chair\n" + outlook, "See below\n\nInternal"},
		} {
			customer := fmt.Sprintf("ida%d@example.org", i)
			forward(marta, fmt.Sprintf(tt.body, customer), "")
			c := r.count(customer, 1)[0]
			m := r.messages(c)
			if c.Name != "Ida Brand" || c.Subject != "Chair" || len(c.Copies) != 0 || len(m) != 2 || m[0].Text+m[0].Quoted+m[0].MailId != "It wobbles." || !m[1].Note || m[1].Text != tt.note {
				t.Errorf("%s: %v in %v", tt.name, m, c)
			}
		}
		forward("ben@example.org", fmt.Sprintf(outlook, ann), "")
		forward(marta, fmt.Sprintf(outlook, ann), "mx.shop.example")
		r.count("ben@example.org", 1)
		r.count(marta, 1)
		r.Service.Backend = older{r.node}
		forward(marta, fmt.Sprintf(outlook, ann), "")
		r.count(marta, 2)
		r.count(ann, 0)
	})
}

func TestAnAgentsFileBesideAForwardIsANote(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		r.hireMarta()
		const file = "Content-Type: text/plain\nContent-Disposition: attachment; filename=%s\n\n%[1]s\n"
		raw := fmt.Appendf(nil, "From: %s\nSubject: Fwd: Chair\nContent-Type: multipart/mixed; boundary=a\n\n--a\n%s--a\nContent-Type: message/rfc822\n\n"+
			"From: %s\nContent-Type: multipart/mixed; boundary=b\n\n--b\n\nIt wobbles.\n--b\n%s--b--\n--a--", marta, fmt.Sprintf(file, "score.txt"), ann, fmt.Sprintf(file, "bill.txt"))
		r.take(raw, "")
		r.take(raw, "")
		m := r.messages(r.count(ann, 1)[0])
		if len(m) != 3 || m[1].Note || len(m[1].Attachments) != 1 || m[1].Attachments[0].Name != "bill.txt" || !m[2].Note || m[2].Attachments[0].Name != "score.txt" {
			t.Errorf("%v", m)
		}
	})
}

func TestAReplyThatLeavesOutTheCustomerIsANote(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		const per = "per@accounts.example"
		inbox := proto.CloneOf(r.node.Config().Inbox(gatewaytest.Inbox))
		inbox.Style, inbox.CloseAfterMs = centre.Style_MESSAGING, time.Hour.Milliseconds()
		r.configure(&cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: inbox}})
		r.take(r.mail(ann, "help@shop.example", "Hello", "Cc: "+per), "")
		of := id.FromBytes(r.count(ann, 1)[0].Id)
		address := text.Derive(r.node.Derive).ReplyAddress("help@shop.example", of)
		r.take(r.mail(ann, address, "Without Per"), "")
		r.node.Connect(gatewaytest.Ana)
		r.node.Assign(of, gatewaytest.Ana)
		r.node.Answer(gatewaytest.Ana, of, "Done")
		resolve := func() {
			r.node.Converse(event.Agent(gatewaytest.Ana), of, &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}})
		}
		resolve()
		before := r.node.Conversation(of)
		raw := r.mail(per, address, "--b\n\nShe cannot pay.\n--b\nContent-Disposition: attachment; filename=a.txt\n\nDebts\n--b--", "Cc: lawyer@law.example",
			"Content-Type: multipart/mixed; boundary=b")
		time.Sleep(time.Second)
		r.take(raw, "")
		r.take(raw, "")
		synctest.Wait()
		c := r.count(ann, 1)[0]
		if m := r.messages(c); len(m) != 4 || !m[3].Note || len(m[3].Attachments) != 1 || m[3].People.From != per {
			t.Errorf("%v", m)
		}
		if c.Status != conv.Status_OPEN || c.UnansweredSince == 0 || len(c.Copies) > 0 || !proto.Equal(c.Last, before.Last) || c.Messages != before.Messages {
			t.Errorf("%v", c)
		}

		// It would be the first message of the conversation that follows a closed one.
		resolve()
		time.Sleep(3 * time.Hour)
		r.take(r.mail(per, address, "She still cannot."), "")
		r.count(ann, 1)
		r.count(per, 1)
	})
}
