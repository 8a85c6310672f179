package search

import (
	"slices"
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
		f := newFields(language, known, nil)
		f.addPieces(text)
		var wantWords, wantStems terms
		wantWords.addTokens(wordsOf(text))
		wantStems.addTokens(stemsOf(language, text))
		if !slices.Equal(f.words.distinct(), wantWords.distinct()) || !slices.Equal(f.stems.distinct(), wantStems.distinct()) {
			t.Errorf("%q: words %v and stems %v, want %v and %v", text, f.words, f.stems, wantWords, wantStems)
		}
	})
}

func TestVocabularyKeepsNoWholeMessages(t *testing.T) {
	known := vocabulary{}
	f := newFields("", known, nil)
	if f.addPieces("注文した商品がまだ届いていません"); len(known) != 0 || len(f.words) == 0 {
		t.Errorf("%d pieces are kept of %d words", len(known), len(f.words))
	}
}
