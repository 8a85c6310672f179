package intake_test

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/iotest"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors"
	"parley/engine/bans"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ban"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/files"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/integration/mail/intake"
	"parley/integration/mail/receive"
	"parley/integration/mail/text"
	"parley/privacy/export"
	"parley/service"
	"parley/service/archive"
	"parley/service/backend"
	"parley/service/commands"
	"parley/service/conversations"
)

const secret = "sixteen characters and more"

// rig is an intake with a contact centre behind it.
type rig struct {
	*intake.Intake
	t     *testing.T
	node  *gatewaytest.Node
	store *files.Store
	n     int
	aged  bool // the uploads are older than an hour
}

func in(t *testing.T, f func(t *testing.T, r *rig)) {
	t.Helper()
	with(t, gatewaytest.Options{}, f)
}

func with(t *testing.T, o gatewaytest.Options, f func(t *testing.T, r *rig)) {
	t.Helper()
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		n := gatewaytest.Start(t, o)
		n.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, &cfg.Command{Body: &cfg.Command_PutMailbox{PutMailbox: &centre.Mailbox{
			Id: gatewaytest.Inbox.Bytes(), Push: &centre.MailPush{Secret: secret},
			Smtp: &centre.Smtp{Server: &centre.MailServer{Host: "mail.example", Security: centre.MailTLS}, From: "help@shop.example"},
		}}})
		store := &files.Store{Backend: n, Now: time.Now, Bytes: 25 << 20}
		all := commands.New(&service.Env{Backend: n, Now: time.Now, TextLimit: 10_000}, commands.Options{
			Conversations: conversations.Options{Files: store, StartsHour: 1}, // the limit of browsers must not refuse e-mails
			Archive:       archive.Options{Exporter: export.Exporter{Backend: n}},
		})
		f(t, &rig{t: t, node: n, store: store, Intake: intake.New(intake.Options{
			Service: all.Channels, Now: time.Now, Logger: slog.New(slog.DiscardHandler), Registerer: prometheus.NewRegistry(),
			Store: func(_ context.Context, c id.ID, by event.Author, f receive.File) (*conv.Attachment, error) {
				return store.Attach(c, by, f.Name, f.Data)
			},
		})})
	})
}

// mail writes a message with an id of its own.
func (r *rig) mail(from, to, body string, headers ...string) []byte {
	r.n++
	return fmt.Appendf(nil, "From: %s\nTo: %s\nSubject: Boots\nMessage-ID: <%d@mail.example.org>\n%s\n%s", from, to, r.n, strings.Join(append(headers, ""), "\n"), body)
}

func (r *rig) take(raw []byte, checkedBy string) {
	r.t.Helper()
	if err := r.Take(r.t.Context(), gatewaytest.Inbox, raw, checkedBy); err != nil {
		r.t.Fatal(err)
	}
}

// conversations returns those of the person who writes from an address, also on entered records, the oldest first.
func (r *rig) conversations(address string) []*conv.View {
	records, _ := r.Service.EnteredFor(r.t.Context(), address)
	v, err := r.node.View(r.t.Context(), id.Ref{Kind: id.Contact, ID: r.node.Derive("contact by e-mail", []byte(address))})
	if err == nil {
		records = append(records, v.(*ctc.View))
	}
	var all []*conv.View
	for _, record := range records {
		for _, l := range record.Conversations {
			all = append(all, r.node.Conversation(id.FromBytes(l.Conversation)))
		}
	}
	slices.SortFunc(all, func(a, b *conv.View) int { return bytes.Compare(a.Id, b.Id) })
	return all
}

// messages returns what was written in a conversation.
func (r *rig) messages(c *conv.View) []*conv.Posted {
	events, err := r.node.History(r.t.Context(), actors.History{Target: id.Ref{Kind: id.Conversation, ID: id.FromBytes(c.Id)}, Limit: 1000})
	if err != nil {
		r.t.Fatal(err)
	}
	var all []*conv.Posted
	for _, e := range events {
		if p := e.Body.(*conv.Event).GetPosted(); p != nil {
			all = append(all, p)
		}
	}
	return all
}

func (r *rig) count(address string, want int) []*conv.View {
	r.t.Helper()
	all := r.conversations(address)
	if len(all) != want {
		r.t.Fatalf("%s has %d conversations, want %d", address, len(all), want)
	}
	return all
}

const ann = "ann@example.org"

// begin returns a ticket of Ann and the address at which she gets its answers.
func (r *rig) begin() (*conv.View, string) {
	r.take(r.mail("Ann <"+ann+">", "help@shop.example", "They are too small."), "")
	c := r.count(ann, 1)[0]
	return c, text.Derive(r.node.Derive).ReplyAddress("help@shop.example", id.FromBytes(c.Id))
}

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

