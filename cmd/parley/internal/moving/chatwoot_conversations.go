package moving

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"path"
	"slices"

	"parley/gateway/protocol"
)

type chatwootConversation struct {
	ID               int64
	Inbox            int64 `json:"inbox_id"`
	Status, Priority string
	Labels           []string
	CreatedAt        float64        `json:"created_at"` // seconds, as all times
	ActiveAt         float64        `json:"last_activity_at"`
	Custom           map[string]any `json:"custom_attributes"`
	Additional       map[string]any `json:"additional_attributes"`
	Messages         []struct {     // the last one
		ID         int64
		Attributes any `json:"content_attributes"` // has the answer to a survey, which changes nothing else
	}
	Meta struct {
		Channel  string
		Assignee chatwootObject
		Sender   chatwootContact
	}
}

type chatwootContact struct {
	chatwootObject
	Phone  string         `json:"phone_number"`
	Custom map[string]any `json:"custom_attributes"`
}

type chatwootMessage struct {
	ID         int64
	Content    string
	Type       int     `json:"message_type"`
	Format     string  `json:"content_type"`
	CreatedAt  float64 `json:"created_at"`
	Private    bool
	Sender     chatwootObject
	Attributes any `json:"content_attributes"` // any JSON value, because programs can set it
	Files      []struct {
		URL   string `json:"data_url"`
		Type  string `json:"file_type"`
		Title string `json:"fallback_title"`
	} `json:"attachments"`
}

// The types of messages. All others are automatic.
const (
	chatwootIncoming = 0
	chatwootOutgoing = 1
	chatwootActivity = 2
)

// chatwootFewest is the fewest messages that a full page has in any version.
const chatwootFewest = 20

// maxEmptyPages is how many pages in a row may bring nothing new before a list counts as ended.
const maxEmptyPages = 3

// conversations asks for the oldest first. Older versions sort by activity anyway, so that their pages shift and repeat conversations.
func (s *chatwoot) conversations(ctx context.Context, emit func(Record) error) error {
	seen, total := map[int64]bool{}, 0
	for page, empty := 1, 0; empty < maxEmptyPages; page++ {
		var list struct {
			Data struct {
				Meta struct {
					All int `json:"all_count"`
				}
				Payload []*chatwootConversation
			}
		}
		if err := s.api.json(ctx, fmt.Sprint("/conversations?status=all&assignee_type=all&sort_by=created_at_asc&page=", page), &list); err != nil {
			return err
		}
		empty, total = empty+1, cmp.Or(list.Data.Meta.All, total)
		for _, c := range list.Data.Payload {
			if c == nil || seen[c.ID] {
				continue
			}
			seen[c.ID], empty = true, 0
			if err := emit(Record{Conversation: s.conversation(c)}); err != nil {
				return err
			}
		}
	}
	if len(seen) < total {
		return emit(Record{Problem: fmt.Sprintf("Chatwoot counts %d conversations, but has listed %d: run the import again", total, len(seen))})
	}
	return nil
}

