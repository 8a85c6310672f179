package intake_test

import (
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/integration/mail/text"
	"parley/service/backend"
	"parley/service/ratinglink"
)

func TestAnswersToARatingMail(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, address := r.begin()
		ticket := id.FromBytes(c.Id)
		r.node.PlanRating(ticket)
		token := ratinglink.Link{Conversation: ticket, Expires: time.Now()}.Token(backend.SecretKey(r.node))
		link := "https://chat.example/rate/" + token
		request := text.RatingID(text.Derive(r.node.Derive).MessageID("help@shop.example", ticket, 9))
		answers := "In-Reply-To: <" + request + ">"

		for _, header := range []string{
			"Auto-Submitted: auto-replied", "Auto-Submitted: auto-generated", "Precedence: bulk", "Return-Path: <>",
		} {
			r.take(r.mail(ann, address, "Back on Monday.", answers, header), "")
		}
		r.take(r.mail("mailer-daemon@example.org", address, "550 5.1.1 unknown user", answers, "X-Failed-Recipients: "+ann), "")
		status := r.count(ann, 1)[0].Status
		if status != conv.Status_RESOLVED {
			t.Fatalf("after automatic answers the ticket is %v", status)
		}

		body := "What is " + link + "\n\nOn 20 Dec 2026 at 17:00, Shop wrote:\n> " + link
		r.take(r.mail(ann, address, body, answers, "List-Id: <help.shop.example>"), "")
		all := r.messages(c)
		last := all[len(all)-1]
		if strings.Count(last.Text+last.Quoted, ratinglink.Prefix+strings.Repeat("x", ratinglink.SignatureLength)) != 2 {
			t.Errorf("the answer of a person, by a group: %v", last)
		}
	})
}

func TestOnlyItsOwnBounceFailsARatingRequest(t *testing.T) {
	with(t, gatewaytest.Options{Handlers: gatewaytest.DiscardMail()}, func(t *testing.T, r *rig) {
		c, address := r.begin()
		ticket := id.FromBytes(c.Id)
		r.node.PlanRating(ticket)
		time.Sleep(2 * time.Hour)
		failsAfterBounceOf := func(messageID string) bool {
			body := "--b\n\n550 5.1.1 unknown user\n--b\nContent-Type: text/rfc822-headers\n\n" +
				"Message-ID: <" + messageID + ">\nReferences: <thread@shop.example>\n\n--b--\n"
			headers := []string{"Content-Type: multipart/mixed; boundary=b", "X-Failed-Recipients: " + ann}
			r.take(r.mail("mailer-daemon@example.org", address, body, headers...), "")
			return r.count(ann, 1)[0].RatingState.GetFailed()
		}
		reply := text.Derive(r.node.Derive).MessageID("help@shop.example", ticket, 9)
		if failsAfterBounceOf(reply) {
			t.Error("the bounce of a reply counts as that of the request")
		}
		if !failsAfterBounceOf(text.RatingID(reply)) {
			t.Error("the bounce of the request does not count")
		}
	})
}
