// Package quotation finds the parts of a received e-mail that repeat a conversation.
//
// It compares words, because mail programs wrap lines anew and add their own marks. It does not take
// everything that looks quoted for a quotation: that part also has the sender's signature, and some
// people write their answers between its lines.
package quotation

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"parley/engine/msg/conv"
	"parley/internal/quotedheader"
)

const (
	// runWords is how many consecutive words of a source count as a quotation in a quoted line.
	runWords = 4

	// A line of a source with at least this many words and code points is a copy wherever it stands.
	copyWords  = 8
	copyLength = 40
)

// place says where a phrase counts as a quotation.
type place int

const (
	inQuotedLine place = iota
	atEndOfQuotedLine
	asQuotedLine
	anywhere
)

type phrase struct {
	words []string
	where place
}

// Source is the text that e-mails may quote. The zero value is empty.
type Source struct {
	runs    map[[runWords]string]bool
	phrases map[string][]phrase // by their first word
}

// AddText adds the text of a message. With copies, its long lines are also found where nothing marks
// them as quoted.
func (s *Source) AddText(text string, copies bool) {
	if s.runs == nil {
		s.runs = map[[runWords]string]bool{}
	}
	all := spellings(wordsOf(text))
	for i := 0; i+runWords <= len(all); i++ {
		s.runs[[runWords]string(all[i:])] = true
	}
	for line := range strings.Lines(text) {
		switch words := spellings(wordsOf(line)); {
		case len(words) < runWords:
			s.add(words, asQuotedLine)
		case copies && IsLong(line):
			s.add(words, anywhere)
		}
	}
}

// IsLong reports whether a text is so long that two people hardly write it by chance.
func IsLong(text string) bool {
	return utf8.RuneCountInString(text) >= copyLength && len(wordsOf(text)) >= copyWords
}

// AddName adds a name, an address or the name of a file, which is found in any part of a quoted line.
func (s *Source) AddName(name string) { s.add(spellings(wordsOf(name)), inQuotedLine) }

// AddSubject adds a subject, which is found at the end of a quoted line, as in a quoted header.
func (s *Source) AddSubject(subject string) { s.add(spellings(wordsOf(subject)), atEndOfQuotedLine) }

func (s *Source) add(words []string, where place) {
	if len(words) == 0 {
		return
	}
	if s.phrases == nil {
		s.phrases = map[string][]phrase{}
	}
	known := s.phrases[words[0]]
	if !slices.ContainsFunc(known, func(p phrase) bool { return p.where == where && slices.Equal(p.words, words) }) {
		s.phrases[words[0]] = append(known, phrase{words, where})
	}
}

// Find returns the parts of a message that repeat the source.
func (s *Source) Find(p *conv.Posted) []*conv.TextRange {
	return slices.Concat(s.findIn(p.Text, conv.TextRange_TEXT), s.findIn(p.Quoted, conv.TextRange_QUOTED))
}

func (s *Source) findIn(text string, field conv.TextRange_Field) (ranges []*conv.TextRange) {
	words, lines := wordsOf(text), linesOf(text, field == conv.TextRange_QUOTED)
	all := spellings(words)
	end := 0 // the index of the first word behind the last quotation
	for i, first := range words {
		n := 0
		if i+runWords <= len(all) && s.runs[[runWords]string(all[i:])] && allQuoted(words[i:i+runWords], lines) {
			n = runWords
		}
		for _, p := range s.phrases[first.spelling] {
			if len(p.words) > n && hasPrefix(all[i:], p.words) && p.counts(words, i, lines) {
				n = len(p.words)
			}
		}
		if n == 0 || i+n <= end {
			continue
		}
		if len(ranges) == 0 || i > end {
			ranges = append(ranges, &conv.TextRange{Field: field, Start: first.start})
		}
		end = i + n
		ranges[len(ranges)-1].End = words[end-1].end
	}
	return ranges
}

// counts reports whether the phrase, which begins at words[i], is a quotation there.
func (p phrase) counts(words []word, i int, lines []line) bool {
	end := i + len(p.words)
	beginsLine := i == 0 || words[i-1].line != words[i].line
	endsLine := end == len(words) || words[end].line != words[end-1].line
	switch p.where {
	case inQuotedLine:
		return allQuoted(words[i:end], lines)
	case atEndOfQuotedLine:
		return allQuoted(words[i:end], lines) && endsLine
	case asQuotedLine:
		return lines[words[i].line] == quoted && beginsLine && endsLine
	}
	return true
}

// Repeats reports whether a message has all words of a text, which has at least one, in their order.
func Repeats(p *conv.Posted, text string) bool {
	return Contains(p.Text+"\n"+p.Quoted, text)
}

// Quotes is Repeats for the quoted lines of a message.
func Quotes(p *conv.Posted, text string) bool {
	return hasRun(slices.Concat(quotedWords(p.Text, false), quotedWords(p.Quoted, true)), wordsOf(text))
}

