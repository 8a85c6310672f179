package intake_test

import (
	"slices"
	"testing"

	"parley/actors"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/integration/mail/text"
)

// One report has a block for each recipient (RFC 3464, 2.1). Exim lists them in a header.
func TestEachFailedRecipientOfABounceIsShown(t *testing.T) {
	const audit = "audit@shop.example"
	block := func(address, action string) string {
		return "\nFinal-Recipient: rfc822; " + address + "\nAction: " + action + "\nStatus: 5.1.1\n"
	}
	for name, report := range map[string]string{
		"for programs": "Content-Type: multipart/report; boundary=b\n\n--b\n\nSorry\n" +
			"--b\nContent-Type: message/delivery-status\n\nReporting-MTA: dns; mx\n" +
			block("late@example.net", "delayed") + block(audit, "failed") +
			block("fine@example.net", "delivered") + block(ann, "failed") + block(ann, "failed") + "--b--\n",
		"plain": "X-Failed-Recipients: " + audit + ",\n  " + ann + "\n\n550 5.1.1 unknown\n",
	} {
		t.Run(name, func(t *testing.T) {
			in(t, func(t *testing.T, r *rig) {
				c, _ := r.begin()
				of := id.Ref{Kind: id.Conversation, ID: id.FromBytes(c.Id)}
				sent := text.Derive(r.node.Derive).MessageID("help@shop.example", of.ID, 1)
				bounce := "From: MAILER-DAEMON@mx.example.net\nTo: help@shop.example\n" +
					"Message-ID: <1@mx.example.net>\nIn-Reply-To: <" + sent + ">\n" + report
				r.take([]byte(bounce), "")
				r.take([]byte(bounce), "")
				events, err := r.node.History(t.Context(), actors.History{Target: of, Limit: 1000})
				if err != nil {
					t.Fatal(err)
				}
				var failed []string
				for _, e := range events {
					if m := e.Body.(*conv.Event).GetMail(); m != nil {
						failed = append(failed, m.To)
					}
				}
				if !slices.Equal(failed, []string{audit, ann}) || !r.node.Conversation(of.ID).EmailFailed {
					t.Errorf("the failures are those of %v", failed)
				}
			})
		})
	}
}
