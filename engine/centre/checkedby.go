package centre

import (
	"cmp"
	"strings"
)

// Values of checked_by, which is the name with which the Authentication-Results of a mailbox's server begin.
const (
	CheckedByNone      = "none" // an administrator has chosen not to check senders
	CheckedByGoogle    = "mx.google.com"
	CheckedByMicrosoft = "mx.microsoft.com"
)

// CheckedByNoneSince is the cluster version that knows CheckedByNone. An older node would take it for the name of a
// server, and so would confirm no sender.
const CheckedByNoneSince = 8

// knownCheckers has the value of checked_by for the IMAP hosts of providers.
var knownCheckers = map[string]string{
	"imap.gmail.com":        CheckedByGoogle,
	"imap.googlemail.com":   CheckedByGoogle,
	"outlook.office365.com": CheckedByMicrosoft,
	"outlook.office.com":    CheckedByMicrosoft,
	"imap-mail.outlook.com": CheckedByMicrosoft,
}

// Checker returns checked_by, or else the name of the provider if its host is known. It is empty if there is neither.
func (i *Imap) Checker() string {
	host := strings.TrimSuffix(strings.ToLower(i.GetServer().GetHost()), ".")
	return cmp.Or(i.GetCheckedBy(), knownCheckers[host])
}

// LacksChecker reports whether the inbox receives e-mail in a way for which nobody has said who checks the senders.
func (m *Mailbox) LacksChecker() bool {
	return m.GetImap() != nil && m.Imap.Checker() == "" || m.GetPush() != nil && m.Push.CheckedBy == ""
}

// DeclinesChecks reports whether a part of the mailbox has CheckedByNone. m may be nil.
func (m *Mailbox) DeclinesChecks() bool {
	return m.GetImap().GetCheckedBy() == CheckedByNone || m.GetPush().GetCheckedBy() == CheckedByNone
}
