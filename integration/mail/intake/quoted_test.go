package intake_test

import (
	"strings"
	"testing"
	"time"

	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/index"
	"parley/integration/mail/text"
)

// found returns in how many conversations the search finds a word.
func (r *rig) found(word string) int {
	q := &listing.Search{Viewer: gatewaytest.Sofia.Bytes(), Limit: 10, Clauses: []*listing.Clause{{Text: word}}}
	result, _ := index.Search.Ask(r.t.Context(), r.node, q)
	return len(result.Hits)
}

func TestAnErasureMasksQuotationsAndKeepsTheWordsOfOthers(t *testing.T) {
	const (
		carl     = "carl@carrier.example"
		reply    = "We send the boots to Zaunkoenigweg 12 on Monday."
		stranger = "sam@example.net"
		inline   = "> " + reply + "\n\nOur driver is ill.\n\n> They pinch my bunions.\n\nCarl of Speedy"
		answer   = "Our driver is ill.\n\n-- \nCarl of Speedy\n\nOn Monday, Shop <help@shop.example> wrote:\n" +
			"> We send the boots to\n> Zaunkoenigweg 12 on Monday.\n>\n" +
			"> On Sunday, Ann Quellberg <ann@example.org> wrote:\n>> They pinch my bunions.\n"
	)
	for _, tt := range []struct {
		name, from, body string
		version          uint32
		withoutToken     bool
		onlyConversation bool // is erased, and not its customer
	}{
		{name: "somebody in copy", from: carl, body: answer},
		{name: "somebody in copy, before the upgrade", from: carl, body: answer, version: conversation.QuotedSince - 1},
		{name: "a stranger", from: stranger, body: answer, onlyConversation: true},
		{name: "a stranger, between own lines", from: stranger, body: inline},
		{name: "somebody in copy, in a new e-mail", from: carl, body: answer, withoutToken: true},
		{name: "a long quotation", from: carl, body: answer + strings.Repeat(">> and so on\n", 1000)},
		{name: "between own lines", from: carl, body: inline},
		{name: "the customer", from: ann, body: answer, onlyConversation: true},
	} {
		t.Run(tt.name, func(t *testing.T) {
			with(t, gatewaytest.Options{Lists: true, ClusterVersion: tt.version}, func(t *testing.T, r *rig) {
				inbox := event.Clone(r.node.Config().Inbox(gatewaytest.Inbox))
				inbox.CloseMessagingMs = 1000
				put := &cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: inbox}}
				r.node.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, put)
				r.take(r.mail("Ann Quellberg <"+ann+">", helpdesk, "They pinch my bunions.", "Cc: "+carl), "")
				first := r.count(ann, 1)[0]
				c := id.FromBytes(first.Id)
				r.node.Connect(gatewaytest.Ana)
				r.node.Assign(c, gatewaytest.Ana)
				r.node.Answer(gatewaytest.Ana, c, reply)
				resolve := &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}}
				r.node.Converse(event.Agent(gatewaytest.Ana), c, resolve)
				time.Sleep(time.Minute)

				r.take(r.mail(carl, helpdesk, "Another case.\n\nShop wrote:\n> We send the boots to Kiel.\n"), "")
				unrelated := r.count(carl, 1)[0]
				time.Sleep(time.Second)
				to := text.Derive(r.node.Derive).ReplyAddress(helpdesk, c)
				if tt.withoutToken {
					to = helpdesk
				}
				r.take(r.mail(tt.from, to, tt.body), "")
				all := r.conversations(tt.from)
				quoting := all[len(all)-1]
				ref := id.Ref{Kind: id.Conversation, ID: id.FromBytes(quoting.Id)}
				time.Sleep(time.Minute)
				if n := r.found("Zaunkoenigweg"); n != 2 || r.original(convID(quoting), 2) == nil {
					t.Fatalf("before the erasure, %d conversations have the reply", n)
				}

				erase := protocol.Erase{Contact: id.Format(id.Contact, id.FromBytes(first.Contact))}
				if tt.onlyConversation {
					erase = protocol.Erase{Conv: convID(first)}
				}
				must[any](r, "erase", erase)
				time.Sleep(time.Minute)
				gone := []string{"Zaunkoenigweg", "bunions"}
				if tt.from != ann {
					gone = append(gone, "Quellberg", ann)
				}
				for _, word := range gone {
					if r.found(word) > 0 || r.node.Keeps(ref, word) {
						t.Errorf("%q is kept: %v", word, r.messages(quoting))
					}
				}
				if r.original(convID(quoting), 2) != nil || r.node.Keeps(ref, "message.txt") {
					t.Error("a file has the quotation")
				}
				if r.node.Keeps(ref, "Boots") != (tt.from == ann) {
					t.Errorf("the subject is %q", r.node.Conversation(ref.ID).Subject)
				}
				kept := r.node.Keeps(ref, "Our driver is ill.") && r.node.Keeps(ref, "Carl of Speedy")
				if !kept || r.found("driver") != 1 {
					t.Errorf("the sender's own words are lost: %v", r.messages(quoting))
				}
				other := id.Ref{Kind: id.Conversation, ID: id.FromBytes(unrelated.Id)}
				if !r.node.Keeps(other, "We send the boots to Kiel.") || r.original(convID(unrelated), 2) == nil {
					t.Errorf("another ticket with the same subject has changed: %v", r.messages(unrelated))
				}
			})
		})
	}
}

