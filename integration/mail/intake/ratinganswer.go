package intake

import (
	"parley/integration/mail/receive"
	"parley/integration/mail/text"
)

// acknowledgesRating reports whether a program has answered an e-mail that asks for a rating.
// Other answers of programs join their conversation, but this one would reopen a resolved ticket.
// A group marks the e-mails of people as bulk too, so those do not count.
func (t *taken) acknowledgesRating() bool {
	m := t.mail
	byProgram := m.Kind == receive.Program || m.Kind == receive.Bulk && m.List == ""
	return byProgram && t.isAboutRating(m)
}

// isAboutRating reports whether the e-mail that m answers or returns has asked for a rating.
func (t *taken) isAboutRating(m *receive.Mail) bool {
	return len(m.References) > 0 && text.Derive(t.Service.Backend.Derive).IsRatingID(m.References[0])
}
