package redact

import (
	"iter"
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"
	"unicode/utf8"
)

// How many patterns an inbox can have, and how many code points each.
const (
	MaxPatterns      = 10
	MaxPatternLength = 200
)

// maxInstructions bounds the time that a pattern takes for each character.
const maxInstructions = 300

// PatternProblem says why a pattern cannot be used.
type PatternProblem string

// The problems of a pattern. Clients get these words.
const (
	BadSyntax    PatternProblem = "syntax"
	TooComplex   PatternProblem = "too_complex"
	MatchesEmpty PatternProblem = "matches_empty"
)

// CheckPattern returns "" for a regular expression (RE2) that is small enough and does not match the empty text. With BadSyntax it returns
// the parser's explanation.
func CheckPattern(pattern string) (problem PatternProblem, detail string) {
	parsed, err := syntax.Parse(pattern, syntax.Perl)
	if err != nil {
		return BadSyntax, strings.TrimSuffix(strings.TrimPrefix(err.Error(), "error parsing regexp: "), ": `"+pattern+"`")
	}
	if program, err := syntax.Compile(parsed.Simplify()); err != nil || len(program.Inst) > maxInstructions {
		return TooComplex, ""
	}
	if empty, _ := regexp.MatchString(pattern, ""); empty {
		return MatchesEmpty, ""
	}
	return "", ""
}

// ValidPattern reports whether CheckPattern finds no problem.
func ValidPattern(pattern string) bool {
	problem, _ := CheckPattern(pattern)
	return problem == ""
}

// hideMatches matches the text as it was written, and also with folded digits, so that \d finds those of every script.
func (t *text) hideMatches(p *pattern, written, folded string) {
	for _, s := range slices.Compact([]string{written, folded}) {
		for start, end := range positions(s, p.find(s)) {
			for i := start; i < end; i++ {
				t.hide(i)
			}
		}
	}
}

// matches yields the start and end of each match of a built-in pattern in code points.
func matches(p *regexp.Regexp, s string) iter.Seq2[int, int] {
	return positions(s, p.FindAllStringIndex(s, -1))
}

// positions yields ascending pairs of byte offsets as positions in code points.
func positions(s string, pairs [][]int) iter.Seq2[int, int] {
	return func(yield func(start, end int) bool) {
		offset, end := 0, 0
		for _, pair := range pairs {
			from, to := pair[0], pair[1]
			start := end + utf8.RuneCountInString(s[offset:from])
			offset, end = to, start+utf8.RuneCountInString(s[from:to])
			if !yield(start, end) {
				return
			}
		}
	}
}