func TestAQuotationThatNoOriginalKeepsIsNamedAsLeftOut(t *testing.T) {
	with(t, gatewaytest.Options{Lists: true}, func(t *testing.T, r *rig) {
		inbox := event.Clone(r.node.Config().Inbox(gatewaytest.Inbox))
		inbox.MailOriginals = "never"
		put := &cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: inbox}}
		r.node.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, put)
		r.take(r.mail(ann, helpdesk, "They pinch my bunions."), "")
		to := text.Derive(r.node.Derive).ReplyAddress(helpdesk, id.FromBytes(r.count(ann, 1)[0].Id))

		const stranger = "sam@example.net"
		body := "Our driver is ill.\n\nOn Monday, Shop <help@shop.example> wrote:\n" + strings.Repeat("> and so on\n", 1500)
		r.take(r.mail(stranger, to, body), "")
		quoting := r.count(stranger, 1)[0]
		if !r.node.Keeps(id.Ref{Kind: id.Conversation, ID: id.FromBytes(quoting.Id)}, "a part of what the e-mail quotes") {
			t.Errorf("nothing says that the quotation is cut: %v", r.messages(quoting))
		}
	})
}

// These answers refer only to the customer's e-mail, and do not go to the customer.
func TestAnErasureFindsTheAnswersToACustomersEmail(t *testing.T) {
	const (
		carl, tom = "carl@carrier.example", "tom@carrier.example"
		quotation = "\n\nOn Sunday, Ann Quellberg <ann@example.org> wrote:\n> They pinch my bunions.\n"
		reference = "In-Reply-To: <1@mail.example.org>"
	)
	with(t, gatewaytest.Options{Lists: true}, func(t *testing.T, r *rig) {
		r.take(r.mail(ann, helpdesk, "They pinch my bunions.", "Cc: "+carl), "")
		first := r.count(ann, 1)[0]
		r.take(r.mail(tom, helpdesk, "Our driver is ill."+quotation, reference), "")
		r.take(r.mail(carl, helpdesk, strings.Repeat("The route is long.\n", 700)+quotation, reference), "")
		r.take(r.mail(carl, helpdesk, "I am away."+quotation, reference, "Auto-Submitted: auto-replied"), "")
		suspended := func() int {
			return len(must[*protocol.SetAsideOK](r, "set_aside_mails", protocol.FindSetAside{}).Mails)
		}
		if n := suspended(); n != 1 {
			t.Fatalf("%d e-mails are suspended", n)
		}
		long := r.count(carl, 1)[0]

		must[any](r, "erase", protocol.Erase{Contact: id.Format(id.Contact, id.FromBytes(first.Contact))})
		time.Sleep(time.Minute)
		if n := r.found("bunions"); n > 0 || r.found("driver") != 1 || suspended() > 0 {
			t.Errorf("%d conversations have the quotation, and %d e-mails are suspended", n, suspended())
		}
		wholeText := r.messages(long)[1].Attachments[0]
		if want := 700 * len("The route is long.\n"); wholeText.Size > int64(want+2) {
			t.Errorf("%s has %d bytes, and so the quotation", wholeText.Name, wholeText.Size)
		}
	})
}
