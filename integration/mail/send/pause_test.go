package send

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/emersion/go-smtp"

	"parley/engine/centre"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
)

// until is a script that gives an answer to a verb for some time after the first one.
func until(d time.Duration, verb, answer string) func(*client, string) string {
	var end time.Time
	return func(_ *client, v string) string {
		if v != verb {
			return ""
		}
		if end.IsZero() {
			end = time.Now().Add(d)
		}
		if time.Now().Before(end) {
			return answer
		}
		return ""
	}
}

func TestWhichAnswersAskToWait(t *testing.T) {
	for _, tt := range []struct {
		step   step
		code   int
		status smtp.EnhancedCode
		words  string
		want   bool
	}{
		{stepConnect, 421, smtp.EnhancedCode{4, 3, 2}, "Service not available", true},
		{stepSignIn, 454, smtp.EnhancedCode{4, 7, 0}, "Too many login attempts, please try again later.", true},
		{stepSender, 450, smtp.EnhancedCode{4, 7, 1}, "Error: too much mail from 10.0.0.1", true},
		{stepRecipient, 450, smtp.EnhancedCode{4, 7, 1}, "Error: too many recipients from 10.0.0.1", true},
		{stepRecipient, 450, smtp.EnhancedCode{4, 7, 1}, "Recipient address rejected: Rate limit reached", true},
		{stepContent, 432, smtp.EnhancedCode{4, 3, 2}, "STOREDRV.ClientSubmit; sender thread limit exceeded", true},
		{stepContent, 454, smtp.NoEnhancedCode, "Throttling failure: Maximum sending rate exceeded.", true},
		{stepRecipient, 450, smtp.EnhancedCode{4, 2, 1}, "The user is receiving mail at a rate that is too high", false},
		{stepRecipient, 450, smtp.EnhancedCode{4, 2, 1}, "The mailbox has reached its hourly limit", false},
		{stepRecipient, 450, smtp.EnhancedCode{4, 7, 1}, "<rate@example.org>: Recipient address rejected: Greylisted", false},
		{stepRecipient, 450, smtp.EnhancedCode{4, 1, 1}, "unverified address: host mx.example.org said: 450 rate limit", false},
		{stepContent, 451, smtp.EnhancedCode{4, 3, 0}, "The filter has failed", false},
		{stepContent, 554, smtp.EnhancedCode{5, 7, 1}, "Spam rate too high", false},
	} {
		f := &failure{tt.step, &smtp.SMTPError{Code: tt.code, EnhancedCode: tt.status, Message: tt.words}}
		if f.throttled() != tt.want {
			t.Errorf("%s: want %v", tt.words, tt.want)
		}
	}
}

// A limit for each minute is no trouble: no e-mail fails, and nobody is told.
func TestEmailsLeaveAtTheAllowedRate(t *testing.T) {
	const mails = 150           // five minutes' worth, of which the last begins after four
	const few = 3 * connections // during the pauses only one connection is used, so the others may expire
	for _, tt := range []struct {
		name, verb, refusal string
		signIns             int // at most
	}{
		{"at the sender", "MAIL", "450 4.7.1 Error: too much mail from 10.0.0.1", few},
		{"at the recipient", "RCPT", "450 4.7.1 Error: too many recipients from 10.0.0.1", few},
		{"after the content", ".", "454 Throttling failure: Maximum sending rate exceeded.", few},
		{"with the end of the connection", "MAIL", "421 4.4.2 Message submission rate for this client has exceeded the configured limit", mails / 2},
	} {
		t.Run(tt.name, func(t *testing.T) {
			inRig(t, &provider{script: perMinute(tt.verb, tt.refusal)}, func(t *testing.T, r *rig) {
				tickets := r.bulkReply(mails)
				for range 4 * (time.Minute + maxBriefPause) / time.Second {
					synctest.Sleep(time.Second)
					if told := r.status() + r.trouble(); told != "" {
						t.Fatal(told)
					}
				}
				if len(r.mails()) != mails || r.count().signIns > tt.signIns || r.count().refusals > mails/2 {
					t.Errorf("%d e-mails, %d sign-ins, %d refusals", len(r.mails()), r.count().signIns, r.count().refusals)
				}
				for _, c := range tickets {
					if got := r.states(c); !slices.Equal(got, sentAtOnce) {
						t.Fatal(got)
					}
				}
			})
		})
	}
}

