package send

import (
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/integration/mail/text"
)

// codeWaitIn replaces waitIn for a code, which a customer awaits in a chat.
const codeWaitIn = 20 * time.Second

// composeCode writes the e-mail with a verification code, or returns nil if that cannot be entered
// any more.
func (s *Sender) composeCode(c *centre.Config, inbox id.ID, v *conv.View, m *conv.Mail) *text.Mail {
	if !conversation.AwaitsCode(v.Verification, s.Now().UnixMilli()) || v.Verification.SentAt != m.At {
		return nil
	}
	out := s.base(c, inbox, &conv.View{Language: v.Language})
	out.Kind = text.Code
	out.To = m.To
	out.Date = time.UnixMilli(m.At).UTC()
	key := c.SecretKeys.Current(s.Backend.Derive)
	out.Code = conversation.VerificationCode(key, id.FromBytes(v.Id), m.To, m.At)
	return out
}
