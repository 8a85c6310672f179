package help

import (
	"bytes"
	"fmt"
	"html/template"
	"path"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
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
var markdown = goldmark.New(goldmark.WithExtensions(extension.Table), goldmark.WithParserOptions(parser.WithAutoHeadingID()))

// render turns one file into a page. Errors: no title, or goldmark's.
func render(name string, source []byte) (*page, error) {
	p := &page{Name: name, anchors: map[string]bool{}}
	doc := markdown.Parser().Parse(text.NewReader(source))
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
			p.link(n)
		case *ast.Image:
			picture := p.resolve(string(n.Destination))
			p.pictures = append(p.pictures, picture)
			n.Destination = []byte("/help/" + picture)
		case *ast.Text:
			current.text = append(append(current.text, n.Value(source)...), ' ')
		case *ast.CodeBlock, *ast.FencedCodeBlock:
			current.text = append(current.text, n.Lines().Value(source)...)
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
	if err := markdown.Renderer().Render(&out, source, doc); err != nil {
		return nil, fmt.Errorf("help: %s.md: %w", name, err)
	}
	p.Body = template.HTML(scrolling(out.String())) // made by goldmark from our own files, without their raw HTML
	return p, nil
}

// heading notes the place and begins what is said below it.
func (p *page) heading(n *ast.Heading, source []byte) passage {
	title := string(plain(n, source))
	id, _ := n.AttributeString("id")
	anchor, _ := id.([]byte)
	p.anchors[string(anchor)] = true
	switch n.Level {
	case 1:
		p.Title = title
		return passage{page: p, title: title}
	case 2:
		p.Sections = append(p.Sections, section{ID: string(anchor), Title: title})
	}
	return passage{page: p, title: title, anchor: string(anchor)}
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
func (p *page) link(n *ast.Link) {
	to := string(n.Destination)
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
		n.Destination = []byte(href)
	}
}

// plain is the text of a node without its marks.
func plain(n ast.Node, source []byte) []byte {
	var out []byte
	for c := n.FirstChild(); c != nil; c = c.NextSibling() {
		if t, ok := c.(*ast.Text); ok {
			out = append(out, t.Value(source)...)
			continue
		}
		out = append(out, plain(c, source)...)
	}
	return out
}

// scrolling lets wide tables and code scroll by themselves, by key as well. Both tags come from the renderer only: text
// holds them escaped.
func scrolling(html string) string {
	return strings.NewReplacer(
		"<table>", `<div class="wide" role="group" aria-label="Table" tabindex="0"><table>`, "</table>", "</table></div>",
		"<pre>", `<pre tabindex="0">`,
		"<th>", `<th scope="col">`,
	).Replace(html)
}
