package document

import (
	"cmp"
	"html"
	"io"
	"net/url"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	extast "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/renderer"
	goldhtml "github.com/yuin/goldmark/v2/renderer/html"

	"parley/engine/articles"
	"parley/engine/markup"
)

// Options are the options of HTML.
type Options struct {
	// Picture returns the URL of a stored picture. If it is nil or returns "", the description is
	// shown instead.
	Picture func(name string) (url string)
}

// HTML returns an article as HTML that has no scripts and loads nothing but stored pictures.
func HTML(text string, o Options) string {
	root, source := parse(text)
	placeHeadings(root, source)
	placeLabels(root)
	// The policy of the pages forbids style attributes.
	alignment := extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute)
	r := goldhtml.New(
		goldhtml.WithExtensions(
			extension.NewTableHTMLRenderer(alignment), extension.NewStrikethroughHTMLRenderer()),
		goldhtml.WithNodeRenderers((&elements{o, source}).renderers()),
	)
	var out strings.Builder
	_ = r.Render(&out, source, root) // writing to memory does not fail
	return out.String()
}

// elements renders the nodes whose HTML differs from goldmark's.
type elements struct {
	Options
	source []byte
}

func (e *elements) renderers() map[ast.NodeKind]goldhtml.NodeRenderer {
	return map[ast.NodeKind]goldhtml.NodeRenderer{
		kindText:          leaf(e.text),
		kindLabel:         leaf(e.label),
		ast.KindImage:     leaf(e.picture),
		ast.KindCodeBlock: leaf(e.code),
		ast.KindLink:      container(e.link),
		extast.KindTable:  container(e.table),
	}
}

// leaf is a function that returns all HTML of a node.
type leaf func(ast.Node) string

func (f leaf) Render(
	w io.Writer, _ []byte, n ast.Node, entering bool, _ renderer.Context,
) (ast.WalkStatus, error) {
	if !entering {
		return ast.WalkContinue, nil
	}
	_, err := io.WriteString(w, f(n))
	return ast.WalkSkipChildren, err
}

// container is a function that returns the HTML around the children of a node.
type container func(ast.Node) (before, after string)

func (f container) Render(
	w io.Writer, _ []byte, n ast.Node, entering bool, _ renderer.Context,
) (ast.WalkStatus, error) {
	part, after := f(n)
	if !entering {
		part = after
	}
	_, err := io.WriteString(w, part)
	return ast.WalkContinue, err
}

var visibleIndent = strings.NewReplacer(" ", "&nbsp;", "\t", strings.Repeat("&nbsp;", 4))

// text keeps line breaks and indentation, and links addresses.
func (e *elements) text(n ast.Node) string {
	format := markup.Linkify
	if insideLink(n) {
		format = html.EscapeString
	}
	lines := strings.Split(string(n.(*textNode).value), "\n")
	for i, line := range lines {
		indent := 0
		if i > 0 || n.PreviousSibling() == nil {
			indent = len(line) - len(strings.TrimLeft(line, " \t"))
		}
		lines[i] = visibleIndent.Replace(line[:indent]) + format(line[indent:])
	}
	return strings.Join(lines, "<br>\n")
}

func (e *elements) label(n ast.Node) string {
	return `<span class="item-label">` + html.EscapeString(n.(*labelNode).text) + "</span>"
}

// table can be scrolled by keyboard, like code.
func (e *elements) table(ast.Node) (before, after string) {
	return `<div class="table" tabindex="0"><table>` + "\n", "</table></div>\n"
}

func (e *elements) code(n ast.Node) string {
	code := html.EscapeString(n.(*ast.CodeBlock).Value.Str(e.source))
	return `<pre dir="ltr" tabindex="0"><code>` + code + "</code></pre>\n"
}

func (e *elements) link(n ast.Node) (before, after string) {
	target := targetOf(n.(*ast.Link).Destination.Str(e.source))
	if target[0] == '#' {
		heading, _ := url.PathUnescape(target[1:]) // a malformed one leads nowhere
		target = "#" + anchorOf(heading)
	}
	href := html.EscapeString(target)
	label := wordsOf(n, e.source)
	after = "</a>"
	switch {
	case !n.HasChildren():
		after = href + after
	case misleads(label, target):
		after = " (" + href + ")" + after
	}
	return `<a href="` + href + `">`, after
}

// picture turns a picture at another host into a link, so that the host does not learn who reads.
func (e *elements) picture(n ast.Node) string {
	target := targetOf(n.(*ast.Image).Destination.Str(e.source))
	description := html.EscapeString(wordsOf(n, e.source))
	name, stored := strings.CutPrefix(target, articles.PictureScheme)
	if !stored {
		href := html.EscapeString(target)
		label := cmp.Or(description, href)
		if insideLink(n) {
			return label
		}
		return `<a class="picture" href="` + href + `">` + label + "</a>"
	}
	src := ""
	if e.Picture != nil {
		src = html.EscapeString(e.Picture(name))
	}
	if src == "" {
		return description
	}
	return `<img src="` + src + `" alt="` + description + `" loading="lazy">`
}
