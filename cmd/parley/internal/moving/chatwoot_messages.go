package moving

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"html"
	"maps"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"parley/engine/conversation"
	"parley/gateway/protocol"
)

type chatwootMessage struct {
	ID              int64
	Content, Status string
	Type            int     `json:"message_type"`
	Format          string  `json:"content_type"`
	CreatedAt       float64 `json:"created_at"`
	Private         bool
	Sender          chatwootSender
	Attributes      chatwootContent `json:"content_attributes"`
	Attachments     []chatwootAttachment
}

// The types of messages. All others are automatic.
const (
	chatwootIncoming = 0
	chatwootOutgoing = 1
	chatwootActivity = 2
)

type chatwootSender struct {
	ID         int64
	Name, Type string
	Shown      string `json:"available_name"`
}

// chatwootContent is what a message has beside its text.
type chatwootContent struct {
	Deleted     bool
	Unsupported bool `json:"is_unsupported"`
	Echo        bool `json:"external_echo"` // it was written in the app of the channel
	Rule        any  `json:"automation_rule_id"`
	Answer      any  `json:"submitted_values"` // to a choice, a form or a survey
	Address     any  `json:"submitted_email"`
	Email       chatwootEmail
	Items       []struct { // choices, cards, articles, or the fields of a form
		Title, Description, Link, Label, Name string
		Picture                               string `json:"media_url"`
	}
}

// UnmarshalJSON takes any value, because programs can set one. checkFields reports the parts that do not fit.
func (c *chatwootContent) UnmarshalJSON(data []byte) error {
	type plain chatwootContent
	_ = decodeExact(data, (*plain)(c))
	return nil
}

type chatwootEmail struct {
	Text chatwootEmailBody `json:"text_content"`
	HTML chatwootEmailBody `json:"html_content"`
}

type chatwootEmailBody struct {
	Full    string
	Written string `json:"quoted"` // despite its name, the text without what it quotes
}

type chatwootAttachment struct {
	URL       string         `json:"data_url"`
	Type      string         `json:"file_type"`
	Title     string         `json:"fallback_title"`
	Latitude  any            `json:"coordinates_lat"`
	Longitude any            `json:"coordinates_long"`
	Names     map[string]any `json:"meta"` // of a contact card
}

// The most messages that a request returns.
const (
	chatwootFewest  = 20 // in any version
	chatwootAfter   = 100
	chatwootBetween = 1000
)

// messages reads all messages of a conversation, the oldest first. Chatwoot selects them by id but sorts them by time, so a full page
// can lack some whose ids are below its highest one.
func (s *chatwoot) messages(ctx context.Context, conversation int64) ([]chatwootMessage, error) {
	all := map[int64]chatwootMessage{}
	read := func(query string) (ids []int64, _ error) {
		var page payload[chatwootMessage]
		err := s.json(ctx, fmt.Sprintf("/conversations/%d/messages?%s", conversation, query), &page)
		for _, m := range page.Payload {
			all[m.ID], ids = m, append(ids, m.ID)
		}
		slices.Sort(ids)
		return ids, err
	}
	var readRange func(from, before int64) error
	readRange = func(from, before int64) error {
		ids, err := read(fmt.Sprintf("after=%d&before=%d", from, before)) // with before, after is inclusive
		if err != nil || len(ids) < chatwootBetween {
			return err
		}
		middle := ids[len(ids)/2]
		if middle <= from || middle >= before {
			return errChatwootPaging
		}
		if err := readRange(from, middle); err != nil {
			return err
		}
		return readRange(middle, before)
	}
	for after := int64(0); ; {
		ids, err := read(fmt.Sprint("after=", after))
		switch {
		case err == nil && len(ids) > 0 && ids[0] <= after:
			err = errChatwootPaging
		case err == nil && len(ids) >= chatwootAfter:
			err = readRange(after+1, slices.Max(ids))
		}
		if err != nil || len(ids) < chatwootFewest {
			return slices.SortedFunc(maps.Values(all), func(a, b chatwootMessage) int {
				return cmp.Or(cmp.Compare(a.CreatedAt, b.CreatedAt), cmp.Compare(a.ID, b.ID))
			}), err
		}
		after = slices.Max(ids)
	}
}

