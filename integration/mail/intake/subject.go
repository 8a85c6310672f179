package intake

import (
	"parley/engine/conversation"
	"parley/integration/mail/receive"
	"parley/integration/mail/text"
)

// subjectOf returns the subject of the ticket that a message begins. Without one it is the first line below the greeting, or the name of a file.
func subjectOf(m *receive.Mail) string {
	if m.HasSubject() {
		return receive.Limit(m.Subject, maxTitle)
	}
	if line := conversation.SubjectFrom(m.Text); line != "" {
		return line
	}
	if len(m.Files) > 0 {
		return receive.Limit(m.Files[0].Name, maxTitle)
	}
	return text.NoSubject
}