func TestAServerAsksToWaitForTwelveMinutes(t *testing.T) {
	p := &provider{script: until(12*time.Minute, "HELLO", "421 4.3.2 Service not available")}
	inRig(t, p, func(t *testing.T, r *rig) {
		tickets := r.bulkReply(115)
		synctest.Sleep(2 * time.Minute)
		if got := r.status(); !strings.HasSuffix(got, ": cannot send since 2000-01-01T00:00:20Z: connect: the server answers 421") {
			t.Errorf("after two minutes, the status is %q", got)
		}
		if got := r.sender.Status(nil); got != "" {
			t.Errorf("after the e-mails have moved to another node, the status is %q", got)
		}
		synctest.Sleep(4 * time.Minute)
		for _, c := range tickets {
			if !slices.Contains(r.states(c), conv.MailState_MAIL_DELAYED) {
				t.Fatal("after six minutes, an e-mail is not shown as late")
			}
		}
		if !strings.Contains(r.trouble(), "Service not available") {
			t.Errorf("administrators are told %q", r.trouble())
		}
		synctest.Sleep(6*time.Minute + 12*time.Minute/4)
		if len(r.mails()) != 115 || r.count().refusals > 50 || r.status()+r.trouble() != "" {
			t.Errorf("%d e-mails after %d refusals; status %q, trouble %q", len(r.mails()), r.count().refusals, r.status(), r.trouble())
		}
	})
}

func TestAServerAsksToWaitBeforeSTARTTLS(t *testing.T) {
	inRig(t, &provider{script: until(time.Minute, "HELLO", "421 Busy")}, func(t *testing.T, r *rig) {
		_, err := r.sender.connect(t.Context(), &centre.MailServer{Host: "localhost", Security: centre.MailStartTLS}, "shop.example")
		f, failed := errors.AsType[*failure](err)
		if !failed || !f.throttled() {
			t.Error(err)
		}
	})
}

func TestTooManySignInsPauseTheAccount(t *testing.T) {
	p := &provider{script: until(time.Minute, "AUTH", "454 4.7.0 Too many login attempts, please try again later.")}
	inRig(t, p, func(t *testing.T, r *rig) {
		r.transcript(gatewaytest.Inbox)
		r.bulkReply(20)
		synctest.Sleep(pauseAccount - time.Minute)
		if r.count().signIns != 1 || !strings.Contains(r.trouble(), "Too many login") || !strings.Contains(r.status(), "454") {
			t.Errorf("%d sign-ins, trouble %q, status %q", r.count().signIns, r.trouble(), r.status())
		}
		synctest.Sleep(time.Minute)
		if len(r.mails()) != 21 {
			t.Errorf("%d e-mails after the pause", len(r.mails()))
		}
	})
}

func TestTheStatusEndsWithTheAccount(t *testing.T) {
	inRig(t, &provider{script: until(time.Hour, "AUTH", "535 5.7.8 Wrong password")}, func(t *testing.T, r *rig) {
		r.transcript(gatewaytest.Inbox)
		synctest.Sleep(30 * time.Minute)
		if got := r.status(); !strings.HasSuffix(got, "since 2000-01-01T00:00:00Z: sign_in: the server answers 535") {
			t.Errorf("status %q", got)
		}
		r.setAccount(gatewaytest.Inbox, "help", "new")
		if got := r.status(); got != "" {
			t.Errorf("status %q of the former account", got)
		}
	})
}

// Other nodes or programs use the rest of the connections.
func TestAServerAllowsOnlyOneConnection(t *testing.T) {
	p := &provider{accept: oneEvery(2 * time.Second), script: func(c *client, verb string) string {
		if verb == "AUTH" && c.number > 1 {
			return "432 4.3.2 Concurrent connections limit exceeded"
		}
		return ""
	}}
	inRig(t, p, func(t *testing.T, r *rig) {
		r.bulkReply(150)
		synctest.Sleep(5*time.Minute + 30*time.Second)
		if len(r.mails()) != 150 || r.count().signIns > 30 {
			t.Errorf("%d e-mails, %d sign-ins", len(r.mails()), r.count().signIns)
		}
	})
}

