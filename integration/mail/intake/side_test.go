package intake_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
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
	"parley/gateway/protocol"
	"parley/integration/mail/receive"
	"parley/integration/mail/text"
	"parley/service"
	"parley/service/backend"
)

const (
	helpdesk = "help@shop.example"
	carrier  = "claims@carrier.example"
	auditor  = "auditor@audit.example"
)

// sideThread is a side conversation as the carrier knows it.
type sideThread struct {
	text.SideRef
	address, messageID, token string
}

func (r *rig) askCarrier(c *conv.View) sideThread {
	r.t.Helper()
	ok := must[*protocol.ForwardOK](r, "forward", protocol.Forward{
		Conv: convID(c), To: []string{carrier}, Bcc: []string{auditor}, Subject: "Parcel", Text: "Where is it?",
	})
	ref := text.SideRef{Conv: id.FromBytes(c.Id), Side: ok.Side, Seq: ok.Seq}
	d := text.Derive(r.node.Derive)
	return sideThread{ref, d.SideAddress(helpdesk, ref), d.SideMessageID(helpdesk, ref), d.SideToken(ref)}
}

func (r *rig) reread(c *conv.View) *conv.View {
	synctest.Wait()
	return r.node.Conversation(id.FromBytes(c.Id))
}

func (r *rig) sideAnswers(c *conv.View) []*conv.Posted {
	return slices.DeleteFunc(r.messages(c), func(p *conv.Posted) bool { return !p.Side.GetIncoming() })
}

func (r *rig) changeInbox(change func(*centre.Inbox), given ...string) {
	inbox := proto.CloneOf(r.node.Config().Inbox(gatewaytest.Inbox))
	change(inbox)
	r.configure(&cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: inbox}, Given: given})
}

func TestAnswersStayInTheSideConversation(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		const colleague, unchanged = "bo@depot.carrier.example", "[" + carrier + "] []"
		for n, tt := range []struct{ name, from, to, headers, body, marks, next string }{
			{name: "by address", from: carrier, to: "{side}", next: unchanged},
			{name: "by id", from: carrier, to: helpdesk, headers: "In-Reply-To: <{id}>", next: unchanged},
			{name: "by the last line", from: carrier, to: helpdesk, body: "\n\n> [ref:{token}]", next: unchanged},
			{name: "to the customer's thread", from: carrier, to: "{main}, {customer}",
				headers: "References: <{id}>", marks: "copy", next: unchanged},
			{name: "to the customer's thread without ids", from: carrier, to: "{main}, {customer}",
				body: "\n\n> [ref:{token}]", marks: "copy", next: unchanged},
			{name: "to the customer with a tag", from: carrier, to: "{side}, {tagged}", marks: "copy", next: unchanged},
			{name: "a colleague", from: colleague, to: "{side}", headers: "Cc: boss@carrier.example",
				next: "[" + colleague + "] [boss@carrier.example]"},
			{name: "a stranger", from: "eve@evil.example", to: "{side}", marks: "other_sender", next: unchanged},
			{name: "forged", from: colleague, to: "{side}", marks: "forged", next: unchanged},
			{name: "in BCC", from: auditor, to: "{side}", marks: "other_sender", next: unchanged},
			{name: "the customer", from: "{customer}", to: "{main}, {side}, " + colleague, marks: "copy", next: unchanged},
			{name: "away", from: colleague, to: "{side}", headers: "Auto-Submitted: auto-replied",
				marks: "automatic", next: unchanged},
			{name: "a ticket system", from: "no-reply@carrier.example", to: helpdesk,
				headers: "Auto-Submitted: auto-generated\nX-Auto-Response-Suppress: All\n" +
					"References: <{id}>\nReply-To: case7@carrier.example",
				next: "[case7@carrier.example] []"},
			{name: "bulk", from: carrier, to: "{side}", headers: "Precedence: bulk", next: unchanged},
		} {
			customer := fmt.Sprintf("cy%d@example.org", n)
			r.take(r.mail(customer, helpdesk, "It is late.", "Cc: "+carrier), "")
			c := r.count(customer, 1)[0]
			s := r.askCarrier(c)
			fill := strings.NewReplacer("{side}", s.address, "{id}", s.messageID, "{token}", s.token,
				"{tagged}", strings.Replace(customer, "@", "+x@", 1),
				"{customer}", customer, "{main}", text.Derive(r.node.Derive).ReplyAddress(helpdesk, s.Conv))
			headers := strings.FieldsFunc(tt.headers, func(r rune) bool { return r == '\n' })
			raw := []byte(fill.Replace(string(r.mail(tt.from, tt.to, "Lost."+tt.body, headers...))))
			checkedBy := map[string]string{"forged": "mx.shop.example"}[tt.name]
			r.take(raw, checkedBy)
			r.take(raw, checkedBy)

			got, after := r.sideAnswers(c), r.count(customer, 1)[0]
			if len(got) != 1 || after.Pub != c.Pub || !slices.Equal(after.Copied, c.Copied) {
				t.Fatalf("%s: %v in %v", tt.name, got, after)
			}
			marks := got[0].Doubt
			if got[0].Side.CustomerInCopy {
				marks += "copy"
			}
			if got[0].Side.Automatic {
				marks += "automatic"
			}
			next := fmt.Sprint(after.Sides[0].To, after.Sides[0].Cc)
			if marks != tt.marks || next != tt.next {
				t.Errorf("%s: marked %q, and the next e-mail goes to %s", tt.name, marks, next)
			}
		}
		r.count(carrier, 0)
		r.setAside()
	})
}

