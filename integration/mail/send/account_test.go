package send

import (
	"errors"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/emersion/go-smtp"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// A problem of the account pauses it, is shown to administrators, and loses no e-mail. One of a single e-mail does none of that.
func TestProblemsOfTheAccount(t *testing.T) {
	for _, tt := range []struct {
		step   string
		code   int
		status smtp.EnhancedCode
		words  string
		want   string // refusal; empty = a problem of the account
	}{
		{"data", 550, smtp.EnhancedCode{5, 4, 5}, "Daily user sending quota exceeded.", ""},
		{"rcpt", 550, smtp.EnhancedCode{5, 4, 5}, "No more today.", ""},
		{"data", 554, smtp.EnhancedCode{5, 2, 2}, "mailbox full; STOREDRV.Submission.Exception:QuotaExceededException", ""},
		{"data", 554, smtp.EnhancedCode{5, 2, 0}, "STOREDRV.Submission.Exception:SubmissionQuotaExceededException", ""},
		{"data", 554, smtp.EnhancedCode{5, 2, 252}, "help@shop.example is not allowed to send as sales@shop.example", ""},
		{"rcpt", 553, smtp.EnhancedCode{5, 7, 1}, "<help@shop.example>: Sender address rejected: not owned by user help", ""},
		{"rcpt", 554, smtp.EnhancedCode{5, 7, 1}, "<anna@example.org>: Relay access denied", ""},
		{"data", 550, smtp.EnhancedCode{5, 2, 251}, "Sender throttled due to continuous mailbox full errors.", ""},
		{"data", 550, smtp.EnhancedCode{5, 7, 1}, "Daily SMTP relay limit exceeded for user.", ""},
		{"rcpt", 550, smtp.EnhancedCode{5, 1, 1}, "Recipient address rejected: undeliverable address: host mx.example.org said: 554 Relay access denied", conversation.MailRefused},
		{"mail", 550, smtp.NoEnhancedCode, "no", ""},
		{"rcpt", 550, smtp.EnhancedCode{5, 1, 1}, "<sendasdenied@example.org>: User unknown", conversation.MailRefused},
		{"rcpt", 552, smtp.EnhancedCode{5, 2, 2}, "The mailbox is full", conversation.MailRefused},
		{"rcpt", 554, smtp.EnhancedCode{5, 2, 2}, "Recipient address rejected: over quota", conversation.MailRefused},
		{"rcpt", 550, smtp.EnhancedCode{5, 7, 1}, "Refused by policy", conversation.MailRejected},
		{"data", 552, smtp.EnhancedCode{5, 3, 4}, "Message size exceeds fixed limit", conversation.MailRejected},
	} {
		var said error = &smtp.SMTPError{Code: tt.code, EnhancedCode: tt.status, Message: tt.words}
		p := &post{fail: func(step, _ string) error { return map[string]error{tt.step: said}[step] }}
		a, conf := p.serve(t, time.Now().Add(time.Hour))
		s, l := newSender(t, a, conf)
		m := &conv.Mail{Kind: conv.MailKind_TRANSCRIPT, Upto: 4}
		_, err := send(s, m)
		var r *entity.Refusal
		if tt.want != "" {
			if !errors.As(err, &r) || string(r.Code) != tt.want || l.trouble != nil || s.server(inbox, a).down(now) != nil {
				t.Errorf("%s: %v, trouble %v", tt.words, err, l.trouble)
			}
			continue
		}
		if why := l.trouble.GetWhy(); err == nil || errors.As(err, &r) || why == "" || strings.Contains(why, "anna") {
			t.Errorf("%s: %v, trouble %q", tt.words, err, why)
		}
		p.mu.Lock()
		p.fail = nil
		p.mu.Unlock()
		s.Now = func() time.Time { return now.Add(time.Minute) }
		if _, err := send(s, m); err == nil || errors.As(err, &r) || p.in != 1 {
			t.Errorf("%s, during the pause: %v, %d connections", tt.words, err, p.in)
		}
		s.Now = func() time.Time { return now.Add(pauseAccount) }
		if _, err := send(s, m); err != nil || l.trouble.GetWhy() != "" {
			t.Errorf("%s, later: %v, trouble %v", tt.words, err, l.trouble)
		}
	}
}

func TestABusyServerIsNoProblemOfTheAccount(t *testing.T) {
	if f := (&failure{stepSender, &smtp.SMTPError{Code: 421, EnhancedCode: smtp.EnhancedCode{4, 4, 5}, Message: "Server busy"}}); f.needsAdministrator() || f.final() {
		t.Error("it is not just tried again")
	}
}

func TestAtMostThreeConnections(t *testing.T) {
	var open, most int // guarded by the server's lock
	p := &post{fail: func(step, _ string) error {
		open += map[string]int{"connect": 1, "data": -1}[step]
		most = max(most, open)
		return nil
	}}
	a, conf := p.serve(t, time.Now().Add(time.Hour))
	s, _ := newSender(t, a, conf)
	var all sync.WaitGroup
	for range 12 {
		all.Go(func() {
			if _, err := send(s, &conv.Mail{Kind: conv.MailKind_TRANSCRIPT, Upto: 4}); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	if len(p.mails()) != 12 || most > 3 {
		t.Errorf("%d e-mails by %d connections", len(p.mails()), most)
	}
	if other := s.server(id.ID{9}, &centre.Smtp{Server: a.Server, From: "sales@shop.example"}); other.pool != s.server(inbox, a).pool {
		t.Error("another inbox of the same user has connections of its own")
	}
	s.Clustered = true
	if n := cap(s.server(inbox, &centre.Smtp{Server: &centre.MailServer{Host: "smtp.office365.com"}}).slots); n != 1 {
		t.Errorf("a node of a cluster has %d connections to Exchange Online", n)
	}
}

func TestDMARCOfAParentDomain(t *testing.T) {
	s, _ := newSender(t, nil, nil)
	s.Resolver = records{"_dmarc.shop.example": "v=DMARC1; p=reject", "_dmarc.co.uk": "v=DMARC1; p=none"}
	for domain, want := range map[string]bool{"help.eu.shop.example": true, "help.other.example": false, "help.shop.co.uk": false, "localhost": false} {
		if f := s.dmarc(t.Context(), domain); f.OK != want {
			t.Errorf("%s: %v", domain, f)
		}
	}
}
