package send

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
)

var sentAtOnce = []conv.MailState{conv.MailState_MAIL_REQUESTED, conv.MailState_MAIL_SENT}

func TestAConnectionIsKeptForAWhile(t *testing.T) {
	inRig(t, &provider{}, func(t *testing.T, r *rig) {
		for range 2 * reuseFor / (10 * time.Second) {
			r.transcript(gatewaytest.Inbox)
			synctest.Sleep(10 * time.Second)
		}
		if len(r.mails()) != r.tickets || r.count().signIns != 2 || r.count().open != 1 {
			t.Errorf("%d of %d e-mails, %d sign-ins, %d connections", len(r.mails()), r.tickets, r.count().signIns, r.count().open)
		}
		synctest.Sleep(idleFor)
		if r.count().open != 0 {
			t.Error("an idle connection stays open")
		}
		r.transcript(gatewaytest.Inbox)
		r.sender.CloseIdleConnections()
		synctest.Sleep(0)
		if r.count().open != 0 {
			t.Error("a connection stays open after the node has stopped")
		}
	})
}

func TestAKeptConnectionIsStale(t *testing.T) {
	second := func(verb, answer string) *provider {
		return &provider{script: func(c *client, v string) string {
			if c.mails > 0 && v == verb {
				return answer
			}
			return ""
		}}
	}
	for name, p := range map[string]*provider{
		"closed without a word":    {idleFor: time.Second},
		"closed with 421":          {idleFor: time.Second, idleWords: "421 4.4.2 Error: timeout exceeded"},
		"closed with 451":          {idleFor: time.Second, idleWords: "451 4.7.0 Timeout waiting for client input"},
		"forgotten by a firewall":  second("MAIL", silent),
		"one e-mail for each":      second("MAIL", "421 too many messages in this connection"),
		"the sign-in has expired":  second("MAIL", "530 5.7.0 Authentication required"),
		"refused at the recipient": second("RCPT", "550 5.5.3 Too many messages for this session"),
		"closed before the data":   second("DATA", hangUp),
		"refused after the data":   second(".", "554 5.7.0 No more"),
	} {
		t.Run(name, func(t *testing.T) {
			inRig(t, p, func(t *testing.T, r *rig) {
				for range 3 {
					c := r.transcript(gatewaytest.Inbox)
					synctest.Sleep(5 * time.Second)
					if len(r.mails()) < r.tickets && strings.Contains(name, "firewall") {
						synctest.Sleep(answerIn)
					}
					if got := r.states(c); !slices.Equal(got, sentAtOnce) || r.status()+r.trouble() != "" {
						t.Errorf("%v, status %q, trouble %q", got, r.status(), r.trouble())
					}
				}
				synctest.Sleep(time.Hour)
				if len(r.mails()) != 3 || r.count().signIns != 3 {
					t.Errorf("%d e-mails, %d sign-ins", len(r.mails()), r.count().signIns)
				}
			})
		})
	}
}

// The server may have the e-mail, so it is not repeated as if the connection had been stale.
func TestAnUnansweredEmailIsAFailedAttempt(t *testing.T) {
	p := &provider{script: func(c *client, verb string) string {
		if c.mails > 0 && verb == "." {
			return hangUp
		}
		return ""
	}}
	inRig(t, p, func(t *testing.T, r *rig) {
		r.transcript(gatewaytest.Inbox)
		r.transcript(gatewaytest.Inbox)
		synctest.Sleep(59 * time.Second)
		if r.count().signIns != 1 {
			t.Error("it was repeated at once")
		}
		synctest.Sleep(2 * time.Second)
		if len(r.mails()) != 2 {
			t.Error("it was not repeated")
		}
	})
}

func TestAnUnknownRecipientCostsNoSignIn(t *testing.T) {
	p := &provider{script: func(c *client, verb string) string {
		if verb == "RCPT" && c.to == customer(2) {
			return "550 5.1.1 User unknown"
		}
		return ""
	}}
	inRig(t, p, func(t *testing.T, r *rig) {
		r.transcript(gatewaytest.Inbox)
		refused := r.transcript(gatewaytest.Inbox)
		r.transcript(gatewaytest.Inbox)
		if got := r.states(refused); !slices.Contains(got, conv.MailState_MAIL_FAILED) || len(r.mails()) != 2 || r.count().signIns != 1 {
			t.Errorf("%v, %d e-mails, %d sign-ins", got, len(r.mails()), r.count().signIns)
		}
	})
}

func TestOtherCredentialsGetAnotherConnection(t *testing.T) {
	inRig(t, &provider{}, func(t *testing.T, r *rig) {
		passwords := []string{"first", "second", "third", "fourth", "fifth"}
		for _, password := range passwords {
			r.setAccount(gatewaytest.Inbox, "help", password)
			r.transcript(gatewaytest.Inbox)
		}
		for i, m := range r.mails() {
			if m.password != passwords[i] {
				t.Errorf("e-mail %d was sent with the password %q", i, m.password)
			}
		}
		r.setAccount(gatewaytest.Other, "help", "fifth")
		r.transcript(gatewaytest.Other)
		if len(r.mails()) != 6 || r.count().signIns != 5 || r.count().open > connections {
			t.Errorf("%d e-mails, %d sign-ins, %d connections", len(r.mails()), r.count().signIns, r.count().open)
		}
	})
}
