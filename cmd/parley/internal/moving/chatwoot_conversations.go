package moving

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"parley/gateway/protocol"
)

type chatwootConversation struct {
	ID               int64
	Inbox            int64 `json:"inbox_id"`
	Status, Priority string
	Labels           []string
	CreatedAt        float64        `json:"created_at"` // seconds, as all times
	ActiveAt         float64        `json:"last_activity_at"`
	FirstReply       *float64       `json:"first_reply_created_at"` // of a person; 0 = none, nil = this version does not tell
	Custom           map[string]any `json:"custom_attributes"`
	Additional       struct {
		Subject  any `json:"mail_subject"`
		Page     any `json:"referer"`
		Language any `json:"browser_language"`
	} `json:"additional_attributes"`
	Messages []struct { // the last one
		ID           int64
		Attributes   any `json:"content_attributes"` // has the answer to a survey, which changes nothing else
		Conversation struct {
			Address struct {
				ID string `json:"source_id"`
			} `json:"contact_inbox"` // what the channel knows the customer by
		}
	}
	Meta struct {
		Channel  string
		Verified bool `json:"hmac_verified"` // the website has signed the identifier of the contact
		Assignee chatwootAgent
		Sender   chatwootContact
	}
}

type chatwootContact struct {
	ID                      int64
	Name, Email, Identifier string
	Blocked                 bool
	Phone                   string         `json:"phone_number"`
	Custom                  map[string]any `json:"custom_attributes"`
	Additional              struct {
		Company       any `json:"company_name"`
		City, Country any
	} `json:"additional_attributes"`
}

// maxUndefined is how many custom attributes without a definition get one. Visitors can set such attributes.
const maxUndefined = 100

// maxEmptyPages is how many pages in a row may bring nothing new before a list counts as ended.
const maxEmptyPages = 3

// conversations asks for the oldest first. Older versions sort by activity anyway, so that their pages shift and repeat conversations.
func (s *chatwoot) conversations(ctx context.Context) error {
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
		if err := s.json(ctx, fmt.Sprint("/conversations?status=all&assignee_type=all&sort_by=created_at_asc&page=", page), &list); err != nil {
			return err
		}
		empty, total = empty+1, cmp.Or(list.Data.Meta.All, total)
		for _, c := range list.Data.Payload {
			if c == nil || seen[c.ID] {
				continue
			}
			seen[c.ID], empty = true, 0
			if err := s.send(Record{Conversation: s.conversation(c)}); err != nil {
				return err
			}
		}
	}
	if len(seen) < total {
		return s.send(Record{Problem: fmt.Sprintf("Chatwoot counts %d conversations, but has listed %d: run the import again", total, len(seen))})
	}
	return nil
}

