package document

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/v2/ast"
)

// Heading is a heading in the HTML of an article.
type Heading struct {
	Level  int // 2 to 6, because the title of the article is the first level
	Text   string
	Anchor string // the id of the element
}

// Headings returns the headings of an article in their order.
func Headings(text string) []Heading { return placeHeadings(parse(text)) }

// placeHeadings gives the headings of a tree their levels and unique anchors, and returns them.
func placeHeadings(root ast.Node, source []byte) []Heading {
	nodes := descendants[*ast.Heading](root)
	demote := slices.ContainsFunc(nodes, func(n *ast.Heading) bool { return n.Level == 1 })
	anchors := Anchors{}
	var all []Heading
	for _, n := range nodes {
		if demote {
			n.Level = min(6, n.Level+1)
		}
		text := wordsOf(n, source)
		anchor := anchors.Add(text)
		setAttribute(n, "id", anchor)
		all = append(all, Heading{n.Level, text, anchor})
	}
	return all
}

// Anchors counts the uses of the anchors of one article.
type Anchors map[string]int

// Add returns the unique anchor of the next heading.
func (a Anchors) Add(heading string) string {
	base := anchorOf(heading)
	anchor := base
	for a[anchor] > 0 {
		anchor = base + "-" + strconv.Itoa(a[base])
		a[base]++
	}
	a[anchor]++
	return anchor
}

// AnchorPrefix keeps anchors apart from the ids of the page that shows the article.
const AnchorPrefix = "h-"

// anchorOf follows the rules of GitHub, for which the links in many Markdown files were written.
func anchorOf(heading string) string {
	slug := strings.Map(func(r rune) rune {
		switch {
		case unicode.IsSpace(r):
			return '-'
		case isAlphanumeric(r) || unicode.IsMark(r) || r == '-' || r == '_':
			return unicode.ToLower(r)
		}
		return -1
	}, heading)
	return AnchorPrefix + strings.TrimPrefix(slug, AnchorPrefix)
}
