package intake

import (
	"parley/engine/locale"
	"parley/integration/mail/receive"
	"parley/internal/langdetect"
)

// languageOf returns the language of a message, or "" if it is unknown. Outlook names the language of its menus, which is often English, so a
// text that is clearly in another language wins over that one.
func languageOf(m *receive.Mail) string {
	primary := locale.Base(m.Language)
	if primary != "" && primary != "en" {
		return m.Language
	}
	found, lead := langdetect.Detect(m.Subject + "\n" + m.Text)
	if m.Language != "" && (found == "en" || lead < langdetect.ClearLead) {
		return m.Language
	}
	return found
}