// contacts lists those that have an e-mail address, a phone number or an identifier. Chatwoot leaves out anonymous visitors.
func (s *chatwoot) contacts(ctx context.Context, emit func(Record) error) error {
	seen := map[int64]bool{}
	for page, empty := 1, 0; empty < maxEmptyPages; page++ {
		var list payload[chatwootContact]
		if err := s.api.json(ctx, fmt.Sprint("/contacts?sort=created_at&include_contact_inboxes=false&page=", page), &list); err != nil {
			return err
		}
		empty++
		for _, c := range list.Payload {
			if seen[c.ID] {
				continue
			}
			seen[c.ID], empty = true, 0
			if err := emit(Record{Customer: new(s.customer(&c))}); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *chatwoot) customer(from *chatwootContact) protocol.ArchivedCustomer {
	c := protocol.ArchivedCustomer{ID: fmt.Sprint(s.prefix, from.ID), Name: from.Name, Email: from.Email, Attributes: protocol.Values{}}
	for key, value := range from.Custom {
		setText(c.Attributes, key, value)
	}
	setText(c.Attributes, "phone", from.Phone)
	return c
}

func (s *chatwoot) conversation(from *chatwootConversation) *Conversation {
	sender, inbox := &from.Meta.Sender, cmp.Or(s.inboxes[from.Inbox], "Chatwoot")
	c := &Conversation{ArchivedConversation: protocol.ArchivedConversation{
		ID: fmt.Sprint(s.prefix, from.ID), Inbox: inbox, Queue: inbox, Kind: "live", Priority: priorities[from.Priority], Labels: from.Labels,
		Revision: hashOf(fmt.Append(nil, from.ActiveAt, from.Messages, from.Status, from.Labels, from.Custom, from.Meta.Assignee.ID)),
		Subject:  textOf(from.Additional["mail_subject"]), Page: textOf(from.Additional["referer"]), StartedAt: int64(from.CreatedAt * 1000),
		Customer: s.customer(sender), Attributes: protocol.Values{"chatwoot_id": fmt.Sprint(from.ID)},
	}}
	if sender.ID == 0 { // deleted customers are not one person
		c.Customer.ID = c.ID + "/customer"
	}
	if from.Meta.Channel == "Channel::Email" {
		c.Kind, c.Channel = "ticket", "email"
	}
	if from.Status == "resolved" {
		c.EndedAt = max(c.StartedAt, int64(from.ActiveAt*1000))
	}
	if from.Meta.Assignee.Email != "" { // a bot has none
		c.Agent = s.login(from.Meta.Assignee.ID)
	}
	for key, value := range from.Custom {
		setText(c.Attributes, key, value)
	}
	c.Load = func(ctx context.Context) ([]Agent, error) {
		messages, err := s.messages(ctx, from.ID)
		if err == nil && len(from.Messages) > 0 && !slices.ContainsFunc(messages, func(m chatwootMessage) bool { return m.ID >= from.Messages[0].ID }) {
			err = ErrGone // a page was empty before the last message
		}
		return s.setMessages(c, messages), err
	}
	return c
}

// messages reads all messages of a conversation, the oldest first.
func (s *chatwoot) messages(ctx context.Context, conversation int64) (all []chatwootMessage, _ error) {
	for after := int64(0); ; {
		var page payload[chatwootMessage]
		if err := s.api.json(ctx, fmt.Sprintf("/conversations/%d/messages?after=%d", conversation, after), &page); err != nil {
			return nil, err
		}
		if slices.ContainsFunc(page.Payload, func(m chatwootMessage) bool { return m.ID <= after }) {
			return nil, errors.New("this version of Chatwoot cannot list messages after an id: upgrade it")
		}
		for _, m := range page.Payload {
			all, after = append(all, m), max(after, m.ID)
		}
		if len(page.Payload) < chatwootFewest {
			return all, nil
		}
	}
}

// setMessages returns the authors who are no agents of the account any more.
func (s *chatwoot) setMessages(c *Conversation, messages []chatwootMessage) (former []Agent) {
	var events []protocol.ArchivedEvent
	for _, m := range messages {
		if survey := field(m.Attributes, "submitted_values", "csat_survey_response"); survey != nil {
			scores := map[string]string{"1": "bad", "2": "bad", "3": "fine", "4": "good", "5": "good"}
			if score := scores[textOf(field(survey, "rating"))]; score != "" {
				c.Rating = &protocol.ArchivedRating{Score: score, Comment: textOf(field(survey, "feedback_message"))}
			}
		}
		if m.Type == chatwootActivity || m.Format == "input_csat" || field(m.Attributes, "deleted") == true {
			continue
		}
		e := m.event()
		switch {
		case m.Type == chatwootIncoming:
			e.By = "customer"
		case m.Type == chatwootOutgoing && m.Sender.Type == "user":
			e.By, e.Author = "agent", s.login(m.Sender.ID)
			if s.logins[m.Sender.ID] == "" {
				former = append(former, Agent{Login: e.Author, Name: m.Sender.Name, Deactivated: true})
			}
		}
		events = append(events, e)
	}
	c.setMessages(events)
	return former
}

func (m *chatwootMessage) event() protocol.ArchivedEvent {
	e := protocol.ArchivedEvent{Type: "message", At: int64(m.CreatedAt * 1000), By: "system", Text: m.Content}
	if m.Private {
		e.Type = "note"
	}
	for _, f := range m.Files {
		name := cmp.Or(f.Title, f.Type) // of a location or a contact card, which is no file
		if u, err := url.Parse(f.URL); err == nil && u.Path != "" {
			name = path.Base(u.Path)
		}
		e.Files = append(e.Files, protocol.File{Hash: f.URL, Name: name})
	}
	return e
}

// field returns a nested field of a JSON value, or nil.
func field(value any, names ...string) any {
	for _, name := range names {
		object, _ := value.(map[string]any)
		value = object[name]
	}
	return value
}
