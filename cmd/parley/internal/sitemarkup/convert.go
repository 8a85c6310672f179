// Package sitemarkup rewrites the Markdown of Docusaurus, GitBook, Hugo, MkDocs and VitePress as CommonMark
// with HTML. It leaves out comments, keeps code as it is, and lists the marks that it does not
// know. DESIGN.md has the reasons.
package sitemarkup

import (
	"slices"
	"strings"
)

// Options are those of a conversion.
type Options struct {
	MDX  bool // indented lines are not code, and braces hold expressions
	Hugo bool // shortcodes are active in code too
	// Include returns the text of a file that the page includes, without its front matter.
	Include func(name string) (text string, ok bool)
	// Title returns the title of the page to which a link leads, or "".
	Title func(href string) string
	// Parameter returns a value of the front matter, or "".
	Parameter func(name string) string
}

// Mark is a piece of a page that is not understood.
type Mark struct {
	Line int // from 1
	Text string
}

const (
	maxMarks    = 5 // that are listed for a page
	maxIncludes = 100
	maxIncluded = 1 << 20 // bytes of one file
	maxDepth    = 100     // of blocks
)

// converter is a call of Convert.
type converter struct {
	writer
	Options

	source  string
	rest    string // what is not read yet; included text is put before it
	marked  string // rest, when the current mark began
	unread  int    // bytes of source, when the current mark began
	nested  bool   // rest is a title, not a part of source
	unknown []Mark

	paragraph bool              // the previous line had text that the next one may continue
	inBold    bool              // the paragraph has an odd number of "**" so far
	raw       bool              // between {% raw %} and {% endraw %}
	mdxFence  string            // the fence that ends the open mdx-code-block
	imports   map[string]string // paths, by the name that MDX gives them
	includes  int
}

// Convert returns a page as CommonMark, and the first marks that it does not know. They stay in
// the text. source has line feeds and no front matter.
func Convert(source string, o Options) (string, []Mark) {
	c := &converter{Options: o, source: source, rest: source, unread: len(source)}
	c.imports = map[string]string{}
	for c.rest != "" {
		c.readLine()
	}
	for _, b := range c.blocks {
		if b.needsEnd {
			c.unread = b.unread
			c.report(b.opening)
		}
	}
	return c.out.String(), c.unknown
}

// notePosition makes the start of rest the place that report names.
func (c *converter) notePosition() {
	if !c.nested {
		c.unread = min(c.unread, len(c.rest))
	}
}

// report lists a mark as unknown.
func (c *converter) report(text string) {
	if len(c.unknown) < maxMarks {
		c.unknown = addMark(c.unknown, c.source[:len(c.source)-c.unread], text)
	}
}

// addMark adds a mark that follows the text before, unless its line is listed already.
func addMark(marks []Mark, before, text string) []Mark {
	line := strings.Count(before, "\n") + 1
	if slices.ContainsFunc(marks, func(m Mark) bool { return m.Line == line }) {
		return marks
	}
	return append(marks, Mark{line, firstLine(strings.TrimSpace(text))})
}

// keep reports a mark, and writes it as text for the editor of the draft.
func (c *converter) keep(mark string) {
	c.report(mark)
	c.write(escape(mark))
}

// include continues with the text of another file. Its marks get the line of the current one.
func (c *converter) include(mark, name string) {
	text, ok := c.Include(name)
	c.includes++
	if !ok || c.includes > maxIncludes || len(text) > maxIncluded || c.nested {
		c.keep(mark)
		return
	}
	margin := "\n"
	for _, b := range c.blocks {
		margin += strings.Repeat(" ", b.indent)
		if b.quoted {
			margin += "> "
		}
	}
	c.unread = min(c.unread, len(c.rest))
	c.rest = strings.ReplaceAll("\n"+strings.Trim(text, "\n")+"\n", "\n", margin) + c.rest
}

func firstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}

func isBlank(text string) bool { return strings.Trim(text, " \t") == "" }

// isOneOf reports whether a list of names, with spaces between them, has a name.
func isOneOf(name, list string) bool { return slices.Contains(strings.Fields(list), name) }