// mailbox is an address as mail programs write it behind a name.
var mailbox = regexp.MustCompile(`<\s*[^\s<>:]+@[^<>]+>`)

// QuotesAddress is Quotes for an e-mail address. It leaves out the signature above the collapsed messages,
// in which colleagues name the same address.
func QuotesAddress(p *conv.Posted, address string) bool {
	lines := strings.Split(p.Quoted, "\n")
	first := unmarkedHeaders(lines)
	at := slices.IndexFunc(lines[:first], func(l string) bool {
		return isMarked(l) || isAttribution(l) || mailbox.MatchString(l)
	})
	if at >= 0 {
		first = at
	}
	return Quotes(&conv.Posted{Text: p.Text, Quoted: strings.Join(lines[first:], "\n")}, address)
}

// quotedWords leaves out the sender's own lines. collapsed is as in linesOf.
func quotedWords(text string, collapsed bool) []word {
	lines := linesOf(text, collapsed)
	return slices.DeleteFunc(wordsOf(text), func(w word) bool { return lines[w.line] == own })
}

// Contains reports whether a text has all words of a part, which has at least one, in their order.
func Contains(text, part string) bool { return hasRun(wordsOf(text), wordsOf(part)) }

func hasRun(all, run []word) bool {
	spaced := func(words []word) string { return " " + strings.Join(spellings(words), " ") + " " }
	return len(run) > 0 && strings.Contains(spaced(all), spaced(run))
}

// RepeatsSubject reports whether a subject is another one, which is not empty, behind prefixes such as "Re:".
func RepeatsSubject(subject, other string) bool {
	all, words := spellings(wordsOf(subject)), spellings(wordsOf(other))
	return len(words) > 0 && len(all) >= len(words) && slices.Equal(all[len(all)-len(words):], words)
}

// IsSameSubject is RepeatsSubject for prefixes that end with a sign. "Re: Invoice" is the same subject as
// "Invoice", and "Wrong invoice" is another one.
func IsSameSubject(subject, other string) bool {
	if !RepeatsSubject(subject, other) {
		return false
	}
	all := wordsOf(subject)
	n := len(all) - len(wordsOf(other))
	return n == 0 || strings.TrimSpace(string([]rune(subject)[all[n-1].end:all[n].start])) != ""
}

func hasPrefix(all, words []string) bool {
	return len(all) >= len(words) && slices.Equal(all[:len(words)], words)
}

// line says how certain it is that a line is quoted.
type line int

const (
	own line = iota
	maybeQuoted
	quoted
)

// linesOf classifies the lines of a text. collapsed says that the text is Posted.Quoted. If that has lines
// with the mark ">", its other lines are more likely the signature. Everything from the headers of a
// forwarded or an earlier message on is quoted, unless these headers have the mark themselves.
func linesOf(text string, collapsed bool) []line {
	all := strings.Split(text, "\n")
	hasMarks, headers := slices.ContainsFunc(all, isMarked), unmarkedHeaders(all)
	lines := make([]line, len(all))
	for i, s := range all {
		switch {
		case isMarked(s), collapsed && !hasMarks, i >= headers:
			lines[i] = quoted
		case collapsed, isAttribution(s) && hasMarks:
			lines[i] = maybeQuoted
		}
	}
	return lines
}

func isMarked(line string) bool { return strings.HasPrefix(strings.TrimSpace(line), ">") }

func isAttribution(line string) bool {
	return strings.Contains(line, "@") && strings.HasSuffix(strings.TrimSpace(line), ":")
}

// unmarkedHeaders returns where the headers of another message begin without the mark ">", or len(lines).
func unmarkedHeaders(lines []string) int {
	at := quotedheader.Index(lines)
	if at < 0 {
		return len(lines)
	}
	return at
}

func allQuoted(words []word, lines []line) bool {
	return !slices.ContainsFunc(words, func(w word) bool { return lines[w.line] == own })
}

// word is a run of letters and digits, or one character of a script that has no spaces.
type word struct {
	spelling   string // in lower case
	start, end uint32 // code points; end is exclusive
	line       int
}

var unspacedScripts = []*unicode.RangeTable{
	unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar,
}

func wordsOf(text string) (words []word) {
	runes := []rune(text)
	alone := func(r rune) bool { return r > unicode.MaxLatin1 && unicode.In(r, unspacedScripts...) }
	inWord := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsNumber(r) || unicode.IsMark(r) }
	line := 0
	for i := 0; i < len(runes); {
		start := i
		i++
		if runes[start] == '\n' {
			line++
		}
		if !inWord(runes[start]) {
			continue
		}
		for !alone(runes[start]) && i < len(runes) && inWord(runes[i]) && !alone(runes[i]) {
			i++
		}
		words = append(words, word{strings.ToLower(string(runes[start:i])), uint32(start), uint32(i), line})
	}
	return words
}

func spellings(words []word) []string {
	all := make([]string, len(words))
	for i, w := range words {
		all[i] = w.spelling
	}
	return all
}
