package document

import (
	"bytes"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"

	"parley/engine/articles"
	"parley/engine/markup"
)

var (
	linkTarget    = regexp.MustCompile(`^(?i:https?://|mailto:|tel:|#)[+%\pL\w]`)
	pictureTarget = regexp.MustCompile(`^(?:(?i:https?://)[\pL\w]|` + articles.PictureScheme + `.)`)
)

// linkParser leaves links and pictures as they were typed unless their target is safe.
type linkParser struct{ parser.InlineParser }

func (l linkParser) Parse(block ast.Node, r text.Reader, pc parser.Context) ast.Node {
	if !admitMark(block, pc) {
		return nil
	}
	_, start := r.Position()
	n := l.InlineParser.Parse(block, r, pc)
	opening := ""
	switch n := n.(type) {
	case *ast.Link:
		if !linkTarget.Match(n.Destination) {
			opening = "["
		}
	case *ast.Image:
		if !pictureTarget.Match(n.Destination) {
			opening = "!["
		}
	}
	if opening == "" {
		return n
	}
	block.AppendChild(block, literal(opening))
	for _, child := range children(n) {
		block.AppendChild(block, child)
	}
	_, end := r.Position()
	return ast.NewString(r.Source()[start.Start:end.Start])
}

func (l linkParser) CloseBlock(block ast.Node, r text.Reader, pc parser.Context) {
	l.InlineParser.(parser.CloseBlocker).CloseBlock(block, r, pc)
}

// targetOf returns the URL for the destination of a link.
func targetOf(destination []byte) string {
	return string(bytes.ReplaceAll(util.UnescapePunctuations(destination), []byte(" "), []byte("%20")))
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
