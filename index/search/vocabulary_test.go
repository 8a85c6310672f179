package search

import (
	"maps"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestVocabularyFindsTheTermsOfTheWholeText(t *testing.T) {
	parts := []string{
		" ", " ", "\n", "\t", ".", "'", "’", ",", "-", "_", "the", "Invoices", "l'été", "zamówień", "Straße", "shop.example", "3,5", "１２",
		"注文", "届", "カード", "ｶｰﾄﾞ", "주문", "สวัสดี", "الطلب", "заказы", "👍",
	}
	known := vocabulary{}
	rapid.Check(t, func(t *rapid.T) {
		text := strings.Join(rapid.SliceOfN(rapid.SampledFrom(parts), 0, 12).Draw(t, "parts"), "")
		language := rapid.SampledFrom([]string{"", "en", "fr", "de", "ru", "ar"}).Draw(t, "language")
		var words, stems, wantWords, wantStems terms
		known.analyse(language, text, &words, &stems)
		wantWords.addAll(wordsOf(text))
		wantStems.addAll(stemsOf(language, text))
		if !maps.Equal(words.known, wantWords.known) || !maps.Equal(stems.known, wantStems.known) {
			t.Errorf("%q: words %v and stems %v, want %v and %v", text, words.known, stems.known, wantWords.known, wantStems.known)
		}
	})
}

func TestVocabularyKeepsNoWholeMessages(t *testing.T) {
	known := vocabulary{}
	var words, stems terms
	if known.analyse("", "注文した商品がまだ届いていません", &words, &stems); len(known) != 0 || len(words.tokens) == 0 {
		t.Errorf("%d pieces are kept of %d words", len(known), len(words.tokens))
	}
}
