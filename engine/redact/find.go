package redact

import (
	"io"
	"regexp"
	"regexp/syntax"
	"strings"
	"unicode/utf8"
)

// spareSteps is the work that a pattern may do on a text beyond reading it twice. A step is one of
// its instructions for one character.
const spareSteps = 2_000_000

// pattern is a pattern of an inbox.
//
// One search takes linear time, but it can read far beyond its match, as \d+x|\d does in a row of
// digits. Package regexp then needs quadratic time for all matches, so find counts what is read.
type pattern struct {
	first *regexp.Regexp
	next  *regexp.Regexp // begins with the character before the search, which \b and ^ depend on
	group int            // the one named mask, or 0
	spare int            // spareSteps in characters
}

func compile(source string) (*pattern, error) {
	tree, err := syntax.Parse(source, syntax.Perl)
	if err != nil {
		return nil, err
	}
	program, err := syntax.Compile(tree.Simplify())
	if err != nil {
		return nil, err
	}
	first, err := regexp.Compile(source)
	if err != nil {
		return nil, err
	}
	next, err := regexp.Compile(`(?s:.)(?:` + tree.String() + `)`) // the source may end within \Q
	if err != nil {
		return nil, err
	}
	group := max(0, first.SubexpIndex("mask"))
	return &pattern{first: first, next: next, group: group, spare: spareSteps / len(program.Inst)}, nil
}

// find returns the byte offsets of what has to be masked: each match, or its group named mask. If the
// pattern has read too much, the rest of the text counts as a match, because it may contain one.
func (p *pattern) find(s string) (pairs [][]int) {
	match := p.first.FindStringSubmatchIndex(s)
	if match == nil {
		return nil
	}
	reader := &limitedReader{left: 2*utf8.RuneCountInString(s) + p.spare}
	for match != nil {
		pair := match[2*p.group:][:2]
		if pair[0] < 0 { // the group is in another alternative
			pair = match[:2]
		}
		pairs = append(pairs, pair)

		end := match[1]
		if end == len(s) {
			break
		}
		from := end // the next match begins at least one character later
		if end > match[0] {
			_, size := utf8.DecodeLastRuneInString(s[:end])
			from -= size
		}
		match = p.findAfter(s, from, reader)
		if reader.left < 0 {
			return append(pairs, []int{end, len(s)})
		}
	}
	return pairs
}

// findAfter returns the first match behind the character at an offset, or nil.
func (p *pattern) findAfter(s string, from int, reader *limitedReader) []int {
	const overlap = 4 // each search reads the character before it, and a few behind its match
	reader.left += overlap
	reader.text.Reset(s[from:])
	match := p.next.FindReaderSubmatchIndex(reader)
	if match == nil {
		return nil
	}
	for i := range match {
		if match[i] >= 0 {
			match[i] += from
		}
	}
	_, size := utf8.DecodeRuneInString(s[match[0]:])
	match[0] += size
	return match
}

// limitedReader ends early when it has returned a number of characters.
type limitedReader struct {
	text strings.Reader
	left int // negative: it has ended early
}

// ReadRune implements io.RuneReader.
func (r *limitedReader) ReadRune() (rune, int, error) {
	r.left--
	if r.left < 0 {
		return 0, 0, io.EOF
	}
	return r.text.ReadRune()
}
