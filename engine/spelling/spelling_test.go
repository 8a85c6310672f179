package spelling_test

import (
	"testing"

	"parley/engine/spelling"
)

func TestSameToAPerson(t *testing.T) {
	for _, c := range []struct {
		name string
		of   func(string) string
		a, b string
		same bool
	}{
		{"composed and decomposed", spelling.Login, "jose\u0301", "jos\u00e9", true},
		{"case", spelling.Login, " Ana.B ", "ana.b", true},
		{"full-width letters", spelling.Login, "\uff41\uff4e\uff41", "ana", true},
		{"another login", spelling.Login, "ana", "anna", false},
		{"international domain", spelling.Email, "anna@b\u00fccher.example", "anna@xn--bcher-kva.example", true},
		{"case of an address", spelling.Email, "Anna@Example.ORG", "anna@example.org", true},
		{"full-width sign", spelling.Email, "anna\uff20example.org", "anna@example.org", true},
		{"pasted from a mail program", spelling.Email, "Anna Vogel <anna@example.org>", "anna@example.org", true},
		{"zero-width space", spelling.Email, "anna\u200b@example.org", "anna@example.org", true},
		{"plus sign", spelling.Email, "anna+shop@example.org", "anna@example.org", false},
		{"marks of direction", spelling.Clean, "\u202aAnna\u202c", "Anna", true},
		{"joiner inside a Persian word", spelling.Clean, "\u0645\u06cc\u200c\u062e\u0648\u0627\u0647\u0645", "\u0645\u06cc\u062e\u0648\u0627\u0647\u0645", false},
		{"letters with a stroke", spelling.Search, "Łukasz Søren Đorđe Işıl", "lukasz soren dorde isil", true},
		{"letters that stand for two", spelling.Search, "Straße Ærø Œuvre", "STRASSE aero oeuvre", true},
		{"final sigma", spelling.Search, "Νίκος", "ΝΙΚΟΣ", true},
		{"apostrophe of a phone's keyboard", spelling.Search, "O’Brien", "o'brien", true},
		{"Thai vowel", spelling.Search, "คืน", "คน", false},
		{"Hindi vowel", spelling.Search, "कुल", "कल", false},
		{"Japanese voicing sign", spelling.Search, "バグ", "ハグ", false},
		{"half-width and decomposed kana", spelling.Search, "ﾊﾞｸﾞ", "ハ\u3099グ", true},
		{"digits", spelling.Search, "١۲३๔５", "12345", true},
		{"Arabic vowels and letters of other keyboards", spelling.Search, "كِتـــاب علي", "کتاب علی", true},
		{"white space", spelling.Phrase, " a\u00a0 b\r\n\tc", "a b c", true},
		{"case of a name", spelling.Clean, "anna", "Anna", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			if a, b := c.of(c.a), c.of(c.b); (a == b) != c.same {
				t.Errorf("%+q and %+q become %+q and %+q", c.a, c.b, a, b)
			}
		})
	}
}

func TestBlank(t *testing.T) {
	for s, want := range map[string]bool{
		"": true, " \n\t\u00a0\u2003": true, "\u200b\u200d\u2060\ufeff": true, "\u3164\u115f\uffa0\u2800": true, "\ufe0f\U000e0020\u00ad\u202e": true,
		"\u200ba": false, ".": false, "\u06dd": false, "\U0001f469\u200d\U0001f4bb": false,
	} {
		if got := spelling.Blank(s); got != want {
			t.Errorf("Blank(%+q) = %v", s, got)
		}
	}
}

// Identities are derived from the result, so addresses in plain spelling must not change.
func TestPlainAddressesStay(t *testing.T) {
	for _, s := range []string{"anna@example.org", "o'neil+x_1%@mail.example.co.uk", "anna@b\u00fccher.example", "a@under_score.example", "no address", "", "@", "a@"} {
		if got := spelling.Email(s); got != s {
			t.Errorf("%q becomes %q", s, got)
		}
	}
}

func TestSameMailbox(t *testing.T) {
	for _, tt := range []struct {
		a, b string
		want bool
	}{
		{"anna+x@example.org", "anna@example.org", true},
		{"anna+x+y@example.org", "anna+shop@example.org", true},
		{"anna+x@example.org", "anna@example.net", false},
		{"+4917@sms.example", "+4918@sms.example", false},
		{"", "", false},
	} {
		if spelling.SameMailbox(tt.a, tt.b) != tt.want {
			t.Errorf("%q and %q: want %v", tt.a, tt.b, tt.want)
		}
	}
}
