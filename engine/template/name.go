package template

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// The console fills in canned responses by the same rules (web/console/conversation/firstName.ts).
// Both are tested with the same examples.

var (
	// titles are forms of address, and the words that join two of them.
	titles = strings.Fields(`
		mr mrs ms miss mx dr prof professor doctor rev sir madam dame lord lady and
		herr herrn frau familie und mme mlle monsieur madame docteur et
		sr sra srta señor señora señorita dra doña sig signor signora dott dhr mevr mevrouw pan pani
		السيد السيدة الآنسة الدكتور الدكتورة الأستاذ الأستاذة`)
	// particles begin a family name.
	particles = strings.Fields(`van von vom zu de del della der di du da dos ter ten la le`)
	// suffixes show that the text after a comma is a company, a department or a degree.
	suffixes = strings.Fields(`
		inc ltd llc llp plc co corp gmbh ag kg sa sl srl bv jr sr ii iii phd md mba esq cpa
		support sales service team info`)

	bracketed = regexp.MustCompile(`\([^)]*\)|\[[^\]]*\]|<[^>]*>`)
	// nameWord has a word of a name, and the signs after it. A user name or a URL does not match.
	nameWord = regexp.MustCompile(`^[^\pL\pN]*(\pL[\pL\pM]*(?:['’・\x{200c}-]\pL[\pL\pM]*)*)([^\pL\pN]*)$`)
	initial  = regexp.MustCompile(`^[\p{Lu}\p{Ll}]\pM*$`)
	address  = regexp.MustCompile(`^\S+@\S+$`)
)

// fullName returns "" for a name that is only an e-mail address, as many mail programs send it.
func fullName(name string) string {
	if address.MatchString(name) {
		return ""
	}
	return name
}

// givenName returns Tom for "Mr Tom Hill" and "Hill, Tom". It returns "" for a name without a given
// name, such as "Mr Hill" or an address, because a fallback is better than a wrong greeting.
func givenName(name string) string {
	parts := strings.Split(bracketed.ReplaceAllString(name, " ")+",", ",")
	before, after := wordsOf(parts[0]), wordsOf(parts[1])
	familyFirst := len(before) == 1 || len(before) > 1 && listed(particles, before[0])
	isSuffix := func(word string) bool { return listed(suffixes, word) }
	if familyFirst && len(after) > 0 && !slices.ContainsFunc(after, isSuffix) {
		return given(after, false)
	}
	return given(before, true)
}

// given returns the first word that is no title or initial.
func given(words []string, hasFamilyName bool) string {
	for i, word := range words {
		if strings.Contains(word, "@") {
			return ""
		}
		m := nameWord.FindStringSubmatch(word)
		if m == nil {
			continue
		}
		letters := m[1]
		abbreviated := strings.HasPrefix(m[2], ".") && len(words) > 1
		if abbreviated || listed(titles, letters) || initial.MatchString(letters) {
			continue
		}
		if hasFamilyName && i > 0 && (i == len(words)-1 || listed(particles, letters)) {
			return ""
		}
		return letters
	}
	return ""
}

// wordsOf returns the words of a text that have a letter.
func wordsOf(text string) []string {
	return slices.DeleteFunc(strings.Fields(text), func(word string) bool {
		return !strings.ContainsFunc(word, unicode.IsLetter)
	})
}

func listed(list []string, word string) bool {
	return slices.Contains(list, strings.ToLower(strings.TrimSuffix(word, ".")))
}
