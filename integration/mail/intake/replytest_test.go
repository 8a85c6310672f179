package intake_test

import (
	"testing"

	"parley/gateway/gatewaytest"
	"parley/integration/mail/text"
)

// The reply address of a test e-mail names no conversation.
func TestAnAnswerToATestEmailIsATicket(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		r.take(r.mail(ann, text.Derive(r.node.Derive).ReplyAddress("help@shop.example", gatewaytest.Inbox), "It has arrived."), "")
		r.count(ann, 1)
	})
}
