package intake

import (
	"slices"

	"parley/engine/redact"
	"parley/integration/mail/receive"
)

// mask masks a text as the inbox requires. The conversation does that too, but it gets a long text in parts or as a file, and no set-aside e-mail.
func (t *taken) mask(text string) string {
	masked := t.Service.Backend.Config().Masker(t.inbox).Mask(text)
	t.masked = t.masked || masked != text
	return masked
}

// maskMail returns a copy of an e-mail with masked texts and names of files.
func (t *taken) maskMail(m *receive.Mail) *receive.Mail {
	c := *m
	c.Subject, c.Text, c.Quoted, c.Files = t.mask(m.Subject), t.mask(m.Text), t.mask(m.Quoted), slices.Clone(m.Files)
	for i := range c.Files {
		c.Files[i].Name = t.mask(c.Files[i].Name)
	}
	return &c
}

var allNumbers = redact.New([]string{redact.Card, redact.IBAN}, nil)

// identify sets the hashes by which an e-mail is recognised. They are stored for good, and a few missing digits could be found from them by
// trial. So they leave out what the inbox masks, and in every inbox the card numbers and IBANs, which an agent may mask later.
func (t *taken) identify(m *receive.Mail) {
	c := *m
	if t.keeps { // older nodes hash the whole text
		for _, text := range []*string{&c.Subject, &c.Text, &c.Quoted} {
			*text = allNumbers.Mask(t.mask(*text))
		}
		c.Key = c.ComputeKey()
	}
	m.Key, t.content = c.Key, contentKey(&c)
}
