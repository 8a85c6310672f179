package send

import (
	"context"
	"slices"
	"strings"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/integration/mail/text"
	"parley/internal/langdetect"
	"parley/service/ratinglink"
)

// composeRating writes the e-mail that asks for a rating, or returns nil if it is not wanted any more.
//
// Errors: *entity.Refusal, those of the backend.
func (s *Sender) composeRating(
	ctx context.Context, c *centre.Config, inbox id.ID, v *conv.View, m *conv.Mail,
) (*text.Mail, error) {
	if !c.Inbox(inbox).GetRatingByEmail() || !awaitsRating(v, m) {
		return nil, nil
	}
	if s.ChatURL == "" {
		s.Logger.Warn("a rating e-mail was not sent: set public_url", "inbox", id.Format(id.Inbox, inbox))
		return nil, entity.Refuse(conversation.MailNoURL, "")
	}
	ticket := id.FromBytes(v.Id)
	answered, err := s.answered(ctx, ticket, nil, v.Pub)
	if err != nil {
		return nil, err
	}
	out := s.base(c, inbox, v)
	out.Kind = text.Rating
	out.Fallback = c.Inbox(inbox).GetLanguage()
	if out.Language, err = s.customerLanguage(ctx, v); err != nil {
		return nil, err
	}
	out.To = m.To
	out.Date = time.UnixMilli(m.At).UTC()
	out.Thread = s.derive().MessageID(out.From, ticket, 0)
	out.Answered = answered
	if out.Answers && !c.Mailboxes[inbox].Smtp.PlainReply {
		out.ReplyTo = s.derive().ReplyAddress(out.From, ticket)
	}
	link := ratinglink.Link{Conversation: ticket, Expires: out.Date.Add(conversation.RatingValidFor)}
	token := link.Token(c.SecretKeys.Current(s.Backend.Derive))
	out.Link = strings.TrimSuffix(s.ChatURL, "/") + "/rate/" + token
	return out, nil
}

// customerLanguage returns the language of a conversation, else that of the first of the customer's
// messages in which one is recognised, else "". Errors: those of the backend.
func (s *Sender) customerLanguage(ctx context.Context, v *conv.View) (string, error) {
	if v.Language != "" {
		return v.Language, nil
	}
	events, err := s.events(ctx, id.FromBytes(v.Id), 0, min(v.Pub, page))
	for _, e := range events {
		body, _ := e.Body.(*conv.Event)
		p := body.GetPosted()
		if p == nil || !e.By.IsCustomer() || p.People.GetInCopy() {
			continue
		}
		if language, _ := langdetect.Detect(conversation.OwnWords(p)); language != "" {
			return language, nil
		}
	}
	return "", err
}

// awaitsRating reports whether the question still applies. Its e-mail may have waited for days.
func awaitsRating(v *conv.View, m *conv.Mail) bool {
	if !conversation.TakesRatingLink(v) || v.Muted || v.Score != 0 || v.Email != m.To {
		return false
	}
	return conversation.Ended(v) && len(v.MergedInto) == 0 && v.ReopenedAt <= m.At
}

// ratingCanWait reports whether a request for a rating gives way to other e-mails. In a reopened
// ticket it does not, because replies wait behind it until it is dropped.
func (s *Sender) ratingCanWait(ctx context.Context, source id.Ref, m *conv.Mail) bool {
	found, err := s.Backend.View(ctx, source)
	v, ok := found.(*conv.View)
	return err == nil && ok && awaitsRating(v, m)
}

// RatingStatus warns of inboxes whose rating e-mails this node cannot write. It is empty if there
// are none.
func (s *Sender) RatingStatus() string {
	if s.ChatURL != "" {
		return ""
	}
	c := s.Backend.Config()
	var names []string
	for inbox, box := range c.Mailboxes {
		if box.GetSmtp() != nil && c.Inbox(inbox).GetRatingByEmail() {
			names = append(names, id.Format(id.Inbox, inbox))
		}
	}
	if len(names) == 0 {
		return ""
	}
	slices.Sort(names)
	return strings.Join(names, ", ") + ": rating e-mails fail until public_url is set"
}
