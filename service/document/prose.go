package document

import (
	"math"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	extast "github.com/yuin/goldmark/v2/extension/ast"
)

// reduceToProse removes tables and pictures from a tree, and the headings that have no text left
// below them. It reports whether the tree had a table or a picture.
func reduceToProse(root ast.Node, source []byte) bool {
	tables := descendants[*extast.Table](root)
	pictures := slices.DeleteFunc(descendants[*ast.Image](root), insideSentence)
	if len(tables)+len(pictures) == 0 {
		return false
	}
	for _, table := range tables {
		table.Parent().RemoveChild(table)
	}
	for _, picture := range pictures {
		picture.RemoveChildren()
	}
	removeEmptySections(root, source)
	return true
}

// insideSentence reports whether a picture has words on both sides in its line, as an icon has.
func insideSentence(picture *ast.Image) bool {
	previous, _ := picture.PreviousSibling().(*textNode)
	next, _ := picture.NextSibling().(*textNode)
	if previous == nil || next == nil {
		return false
	}
	before := strings.TrimRight(string(previous.value), " ")
	after, _, _ := strings.Cut(string(next.value), "\n")
	return strings.TrimRightFunc(before, isAlphanumeric) != before && strings.TrimSpace(after) != ""
}

func removeEmptySections(root ast.Node, source []byte) {
	limit := 0 // a heading with a smaller level than this has text in its section
	for _, block := range slices.Backward(slices.Collect(root.Children())) {
		heading, isHeading := block.(*ast.Heading)
		switch {
		case isHeading && heading.Level < limit:
			limit = heading.Level
		case isHeading:
			root.RemoveChild(heading)
		case strings.TrimSpace(writer{source: source}.block(block)) != "":
			limit = math.MaxInt
		}
	}
}
