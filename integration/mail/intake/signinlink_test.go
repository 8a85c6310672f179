package intake_test

import (
	"strings"
	"testing"
)

func TestAReplyToAnInvitationLosesTheLink(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		const link = "https://chat.example/login#link=link_01930c5e7a107c3e8a540123456789b2"
		r.take(r.mail(ann, "help@shop.example", "Is this right? "+link+strings.Repeat("S", 43)), "")
		if text := r.messages(r.count(ann, 1)[0])[0].Text; !strings.HasSuffix(text, "b2"+strings.Repeat("x", 43)) {
			t.Error(text)
		}
	})
}
