package moving

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"
)

// zendeskLogEvent is an entry of the conversation log, which has the messages of messaging channels.
type zendeskLogEvent struct {
	Type        string
	CreatedAt   time.Time `json:"created_at"`
	Attachments []zendeskFile
	Content     map[string]any
	Source      struct{ Type string }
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
		Value any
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

func (t *zendeskTicket) withAIAgent() bool { return t.SupportType == "ai_agent" }

func (t *zendeskTicket) inMessaging() bool {
	return t.Messaging || t.Via.Channel == "native_messaging" || t.withAIAgent()
}

// readChat adds the messages of messaging and live chat, of which the comments have only a transcript.
func (h *zendeskHistory) readChat(ctx context.Context) error {
	switch t := h.ticket; {
	case t.inMessaging():
		return h.eachPage(ctx, fmt.Sprintf("tickets/%d/conversation_log", t.ID), "&sort=created_at", func(p *zendeskPage) {
			for _, e := range p.Events {
				h.addLogEvent(&e)
			}
		})
	case t.Via.Channel == "chat":
		return h.eachPage(ctx, fmt.Sprintf("tickets/%d/audits", t.ID), "", func(p *zendeskPage) {
			for _, a := range p.Audits {
				for _, e := range a.Events {
					var chat zendeskChat
					if e.Type == "ChatStartedEvent" && decodeExact([]byte(textOf(e.Value)), &chat) == nil {
						h.addChat(&chat)
					}
				}
			}
		})
	}
	return nil
}

func (h *zendeskHistory) addLogEvent(e *zendeskLogEvent) {
	switch role := e.Author.Type; e.Type {
	case "Messaging::ConversationMessage":
		// AI agents write as the system, as triggers do.
		if role != "user" && role != "end-user" && role != "agent" && (h.ticket.withAIAgent() || e.Source.Type == "ultimate" || e.Source.Type == "zd:answerBot") {
			role = "bot"
		}
		h.add(h.logComment(e), h.chatAuthor(role, e.Author.Name, e.Author.ID))
	case "Comment": // it is among the comments too
	default:
		h.problemOnce("%s: those of the type %.100q are left out, because the import does not know it", zendeskLogLeftOut.object, e.Type)
	}
}

// logComment converts a message of the conversation log. Content of an unknown form is kept as JSON, unless it has a text or a file too.
func (h *zendeskHistory) logComment(e *zendeskLogEvent) *zendeskComment {
	rest := maps.Clone(e.Content)
	take := func(key string) any {
		delete(rest, key)
		return e.Content[key]
	}
	c := &zendeskComment{Public: true, CreatedAt: e.CreatedAt, Body: textOf(take("text")), Attachments: e.Attachments}
	for _, f := range elements(take("fields")) { // of a form, or of the answer to it
		answer := joined(", ", textOf(field(f, "text")), textOf(field(f, "email")))
		for _, option := range elements(field(f, "select")) {
			answer = joined(", ", answer, cmp.Or(textOf(field(option, "label")), textOf(option)))
		}
		c.Body = withLine(c.Body, joined(": ", cmp.Or(textOf(field(f, "label")), textOf(f)), answer))
	}
	if at := e.Content["coordinates"]; field(at, "lat") != nil {
		place := take("location")
		name := joined("\n", textOf(field(place, "name")), textOf(field(place, "address")))
		c.Body = withLine(c.Body, locationText(name, field(at, "lat"), field(take("coordinates"), "long")))
	}
	if media := textOf(take("media_url")); media != "" && len(c.Attachments) == 0 {
		c.Attachments = []zendeskFile{{Name: fileName(media), URL: media}}
	}
	if c.Body == "" && len(c.Attachments) == 0 && len(e.Content) > 0 {
		c.Body, rest = textOf(e.Content), nil
	}
	for _, key := range slices.Sorted(maps.Keys(rest)) {
		h.skipField(rest[key], zendeskLogLeftOut, "content."+key)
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

// chatAuthor returns no user for triggers. An id is a number or a text.
func (h *zendeskHistory) chatAuthor(role, name string, id any) zendeskUser {
	switch role {
	case "user", "end-user":
		return zendeskUser{ID: h.ticket.Requester}
	case "bot":
		return zendeskUser{Name: name, Role: role}
	case "agent":
		agent, _ := strconv.ParseInt(textOf(id), 10, 64)
		return zendeskUser{ID: agent, Name: name, Role: role}
	}
	return zendeskUser{}
}