func TestTheCustomerAnswersTheCarrierWithoutAToken(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, address := r.begin()
		s := r.askCarrier(c)
		r.take(r.mail(carrier, helpdesk, "Lost.", "Cc: "+ann, "In-Reply-To: <"+s.messageID+">"), "")
		r.take(r.mail(ann, carrier, "Oh no.", "Cc: "+helpdesk, fmt.Sprintf("In-Reply-To: <%d@mail.example.org>", r.n)), "")
		if v := r.count(ann, 1)[0]; len(r.sideAnswers(c)) != 2 || v.Pub != c.Pub || len(v.Copied) > 0 {
			t.Errorf("%v", v)
		}
		r.take(r.mail(ann, address, "Thanks.\n\n> They write: [ref:"+s.token+"]"), "")
		if r.reread(c).Messages != c.Messages+1 {
			t.Error("a token that an agent has pasted keeps the customer from answering")
		}
	})
}

func TestALongSideAnswerSurvivesAFailure(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		r.changeInbox(func(i *centre.Inbox) { i.Redact, i.MailOriginals = []string{"card"}, "always" }, "redact")
		c, _ := r.begin()
		s := r.askCarrier(c)
		body := "--b\n\n4000 0566 5566 5556 " + strings.Repeat("word ", 3000) + "\n"
		for i := range 12 {
			body += fmt.Sprintf("--b\nContent-Disposition: attachment; filename=%d.pdf\n\n%%PDF-1.4 %d\n", i, i)
		}
		raw := r.mail(carrier, s.address, body+"--b--\n", "Content-Type: multipart/mixed; boundary=b")
		store := r.Store
		r.Store = func(ctx context.Context, c id.ID, by event.Author, f receive.File) (*conv.Attachment, error) {
			if f.Name == "11.pdf" {
				return nil, errors.New("the disk is full")
			}
			return store(ctx, c, by, f)
		}
		if r.Take(t.Context(), gatewaytest.Inbox, raw, "") == nil {
			t.Fatal("the e-mail was taken without a file")
		}
		r.Store = store
		other := r.mail(carrier, s.address, "Found.")
		r.take(other, "")
		r.take(raw, "")
		r.take(raw, "")
		m := r.sideAnswers(c)
		if len(m) != 3 || len(m[0].Attachments) != 10 || len(m[2].Attachments) != 3 || strings.Contains(m[0].Text, "0566") {
			t.Fatalf("%.2000v", m)
		}
		for n, want := range [][]byte{raw, other, raw} {
			if !bytes.Equal(r.original(convID(c), r.seqs(c)[2+n]), want) {
				t.Errorf("answer %d has the wrong original", n)
			}
		}
	})
}

