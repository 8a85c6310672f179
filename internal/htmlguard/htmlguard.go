// Package htmlguard parses HTML from outside at a bounded cost.
//
// The parser of x/net/html limits the depth of a tree, but not its size or its own work. This
// package first reads the tokens, counts an upper bound of that work, and refuses a page for which
// it is too high. DESIGN.md lists what the count assumes about the parser.
package htmlguard

import (
	"errors"
	"fmt"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// How many bytes the parser may copy beyond the page's own tree.
const (
	minCopies     = 256 << 10
	copiesPerByte = 256
)

// maxWork is the work that a Budget allows, which takes less than a second.
const maxWork = 48 << 20

// Budget bounds the work for all pages of one input, such as the parts of an e-mail. The unit of
// work is the time for copying and reading one byte of a tree. The zero value is a full budget.
type Budget struct{ spent int }

// Spend adds work, and reports whether the budget still covers all of it.
func (b *Budget) Spend(work int) bool {
	b.spent += work
	return b.spent <= maxWork
}

// ErrTooCostly is returned for HTML that has too many tags or levels, or whose tree would be far
// larger than its source.
var ErrTooCostly = errors.New("the HTML is too costly to parse")

// Parse returns the tree of a page in UTF-8. Errors: ErrTooCostly.
func (b *Budget) Parse(page string) (*html.Node, error) {
	page, err := b.Check(page)
	if err != nil {
		return nil, err
	}
	root, err := html.Parse(strings.NewReader(page))
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrTooCostly, err)
	}
	return root, nil
}

// Check counts the cost of a page that another program will parse, and returns the page to pass
// on. That page differs only where the tokens in SVG or MathML are ambiguous. Errors: ErrTooCostly.
func (b *Budget) Check(page string) (string, error) {
	maxCopies := minCopies + copiesPerByte*len(page)
	c := newCounter()
	z := html.NewTokenizer(strings.NewReader(page))
	var checked strings.Builder
	checked.Grow(len(page))
	inRawText := false
	for z.Next() != html.ErrorToken {
		source := string(z.Raw())
		token := z.Token()
		opensRawText := token.Type != html.EndTagToken && rawTextElements[token.DataAtom]

		// In SVG and MathML, the parser knows CDATA sections and no raw text. The counter cannot
		// always tell where they end, so the parser gets what has the same tokens either way.
		switch {
		case c.foreignDepth == 0:
		case inRawText && token.Type == html.TextToken:
			source = strings.ReplaceAll(source, "<", "&lt;")
		case opensRawText && token.Type == html.SelfClosingTagToken,
			token.Type == html.CommentToken && strings.HasPrefix(source, "<![CDATA["):
			z.NextIsNotRawText()
			source, token, opensRawText = "<!---->", html.Token{Type: html.CommentToken}, false
		}

		work := c.add(token, inRawText)
		if !b.Spend(work) || c.cost > maxCopies {
			return "", ErrTooCostly
		}
		checked.WriteString(source)
		inRawText = opensRawText
	}
	return checked.String(), nil
}

func setOf(names string) map[atom.Atom]bool {
	set := map[atom.Atom]bool{}
	for name := range strings.FieldsSeq(names) {
		set[atom.Lookup([]byte(name))] = true
	}
	return set
}

// The kinds of elements that the parser treats differently.
var (
	rawTextElements = setOf("iframe noembed noframes noscript plaintext script style textarea " +
		"title xmp")
	formattingElements = setOf("a b big code em font i nobr s small strike strong tt u")
	tableElements      = setOf("table caption col colgroup tbody td tfoot th thead tr")

	// inlineElements close nothing when they open, and keep no other element from closing.
	inlineElements = setOf("abbr bdi bdo cite del dfn ins kbd label mark q samp span sub sup " +
		"time var")
	inlineVoidElements = setOf("br img wbr")

	// siblingElements close an open element of their name, so their end tags are often left out.
	siblingElements = setOf("dd dt li p")

	// untrackedElements change the parser's state in ways that the counter does not follow.
	untrackedElements = setOf("applet frameset marquee object template")

	// integrationPoints are the elements of SVG and MathML that contain HTML.
	integrationPoints = setOf("annotation-xml desc foreignobject mi mn mo ms mtext title")

	// displacedElements may be ignored or moved to the head, so the text around them may be joined.
	displacedElements = setOf("base basefont bgsound body form frame head html link meta " +
		"noframes script select style title")
)
