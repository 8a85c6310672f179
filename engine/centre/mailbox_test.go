package centre_test

import (
	"testing"

	"parley/engine/centre"
)

func TestCheckedByKeepsTheSecretOfAPush(t *testing.T) {
	old := &centre.Mailbox{Push: &centre.MailPush{Secret: "sixteen characters"}}
	change := &centre.Mailbox{Push: &centre.MailPush{CheckedBy: "mx.example.com"}}
	if got := change.Over(old).Push; got.GetSecret() != old.Push.Secret || got.GetCheckedBy() != "mx.example.com" {
		t.Errorf("changed to %v", got)
	}
	if field := change.Over(nil).Invalid(); field != "push.secret" {
		t.Errorf("without an earlier secret, the invalid field is %q", field)
	}
	if got := (&centre.Mailbox{Push: &centre.MailPush{}}).Over(old).Push; got != nil {
		t.Errorf("not removed: %v", got)
	}
}

func TestCheckedByStaysForItsServer(t *testing.T) {
	imap := func(host, checkedBy string) *centre.Imap {
		return &centre.Imap{Server: &centre.MailServer{Host: host}, CheckedBy: checkedBy}
	}
	const own = "mx.shop.example"
	old := &centre.Mailbox{Imap: imap("imap.shop.example", own), Push: &centre.MailPush{Secret: "old", CheckedBy: own}}
	for _, tt := range []struct{ name, host, checkedBy, want string }{
		{"left out", "imap.shop.example", "", own},
		{"turned off", "imap.shop.example", "none", "none"},
		{"another server", "imap.other.example", "", ""},
		{"Google", "IMAP.gmail.com.", "", "mx.google.com"},
		{"Microsoft", "outlook.office365.com", "", "mx.microsoft.com"},
		{"turned off at Google", "imap.gmail.com", "none", "none"},
	} {
		m := (&centre.Mailbox{Imap: imap(tt.host, tt.checkedBy), Push: &centre.MailPush{Secret: "new"}}).Over(old)
		if m.Imap.Checker() != tt.want || m.Push.CheckedBy != own || m.LacksChecker() != (tt.want == "") {
			t.Errorf("%s: %v is checked by %q, want %q", tt.name, m, m.Imap.Checker(), tt.want)
		}
	}
}