var errChatwootPaging = errors.New("this version of Chatwoot cannot list messages after an id: upgrade it")

// chatwootUnknownAgent stands for deleted agents, and for people who have answered in the app of a channel.
var chatwootUnknownAgent = Agent{Login: "chatwoot-unknown", Name: "Unknown agent", Deactivated: true}

// chatwootHistory converts the messages of a conversation.
type chatwootHistory struct {
	*chatwoot
	from     *chatwootConversation
	events   []protocol.ArchivedEvent
	former   []Agent         // the authors who are no agents of the account any more
	pictures map[string]bool // that an earlier e-mail has had
	rating   *protocol.ArchivedRating
	begun    bool // it has a message that is not automatic
}

var chatwootScores = map[string]string{"1": "bad", "2": "bad", "3": "fine", "4": "good", "5": "good"}

func (h *chatwootHistory) add(m *chatwootMessage) {
	survey := field(m.Attributes.Answer, "csat_survey_response")
	if score := chatwootScores[textOf(field(survey, "rating"))]; score != "" {
		h.rating = &protocol.ArchivedRating{Score: score, Comment: textOf(field(survey, "feedback_message"))}
	}
	if m.Type == chatwootActivity || m.Format == "input_csat" || m.Attributes.Deleted {
		return
	}
	e := protocol.ArchivedEvent{Type: "message", At: int64(m.CreatedAt * 1000), Failed: m.Status == "failed"}
	if m.Private {
		e.Type = "note"
	}
	e.By, e.Author = h.author(m)
	h.setContent(&e, m)
	h.events, h.begun = append(h.events, e), h.begun || !m.Private && m.Type <= chatwootOutgoing
	if answer := m.Attributes.answer(); answer != "" {
		// An answer has no time of its own. At the end of the question's second, it moves no message that an earlier run has written.
		h.events = append(h.events, protocol.ArchivedEvent{Type: "message", At: e.At + 999, By: "customer", Text: answer})
	}
}

// author tells people from programs by the time of the first reply of a person, because messages do not name their campaign, and
// lose their sender when an agent or a bot is deleted.
func (h *chatwootHistory) author(m *chatwootMessage) (by, author string) {
	first, channel := h.from.FirstReply, h.from.Meta.Channel
	early := first != nil && (*first == 0 || m.CreatedAt < *first) && !m.Private
	switch {
	case m.Type == chatwootIncoming:
		return "customer", ""
	case m.Sender.Type == "agent_bot", m.Sender.Type == "captain_assistant":
		return "bot", cmp.Or(m.Sender.Name, unknownBot)
	case m.Type != chatwootOutgoing, m.Attributes.Rule != nil, early && !h.begun && !m.Attributes.Echo: // the last is a campaign
		return "system", ""
	case m.Sender.Type == "user":
		if h.logins[m.Sender.ID] == "" {
			h.former = append(h.former, Agent{Login: h.login(m.Sender.ID), Name: cmp.Or(m.Sender.Shown, m.Sender.Name), Deactivated: true})
		}
		return "agent", h.login(m.Sender.ID)
	case m.Attributes.Echo, channel == "Channel::FacebookPage", channel == "Channel::Instagram": // older versions do not mark an echo
	case early, slices.Contains([]string{"input_select", "form", "cards", "article"}, m.Format):
		return "bot", unknownBot
	}
	h.former = append(h.former, chatwootUnknownAgent)
	return "agent", chatwootUnknownAgent.Login
}

var (
	chatwootMention = regexp.MustCompile(`\[(@[^\]]+)\]\(mention://[^)]*\)`)
	markdownPicture = regexp.MustCompile(`!\[([^\]]*)\]\(([^)\s]+)[^)]*\)`)
	htmlPicture     = regexp.MustCompile(`(?i)\b(?:src|background)=["']?(https?://[^\s"'<>]+)`)
)

