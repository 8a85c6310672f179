package apitest_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service"
)

// slowMail tests accounts on a server that takes as long as it may.
var slowMail = service.Mail{Test: func(context.Context, id.ID, string, string) []protocol.MailFinding {
	time.Sleep(12 * time.Second)
	return []protocol.MailFinding{{Check: "smtp", Code: "timeout"}}
}}

func TestEmailAccountsOverREST(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		inbox, admin := id.Format(id.Inbox, demo.OpenInbox), "Bearer "+h.token(3)
		for range 10 {
			if f := must[protocol.TestMailOK](t, h.rest("test_mail", protocol.TestMail{Inbox: inbox, To: "boss@shop.example"}, "", admin)).Findings; len(f) != 1 || f[0].Code != "timeout" {
				t.Errorf("%v", f)
			}
		}
		a := h.rest("put_mail", protocol.PutMail{Inbox: inbox, SMTP: &protocol.SMTP{
			Host: "mail.example", From: "help@shop.example", DKIMSelector: "p1", DKIMKey: "a key",
		}}, "", admin)
		if !strings.Contains(string(a.body), "smtp.dkim_key") {
			t.Errorf("a key that cannot sign: %d %s", a.status, a.body)
		}
	})
}
