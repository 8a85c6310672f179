package moving

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"parley/gateway/protocol"
)

// zendeskLogEvent is an entry of the conversation log, which has the messages of messaging channels.
type zendeskLogEvent struct {
	Type        string
	CreatedAt   time.Time `json:"created_at"`
	Attachments []zendeskFile
	Content     map[string]any
	Author      struct {
		Type string
		Name string `json:"display_name"`
		ID   any    `json:"zen:support:user_id"`
	}
}

// zendeskAudit is an update of a ticket. The event ChatStartedEvent has a zendeskChat as its value.
type zendeskAudit struct {
	Events []struct {
		Type  string
		Value json.RawMessage
	}
}

type zendeskChat struct {
	History []struct {
		Type, Message, Filename, URL string
		Timestamp                    int64  // milliseconds
		Actor                        any    `json:"actor_id"`
		Name                         string `json:"actor_name"`
		Role                         string `json:"actor_type"`
	}
}

func (t *zendeskTicket) inMessaging() bool { return t.Messaging || t.Via.Channel == "native_messaging" }

// readChat adds the messages of messaging and live chat, of which the comments have only a transcript.
func (h *zendeskHistory) readChat(ctx context.Context) error {
	switch t := h.ticket; {
	case t.inMessaging():
		return h.eachPage(ctx, fmt.Sprintf("tickets/%d/conversation_log", t.ID), "&sort=created_at", func(p *zendeskPage) {
			for _, e := range p.Events {
				if e.Type == "Messaging::ConversationMessage" {
					h.add(e.comment(), h.chatAuthor(e.Author.Type, e.Author.Name, e.Author.ID))
				}
			}
		})
	case t.Via.Channel == "chat":
		return h.eachPage(ctx, fmt.Sprintf("tickets/%d/audits", t.ID), "", func(p *zendeskPage) {
			for _, a := range p.Audits {
				for _, e := range a.Events {
					if chat := (zendeskChat{}); e.Type == "ChatStartedEvent" && json.Unmarshal(e.Value, &chat) == nil {
						h.addChat(&chat)
					}
				}
			}
		})
	}
	return nil
}

// comment keeps content that has neither text nor a file, such as a form or a location, as JSON.
func (e *zendeskLogEvent) comment() *zendeskComment {
	c := &zendeskComment{Public: true, CreatedAt: e.CreatedAt, Body: textOf(e.Content["text"]), Attachments: e.Attachments}
	if media := textOf(e.Content["media_url"]); media != "" && len(c.Attachments) == 0 {
		name, _, _ := strings.Cut(media, "?")
		c.Attachments = []zendeskFile{{Name: path.Base(name), URL: media}}
	}
	if c.Body == "" && len(c.Attachments) == 0 && len(e.Content) > 0 {
		c.Body = textOf(e.Content)
	}
	return c
}

func (h *zendeskHistory) addChat(chat *zendeskChat) {
	for _, m := range chat.History {
		c := &zendeskComment{Public: true, CreatedAt: time.UnixMilli(m.Timestamp), Body: m.Message}
		if m.Type == "ChatFileAttachment" {
			c.Attachments = []zendeskFile{{Name: m.Filename, URL: m.URL}}
		}
		if m.Timestamp > 0 && (m.Type == "ChatMessage" || c.Attachments != nil) {
			h.add(c, h.chatAuthor(m.Role, m.Name, m.Actor))
		}
	}
}

// chatAuthor returns no user for bots and triggers. An id is a number or a text.
func (h *zendeskHistory) chatAuthor(role, name string, id any) zendeskUser {
	switch role {
	case "user", "end-user":
		return zendeskUser{ID: h.ticket.Requester}
	case "agent":
		agent, _ := strconv.ParseInt(textOf(id), 10, 64)
		return zendeskUser{ID: agent, Name: name, Role: role}
	}
	return zendeskUser{}
}

// delayQueueing lets the wait begin when the ticket was created, if no agent has answered by then. Until then the customer talked to a bot.
func delayQueueing(events []protocol.ArchivedEvent, createdAt int64) {
	for i, e := range slices.Backward(events) {
		switch e.Type {
		case "assigned":
			createdAt = min(createdAt, e.At)
		case "queued":
			events[i].At = max(e.At, createdAt)
		}
	}
	sortByTime(events)
}

func sortByTime(events []protocol.ArchivedEvent) {
	slices.SortStableFunc(events, func(a, b protocol.ArchivedEvent) int { return cmp.Compare(a.At, b.At) })
}