func (h *chatwootHistory) setContent(e *protocol.ArchivedEvent, m *chatwootMessage) {
	email := &m.Attributes.Email
	e.Text, e.Quoted = email.split(m.Content)
	e.Text = markdownPicture.ReplaceAllStringFunc(chatwootMention.ReplaceAllString(e.Text, "$1"), func(picture string) string {
		if h.addPicture(e, markdownPicture.FindStringSubmatch(picture)[2]) {
			return ""
		}
		return pictureLink(picture)
	})
	for _, picture := range htmlPicture.FindAllStringSubmatch(email.HTML.Full+" "+email.Text.Full, -1) {
		h.addPicture(e, html.UnescapeString(picture[1]))
	}
	for _, item := range m.Attributes.Items {
		e.Text = joined("\n", e.Text, joined(" ", joined(": ", cmp.Or(item.Label, item.Title), item.Description), item.Link, item.Picture))
	}
	for _, a := range m.Attachments {
		if text := a.text(); text != "" {
			e.Text = withLine(e.Text, text)
		} else {
			e.Files = append(e.Files, protocol.File{Hash: a.URL, Name: cmp.Or(fileName(a.URL), a.Title, a.Type)})
		}
	}
	if m.Attributes.Unsupported && e.Text == "" && len(e.Files) == 0 {
		e.Text = "(A message that Chatwoot could not show)"
	}
}

// addPicture attaches a picture that is part of a text, and reports whether Chatwoot has stored it. Replies quote the pictures of
// earlier e-mails, so each is attached once.
func (h *chatwootHistory) addPicture(e *protocol.ArchivedEvent, address string) bool {
	u, err := url.Parse(address)
	if err != nil || !strings.HasPrefix(path.Clean(u.Path), chatwootStorage) {
		return false
	}
	if !h.pictures[u.Path] {
		h.pictures[u.Path], e.Files = true, append(e.Files, protocol.File{Hash: address, Name: fileName(address)})
	}
	return true
}

// split separates what the sender has written from what an e-mail repeats. The text stays whole unless Chatwoot has cut only its end.
func (m *chatwootEmail) split(content string) (text, quoted string) {
	written := strings.TrimSpace(strings.ReplaceAll(cmp.Or(m.Text.Written, m.HTML.Written), "\r\n", "\n"))
	rest, found := strings.CutPrefix(strings.TrimSpace(strings.ReplaceAll(content, "\r\n", "\n")), written)
	if written == "" || !found || utf8.RuneCountInString(rest) > conversation.MaxText {
		return content, ""
	}
	return written, strings.TrimSpace(rest)
}

// answer returns what the customer has entered in a message, with a line for each value.
func (c *chatwootContent) answer() string {
	text := textOf(c.Address)
	for _, v := range elements(c.Answer) {
		name, value := textOf(field(v, "name")), cmp.Or(textOf(field(v, "title")), textOf(field(v, "value")))
		if name == "" && value == "" && !isEmpty(v) {
			value = textOf(v)
		}
		label := name
		for _, item := range c.Items {
			if name != "" && item.Name == name {
				label = cmp.Or(item.Label, name)
			}
		}
		if value != "" {
			text = withLine(text, joined(": ", label, value))
		}
	}
	return text
}

// text describes an attachment that is no file, and returns "" for a file.
func (a *chatwootAttachment) text() string {
	switch a.Type {
	case "location":
		return joined("\n", locationText(a.Title, a.Latitude, a.Longitude), a.URL)
	case "contact":
		name := "[Contact]"
		for _, key := range slices.Sorted(maps.Keys(a.Names)) {
			name = joined(" ", name, textOf(a.Names[key]))
		}
		return joined("\n", name, a.Title)
	case "fallback", "embed":
		return joined("\n", a.Title, a.URL)
	}
	return ""
}
