package centre

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"parley/engine/id"
)

// Keys in the form of an inbox that stand for no attribute.
const (
	FormName    = "name"
	FormEmail   = "email"
	FormConsent = "consent" // only in refusals: it is no field that the inbox lists
	FormSubject = "subject" // of a ticket
	FormText    = "text"    // of a ticket
	FormTopic   = "topic"   // only for its label
)

// Limits of an inbox's form and topics.
const (
	maxFields    = 20
	maxTopics    = 50
	maxTopicName = 100 // characters

	maxFieldLabel = 100 // characters
)

// FormField is one field of the form before the chat (F6).
type FormField struct {
	Key       string
	Required  bool
	Attribute *Attribute // nil for what every inbox can ask for
}

// Form returns the fields of the inbox's form in their order. Without a form of its own, an inbox asks for name and e-mail
// address, which are required unless it allows anonymous customers (F5). Attributes that nobody can set any more are left out.
func (c *Config) Form(i *Inbox) []FormField {
	if i.GetNoForm() {
		return nil
	}
	if len(i.GetForm()) == 0 {
		return []FormField{{Key: FormName, Required: !i.GetAnonymous()}, {Key: FormEmail, Required: !i.GetAnonymous()}}
	}
	return c.fields(i.Form, i.FormRequired, []string{FormName, FormEmail})
}

// FieldLabels returns the labels that the inbox has given to built-in fields, by their keys.
func (i *Inbox) FieldLabels() map[string]string {
	labels := map[string]string{
		FormName: i.GetNameLabel(), FormEmail: i.GetEmailLabel(), FormSubject: i.GetSubjectLabel(), FormTopic: i.GetTopicLabel(), FormText: i.GetTextLabel(),
	}
	maps.DeleteFunc(labels, func(_, label string) bool { return label == "" })
	return labels
}

// ticketFields stand for no attribute in the form for a ticket.
var ticketFields = []string{FormName, FormEmail, FormSubject, FormText}

// TicketForm returns the fields of the form for a ticket in their order (F33). Without a form of its own, an inbox asks for e-mail address,
// subject and text. E-mail address and text are always part of it and required.
func (c *Config) TicketForm(i *Inbox) []FormField {
	keys, required := i.GetTicketForm(), slices.Concat(i.GetTicketRequired(), []string{FormEmail, FormText})
	if len(keys) == 0 {
		keys, required = []string{FormEmail, FormSubject, FormText}, ticketFields
	}
	for _, always := range []string{FormEmail, FormText} {
		if !slices.Contains(keys, always) {
			keys = append(slices.Clone(keys), always)
		}
	}
	return c.fields(keys, required, ticketFields)
}

// fields returns a form with the given keys. Those in plain stand for no attribute.
func (c *Config) fields(keys, required, plain []string) []FormField {
	fields := make([]FormField, 0, len(keys))
	for _, key := range keys {
		f := FormField{Key: key, Required: slices.Contains(required, key)}
		if !slices.Contains(plain, key) {
			if f.Attribute = c.Attribute(key); f.Attribute == nil || f.Attribute.Archived {
				continue
			}
		}
		fields = append(fields, f)
	}
	return fields
}

// Topic returns the topic with the given name, or nil if the inbox has none, or its queue is gone.
func (c *Config) Topic(i *Inbox, name string) *Topic {
	for _, t := range i.GetTopics() {
		if t.Name == name && c.Queues[id.FromBytes(t.Queue)] != nil {
			return t
		}
	}
	return nil
}

// Style returns the style of conversations of an inbox about a topic.
func (c *Config) Style(inbox id.ID, topic string) Style {
	i := c.Inbox(inbox)
	return cmp.Or(c.Topic(i, topic).GetStyle(), i.GetStyle())
}

// Entry returns the queue in which conversations of an inbox about a topic wait: that of the topic, otherwise that of the inbox (F7).
func (c *Config) Entry(inbox id.ID, topic string) id.ID {
	i := c.Inbox(inbox)
	if t := c.Topic(i, topic); t != nil {
		return id.FromBytes(t.Queue)
	}
	return id.FromBytes(i.GetQueue())
}

// Entries returns the queues in which conversations of an inbox can begin to wait, and those of their overflow. One without members
// is replaced by the queue that serves its conversations.
func (c *Config) Entries(inbox id.ID) (queues []id.ID) {
	i := c.Inbox(inbox)
	if i == nil {
		return nil
	}
	var add func(id.ID)
	add = func(q id.ID) {
		if serving := c.Serving(q); !serving.IsZero() {
			q = serving
		}
		if c.Queues[q] != nil && !slices.Contains(queues, q) {
			queues = append(queues, q)
			for _, s := range c.Queues[q].Overflow {
				add(id.FromBytes(s.Queue))
			}
		}
	}
	add(id.FromBytes(i.Queue))
	for _, t := range i.Topics {
		add(id.FromBytes(t.Queue))
	}
	return queues
}

// ValidTopics reports whether an inbox may have the topics. Their queues are checked by the org entity.
func ValidTopics(topics []*Topic) bool {
	for n, t := range topics {
		name := strings.TrimSpace(t.Name)
		if name == "" || name != t.Name || utf8.RuneCountInString(name) > maxTopicName || t.Priority < 0 || t.Priority > 4 || t.Priority == 3 || t.Style < 0 || t.Style > Style_MESSAGING || !ValidRequirements(t.Skills) {
			return false
		}
		for _, other := range topics[:n] {
			if strings.EqualFold(other.Name, name) {
				return false
			}
		}
	}
	return true
}
