package intake_test

import (
	"strings"
	"testing"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/integration/mail/text"
)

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
