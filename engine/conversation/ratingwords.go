package conversation

import (
	"cmp"

	"parley/engine/locale"
)

// RatingWords are the question and the answers of a request for a rating. The e-mail, its page
// and the buttons of messaging channels share them.
type RatingWords struct {
	Question        string
	bad, fine, good string // WhatsApp allows 20 characters on a button
}

// ratingWords has the languages of the widget.
var ratingWords = map[string]RatingWords{
	"en": {"How was our support?", "Bad", "Fine", "Good"},
	"de": {"Wie war unser Service?", "Schlecht", "In Ordnung", "Gut"},
	"es": {"¿Qué tal fue nuestra atención?", "Mal", "Regular", "Bien"},
	"fr": {"Comment était notre service\u00a0?", "Mauvais", "Correct", "Bon"},
	"pl": {"Jak oceniasz naszą obsługę?", "Źle", "W porządku", "Dobrze"},
	"ar": {"كيف كان دعمنا؟", "سيئ", "مقبول", "جيد"},
}

// RatingWordsIn returns the words in the first of the languages that has them, or in English.
func RatingWordsIn(languages ...string) RatingWords {
	var found RatingWords
	for _, language := range languages {
		found = cmp.Or(found, ratingWords[locale.Base(language)])
	}
	return cmp.Or(found, ratingWords["en"])
}

// Face is one of the answers. Score is its word in the protocol.
type Face struct{ Score, Emoji, Label string }

// Faces returns the answers from bad to good.
func (w RatingWords) Faces() []Face {
	return []Face{
		{scoreWords[1], "🙁", w.bad},
		{scoreWords[2], "😐", w.fine},
		{scoreWords[3], "🙂", w.good},
	}
}
