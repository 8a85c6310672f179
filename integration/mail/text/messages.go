package text

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/markup"
	"parley/engine/msg/conv"
)

// Message is a message as an e-mail shows it.
type Message struct {
	Seq, Pub  uint64
	At        time.Time
	Author    string // empty = the customer, who gave no name
	Customer  bool
	Automatic bool
	Bot       bool
	Cc, Bcc   []string // of an agent's message: who gets a copy
	InCopy    string   // address of somebody in copy who has written it in place of the customer
	Text      string
	Choices   []*conv.Choice
	Files     []*conv.Attachment
}

// Messages returns what the customer of a conversation can see of events: no notes, no deleted messages, and nothing that was only typed.
// Every e-mail gets its messages here.
func Messages(events []event.Event, v *conv.View, c *centre.Config) []Message {
	var all []Message
	inbox := c.BrandName(c.Inbox(id.FromBytes(v.Inbox)))
	for i := range events {
		e := &events[i]
		body, _ := e.Body.(*conv.Event)
		if e.Pub == 0 {
			continue
		}
		if s := body.GetStarted(); s != nil {
			for _, text := range []string{s.Proactive, s.Greeting} {
				if text != "" {
					all = append(all, Message{Pub: e.Pub, At: e.At, Author: inbox, Text: text})
				}
			}
		}
		p := body.GetPosted()
		if p == nil || p.Note || slices.Contains(v.Deleted, e.Seq) {
			continue
		}
		m := Message{
			Seq: e.Seq, Pub: e.Pub, At: e.At, Author: v.Name, Customer: true,
			Automatic: e.By.IsAutomatic() || e.By.IsBot(), Text: p.Text, Choices: p.Choices, Files: p.Attachments,
		}
		if e.By.IsStaff() || m.Automatic {
			m.Author, m.Customer = cmp.Or(centre.CustomerReader.AgentName(c.Principal(e.By.ID)), inbox), false
			m.Cc, m.Bcc = p.People.GetCc(), p.People.GetBcc()
			if e.By.IsBot() {
				m.Author += " (bot)"
				m.Bot = true
			}
		} else if p.People.GetInCopy() {
			m.InCopy = p.People.From
		}
		all = append(all, m)
	}
	return all
}

// messages returns the messages of an e-mail. Each has its author and time, except in a letter.
func (m *Mail) messages(o markup.Renderer, w words) string {
	var all []string
	for i := range m.Messages {
		x := &m.Messages[i]
		body := m.body(o, x)
		if m.Kind == Reply && x.Bot { // the reader has to know that no person has written it
			body += "\n" + o.Element("div", o.Text(line(x.Author)))
		}
		block := `<div dir="` + directionOf(x.Text, directionOf(w.hello, "ltr")) + `" style="`
		switch {
		case m.Kind == Reply && o.HTML:
			body = block + `margin:16px 0">` + body + "</div>"
		case o.HTML:
			border := "border-inline-start:3px solid " + cmp.Or(m.Colour, "#888888")
			body = block + border + `;padding-inline-start:12px;margin:16px 0"><small>` +
				o.Text(m.heading(w, x)) + "</small><br>\n" + body + "</div>"
		case m.Kind != Reply:
			body = o.Text(m.heading(w, x)) + "\n" + body
		}
		all = append(all, body)
	}
	if o.HTML {
		return strings.Join(all, "\n")
	}
	return strings.Join(all, "\n\n")
}

// heading returns the author and the time of a message.
func (m *Mail) heading(w words, x *Message) string {
	author := cmp.Or(x.Author, w.customer)
	if x.Customer {
		author = cmp.Or(x.InCopy, m.name(), w.customer)
	}
	return line(author) + ", " + x.At.In(cmp.Or(m.Zone, time.UTC)).Format("2006-01-02 15:04")
}

// body returns the text of a message with its choices and its files. A letter that has a text
// names only the files that are linked.
func (m *Mail) body(o markup.Renderer, x *Message) string {
	body := o.Render(x.Text)
	for _, c := range x.Choices {
		body += "\n" + o.Element("div", o.Text("• "+c.Label))
	}
	for _, f := range x.Files {
		if m.Kind != Reply || x.Text == "" || m.Links[f] != "" {
			body += "\n" + m.fileLine(o, f)
		}
	}
	return strings.TrimPrefix(body, "\n")
}
