package moving

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"parley/gateway/protocol"
)

type zendeskTicket struct {
	ID                        int64
	Subject, Status, Priority string
	Tags                      []string
	CreatedAt                 time.Time `json:"created_at"`
	UpdatedAt                 time.Time `json:"updated_at"`
	Requester                 int64     `json:"requester_id"`
	Assignee                  int64     `json:"assignee_id"`
	Group                     int64     `json:"group_id"`
	Messaging                 bool      `json:"from_messaging_channel"`
	Via                       zendeskVia

	Rating protocol.ArchivedRating `json:"satisfaction_rating"`
	Fields []struct {
		ID    int64
		Value any
	} `json:"custom_fields"`
}

type zendeskComment struct {
	Body        string
	Public      bool
	Author      int64     `json:"author_id"` // -1 = Zendesk itself
	CreatedAt   time.Time `json:"created_at"`
	Via         zendeskVia
	Attachments []zendeskFile
}

type zendeskVia struct {
	Channel any // a name, or a number
}

type zendeskFile struct {
	Name string `json:"file_name"`
	URL  string `json:"content_url"`
}

// zendeskUsersAtOnce is the limit of users/show_many.
const zendeskUsersAtOnce = 100

// tickets reads the incremental export, which unlike the list of tickets has the archived ones.
func (s *zendesk) tickets(ctx context.Context, emit func(Record) error) error {
	return s.eachExported(ctx, "tickets", func(page *zendeskPage) error {
		for some := range slices.Chunk(slices.DeleteFunc(page.Tickets, func(t zendeskTicket) bool { return t.Status == "deleted" }), zendeskUsersAtOnce) {
			if err := s.emitTickets(ctx, some, emit); err != nil {
				return err
			}
		}
		return nil
	})
}

func (s *zendesk) emitTickets(ctx context.Context, tickets []zendeskTicket, emit func(Record) error) error {
	var ids []string
	for _, t := range tickets {
		ids = append(ids, fmt.Sprint(t.Requester))
	}
	var requesters zendeskPage
	if err := s.api.json(ctx, "/api/v2/users/show_many?ids="+strings.Join(ids, ","), &requesters); err != nil {
		return err
	}
	for _, t := range tickets {
		if err := emit(Record{Conversation: s.conversation(&t, requesters.user(t.Requester))}); err != nil {
			return err
		}
	}
	return nil
}

// user returns a user of the page. A deleted one has only the id.
func (p *zendeskPage) user(id int64) zendeskUser {
	if i := slices.IndexFunc(p.Users, func(u zendeskUser) bool { return u.ID == id }); i >= 0 {
		return p.Users[i]
	}
	return zendeskUser{ID: id}
}

func (s *zendesk) conversation(t *zendeskTicket, requester zendeskUser) *Conversation {
	c := &Conversation{ArchivedConversation: protocol.ArchivedConversation{
		ID: fmt.Sprint(s.prefix, t.ID), Revision: fmt.Sprint(t.UpdatedAt.Unix()), Inbox: "Zendesk", Queue: cmp.Or(s.groups[t.Group], "Zendesk"), Kind: "ticket",
		Subject: t.Subject, Priority: priorities[t.Priority], Labels: t.Tags, StartedAt: t.CreatedAt.UnixMilli(), Attributes: protocol.Values{"zendesk_id": fmt.Sprint(t.ID)},
		Customer: s.customer(requester),
	}}
	for _, f := range t.Fields {
		if f.Value != false { // every ticket has every checkbox
			setText(c.Attributes, fmt.Sprint("zendesk_", f.ID), f.Value)
		}
	}
	if t.Status == "solved" || t.Status == "closed" {
		c.EndedAt = t.UpdatedAt.UnixMilli()
	}
	if t.Assignee != 0 {
		c.Agent = s.login(t.Assignee)
	}
	if t.Rating.Score == "good" || t.Rating.Score == "bad" {
		c.Rating = &t.Rating
	}
	c.Load = func(ctx context.Context) ([]Agent, error) {
		h := &zendeskHistory{zendesk: s, ticket: t}
		err := h.load(ctx, c)
		return h.former, err
	}
	return c
}

// zendeskHistory collects the messages of a ticket.
type zendeskHistory struct {
	*zendesk
	ticket   *zendeskTicket
	messages []protocol.ArchivedEvent
	former   []Agent // the authors who are no agents any more
}

// load makes a conversation a chat only if the single messages of that chat can be read. With a transcript alone, it would count as abandoned.
func (h *zendeskHistory) load(ctx context.Context, c *Conversation) error {
	if err := h.readChat(ctx); err != nil && (len(h.messages) > 0 || !unavailable(err)) {
		return err
	}
	chat := len(h.messages) > 0
	if err := h.readComments(ctx, chat); err != nil {
		return err
	}
	if chat {
		sortByTime(h.messages)
		c.Kind, c.StartedAt = "live", min(c.StartedAt, h.messages[0].At)
	}
	if c.setMessages(h.messages); chat && h.ticket.inMessaging() {
		delayQueueing(c.Events, h.ticket.CreatedAt.UnixMilli())
	}
	return nil
}

func (h *zendeskHistory) readComments(ctx context.Context, chat bool) error {
	found := false
	err := h.eachPage(ctx, fmt.Sprintf("tickets/%d/comments", h.ticket.ID), "&include=users&include_inline_images=true", func(p *zendeskPage) {
		for _, comment := range p.Comments {
			if found = true; chat && comment.Via.Channel == "chat_transcript" {
				if h.ticket.inMessaging() {
					continue
				}
				// The history of a live chat is hardly documented, so its transcript stays as a note. Its own time would prolong the chat.
				comment.Public, comment.Author, comment.CreatedAt = false, -1, h.lastBefore(comment.CreatedAt)
			}
			h.add(&comment, p.user(comment.Author))
		}
	})
	if err == nil && !found { // the description of a ticket is its first comment
		return ErrGone
	}
	return err
}

// lastBefore returns the time of the last message up to a time, or that time.
func (h *zendeskHistory) lastBefore(t time.Time) time.Time {
	var last int64
	for _, m := range h.messages {
		if m.At/1000 <= t.Unix() { // comments have whole seconds
			last = max(last, m.At)
		}
	}
	return time.UnixMilli(cmp.Or(last, t.UnixMilli()))
}

func (h *zendeskHistory) add(c *zendeskComment, author zendeskUser) {
	t, e := h.ticket, protocol.ArchivedEvent{Type: "note", At: c.CreatedAt.UnixMilli(), Text: c.Body}
	if c.Public {
		e.Type = "message"
	}
	// An agent who has left is often kept as an end user.
	switch agent := h.logins[author.ID] != "" || author.ID == t.Assignee || author.Role == "agent" || author.Role == "admin"; {
	case author.ID <= 0:
		e.By = "system"
	case author.ID == t.Requester && c.Public:
		e.By = "customer"
	case agent:
		e.By, e.Author = "agent", h.login(author.ID)
		if h.logins[author.ID] == "" {
			h.former = append(h.former, Agent{Login: e.Author, Name: author.Name, Deactivated: true})
		}
	default:
		e.By, e.Author = "third_party", cmp.Or(author.Email, author.Name, "deleted user")
	}
	for _, a := range c.Attachments {
		e.Files = append(e.Files, protocol.File{Hash: a.URL, Name: a.Name})
	}
	h.messages = append(h.messages, e)
}
