package wire

import (
	"cmp"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// ReadMailbox returns the e-mail account of a command, without its inbox.
func ReadMailbox(b *protocol.PutMail) *centre.Mailbox {
	m := &centre.Mailbox{}
	if s := b.SMTP; s != nil {
		m.Smtp = &centre.Smtp{Server: readServer(&s.MailServer), From: s.From, Name: s.Name, PlainReply: s.PlainReply, DkimSelector: s.DKIMSelector, DkimKey: s.DKIMKey}
	}
	if i := b.IMAP; i != nil {
		m.Imap = &centre.Imap{Server: readServer(&i.MailServer), Folder: i.Folder, CheckedBy: i.CheckedBy}
	}
	if p := b.Push; p != nil {
		m.Push = &centre.MailPush{Secret: p.Secret, CheckedBy: p.CheckedBy}
	}
	return m
}

func readServer(s *protocol.MailServer) *centre.MailServer {
	out := &centre.MailServer{Host: s.Host, Port: s.Port, Security: cmp.Or(s.Security, centre.MailTLS), User: s.User, Password: s.Password}
	if o := s.OAuth; o != nil {
		out.Oauth = &centre.MailOAuth{TokenUrl: o.TokenURL, Client: o.Client, ClientSecret: o.ClientSecret, RefreshToken: o.RefreshToken, Scope: o.Scope}
	}
	return out
}

// mailboxes returns the e-mail accounts without what is secret.
func mailboxes(c *centre.Config) map[string]protocol.Mail {
	out := map[string]protocol.Mail{}
	for inbox, m := range c.Mailboxes {
		if p := mailbox(m); p != (protocol.Mail{}) {
			out[id.Format(id.Inbox, inbox)] = p
		}
	}
	return out
}

func mailbox(m *centre.Mailbox) (p protocol.Mail) {
	if s := m.GetSmtp(); s != nil {
		p.From = s.From
		p.SMTP = &protocol.SMTP{MailServer: serverOut(s.Server), From: s.From, Name: s.Name, PlainReply: s.PlainReply, DKIMSelector: s.DkimSelector}
	}
	if i := m.GetImap(); i != nil {
		p.IMAP = &protocol.IMAP{MailServer: serverOut(i.Server), Folder: i.Folder, CheckedBy: i.CheckedBy}
	}
	if b := m.GetPush(); b != nil {
		p.Push = &protocol.MailPush{CheckedBy: b.CheckedBy}
	}
	return p
}

func serverOut(s *centre.MailServer) protocol.MailServer {
	out := protocol.MailServer{Host: s.GetHost(), Port: s.GetPort(), Security: s.GetSecurity(), User: s.GetUser()}
	if o := s.GetOauth(); o != nil {
		out.OAuth = &protocol.MailOAuth{TokenURL: o.TokenUrl, Client: o.Client, Scope: o.Scope}
	}
	return out
}
