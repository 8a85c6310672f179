package wire

import (
	"cmp"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/template"
)

// Greeting returns the greeting that an inbox without a form shows before the first message.
// translated reports whether it has versions for languages.
func Greeting(b *centre.Inbox, c *centre.Config, language string) (text string, translated bool) {
	if !b.GetNoForm() {
		return "", false
	}
	queue := c.Queue(id.FromBytes(b.Queue))
	source := cmp.Or(queue.GetGreeting(), b.Greeting)
	values := template.Values{Language: language, Queue: queue.GetName(), Inbox: c.BrandName(b)}
	translated = !template.Plain(source) && len(template.Languages(source)) > 1
	return template.Render(source, values), translated
}
