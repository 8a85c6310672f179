package contact

import (
	"cmp"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/spelling"
)

// filled is the content of the form with which a conversation starts (F6).
type filled struct {
	name, email       string
	byCustomer        bool // the customer has typed name and address, and neither an agent nor the site
	ofContact, ofConv []*centre.Value
	labelled          []*centre.Value // the answers with their labels; those of built-in fields only if the inbox has relabelled them
	missing, invalid  []string        // keys of the fields
	err               *entity.Refusal
}

// fill checks the form. follows is set for a conversation that continues a closed one: its customer is not shown the form.
func (s *State) fill(c *ctc.Start, inbox *centre.Inbox, follows bool, config *centre.Config) *filled {
	f := &filled{byCustomer: c.Created == nil && !s.verified}
	var err error
	if f.name, err = cleanName(c.Name); err != nil {
		f.wrong(centre.FormName, ErrNameInvalid)
	}
	if f.email, err = NormaliseEmail(c.Email); err != nil {
		f.wrong(centre.FormEmail, ErrEmailInvalid)
	}
	if follows || c.Created != nil { // an agent may know no more than the conversation
		return f
	}
	answers, form, ticket := slices.Clone(c.Answers), config.Form(inbox), c.Kind == conv.Kind_KIND_TICKET
	if ticket {
		form = config.TicketForm(inbox)
	}
	begun := len(c.Conversation) > 0 || len(c.Previous) > 0 // as a chat: of a ticket it lacks only what an answer needs
	for _, field := range form {
		if field.Attribute == nil {
			f.relabelled(inbox, field.Key, map[string]string{centre.FormName: f.name, centre.FormEmail: f.email, centre.FormSubject: c.Subject}[field.Key])
		}
		switch {
		case field.Attribute != nil:
			i := slices.IndexFunc(answers, func(v *centre.Value) bool { return v.Key == field.Key })
			if i < 0 {
				if !begun {
					f.answer(field, nil)
				}
				continue
			}
			f.answer(field, answers[i])
			answers = slices.Delete(answers, i, i+1)
		case !field.Required || begun && field.Key != centre.FormEmail && field.Key != centre.FormText:
		case s.verified && !ticket: // the site knows who it is
		case field.Key == centre.FormName && f.name == "" && s.name == "":
			f.lacks(field.Key, ErrNameRequired)
		case field.Key == centre.FormEmail && f.email == "" && s.email == "":
			f.lacks(field.Key, ErrEmailRequired)
		case field.Key == centre.FormText && len(c.Conversation) == 0 && spelling.Blank(c.Message.GetText()):
			f.lacks(field.Key, conversation.ErrTextEmpty)
		case field.Key == centre.FormSubject && strings.TrimSpace(c.Subject) == "":
			f.lacks(field.Key, ErrFormInvalid)
		}
	}
	f.relabelled(inbox, centre.FormTopic, config.Topic(inbox, c.Topic).GetName())
	for _, v := range answers {
		f.wrong(v.Key, ErrFormInvalid) // not a field of the form, or answered twice
	}
	if inbox.Consent != "" && !c.Consent {
		f.lacks(centre.FormConsent, ErrConsentRequired)
	}
	return f
}

// answer checks the value of an attribute. A required checkbox must be checked.
func (f *filled) answer(field centre.FormField, v *centre.Value) {
	text, isText := v.GetValue().(*centre.Value_Text)
	box, isBox := v.GetValue().(*centre.Value_Checked)
	switch {
	case v.GetValue() == nil || isText && strings.TrimSpace(text.Text) == "" || isBox && !box.Checked && field.Required:
		if field.Required {
			f.lacks(field.Key, ErrFormInvalid)
		}
	case !field.Attribute.Allows(v):
		f.wrong(field.Key, ErrFormInvalid)
	default:
		f.labelled = append(f.labelled, &centre.Value{Key: v.Key, Value: v.Value, Label: field.Attribute.Name})
		if field.Attribute.Subject == centre.Subject_CONTACT {
			f.ofContact = append(f.ofContact, v)
		} else {
			f.ofConv = append(f.ofConv, v)
		}
	}
}

// relabelled records the answer to a built-in field if the inbox has given the field a label of its own.
func (f *filled) relabelled(inbox *centre.Inbox, key, text string) {
	if label := inbox.FieldLabels()[key]; label != "" && text != "" {
		f.labelled = append(f.labelled, &centre.Value{Key: key, Value: &centre.Value_Text{Text: text}, Label: label})
	}
}

func (f *filled) lacks(key string, err *entity.Refusal) {
	if !slices.Contains(f.invalid, key) {
		f.missing, f.err = append(f.missing, key), cmp.Or(f.err, err)
	}
}

func (f *filled) wrong(key string, err *entity.Refusal) {
	if !slices.Contains(f.missing, key) {
		f.invalid, f.err = append(f.invalid, key), cmp.Or(f.err, err)
	}
}

// refusal names every wrong field. Its code is that of the first one. It is nil if the form is in order.
func (f *filled) refusal() error {
	if f.err == nil {
		return nil
	}
	return f.err.With(&ctc.Reply{Missing: f.missing, Invalid: f.invalid})
}
