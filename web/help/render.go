package help

import (
	"bytes"
	"fmt"
	"html/template"
	"path"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer/html"
	"github.com/yuin/goldmark/v2/text"
)

// page is one rendered file.
type page struct {
	Name     string // path below docs/ without .md; its address is /help/NAME
	Title    string // the only heading of level 1
	Body     template.HTML
	Sections []section // its headings of level 2, in order
	texts    []passage
	anchors  map[string]bool
	links    []link
	pictures []string // paths below docs/
}

// Href is the page's address.
func (p *page) Href() string {
	if p.Name == index {
		return "/help"
	}
	return "/help/" + p.Name
}

type section struct{ ID, Title string }

// link leads from one page to another, or within one.
type link struct{ page, anchor string }

// markdown is CommonMark with tables. HTML inside of Markdown stays text: the renderer leaves it out.
var (
	markdown = parser.New(parser.WithExtensions(extension.NewTableParser()), parser.WithAutoHeadingID())
	renderer = html.New(html.WithExtensions(extension.NewTableHTMLRenderer()))
)

// render turns one file into a page. Errors: no title, or goldmark's.
func render(name string, source []byte) (*page, error) {
	p := &page{Name: name, anchors: map[string]bool{}}
	doc := markdown.Parse(source)
	current := passage{}
	err := ast.Walk(doc, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering {
			return ast.WalkContinue, nil
		}
		switch n := n.(type) {
		case *ast.Heading:
			p.keep(current)
			current = p.heading(n, source)
			return ast.WalkSkipChildren, nil
		case *ast.Link:
			p.link(n, source)
		case *ast.Image:
			picture := p.resolve(n.Destination.Value(source))
			p.pictures = append(p.pictures, picture)
			n.Destination = text.NewSingleLineValue("/help/"+picture, text.IdentityDecoder)
		case *ast.Text, *ast.CodeSpan:
			current.text = append(current.text, plain(n, source)...)
			if !continued(n) {
				current.text = append(current.text, ' ')
			}
		case *ast.CodeBlock:
			current.text = append(current.text, n.Value.Bytes(source)...)
		}
		return ast.WalkContinue, nil
	})
	if err != nil {
		return nil, fmt.Errorf("help: %s.md: %w", name, err)
	}
	p.keep(current)
	if p.Title == "" {
		return nil, fmt.Errorf("help: %s.md has no title", name)
	}
	var out bytes.Buffer
	if err := renderer.Render(&out, source, doc); err != nil {
		return nil, fmt.Errorf("help: %s.md: %w", name, err)
	}
	p.Body = template.HTML(scrolling(out.String())) // made by goldmark from our own files, without their raw HTML
	return p, nil
}

// heading notes the place and begins what is said below it.
func (p *page) heading(n *ast.Heading, source []byte) passage {
	title := plain(n, source)
	id, _ := n.Attribute("id")
	anchor := id.Value(source)
	p.anchors[anchor] = true
	switch n.Level {
	case 1:
		p.Title = title
		return passage{page: p, title: title}
	case 2:
		p.Sections = append(p.Sections, section{ID: anchor, Title: title})
	}
	return passage{page: p, title: title, anchor: anchor}
}

func (p *page) keep(s passage) {
	if s.page != nil {
		p.texts = append(p.texts, s)
	}
}

// resolve returns the path below docs/ of a file that the page refers to.
func (p *page) resolve(file string) string { return path.Join(path.Dir(p.Name), file) }

// link turns the repository's way of linking pages (operations.md#health) into the binary's (/help/operate/operations#health). A
// path that leads out of docs/ is not served; it is left as it is, for the reader of the repository.
func (p *page) link(n *ast.Link, source []byte) {
	to := n.Destination.Value(source)
	file, anchor, _ := strings.Cut(to, "#")
	switch {
	case file == "" && anchor != "":
		p.links = append(p.links, link{p.Name, anchor})
	case strings.Contains(file, ":") || strings.HasPrefix(p.resolve(file), "../") || path.Ext(file) != ".md":
		return
	default:
		name := strings.TrimSuffix(p.resolve(file), ".md")
		p.links = append(p.links, link{name, anchor})
		href := (&page{Name: name}).Href()
		if anchor != "" {
			href += "#" + anchor
		}
		n.Destination = text.NewSingleLineValue(href, text.IdentityDecoder)
	}
}

// continued reports whether a node is text that the next node continues on the same line. goldmark
// divides text at unused marks, such as the underscores of a metric's name.
func continued(n ast.Node) bool {
	t, ok := n.(*ast.Text)
	_, beforeText := n.NextSibling().(*ast.Text)
	return ok && beforeText && !t.SoftLineBreak() && !t.HardLineBreak()
}

// plain is the text of a node without its marks.
func plain(n ast.Node, source []byte) string {
	switch n := n.(type) {
	case *ast.Text:
		return n.Value.Str(source)
	case *ast.CodeSpan:
		return n.Value.Value(source)
	}
	var out strings.Builder
	for c := range n.Children() {
		out.WriteString(plain(c, source))
	}
	return out.String()
}

// scrolling lets wide tables and code scroll by themselves, by key as well. Both tags come from the renderer only: text
// holds them escaped.
func scrolling(body string) string {
	return strings.NewReplacer(
		"<table>", `<div class="wide" role="group" aria-label="Table" tabindex="0"><table>`, "</table>", "</table></div>",
		"<pre>", `<pre tabindex="0">`,
		"<th>", `<th scope="col">`,
	).Replace(body)
}
