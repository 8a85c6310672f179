package text

import (
	"cmp"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/markup"
	"parley/engine/msg/conv"
)

// SideContent is what only an e-mail of the kind Side has. Mail.Messages are those that it quotes.
type SideContent struct {
	To     []string // the header; Mail.To is only the first recipient that the server is told
	Text   string
	Author string // the public name of the agent; may be empty
	Files  []*conv.Attachment
	Token  string // ends the body, so that an answer without our headers can be recognised
}

// Quote returns a message as a third party sees it. The customer has neither name nor address
// there, and the staff have their public names. inbox is the public name of the inbox.
func Quote(e *event.Event, p *conv.Posted, c *centre.Config, inbox string) Message {
	m := Message{At: e.At, Text: withNames(p, c)}
	if p.Text == "" {
		m.Files = p.Attachments
	}
	switch {
	case p.Side.GetIncoming(), p.People.GetInCopy():
		m.Author = "…"
		name := p.People.GetFromName()
		if name != "" && !markup.LooksLikeAddress(name) {
			m.Author = name
		}
	case e.By.IsStaff(), e.By.IsAutomatic(), e.By.IsBot():
		m.Author = cmp.Or(centre.CustomerReader.AgentName(c.Principal(e.By.ID)), inbox)
	}
	return m
}

// withNames returns the text of a message with names in place of the ids that it mentions.
func withNames(p *conv.Posted, c *centre.Config) string {
	var names []string
	for _, agent := range conversation.MentionsInText(p, id.Agent) {
		names = append(names, id.Format(id.Agent, agent), centre.CustomerReader.AgentName(c.Principal(agent)))
	}
	for _, team := range conversation.MentionsInText(p, id.Team) {
		names = append(names, id.Format(id.Team, team), c.Teams[team].GetName())
	}
	return strings.NewReplacer(names...).Replace(p.Text)
}

// sideParagraphs returns the body of an e-mail to a third party. It does not use the template of
// the inbox, which addresses the customer.
func (m *Mail) sideParagraphs(o markup.Renderer, w words) []string {
	body := o.Render(m.Side.Text)
	for _, f := range m.Side.Files {
		body += "\n" + m.fileLine(o, f)
	}
	author := o.Text(line(m.Side.Author))
	reference := "[ref:" + m.Side.Token + "]"
	if o.HTML {
		body = `<div dir="` + directionOf(m.Side.Text, "ltr") + `">` + body + "</div>"
		reference = `<p style="color:#767676;font-size:12px">` + reference + "</p>"
	}
	if o.HTML && author != "" {
		author = `<p dir="auto">` + author + "</p>"
	}
	all := []string{body, author, m.paragraph(o, w, "{signature}"), m.messages(o, w), reference}
	return slices.DeleteFunc(all, func(p string) bool { return p == "" })
}
