package send

import (
	"parley/engine/centre"
	"parley/engine/msg/conv"
	"parley/integration/mail/text"
)

// withheld reports whether an e-mail was waiting in the backup of a centre that was resumed without such e-mails. For replies the time of
// the first one counts, because their e-mail may have been only planned in the backup. An agent can send them again.
func withheld(c *centre.Config, m *conv.Mail, mail *text.Mail) bool {
	at := m.At
	if m.Kind == conv.MailKind_UNREAD && !m.Again {
		at = mail.Messages[0].At.UnixMilli()
	}
	return c.Settings.GetPause().Withholds(at)
}
