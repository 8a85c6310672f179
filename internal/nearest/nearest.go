// Package nearest finds the word that somebody has misspelt.
package nearest

import (
	"fmt"
	"strings"
)

// Suggestion returns the end of a message about an unknown word.
func Suggestion(word string, known []string) string {
	if near := Word(word, known); near != "" {
		return fmt.Sprintf("; did you mean %q?", near)
	}
	return ""
}

// Word returns the known word that needs the fewest changes, or "" if more than about half of the word would change.
func Word(word string, known []string) (best string) {
	typed := []rune(strings.ToLower(fmt.Sprintf("%.200s", word)))
	least := min(len(typed)/2+2, len(typed))
	for _, k := range known {
		if n := distance(typed, []rune(strings.ToLower(k))); n < least || n == least && k < best {
			best, least = k, n
		}
	}
	return best
}

// distance is the Levenshtein distance.
func distance(a, b []rune) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range a {
		diagonal := row[0]
		row[0] = i + 1
		for j := range b {
			if a[i] != b[j] {
				diagonal++
			}
			diagonal, row[j+1] = row[j+1], min(diagonal, row[j]+1, row[j+1]+1)
		}
	}
	return row[len(b)]
}
