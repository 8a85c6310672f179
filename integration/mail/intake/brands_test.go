package intake_test

import (
	"bytes"
	"os"
	"slices"
	"testing"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/integration/mail/text"
)

const kim = "kim@web.example"

var sofas, lamps = gatewaytest.Inbox, gatewaytest.Other

// twoBrands gives both inboxes an address, and returns a ticket that Kim has with the sofas.
func (r *rig) twoBrands() *conv.View {
	for inbox, from := range map[id.ID]string{sofas: "help@sofas.example", lamps: "help@lamps.example"} {
		server := &centre.MailServer{Host: "mail.example", Security: centre.MailTLS}
		box := &centre.Mailbox{Id: inbox.Bytes(), Smtp: &centre.Smtp{Server: server, From: from}}
		put := &cfg.Command{Body: &cfg.Command_PutMailbox{PutMailbox: box}}
		r.node.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, put)
	}
	r.take(r.mail(kim, "help@sofas.example", "My sofa is late."), "")
	return r.count(kim, 1)[0]
}

// replyID returns the Message-ID of an agent's reply in a conversation.
func (r *rig) replyID(c *conv.View) string {
	return "<" + text.Derive(r.node.Derive).MessageID("help@sofas.example", id.FromBytes(c.Id), 5) + ">"
}

func (r *rig) takeIn(raw []byte, inboxes ...id.ID) {
	r.t.Helper()
	for _, inbox := range inboxes {
		if err := r.Take(r.t.Context(), inbox, raw, ""); err != nil {
			r.t.Fatal(err)
		}
	}
}

// expectMessages checks how many messages Kim's one ticket with each brand has; 0 = no ticket.
func (r *rig) expectMessages(withSofas, withLamps int) {
	r.t.Helper()
	got := map[id.ID][]int{}
	for _, c := range r.conversations(kim) {
		got[id.FromBytes(c.Inbox)] = append(got[id.FromBytes(c.Inbox)], len(r.messages(c)))
	}
	for inbox, n := range map[id.ID]int{sofas: withSofas, lamps: withLamps} {
		if !slices.Equal(got[inbox], []int{n}[:min(n, 1)]) {
			r.t.Errorf("sofas have %v and lamps %v, want %d and %d", got[sofas], got[lamps], withSofas, withLamps)
		}
	}
}

func TestAnAnswerToAnotherBrandReachesThatBrand(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		sofaReply := r.replyID(r.twoBrands())
		raw, err := os.ReadFile("testdata/reply-to-other-brand.eml")
		if err != nil {
			t.Fatal(err)
		}
		raw = bytes.ReplaceAll(raw, []byte("MESSAGE-ID"), []byte(sofaReply))
		r.takeIn(raw, lamps, sofas, lamps, sofas)
		r.expectMessages(2, 1)

		// Later e-mails of the thread still name the reply about the sofa.
		own := "References: " + sofaReply + " <reply-to-other-brand.eml@web.example>"
		r.takeIn(r.mail(kim, "help@lamps.example", "It is the blue one.", own), lamps)
		r.expectMessages(2, 2)
		both := "References: " + sofaReply + " " + r.replyID(r.count(kim, 2)[1])
		r.takeIn(r.mail(kim, "help@lamps.example, help@sofas.example", "Thanks to all.", both), lamps, sofas)
		r.expectMessages(3, 3)
	})
}

func TestWhichBrandGetsAnAnswerThatArrivesInTheOtherMailbox(t *testing.T) {
	for _, tt := range []struct {
		name, to, header string
		sofas, lamps     int
	}{
		{"only to the lamps", "Help@Lamps.example", "X: y", 1, 1},
		{"to an alias of the lamps", "info@lamps.example", "Delivered-To: help@lamps.example", 1, 1},
		{"the lamps in copy", "help@sofas.example", "Cc: help@lamps.example", 1, 1},
		{"the reply address in copy", "help@lamps.example", "Cc: TOKEN", 1, 1},
		{"passed on by the sofas' server", "help@sofas.example", "Delivered-To: help@lamps.example", 2, 0},
		{"to the reply address", "TOKEN", "Delivered-To: help@lamps.example", 2, 0},
	} {
		t.Run(tt.name, func(t *testing.T) {
			in(t, func(t *testing.T, r *rig) {
				c := r.twoBrands()
				token := text.Derive(r.node.Derive).ReplyAddress("help@sofas.example", id.FromBytes(c.Id))
				raw := r.mail(kim, tt.to, "Hello again.", tt.header, "In-Reply-To: "+r.replyID(c))
				r.takeIn(bytes.ReplaceAll(raw, []byte("TOKEN"), []byte(token)), lamps)
				r.expectMessages(tt.sofas, tt.lamps)
			})
		})
	}
}

func TestAnAnswerStaysWithABrandThatReceivesNothingItself(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c := r.twoBrands()
		box := event.Clone(r.node.Config().Mailboxes[sofas])
		box.Push = &centre.MailPush{} // removes it
		r.configure(&cfg.Command{Body: &cfg.Command_PutMailbox{PutMailbox: box}})
		token := text.Derive(r.node.Derive).ReplyAddress("help@sofas.example", id.FromBytes(c.Id))
		r.takeIn(r.mail(kim, token, "Hello again.", "Cc: help@lamps.example"), lamps)
		r.expectMessages(2, 0)
	})
}
