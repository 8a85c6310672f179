package intake_test

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/files"
	"parley/gateway/gatewaytest"
	"parley/integration/mail/intake"
	"parley/integration/mail/receive"
	"parley/integration/mail/text"
	"parley/privacy/export"
	"parley/service"
	"parley/service/archive"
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

// with does not use nodetest: tests replace the backend of the services, which a gateway would read meanwhile.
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
