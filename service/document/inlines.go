package document

import (
	"bytes"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/yuin/goldmark/v2/ast"
	extast "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/text"

	"parley/engine/markup"
)

const (
	// maxMarks bounds the brackets and marks of emphasis in one paragraph, because pairing them
	// takes quadratic time. Further ones are text.
	maxMarks = 1000
	// maxWord is how many bytes before and after a mark are examined as its word.
	maxWord = 128
)

// markCount is the number of marks in the block that is being parsed.
type markCount struct {
	block ast.Node
	marks int
}

var markCountKey = parser.NewContextKey()

// admitMark counts a mark, and reports whether it is within maxMarks.
func admitMark(block ast.Node, pc parser.Context) bool {
	count, _ := pc.Get(markCountKey).(*markCount)
	if count == nil || count.block != block {
		count = &markCount{block: block}
		pc.Set(markCountKey, count)
	}
	count.marks++
	return count.marks <= maxMarks
}

// take consumes n bytes as text.
func take(r text.Reader, n int) ast.Node {
	line, _ := r.PeekLine()
	r.Advance(n)
	return literal(string(line[:n]))
}

// runLength returns how often the first byte of a line is repeated at its start.
func runLength(line []byte) int { return len(line) - len(bytes.TrimLeft(line, string(line[:1]))) }

// wordAround returns the bounds of the word that contains an offset.
func wordAround(source []byte, at int) (start, stop int) {
	start, stop = at, at
	for start > max(0, at-maxWord) && source[start-1] > ' ' {
		start--
	}
	for stop < min(len(source), at+maxWord) && source[stop] > ' ' {
		stop++
	}
	return start, stop
}

// backslashParser reads escapes, but keeps the backslashes of paths and regular expressions.
type backslashParser struct{}

func (backslashParser) Trigger() []byte { return []byte{'\\'} }

func (backslashParser) Parse(_ ast.Node, r text.Reader, _ parser.Context) ast.Node {
	line, segment := r.PeekLine()
	start, stop := wordAround(r.Source(), segment.Start)
	if len(line) > 1 && onlyEscapes(r.Source()[start:stop]) {
		r.Advance(1)
	}
	return take(r, 1)
}

// verbatimWord matches C:\*.txt, \\server and the shrug.
var verbatimWord = regexp.MustCompile(`^(?:[("']?(?:[A-Za-z]:\\[^\\]|\\\\\w\w)|¯\\_)`)

// onlyEscapes reports whether each backslash of a word precedes a mark of Markdown.
func onlyEscapes(word []byte) bool {
	for i := 0; i < len(word); i++ {
		if word[i] != '\\' {
			continue
		}
		if i+1 == len(word) {
			return len(word) >= maxWord // then the word was cut
		}
		endsNumber := word[i+1] == '.' && i > 0 && unicode.IsDigit(rune(word[i-1]))
		if !endsNumber && strings.IndexByte("\\`*_~[]()<>#+-=!|&", word[i+1]) < 0 {
			return false
		}
		i++
	}
	return !verbatimWord.Match(word)
}

// codeParser reads code that ends on the same line.
type codeParser struct{ parser.InlineParser }

func (c codeParser) Parse(block ast.Node, r text.Reader, pc parser.Context) ast.Node {
	line, _ := r.PeekLine()
	n := runLength(line)
	if !bytes.Contains(line[n:], line[:n]) {
		return take(r, n)
	}
	node := c.InlineParser.Parse(block, r, pc)
	if span, ok := node.(*ast.CodeSpan); ok && block.Kind() == extast.KindTableCell {
		code := strings.ReplaceAll(span.Value.Value(r.Source()), `\|`, "|")
		span.Value = text.NewSingleLineValueFromString(code, text.IdentityDecoder)
	}
	return node
}

// emphasisParser reads bold, italic and deleted text by the rules of messages, so 2*3*4 is text.
// In addition, a part of a word can be bold.
type emphasisParser struct{}

func (emphasisParser) Trigger() []byte { return []byte("*_~") }

func (emphasisParser) Parse(block ast.Node, r text.Reader, pc parser.Context) ast.Node {
	line, segment := r.PeekLine()
	n := runLength(line)
	left, right := r.PrecedingCharacter(), ' '
	if !block.HasChildren() || isCellBreak(block, r.Source(), segment.Start-len(CellBreak)) {
		left = ' ' // not the bar of a table, or the end of the tag
	}
	if n < len(line) && !isCellBreak(block, r.Source(), segment.Start+n) {
		right, _ = utf8.DecodeRune(line[n:])
	}
	opens, closes := flanking(string(line[:n]), left, right)
	inURL := line[0] != '*' && insideURL(r.Source(), segment.Start)
	if !opens && !closes || inURL || !admitMark(block, pc) {
		return take(r, n)
	}
	m := &mark{
		char: line[0], typed: n, unused: n, opens: opens, closes: closes,
		start: segment.Start, content: segment.Stop, lineEnd: segment.Stop,
	}
	m.Init(m)
	content := bytes.IndexFunc(line[:min(len(line), maxWord)], isAlphanumeric)
	if n == 2 && line[0] == '*' {
		content = n // a symbol can be bold too
	}
	if content >= 0 {
		m.content = segment.Start + content
	}
	r.Advance(n)
	return m
}

func (emphasisParser) CloseBlock(block ast.Node, _ text.Reader, _ parser.Context) { pairMarks(block) }

// flanking reports whether a run of marks between two characters can open and close emphasis.
func flanking(run string, left, right rune) (opens, closes bool) {
	opens = markup.CanOpen(left, right) || unicode.IsSpace(left) && unicode.IsLetter(right)
	closes = markup.CanClose(left, right) ||
		!unicode.IsSpace(left) && (unicode.IsSpace(right) || strings.ContainsRune("،؛؟।", right))
	switch run {
	case "*", "_", "~~", "***":
		return opens, closes
	case "**":
		return opens || opensBold(left, right), closes || closesBold(left, right)
	}
	return false, false
}

// opensBold and closesBold accept most of what a person can select and make bold, but not 2**3**4
// and src/**/*.ts.
func opensBold(left, right rune) bool {
	return unicode.IsLetter(right) || !isAlphanumeric(left) && !unicode.IsSpace(right) && right != '/'
}

func closesBold(left, right rune) bool {
	return !unicode.IsSpace(left) && !strings.ContainsRune("(/", left) && !unicode.IsDigit(right)
}

// insideURL reports whether an offset is in a URL that is not the target of a link.
func insideURL(source []byte, at int) bool {
	start, _ := wordAround(source, at)
	word := source[start:at]
	return bytes.Contains(word, []byte("://")) && !bytes.ContainsAny(word, ")`")
}

func isAlphanumeric(r rune) bool { return unicode.IsLetter(r) || unicode.IsNumber(r) }