func TestEachSideConversationHasItsOwnLimit(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, _ := r.begin()
		first, second := r.askCarrier(c), r.askCarrier(c)
		for range 31 {
			r.take(r.mail(carrier, first.address, "Again."), "")
		}
		r.take(r.mail(carrier, second.address, "Found."), "")
		must[any](r, "accept_mail", protocol.AcceptMail{ID: r.setAside("rate_limited")[0].ID})
		if got := len(r.sideAnswers(c)); got != 32 {
			t.Errorf("%d answers", got)
		}
	})
}

func TestSideMailThatComesBack(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, _ := r.begin()
		bounced, looped := r.askCarrier(c), r.askCarrier(c)
		r.take([]byte("From: mailer-daemon@shop.example\nSubject: Undeliverable\n\n"+
			"550 5.1.1 unknown\nMessage-ID: <"+bounced.messageID+">\n"), "")
		r.take(r.mail(helpdesk, carrier, "Where is it?", "X-Original-To: "+carrier,
			"Reply-To: "+looped.address, "References: <"+looped.messageID+">"), "")
		r.setAside("loop", "bounce")
		var failed []uint64
		err := backend.EachEvent(t.Context(), r.node, bounced.Conv, false, func(e *event.Event) bool {
			m := e.Body.(*conv.Event).GetMail()
			if m.GetWhy() == "mail_returned" && m.Kind == conv.MailKind_SIDE && m.To == carrier {
				failed = append(failed, m.Seq)
			}
			return true
		})
		if err != nil || !slices.Equal(failed, []uint64{bounced.Seq, looped.Seq}) {
			t.Errorf("failures of the messages %v, %v", failed, err)
		}
	})
}

func TestSideAnswersAfterTheEnd(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		r.changeInbox(func(i *centre.Inbox) {
			i.Style, i.CloseAfterMs, i.MailOriginals = centre.Style_MESSAGING, time.Hour.Milliseconds(), "never"
		}, "mail_originals")
		end := func(c *conv.View) {
			must[any](r, "resolve", protocol.OfConv{Conv: convID(c)})
			time.Sleep(2 * time.Hour)
		}
		c, _ := r.begin()
		s := r.askCarrier(c)
		early, late := r.mail(carrier, s.address, "We search."), r.mail(carrier, s.address, "Found.")
		r.take(early, "")
		end(c)
		r.take(early, "")
		r.take(r.mail(carrier, s.address, "Away.", "Auto-Submitted: auto-replied"), "")
		r.count(ann, 1)

		r.take(late, "")
		r.take(r.mail(carrier, s.address, "Delivered."), "")
		ticket := r.node.Conversation(id.FromBytes(r.reread(c).SideTicket))
		end(ticket)
		r.take(late, "")
		r.count(ann, 2)
		if got := r.sideAnswers(ticket); len(got) != 2 {
			t.Errorf("the ticket has %v", got)
		}
	})
}

func TestASideAnswerToAnErasedConversation(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, address := r.begin()
		s := r.askCarrier(c)
		must[any](r, "erase", protocol.Erase{Conv: convID(c)})
		time.Sleep(time.Minute)
		r.take(r.mail(carrier, s.address, "Found.", "Cc: "+ann+", "+address), "")
		must[any](r, "accept_mail", protocol.AcceptMail{ID: r.setAside("refused")[0].ID})
		if ticket := r.count(carrier, 1)[0]; len(ticket.Copied) > 0 {
			t.Errorf("in copy: %v", ticket.Copied)
		}
	})
}

