package conversation

import (
	"cmp"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/locale"
	"parley/engine/msg/conv"
)

// This file contains the message that asks for a rating in a messaging channel.

// ratingValuePrefix begins the value of a button, which continues with the conversation and the
// score. The value fits into the 64 bytes that Telegram allows.
const ratingValuePrefix = "parley:rate:"

// ratingTexts has the question, and then the labels by score, in the languages of the widget.
// WhatsApp allows 20 characters on a button.
var ratingTexts = map[string][4]string{
	"en": {"How was this conversation?", "🙁 Bad", "😐 Fine", "🙂 Good"},
	"de": {"Wie war dieses Gespräch?", "🙁 Schlecht", "😐 In Ordnung", "🙂 Gut"},
	"es": {"¿Qué le ha parecido esta conversación?", "🙁 Mal", "😐 Regular", "🙂 Bien"},
	"fr": {"Comment s’est passée cette conversation ?", "🙁 Mal", "😐 Correctement", "🙂 Bien"},
	"pl": {"Jak oceniasz tę rozmowę?", "🙁 Źle", "😐 W porządku", "🙂 Dobrze"},
	"ar": {"كيف كانت هذه المحادثة؟", "🙁 سيئة", "😐 مقبولة", "🙂 جيدة"},
}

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
	texts := cmp.Or(ratingTexts[locale.Base(language)], ratingTexts[locale.Base(inbox.GetLanguage())], ratingTexts["en"])
	own := d.renderIn(language, centre.CustomerReader, inbox.GetRatingText())
	p := &conv.Posted{Text: cmp.Or(strings.TrimSpace(own), texts[0]), AsksRating: true}
	prefix := ratingValuePrefix + id.Format(id.Conversation, d.env.Self.ID) + ":"
	for score := 1; score < len(scoreWords); score++ {
		p.Choices = append(p.Choices, &conv.Choice{Label: texts[score], Value: prefix + scoreWords[score]})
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
