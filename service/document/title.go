package document

import (
	"strings"

	"github.com/yuin/goldmark/v2/ast"
)

// WithoutTitle returns a text for showing below its title: without a first heading that only
// repeats the title. The heading stays if it has a link or a picture, or if nothing follows it.
func WithoutTitle(text, title string) string {
	first, rest, _ := strings.Cut(strings.TrimLeft(text, "\r\n"), "\n")
	if !strings.Contains(first, "#") || strings.TrimSpace(rest) == "" {
		return text
	}
	root, source := parse(first + "\n")
	heading, isHeading := root.FirstChild().(*ast.Heading)
	if !isHeading || descendants[*ast.Link](root) != nil || descendants[*ast.Image](root) != nil {
		return text
	}
	if !strings.EqualFold(bareTitle(wordsOf(heading, source)), bareTitle(title)) {
		return text
	}
	return rest
}

// bareTitle removes what may differ between a typed title and a pasted one.
func bareTitle(title string) string {
	title = strings.Join(strings.Fields(title), " ")
	return strings.TrimRight(strings.ReplaceAll(title, "’", "'"), " .:?!")
}
