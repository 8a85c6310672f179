package conversation

import (
	"cmp"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// This file contains the message that asks for a rating in a messaging channel.

// ratingValuePrefix begins the value of a button, which continues with the conversation and the
// score. The value fits into the 64 bytes that Telegram allows.
const ratingValuePrefix = "parley:rate:"

// ParseRatingValue reads the value of a rating's button. The score is 0 for any other value.
func ParseRatingValue(value string) (conversation id.ID, score int32) {
	rest, ok := strings.CutPrefix(value, ratingValuePrefix)
	if !ok {
		return id.ID{}, 0
	}
	name, scoreWord, _ := strings.Cut(rest, ":")
	conversation, err := id.Parse(id.Conversation, name)
	if err != nil {
		return id.ID{}, 0
	}
	return conversation, int32(max(0, slices.Index(scoreWords[:], scoreWord)))
}

// ratingQuestion returns the message with the three buttons.
func (d *draft) ratingQuestion() *conv.Posted {
	inbox := d.env.Config.Inbox(d.inbox)
	language := cmp.Or(d.language, d.ratingState.GetLanguage(), inbox.GetLanguage())
	words := RatingWordsIn(language, inbox.GetLanguage())
	own := d.renderIn(language, centre.CustomerReader, inbox.GetRatingText())
	p := &conv.Posted{Text: cmp.Or(strings.TrimSpace(own), words.Question), AsksRating: true}
	prefix := ratingValuePrefix + id.Format(id.Conversation, d.env.Self.ID) + ":"
	for _, f := range words.Faces() {
		choice := &conv.Choice{Label: f.Emoji + " " + f.Label, Value: prefix + f.Score}
		p.Choices = append(p.Choices, choice)
	}
	return p
}

// buttonsSkipReason returns why the question cannot be sent, or "".
func (d *draft) buttonsSkipReason() string {
	question := d.ratingQuestion()
	limits, refusal := d.channelLimits(false)
	switch {
	case refusal != nil && refusal.Code == ErrWindowClosed.Code:
		return "window_closed"
	case refusal != nil:
		return DeliveryChannelGone
	case ForChannel(question, limits).Choices == nil:
		return "no_buttons"
	case d.checkReply(question) != nil:
		return "text_too_long"
	case len(UndeliveredReplies(d.view(nil))) > 0:
		return ratingUndelivered
	}
	return ""
}

// detectedLanguage returns the language of a customer's message if the conversation has none yet.
// Only the question uses it, because a guess must not change rules or routing.
func (d *draft) detectedLanguage(p *conv.Post) string {
	known := d.language != "" || d.ratingState.GetLanguage() != ""
	if known || d.env.ClusterVersion < RatingRequestSince {
		return ""
	}
	return p.DetectedLanguage
}
