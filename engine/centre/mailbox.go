package centre

import (
	"cmp"
	"net/mail"
	"net/url"
	"strings"
	"unicode"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	"parley/engine/id"
	"parley/engine/spelling"
)

// Mailboxes has no settings, because an account has secrets, which are in no answer, document or settings page that follows from the
// lists.
var Mailboxes = Object{Kind: "mail", ID: id.Inbox, Since: 3}

// Ways in which a connection to a mail server is encrypted.
const (
	MailTLS      = "tls"      // from the first byte
	MailStartTLS = "starttls" // after a command, or not at all
	MailPlain    = "none"
)

// maxMailSecret limits passwords, tokens and keys, in bytes.
const maxMailSecret = 16_384

// minPushSecret is the shortest secret of a push, in bytes.
const minPushSecret = 16

// Over returns the account that follows when m is put over the present one. Parts that m does not have, and secrets that it leaves out, are those
// of old. A secret is kept only for the server and the user for whom it was entered: otherwise it could be read by having it sent to
// a server of one's own. checked_by is kept for the same server, so that a new password does not end the checks.
func (m *Mailbox) Over(old *Mailbox) *Mailbox {
	n := proto.CloneOf(m)
	if n.Smtp == nil {
		n.Smtp = old.GetSmtp()
	} else {
		n.Smtp.Server = n.Smtp.Server.over(old.GetSmtp().GetServer())
		if n.Smtp.DkimKey == "" && n.Smtp.DkimSelector != "" && n.Smtp.DkimSelector == old.GetSmtp().GetDkimSelector() {
			n.Smtp.DkimKey = old.GetSmtp().GetDkimKey()
		}
		if n.Smtp.Server.GetHost() == "" {
			n.Smtp = nil
		}
	}
	if n.Imap == nil {
		n.Imap = old.GetImap()
	} else {
		n.Imap.Server = n.Imap.Server.over(old.GetImap().GetServer())
		if n.Imap.CheckedBy == "" && strings.EqualFold(n.Imap.Server.GetHost(), old.GetImap().GetServer().GetHost()) {
			n.Imap.CheckedBy = old.GetImap().GetCheckedBy()
		}
		if n.Imap.Server.GetHost() == "" {
			n.Imap = nil
		}
	}
	n.Accounts = old.GetAccounts()
	if n.Imap != nil && old.GetImap() == nil {
		n.Accounts++
	}
	switch {
	case n.Push == nil:
		n.Push = old.GetPush()
	case n.Push.Secret == "" && n.Push.CheckedBy == "":
		n.Push = nil
	default:
		n.Push.Secret = cmp.Or(n.Push.Secret, old.GetPush().GetSecret())
		n.Push.CheckedBy = cmp.Or(n.Push.CheckedBy, old.GetPush().GetCheckedBy())
	}
	return n
}

func (s *MailServer) over(old *MailServer) *MailServer {
	if s.GetHost() == "" || s.User == "" || s.Host != old.GetHost() || s.User != old.GetUser() {
		return s
	}
	switch a, b := s.Oauth, old.GetOauth(); {
	case a == nil && s.Password == "":
		s.Password = old.GetPassword()
	case a != nil && b != nil && a.TokenUrl == b.TokenUrl && a.Client == b.Client:
		a.ClientSecret = cmp.Or(a.ClientSecret, b.ClientSecret)
		a.RefreshToken = cmp.Or(a.RefreshToken, b.RefreshToken)
	}
	return s
}

// Invalid returns the name of the first field that cannot be used, as commands call it, or nothing.
func (m *Mailbox) Invalid() string {
	if s := m.GetSmtp(); s != nil {
		if field := s.Server.invalid(); field != "" {
			return "smtp." + field
		}
		switch {
		case !Address(s.From):
			return "smtp.from"
		case !line(s.Name, maxName):
			return "smtp.name"
		case strings.Trim(s.DkimSelector, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._") != "" || len(s.DkimSelector) > 63:
			return "smtp.dkim_selector"
		case (s.DkimSelector == "") != (s.DkimKey == "") || len(s.DkimKey) > maxMailSecret:
			return "smtp.dkim_key"
		}
	}
	if i := m.GetImap(); i != nil {
		if field := i.Server.invalid(); field != "" {
			return "imap." + field
		}
		if !line(i.Folder, maxName) {
			return "imap.folder"
		}
		if !line(i.CheckedBy, 253) {
			return "imap.checked_by"
		}
	}
	if p := m.GetPush(); p != nil {
		if len(p.Secret) < minPushSecret || !line(p.Secret, 1_000) {
			return "push.secret"
		}
		if !line(p.CheckedBy, 253) {
			return "push.checked_by"
		}
	}
	return ""
}

func (s *MailServer) invalid() string {
	host := strings.TrimSuffix(strings.TrimPrefix(s.GetHost(), "["), "]")
	o := s.GetOauth()
	switch {
	case host == "" || !line(host, 253) || strings.ContainsAny(host, " /@[]"):
		return "host"
	case s.Port < 0 || s.Port > 65535:
		return "port"
	case s.Security != MailTLS && s.Security != MailStartTLS && s.Security != MailPlain:
		return "security"
	case !line(s.User, 320):
		return "user"
	case o == nil && (s.User == "") != (s.Password == "") || len(s.Password) > maxMailSecret || !utf8.ValidString(s.Password):
		return "password"
	case o == nil:
		return ""
	}
	u, err := url.Parse(o.TokenUrl)
	switch {
	case s.User == "":
		return "user"
	case err != nil || u.Scheme != "https" || u.Host == "" || len(o.TokenUrl) > maxLink:
		return "oauth.token_url"
	case o.Client == "" || !line(o.Client, 1_000):
		return "oauth.client"
	case o.RefreshToken == "" || len(o.RefreshToken) > maxMailSecret:
		return "oauth.refresh_token"
	case len(o.ClientSecret) > maxMailSecret || !line(o.Scope, 1_000):
		return "oauth.scope"
	}
	return ""
}

// line reports whether s is one line of at most n characters, so that it can stand in a header or a command of a mail server.
func line(s string, n int) bool {
	return utf8.ValidString(s) && utf8.RuneCountInString(s) <= n && !strings.ContainsFunc(s, unicode.IsControl)
}

// Address reports whether s is an e-mail address and nothing else, so that it can stand in a header or a command of a mail server.
func Address(s string) bool {
	a, err := mail.ParseAddress(s)
	return err == nil && a.Address == s && a.Name == "" && spelling.IsEmail(spelling.Email(s))
}

// Addresses returns the e-mail addresses of an inbox in their normal form: that of the sender, and that of the mailbox which is read.
func (m *Mailbox) Addresses() (all []string) {
	for _, a := range []string{m.GetSmtp().GetFrom(), m.GetImap().GetServer().GetUser()} {
		if strings.Contains(a, "@") {
			all = append(all, spelling.Email(a))
		}
	}
	return all
}

// Owns reports whether e-mail to an address reaches the mailbox, whatever follows a plus sign in it.
// The address has its normal form. m may be nil.
func (m *Mailbox) Owns(address string) bool {
	for _, own := range m.Addresses() {
		local, domain, _ := strings.Cut(own, "@")
		if address == own || strings.HasPrefix(address, local+"+") && strings.HasSuffix(address, "@"+domain) {
			return true
		}
	}
	return false
}

// OwnsAddress reports whether any mailbox owns an address.
func (c *Config) OwnsAddress(address string) bool {
	for _, m := range c.Mailboxes {
		if m.Owns(address) {
			return true
		}
	}
	return false
}
