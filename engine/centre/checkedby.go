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
	return cmp.Or(i.GetCheckedBy(), KnownChecker(i.GetServer().GetHost()))
}

// KnownChecker returns the value of checked_by for the IMAP host of a provider, or "" for any other host.
func KnownChecker(host string) string {
	return knownCheckers[strings.TrimSuffix(strings.ToLower(host), ".")]
}

// LacksChecker reports whether the inbox receives e-mail in a way for which nobody has said who checks the senders.
func (m *Mailbox) LacksChecker() bool {
	return m.GetImap() != nil && m.Imap.Checker() == "" || m.GetPush() != nil && m.Push.CheckedBy == ""
}

// NewUncheckedPart returns the name of a part for which nobody has said who checks the senders, unless the stored
// mailbox already receives in that way. Otherwise it returns "". stored may be nil.
func (m *Mailbox) NewUncheckedPart(stored *Mailbox) string {
	sameHost := strings.EqualFold(m.GetImap().GetServer().GetHost(), stored.GetImap().GetServer().GetHost())
	switch {
	case m.Imap != nil && m.Imap.Checker() == "" && !sameHost:
		return "imap"
	case m.Push != nil && m.Push.CheckedBy == "" && stored.GetPush() == nil:
		return "push"
	}
	return ""
}

// DeclinesChecks reports whether a part of the mailbox has CheckedByNone. m may be nil.
func (m *Mailbox) DeclinesChecks() bool {
	return m.GetImap().GetCheckedBy() == CheckedByNone || m.GetPush().GetCheckedBy() == CheckedByNone
}