func TestTheTargetOfAMergeShowsASideAnswer(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, _ := r.begin()
		s := r.askCarrier(c)
		time.Sleep(time.Second)
		r.take(r.mail(ann, helpdesk, "Hello again."), "")
		all := slices.DeleteFunc(r.count(ann, 2), func(v *conv.View) bool { return v.Number == c.Number })
		must[any](r, "merge_conversations", map[string]string{"conv": convID(c), "into": convID(all[0])})
		target := r.reread(all[0])
		raw := r.mail(carrier, s.address, "Found.")
		r.take(raw, "")
		r.take(raw, "")
		pub, shown := r.reread(target).Pub, r.messages(target)
		if len(shown) != 2 || shown[1].Kind() != conv.Reference || pub != target.Pub {
			t.Errorf("the target has %v", shown)
		}
		if got := r.sideAnswers(c); len(got) != 1 {
			t.Errorf("the source has %v", got)
		}
	})
}

func TestAnAnswerFromBCCIsANote(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, address := r.begin()
		r.node.Connect(gatewaytest.Ana)
		r.node.Assign(id.FromBytes(c.Id), gatewaytest.Ana)
		reply := map[string]any{"conv": convID(c), "text": "Sorry.", "bcc": []string{auditor}}
		if _, err := r.runAs(&service.Caller{Role: service.Agent, ID: gatewaytest.Ana}, "send", reply); err != nil {
			t.Fatal(err)
		}
		before := r.reread(c)
		r.take(r.mail(auditor, address, "Refund it.", "Cc: "+ann), "")
		m, after := r.messages(c), r.reread(c)
		if len(m) != 3 || m[2].People.From != auditor || after.Pub != before.Pub || len(after.Copied) > 0 {
			t.Errorf("%v in %v", m, after)
		}
	})
}

func TestALateAnswerFromBCCStaysWithTheCustomer(t *testing.T) {
	const insurer = "claims@insurer.example"
	with(t, gatewaytest.Options{Lists: true}, func(t *testing.T, r *rig) {
		r.changeInbox(func(i *centre.Inbox) {
			i.Style, i.CloseAfterMs = centre.Style_MESSAGING, time.Hour.Milliseconds()
		})
		c, address := r.begin()
		r.node.Connect(gatewaytest.Ana)
		r.node.Assign(id.FromBytes(c.Id), gatewaytest.Ana)
		reply := map[string]any{"conv": convID(c), "text": "Sorry.", "bcc": []string{auditor, insurer}}
		sent, err := r.runAs(&service.Caller{Role: service.Agent, ID: gatewaytest.Ana}, "send", reply)
		if err != nil {
			t.Fatal(err)
		}
		early, late := r.mail(auditor, address, "Noted."), r.mail(auditor, address, "Refund it.")
		r.take(early, "")
		must[any](r, "resolve", protocol.OfConv{Conv: convID(c)})
		time.Sleep(2 * time.Hour)
		r.take(early, "")
		r.count(ann, 1)

		r.take(late, "")
		r.take(late, "")
		r.take(r.mail(auditor, address, "All of it."), "")
		r.count(auditor, 0)
		r.count(ann, 2)
		ticket := r.node.Conversation(id.FromBytes(r.reread(c).SideTicket))
		got := r.sideAnswers(ticket)
		if len(got) != 2 || got[0].Doubt != "" || got[0].Side.Question.GetSeq() != sent.(*protocol.SendOK).Seq {
			t.Fatalf("the ticket has %v", got)
		}
		if ticket.Messages != 0 || len(ticket.Sides) != 1 || !slices.Equal(ticket.Sides[0].To, []string{auditor}) {
			t.Errorf("%v", ticket)
		}
		r.take(r.mail(insurer, address, "We pay."), "")
		if sides := r.reread(ticket).Sides; len(sides) != 2 || !slices.Equal(sides[0].To, []string{auditor}) {
			t.Errorf("two people in BCC share a side conversation: %v", sides)
		}
		must[any](r, "erase", protocol.Erase{Contact: id.Format(id.Contact, id.FromBytes(c.Contact))})
		time.Sleep(time.Minute)
		if r.node.Keeps(id.Ref{Kind: id.Conversation, ID: id.FromBytes(ticket.Id)}, "Refund it.") {
			t.Error("the customer's erasure has missed the answer")
		}
	})
}