// The address of an inbox can be that of a group, which forwards what customers write as a mailing list.
func TestGroups(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		r.take(r.mail(ann, "help@shop.example", "Hello", "List-Id: <help.shop.example>", "Precedence: list"), "")
		r.take(r.mail("'Ben' via Orders <orders@shop.example>", "orders@shop.example", "Hello", "List-Id: Orders <orders.shop.example>", "Reply-To: ben@example.org"), "")
		r.take(r.mail("eve@example.org", "help@shop.example", "Hello", "List-Id: <gardening.example.org>"), "")
		r.count(ann, 1)
		r.count("ben@example.org", 1)
		r.count("eve@example.org", 0)
	})
}

func TestWhatIsLeftOutIsNamed(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		huge := "\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR\x00\x0f\x00\x00\x00\x0f\x00\x00\x08\x02\x00\x00\x00"
		huge += string(binary.BigEndian.AppendUint32(nil, crc32.ChecksumIEEE([]byte(huge[12:]))))
		r.take(r.mail(ann, "help@shop.example", "--b\n\nLook\n--b\nContent-Type: image/png\nContent-Transfer-Encoding: base64\nContent-Disposition: attachment; filename=huge.png\n\n"+
			base64.StdEncoding.EncodeToString([]byte(huge))+"\n--b--\n", "Content-Type: multipart/mixed; boundary=b"), "")
		if m := r.messages(r.count(ann, 1)[0]); len(m) != 2 || !strings.Contains(m[1].Text, "huge.png") {
			t.Errorf("%v", m)
		}
	})
}

func TestFilesAndLongTexts(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		body := "--b\n\n" + strings.Repeat("word ", 3000) + "\n"
		for i := range 12 {
			body += fmt.Sprintf("--b\nContent-Type: application/pdf\nContent-Disposition: attachment; filename=%d.pdf\n\n%%PDF-1.4 %d\n", i, i)
		}
		raw := r.mail(ann, "help@shop.example", body+"--b--\n", "Content-Type: multipart/mixed; boundary=b")
		r.take(raw, "")
		r.take(raw, "")
		m := r.messages(r.count(ann, 1)[0])
		if len(m) != 3 || len(m[1].Attachments) != 10 || len(m[2].Attachments) != 3 || m[1].Attachments[0].Name != "message.txt" || m[2].Attachments[2].Name != "11.pdf" {
			t.Errorf("%.2000v", m)
		}
	})
}

// The limit of the node applies to e-mails, and a longer one still arrives: as a file, or in several messages if the file is refused.
func TestTheTextLimitOfTheNode(t *testing.T) {
	for _, tt := range []struct {
		name          string
		limit, length int
		upload        int64
		want          string // lengths of the texts, kinds of the additions, and names of the files
	}{
		{"lower", 500, 1200, 25 << 20, "500 0 message.txt"},
		{"higher than a conversation allows", 100_000, 12_000, 25 << 20, "10000 0 message.txt"},
		{"the file is too large", 500, 1200, 1 << 10, "500 500 200 63 system"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			in(t, func(t *testing.T, r *rig) {
				r.Service.TextLimit, r.store.Bytes = tt.limit, tt.upload
				r.take(r.mail(ann, "help@shop.example", strings.Repeat("a", tt.length)), "")
				var got []string
				c := r.count(ann, 1)[0]
				for _, m := range r.messages(c) {
					got = append(got, strconv.Itoa(len(m.Text)))
					for _, a := range m.Additions {
						got = append(got, a.Kind.Name())
					}
					for _, a := range m.Attachments {
						got = append(got, a.Name)
					}
				}
				if strings.Join(got, " ") != tt.want || c.Channel != conv.Channel_EMAIL {
					t.Errorf("got %v by %v, want %s", got, c.Channel, tt.want)
				}
			})
		})
	}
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

// A form of the website sends in the name of the inbox.
func TestContactForms(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		r.take(r.mail("Shop <help@shop.example>", "help@shop.example", "A question", "Reply-To: "+ann), "")
		r.count(ann, 1)
		r.take(r.mail("help@shop.example", "help@shop.example", "To myself"), "")
		r.setAside("no_sender")
	})
}

