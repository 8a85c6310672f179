package text

import (
	"cmp"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// Message is a message as an e-mail shows it.
type Message struct {
	Pub       uint64
	At        time.Time
	Author    string // empty = the customer, who gave no name
	Customer  bool
	Automatic bool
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
	inbox := centre.CustomerReader.InboxName(c.Inbox(id.FromBytes(v.Inbox)))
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
		m := Message{Pub: e.Pub, At: e.At, Author: v.Name, Customer: true, Automatic: e.By.IsAutomatic() || e.By.IsBot(), Text: p.Text, Choices: p.Choices, Files: p.Attachments}
		if e.By.IsStaff() || m.Automatic {
			m.Author, m.Customer = cmp.Or(centre.CustomerReader.AgentName(c.Principal(e.By.ID)), inbox), false
			m.Cc, m.Bcc = p.People.GetCc(), p.People.GetBcc()
			if e.By.IsBot() {
				m.Author += " (bot)"
			}
		} else if p.People.GetInCopy() {
			m.InCopy = p.People.From
		}
		all = append(all, m)
	}
	return all
}
