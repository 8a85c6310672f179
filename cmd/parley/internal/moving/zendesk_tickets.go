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
	SupportType               string    `json:"support_type"` // ai_agent until an AI agent hands over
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

// zendeskAllTickets includes the tickets of AI agents in an export. The cursor does not remember it.
const zendeskAllTickets = "&support_type_scope=all"

// tickets reads the incremental export, which unlike the list of tickets has the archived ones.
func (s *zendesk) tickets(ctx context.Context) error {
	return s.eachExported(ctx, "tickets", zendeskAllTickets, func(page *zendeskPage) error {
		for some := range slices.Chunk(slices.DeleteFunc(page.Tickets, func(t zendeskTicket) bool { return t.Status == "deleted" }), zendeskUsersAtOnce) {
			if err := s.emitTickets(ctx, some); err != nil {
				return err
			}
		}
		return nil
	})
}

func (s *zendesk) emitTickets(ctx context.Context, tickets []zendeskTicket) error {
	var ids []string
	for _, t := range tickets {
		ids = append(ids, fmt.Sprint(t.Requester))
	}
	var requesters zendeskPage
	if err := s.json(ctx, "/api/v2/users/show_many?ids="+strings.Join(ids, ","), &requesters); err != nil {
		return err
	}
	for _, t := range tickets {
		if err := s.send(Record{Conversation: s.conversation(&t, requesters.user(t.Requester))}); err != nil {
			return err
		}
	}
	return nil
}

// wasAssignee reports whether any ticket is assigned to a user. An agent who has left is often kept as an end user, and only the closed
// tickets tell that. The first call reads the export once more.
func (s *zendesk) wasAssignee(ctx context.Context, user int64) (bool, error) {
	s.assignees.Lock()
	defer s.assignees.Unlock()
	if s.assignees.all == nil {
		all := map[int64]bool{}
		err := s.eachExported(ctx, "tickets", zendeskAllTickets, func(page *zendeskPage) error {
			for _, t := range page.Tickets {
				all[t.Assignee] = true
			}
			return nil
		})
		if err != nil {
			return false, err
		}
		s.assignees.all = all
	}
	return s.assignees.all[user], nil
}

// user returns a user of the page. A deleted one has only the id.
func (p *zendeskPage) user(id int64) zendeskUser {
	if i := slices.IndexFunc(p.Users, func(u zendeskUser) bool { return u.ID == id }); i >= 0 {
		return p.Users[i]
	}
	return zendeskUser{ID: id}
}

func (s *zendesk) conversation(t *zendeskTicket, requester zendeskUser) *Conversation {
	v := s.valuesOf(ofConversation, fmt.Sprint(s.prefix, t.ID))
	v.set("zendesk_id", "Number in Zendesk", t.ID)
	for _, f := range t.Fields {
		if definition := s.ticketFields[f.ID]; f.Value != false { // every ticket has every checkbox
			v.set(fmt.Sprint("zendesk_", f.ID), definition.Title, definition.text(f.Value))
		}
	}
	c := &Conversation{
		ID: v.id, Revision: fmt.Sprint(t.UpdatedAt.Unix()), Inbox: zendeskInbox, Queue: cmp.Or(s.groups[t.Group], s.groups[0]), Kind: "ticket",
		Subject: t.Subject, Priority: priorities[t.Priority], Labels: t.Tags, StartedAt: t.CreatedAt.UnixMilli(), Attributes: v.values,
		Customer: s.customer(requester)}
	switch {
	case t.Via.Channel == "whatsapp":
		c.setWhatsApp(requester.Phone, "")
	case !t.inMessaging() && t.Via.Channel != "chat" && c.Customer.Email != "" && !c.Customer.EmailVerified:
		s.separate(&c.Customer)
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
	if c.setMessages(h.messages, h.ticket.withAIAgent()); chat && h.ticket.inMessaging() {
		delayQueueing(c.Events, h.ticket.CreatedAt.UnixMilli()) // until then the customer talked to a bot
	}
	return nil
}

func (h *zendeskHistory) readComments(ctx context.Context, chat bool) error {
	var all zendeskPage
	err := h.eachPage(ctx, fmt.Sprintf("tickets/%d/comments", h.ticket.ID), "&include=users&include_inline_images=true", func(p *zendeskPage) {
		all.Comments, all.Users = append(all.Comments, p.Comments...), append(all.Users, p.Users...)
	})
	switch optional := chat && h.ticket.withAIAgent(); {
	case err != nil && !(optional && unavailable(err)):
		return err
	case len(all.Comments) == 0 && !optional: // the description of any other ticket is its first comment
		return ErrGone
	}
	for _, comment := range all.Comments {
		if chat && comment.Via.Channel == "chat_transcript" {
			if h.ticket.inMessaging() {
				continue
			}
			// The history of a live chat is hardly documented, so its transcript stays as a note. Its own time would prolong the chat.
			comment.Public, comment.Author, comment.CreatedAt = false, -1, h.lastBefore(comment.CreatedAt)
		}
		author, err := h.commentAuthor(ctx, &comment, all.user(comment.Author))
		if err != nil {
			return err
		}
		h.add(&comment, author)
	}
	return nil
}

// commentAuthor returns the author of a comment with the role "agent" if they are or were one, and "bot" for an AI agent.
func (h *zendeskHistory) commentAuthor(ctx context.Context, c *zendeskComment, u zendeskUser) (_ zendeskUser, err error) {
	agent := h.logins[u.ID] != "" || u.ID == h.ticket.Assignee || u.Role == "agent" || u.Role == "admin"
	switch {
	case u.ID <= 0 && c.Public && h.ticket.withAIAgent():
		u.Role = "bot"
	case u.ID > 0 && !agent && u.ID != h.ticket.Requester:
		agent, err = h.wasAssignee(ctx, u.ID)
	}
	if u.ID > 0 && agent {
		u.Role = "agent"
	}
	return u, err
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
	switch {
	case author.Role == "bot":
		e.By, e.Author = "bot", cmp.Or(author.Name, unknownBot)
	case author.ID <= 0 && author.Role != "agent":
		e.By = "system"
	case author.ID == t.Requester && c.Public:
		e.By = "customer"
	case author.Role == "agent":
		e.By, e.Author = "agent", h.login(author.ID)
		if h.logins[author.ID] == "" {
			h.former = append(h.former, Agent{Login: e.Author, Name: author.agentName(), Deactivated: true})
		}
	default:
		e.By, e.Author = "third_party", cmp.Or(author.Email, author.Name, "deleted user")
	}
	for _, a := range c.Attachments {
		e.Files = append(e.Files, protocol.File{Hash: a.URL, Name: a.Name})
	}
	h.messages = append(h.messages, e)
}
