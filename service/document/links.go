package document

import (
	"bytes"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/text"

	"parley/engine/articles"
	"parley/engine/markup"
)

var (
	linkTarget    = regexp.MustCompile(`^(?i:https?://|mailto:|tel:|#)[+%\pL\w]`)
	pictureTarget = regexp.MustCompile(`^(?:(?i:https?://)[\pL\w]|` + articles.PictureScheme + `.)`)
)

// linkParser leaves links and pictures as they were typed unless their target is safe.
type linkParser struct{ parser.InlineParser }

// bracket is an opening bracket that is not closed yet.
//
// goldmark parses each pair of brackets in a context of its own. In a shared one, an unsafe link
// would keep the brackets around it from being a link, although it ends up as text. goldmark would
// also read simple labels at once, without asking backslashParser.
type bracket struct {
	context parser.Context
	picture bool
	hasLink bool     // whether a link has ended after the bracket
	outer   *bracket // the previous open one, or nil
}

var bracketKey = parser.NewContextKey()

func (l linkParser) Parse(block ast.Node, r text.Reader, pc parser.Context) ast.Node {
	if !admitMark(block, pc) {
		return nil
	}
	line, _ := r.PeekLine()
	last, _ := pc.Get(bracketKey).(*bracket)
	switch {
	case line[0] == '[' || bytes.HasPrefix(line, []byte("![")):
		b := &bracket{context: parser.NewContext(), picture: line[0] == '!', outer: last}
		pc.Set(bracketKey, b)
		return l.InlineParser.Parse(block, r, b.context)
	case line[0] == ']' && last != nil:
		pc.Set(bracketKey, last.outer)
		n := l.close(block, r, last)
		if _, isLink := n.(*ast.Link); last.outer != nil && (isLink || last.hasLink) {
			last.outer.hasLink = true
		}
		return n
	}
	return nil
}

// close reads a closing bracket and the target after it. It returns nil if there is no target.
func (l linkParser) close(block ast.Node, r text.Reader, b *bracket) ast.Node {
	if b.hasLink && !b.picture {
		l.abandon(block, r, b) // links cannot be nested
		return nil
	}
	_, start := r.Position()
	n := l.InlineParser.Parse(block, withoutReferences{r}, b.context)
	var opening string
	var safe bool
	switch n := n.(type) {
	case *ast.Link:
		opening, safe = "[", linkTarget.Match(n.Destination.Bytes(r.Source()))
	case *ast.Image:
		opening, safe = "![", pictureTarget.Match(n.Destination.Bytes(r.Source()))
	default:
		return nil
	}
	pairMarks(n)
	if safe {
		return n
	}
	block.AppendChild(literal(opening))
	for child := range n.Children() {
		block.AppendChild(child)
	}
	_, end := r.Position()
	return literal(string(r.Source()[start.Start:end.Start]))
}

// abandon turns an opening bracket into text.
func (l linkParser) abandon(block ast.Node, r text.Reader, b *bracket) {
	l.InlineParser.(parser.CloseBlocker).CloseBlock(block, r, b.context)
}

func (l linkParser) CloseBlock(block ast.Node, r text.Reader, pc parser.Context) {
	for b, _ := pc.Get(bracketKey).(*bracket); b != nil; b = b.outer {
		l.abandon(block, r, b)
	}
	pc.Set(bracketKey, nil)
}

// withoutReferences keeps goldmark from copying the text between two brackets to look it up as a
// reference. Articles have no references, and the copies for nested brackets take quadratic time.
type withoutReferences struct{ text.Reader }

func (withoutReferences) ValueBetween(_, _ int) text.MultiLineValue { return text.MultiLineValue{} }

var escapedPunctuation = regexp.MustCompile(`\\([[:punct:]])`)

// targetOf returns the URL for the destination of a link as it was typed. Entities are not decoded.
func targetOf(destination string) string {
	return strings.ReplaceAll(escapedPunctuation.ReplaceAllString(destination, "$1"), " ", "%20")
}

// misleads reports whether the label of a link is an address other than its target.
func misleads(label, target string) bool {
	at, shown := markup.NextAddress(label, 0, len(label))
	if shown == "" || at != [2]int{0, len(label)} {
		return false
	}
	return !strings.EqualFold(authority(shown), authority(target))
}

// authority returns the host of a URL, or the recipient of a mailto: URL.
func authority(url string) string {
	_, rest, _ := strings.Cut(url, ":")
	rest = strings.TrimPrefix(strings.TrimPrefix(rest, "//"), "www.") + "/"
	return rest[:strings.IndexAny(rest, "/?#")]
}

func insideLink(n ast.Node) bool {
	parent := n.Parent()
	return parent != nil && (parent.Kind() == ast.KindLink || insideLink(parent))
}