// contacts lists those that have an e-mail address, a phone number or an identifier. Chatwoot leaves out anonymous visitors.
func (s *chatwoot) contacts(ctx context.Context) error {
	seen := map[int64]bool{}
	for page, empty := 1, 0; empty < maxEmptyPages; page++ {
		var list payload[chatwootContact]
		if err := s.json(ctx, fmt.Sprint("/contacts?sort=created_at&include_contact_inboxes=false&page=", page), &list); err != nil {
			return err
		}
		empty++
		for _, c := range list.Payload {
			if seen[c.ID] {
				continue
			}
			seen[c.ID], empty = true, 0
			if err := s.sendCustomer(s.customer(&c)); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *chatwoot) customer(from *chatwootContact) protocol.ArchivedCustomer {
	v := s.valuesOf(ofCustomer, fmt.Sprint(s.prefix, from.ID))
	v.set("phone", "Phone", from.Phone)
	v.set("company", "Company", from.Additional.Company)
	v.set("city", "City", from.Additional.City)
	v.set("country", "Country", from.Additional.Country)
	s.setCustom(v, from.Custom)
	c := protocol.ArchivedCustomer{ID: v.id, Name: from.Name, Email: from.Email, Attributes: v.values}
	if from.Identifier != "" { // it means the same person in all inboxes
		c.SiteID, c.SiteInboxes = from.Identifier, s.websites
	}
	if from.Blocked {
		c.Ban = &protocol.ArchivedBan{Reason: "Blocked in Chatwoot"}
	}
	return c
}

func (s *chatwoot) setCustom(v attributeValues, custom map[string]any) {
	for _, key := range slices.Sorted(maps.Keys(custom)) {
		f := sourceField{subject: v.subject, key: key, custom: true}
		if s.attributes.keys[f] == "" && textOf(custom[key]) != "" {
			if s.undefined == maxUndefined {
				s.problemOnce("attributes: %.100q is left out, because more than %d have no definition in Chatwoot", key, maxUndefined)
				continue
			}
			s.undefined++
		}
		v.setField(f, key, custom[key])
	}
}

// revision has to stay the same in later releases, or their imports fetch every conversation again.
func (c *chatwootConversation) revision() string {
	var last []any
	for _, m := range c.Messages {
		last = append(last, struct{ id, attributes any }{m.ID, withFloats(m.Attributes)})
	}
	return hashOf(fmt.Append(nil, c.ActiveAt, last, c.Status, c.Labels, withFloats(c.Custom), c.Meta.Assignee.ID))
}

// whatsAppID prefers what WhatsApp has sent to the phone number of the contact, which agents can edit.
func (c *chatwootConversation) whatsAppID() (id, alias string) {
	for _, m := range c.Messages {
		id = strings.TrimPrefix(m.Conversation.Address.ID, "whatsapp:")
	}
	if strings.Contains(id, ".") { // a user id
		return id, c.Meta.Sender.Phone
	}
	return cmp.Or(id, c.Meta.Sender.Phone), ""
}

func (s *chatwoot) conversation(from *chatwootConversation) *Conversation {
	sender, inbox, v := &from.Meta.Sender, cmp.Or(s.inboxes[from.Inbox], s.inboxes[0]), s.valuesOf(ofConversation, fmt.Sprint(s.prefix, from.ID))
	v.set("chatwoot_id", "Number in Chatwoot", from.ID)
	s.setCustom(v, from.Custom)
	c := &Conversation{
		ID: v.id, Inbox: inbox.Name, Queue: inbox.Name, Kind: "live", Priority: priorities[from.Priority], Labels: from.Labels,
		Revision: from.revision(),
		Subject:  textOf(from.Additional.Subject), Page: textOf(from.Additional.Page), Language: textOf(from.Additional.Language),
		StartedAt: int64(from.CreatedAt * 1000), Customer: s.customer(sender), Attributes: v.values}
	if sender.ID == 0 { // deleted customers are not one person
		c.Customer.ID = c.ID + "/customer"
	}
	c.Verified = from.Meta.Verified && sender.Identifier != ""
	c.Customer.Verified = c.Verified
	switch {
	case from.Meta.Channel == "Channel::Email":
		c.Kind, c.Channel = "ticket", "email"
	case from.Meta.Channel == chatwootWidget && sender.Identifier != "" && !slices.Contains(s.websites, inbox.Name): // the list of inboxes lacked it
		c.Customer.SiteInboxes = append([]string{inbox.Name}, s.websites...)
	case from.Meta.Channel == "Channel::Whatsapp", inbox.Medium == "whatsapp": // the latter by way of Twilio
		c.setWhatsApp(from.whatsAppID())
	}
	if from.Meta.Channel != chatwootWidget && !c.Verified { // Chatwoot merges contacts by what a visitor types
		s.separate(&c.Customer)
	}
	if from.Status == "resolved" {
		c.EndedAt = max(c.StartedAt, int64(from.ActiveAt*1000))
	}
	if from.Meta.Assignee.Email != "" { // a bot has none
		c.Agent = s.login(from.Meta.Assignee.ID)
	}
	c.Load = func(ctx context.Context) ([]Agent, error) {
		messages, err := s.messages(ctx, from.ID)
		if err == nil && len(from.Messages) > 0 && !slices.ContainsFunc(messages, func(m chatwootMessage) bool { return m.ID >= from.Messages[0].ID }) {
			err = ErrGone // a page was empty before the last message
		}
		h := &chatwootHistory{chatwoot: s, from: from, pictures: map[string]bool{}}
		for _, m := range messages {
			h.add(&m)
		}
		sortByTime(h.events)
		c.Rating = h.rating
		c.setMessages(h.events, from.Status == "pending" || from.Status == "resolved") // a handover opens a conversation
		return h.former, err
	}
	return c
}
