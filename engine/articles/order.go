package articles

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"
)

// newCollator returns the order of titles. It is Unicode's default for all articles, because one
// list can have several languages.
func newCollator() *collate.Collator {
	return collate.New(language.Und, collate.Loose)
}

var digits = regexp.MustCompile(`\d+`)

// withLength puts the length of a number before it, so that 9 precedes 10. The option
// collate.Numeric would sort "0:" after 100.
func withLength(number string) string {
	number = strings.TrimLeft(number, "0")
	return fmt.Sprintf("%03d%s", len(number), number)
}

// sortKey returns the place of a folded title in lists. Numbers count by their value, and signs
// before the first word, such as ¿ and quotes, do not count. The key ends with the id.
func (s *State) sortKey(title string, id []byte) string {
	words := strings.TrimLeftFunc(title, func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsNumber(r)
	})
	words = digits.ReplaceAllStringFunc(words, withLength)
	key := s.collator.KeyFromString(new(collate.Buffer), words)
	return string(key) + "\x00\x00" + string(id) // the zeros put a title before a longer one
}

// keyOfCursor returns the sort key that a cursor stands for. Release 0.5.0 has made cursors of the
// folded title, one zero and the id.
func (s *State) keyOfCursor(cursor []byte) string {
	const idLength = 16
	end := len(cursor) - idLength - 1
	if end < 1 || cursor[end] != 0 || cursor[end-1] == 0 {
		return string(cursor)
	}
	return s.sortKey(string(cursor[:end]), cursor[end+1:])
}

func byTitle(a, b *article) int { return strings.Compare(a.key, b.key) }
