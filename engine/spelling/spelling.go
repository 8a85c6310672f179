// Package spelling maps the ways in which one name, login or e-mail address can be written to one text. The same address
// reaches the server composed or decomposed, with an invisible character from a paste, or in full-width letters.
package spelling

import (
	"strings"
	"unicode"

	"golang.org/x/net/idna"
	"golang.org/x/text/unicode/norm"
)

// Clean returns a text as it is shown: composed (NFC), without spaces around it and without invisible characters that belong
// to no word. Joiners inside words stay: they distinguish words in Persian and hold emoji together.
func Clean(s string) string {
	return strings.TrimSpace(norm.NFC.String(strings.Map(visible, s)))
}

// visible drops (-1) marks of direction, zero-width spaces, soft hyphens and byte-order marks.
func visible(r rune) rune {
	switch {
	case r == '\u00ad', r == '\u061c', r == '\u200b', r == '\u200e', r == '\u200f', r == '\u2060', r == '\ufeff',
		r >= '\u202a' && r <= '\u202e', r >= '\u2066' && r <= '\u2069':
		return -1
	}
	return r
}

// Blank reports whether nothing of a text can be seen: it has only white space and invisible characters. The pages have the
// same rule (web/kit/blank.ts).
func Blank(s string) bool {
	return !strings.ContainsFunc(s, func(r rune) bool {
		switch {
		case unicode.IsSpace(r), unicode.IsControl(r), r == '\u2800': // the last one is a Braille cell without a dot
			return false
		case unicode.In(r, unicode.Other_Default_Ignorable_Code_Point, unicode.Variation_Selector):
			return false
		}
		return !unicode.Is(unicode.Cf, r) || unicode.Is(unicode.Prepended_Concatenation_Mark, r)
	})
}

// Login returns what logins are compared by: two logins with the same result are one account. A login of lower-case ASCII
// letters, digits and signs is its own result.
func Login(s string) string {
	if !strings.ContainsFunc(s, func(r rune) bool { return r > unicode.MaxASCII }) {
		return strings.ToLower(strings.TrimSpace(s)) // nearly all of them; a centre with thousands is indexed at each change
	}
	return norm.NFKC.String(strings.ToLower(norm.NFKC.String(Clean(s))))
}

// Email returns what e-mail addresses are compared by: the address alone when a name stands before it (Anna
// <anna@example.org>), in lower case, with an international domain in its own letters. It does not judge the address.
func Email(s string) string {
	s = Login(s)
	if before, inner, found := strings.Cut(s, "<"); found && strings.HasSuffix(inner, ">") && !strings.Contains(before, "@") {
		s = strings.TrimSpace(strings.TrimSuffix(inner, ">"))
	}
	at := strings.LastIndexByte(s, '@') + 1
	domain, err := domains.ToUnicode(s[at:])
	if err != nil {
		return s
	}
	return s[:at] + domain
}

// SameMailbox reports whether two addresses differ at most in a tag, as anna@example.org and
// anna+shop@example.org do. Both have the form that Email returns. An empty one equals none.
func SameMailbox(a, b string) bool { return a != "" && WithoutTag(a) == WithoutTag(b) }

// WithoutTag returns an address without the part that begins with a plus sign.
func WithoutTag(address string) string {
	plus, at := strings.IndexByte(address, '+'), strings.LastIndexByte(address, '@')
	if plus <= 0 || plus > at {
		return address
	}
	return address[:plus] + address[at:]
}

// IsEmail reports whether an address that Email has returned has the form of one on the Internet. Every address that people enter is judged here.
func IsEmail(s string) bool {
	local, domain, ok := strings.Cut(s, "@")
	if !ok || local == "" || len(local) > 64 || len(s) > 254 || strings.Contains(domain, "@") || strings.ContainsFunc(s, foreign) {
		return false
	}
	labels := strings.Split(domain, ".")
	for _, l := range labels {
		if l == "" || len(l) > 63 || l[0] == '-' || l[len(l)-1] == '-' {
			return false
		}
	}
	return len(labels) > 1 && local[0] != '.' && local[len(local)-1] != '.' && !strings.Contains(local, "..")
}

// foreign reports whether a rune must not occur in an address. Quoted local parts are not accepted.
func foreign(r rune) bool {
	return unicode.IsSpace(r) || unicode.IsControl(r) || strings.ContainsRune(`()<>[],;:\"`, r)
}

// domains reads domain names as browsers do.
var domains = idna.New(idna.MapForLookup(), idna.Transitional(false), idna.BidiRule())
