package wire

import (
	"cmp"
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
)

func topicOut(t *centre.Topic) protocol.Topic {
	out := protocol.Topic{Name: t.Name, Queue: id.Format(id.Queue, id.FromBytes(t.Queue)), Priority: priorities.at(t.Priority), Skills: Requirements(t.Skills)}
	if t.Style != centre.Style_STYLE_UNSET {
		out.Style = protocol.Word(t.Style.String())
	}
	return out
}

func readTopic(t protocol.Topic) (*centre.Topic, bool) {
	queue, err := id.Parse(id.Queue, t.Queue)
	priority, known := PriorityOf(cmp.Or(t.Priority, "normal"))
	style, ok := StyleOf(t.Style)
	return &centre.Topic{Name: t.Name, Queue: queue.Bytes(), Style: style, Priority: priority, Skills: ReadRequirements(t.Skills)},
		err == nil && !queue.IsZero() && known && ok
}

var styles = map[string]centre.Style{"": 0, "live": centre.Style_LIVE, "live_return": centre.Style_LIVE_RETURN, "messaging": centre.Style_MESSAGING}

// StyleOf parses a style. An empty word is none.
func StyleOf(word string) (centre.Style, bool) {
	s, ok := styles[word]
	return s, ok
}

// form returns what the widget asks before a chat or for a ticket.
func form(of []centre.FormField) (fields []protocol.FormField) {
	for _, f := range of {
		field := protocol.FormField{Key: f.Key, Required: f.Required}
		if a := f.Attribute; a != nil {
			field.Name, field.Type, field.Choices = a.Name, protocol.Word(a.Type.String()), a.Choices
		}
		fields = append(fields, field)
	}
	return fields
}

func formAnswers(form []*centre.Value) (answers []protocol.FormAnswer) {
	for i, v := range form {
		answers = append(answers, protocol.FormAnswer{Key: v.Key, Label: v.Label, Value: Values(form[i : i+1])[v.Key]})
	}
	return answers
}

func topics(b *centre.Inbox) (names []string) {
	for _, t := range b.Topics {
		names = append(names, t.Name)
	}
	return names
}

// asksWho reports whether the name or the e-mail address is required. Widgets of the first release know only this.
func asksWho(b *centre.Inbox, c *centre.Config) bool {
	return slices.ContainsFunc(c.Form(b), func(f centre.FormField) bool { return f.Attribute == nil && f.Required })
}