func TestOneEmailDoesNotPauseTheOthersForLong(t *testing.T) {
	p := &provider{script: func(c *client, verb string) string {
		if verb == "." && c.to == customer(1) {
			return "421 4.3.0 The filter has crashed"
		}
		return ""
	}}
	inRig(t, p, func(t *testing.T, r *rig) {
		r.transcript(gatewaytest.Inbox)
		for _, gap := range []time.Duration{time.Second, 10 * time.Minute, time.Hour, time.Second} {
			synctest.Sleep(gap)
			for range 20 {
				r.transcript(gatewaytest.Inbox)
				synctest.Sleep(time.Second)
			}
			synctest.Sleep(2 * pauseThrottled)
			if len(r.mails()) != r.tickets-1 {
				t.Fatalf("%d of %d e-mails", len(r.mails()), r.tickets-1)
			}
		}
		if r.count().refusals > 150 {
			t.Errorf("it was tried %d times", r.count().refusals)
		}
	})
}

func TestTheRateLimitOfOneRecipientDelaysNobodyElse(t *testing.T) {
	for _, refusal := range []string{
		"450 4.2.1 The user is receiving mail at a rate that is too high",
		"450 4.2.1 The mailbox has reached its hourly limit",
		"450 4.7.1 Recipient address rejected: Rate limit reached",
	} {
		p := &provider{script: func(c *client, verb string) string {
			if verb == "RCPT" && c.to == customer(1) {
				return refusal
			}
			return ""
		}}
		t.Run(refusal, func(t *testing.T) {
			inRig(t, p, func(t *testing.T, r *rig) {
				r.transcript(gatewaytest.Inbox)
				for _, gap := range []time.Duration{190 * time.Second, 4 * time.Minute, 10 * time.Minute} {
					synctest.Sleep(gap)
					if told := r.status() + r.trouble(); told != "" {
						t.Fatalf("administrators are told %q", told)
					}
					r.transcript(gatewaytest.Inbox)
					synctest.Sleep(2 * maxBriefPause)
					if len(r.mails()) != r.tickets-1 {
						t.Fatalf("%d of %d e-mails", len(r.mails()), r.tickets-1)
					}
				}
			})
		})
	}
}

// The server takes 11 minutes to answer on all connections.
func TestAServerThatHangs(t *testing.T) {
	var hung int
	p := &provider{accept: func() time.Duration {
		hung++
		if hung <= connections {
			return 11 * time.Minute
		}
		return 0
	}}
	inRig(t, p, func(t *testing.T, r *rig) {
		r.bulkReply(100)
		r.setAccount(gatewaytest.Other, "sales", "right")
		if got := r.states(r.transcript(gatewaytest.Other)); !slices.Equal(got, sentAtOnce) {
			t.Errorf("the e-mail of another inbox: %v", got)
		}
		synctest.Sleep(waitIn)
		if got := r.status(); !strings.Contains(got, errBusy.Error()) {
			t.Errorf("status %q", got)
		}
		synctest.Sleep(8 * time.Minute)
		if len(r.mails()) != 101 || r.status() != "" {
			t.Errorf("%d e-mails, status %q", len(r.mails()), r.status())
		}
	})
}

func TestAPasswordResetWaitsForABriefPause(t *testing.T) {
	p := &provider{script: until(25*time.Second, "MAIL", "450 4.7.1 Message rate limit exceeded")}
	inRig(t, p, func(t *testing.T, r *rig) {
		r.transcript(gatewaytest.Inbox)
		to := &centre.Agent{Id: gatewaytest.Sofia.Bytes(), Email: "sofia@shop.example"}
		failed := r.sender.PasswordReset(t.Context(), gatewaytest.Inbox, to, "https://help.example/login/reset#x", "en")
		synctest.Sleep(time.Minute)
		if failed != nil || len(r.mails()) != 2 {
			t.Errorf("%+v, with %d e-mails", failed, len(r.mails()))
		}
	})
}