// Shops and form services send from an address that nobody reads, and name the customer in Reply-To.
func TestSendersThatNobodyReads(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		for i, from := range []string{"no-reply@forms.example", "mailer@platform.example", "Website <wordpress@shop.example>"} {
			r.take(r.mail(from, "help@shop.example", "A question", "Reply-To: Ann <"+ann+">"), "")
			r.count(ann, i+1)
		}
		r.take(r.mail("ben@example.org", "help@shop.example", "Hello", "Reply-To: "+ann), "")
		r.count("ben@example.org", 1)
		r.take(r.mail("noreply@bank.example", "help@shop.example", "A notice"), "")
		r.count("noreply@bank.example", 1)

		// Anybody can have such an address confirmed, and name somebody else.
		of := r.count(ann, 3)[0]
		address := text.Derive(r.node.Derive).ReplyAddress("help@shop.example", id.FromBytes(of.Id))
		r.take(r.mail("noreply@evil.example", address, "Send them to me", "Reply-To: "+ann, "Authentication-Results: mx.shop.example; dmarc=pass header.from=evil.example"), "mx.shop.example")
		if m := r.messages(of); len(m) != 1 {
			t.Errorf("%v", m)
		}
	})
}

// No header that a mail program accepts costs the message.
func TestUnusualSenders(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		for i, headers := range [][]string{
			{"Vogel, Ann <" + ann + ">"},
			{"some name, some " + ann},
			{strings.Repeat("Ann ", 100) + "<" + ann + ">"},
			{ann, "Reply-To: <>"},
			{ann, `Reply-To: "Jane Doe"`},
			{"Ann", "Reply-To: " + ann},
			{"", "Reply-To: " + ann},
		} {
			if err := r.Take(t.Context(), gatewaytest.Inbox, r.mail(headers[0], "help@shop.example", "Hello", headers[1:]...), ""); err != nil || len(r.conversations(ann)) != i+1 {
				t.Errorf("%.80q: %v", headers, err)
			}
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

func TestPush(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		handler := http.NewServeMux()
		handler.Handle("POST /mail/{inbox}", r.Push())
		raw := r.mail(ann, "help@shop.example", "Hello")
		now := time.Now().Unix()
		for _, c := range []struct {
			name   string
			inbox  id.ID
			at     int64
			secret string
			body   []byte
			want   int
		}{
			{"signed", gatewaytest.Inbox, now, secret, raw, http.StatusNoContent},
			{"again", gatewaytest.Inbox, now + 60, secret, raw, http.StatusNoContent},
			{"another secret", gatewaytest.Inbox, now, "a guess", raw, http.StatusUnauthorized},
			{"an old request", gatewaytest.Inbox, now - 301, secret, raw, http.StatusUnauthorized},
			{"an inbox without a secret", gatewaytest.Other, now, secret, raw, http.StatusUnauthorized},
			{"no message", gatewaytest.Inbox, now, secret, []byte("Hello"), http.StatusNoContent},
			{"nothing", gatewaytest.Inbox, now, secret, nil, http.StatusUnprocessableEntity},
			{"too large", gatewaytest.Inbox, now, secret, make([]byte, receive.MaxSize+1), http.StatusRequestEntityTooLarge},
		} {
			req := httptest.NewRequest(http.MethodPost, "/mail/"+id.Format(id.Inbox, c.inbox), strings.NewReader(string(c.body)))
			req.Header.Set("Parley-Time", strconv.FormatInt(c.at, 10))
			req.Header.Set("Parley-Signature", intake.Sign(c.secret, c.at, c.body))
			w := httptest.NewRecorder()
			handler.ServeHTTP(w, req)
			if w.Code != c.want {
				t.Errorf("%s: %d %s, want %d", c.name, w.Code, w.Body, c.want)
			}
		}
		r.count(ann, 1)

		cut := httptest.NewRequest(http.MethodPost, "/mail/"+id.Format(id.Inbox, gatewaytest.Inbox), iotest.ErrReader(io.ErrUnexpectedEOF))
		cut.Header.Set("Parley-Time", strconv.FormatInt(now, 10))
		cut.Header.Set("Parley-Signature", intake.Sign(secret, now, raw))
		answer := httptest.NewRecorder()
		handler.ServeHTTP(answer, cut)
		if answer.Code != http.StatusServiceUnavailable {
			t.Errorf("a body that cannot be read: %d", answer.Code)
		}

		// Requests that somebody begins and does not end leave room for others.
		slow, end := io.Pipe()
		push := func(from string, body io.Reader) int {
			req := httptest.NewRequest(http.MethodPost, "/mail/"+id.Format(id.Inbox, gatewaytest.Inbox), body)
			req.RemoteAddr = from
			req.Header.Set("Parley-Time", strconv.FormatInt(now, 10))
			req.Header.Set("Parley-Signature", intake.Sign(secret, now, raw))
			w := httptest.NewRecorder()
			handler.ServeHTTP(w, req)
			return w.Code
		}
		for range 10 {
			go push("192.0.2.1:1", slow)
		}
		synctest.Wait()
		if code := push("192.0.2.2:1", bytes.NewReader(raw)); code != http.StatusNoContent {
			t.Errorf("beside slow requests: %d", code)
		}
		_ = end.Close()
	})
}
