package document

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	extast "github.com/yuin/goldmark/v2/extension/ast"

	"parley/engine/articles"
	"parley/engine/markup"
)

// Text returns the words of an article without any marks. A picture becomes its description.
func Text(text string) string { return write(text, plainText) }

// Message returns an article in the formatting of messages (engine/markup). Headings are bold, a
// row of a table names its columns, and a picture becomes its description.
func Message(text string) string { return write(text, message) }

// Prompt returns an article for a language model. It is like Message, but headings and tables
// remain Markdown.
func Prompt(text string) string { return write(text, prompt) }

type format int

const (
	plainText format = iota
	message
	prompt
)

// writer writes a tree in a format other than HTML.
type writer struct {
	source []byte
	format format
	inBold bool // bold text needs no marks of its own
}

func write(text string, f format) string {
	root, source := parse(text)
	return writer{source: source, format: f}.blocks(root)
}

// wordsOf returns the plain text of a node that has inline content.
func wordsOf(n ast.Node, source []byte) string { return writer{source: source}.inlines(n) }

func (w writer) blocks(parent ast.Node) string {
	var out strings.Builder
	for n := range parent.Children() {
		block := w.block(n)
		if block != "" && out.Len() > 0 {
			out.WriteString("\n")
			if n.(ast.BlockNode).HasBlankPreviousLines() || n.Kind() == extast.KindTable {
				out.WriteString("\n")
			}
		}
		out.WriteString(block)
	}
	return out.String()
}

func (w writer) block(n ast.Node) string {
	switch n := n.(type) {
	case *ast.Heading:
		if w.format == prompt {
			return strings.Repeat("#", n.Level) + " " + w.inlines(n)
		}
		return w.bold(n)
	case *ast.ThematicBreak:
		return w.mark("---")
	case *ast.CodeBlock:
		code := strings.TrimSuffix(n.Value.Str(w.source), "\n")
		return w.mark("```\n") + code + w.mark("\n```")
	case *ast.Blockquote:
		return w.mark("> ") + strings.ReplaceAll(w.blocks(n), "\n", "\n"+w.mark("> "))
	case *ast.List:
		return w.list(n)
	case *extast.Table:
		return w.table(n)
	}
	return w.inlines(n)
}

// mark returns a mark of formatting, which plain text does not have.
func (w writer) mark(s string) string {
	if w.format == plainText {
		return ""
	}
	return s
}

func (w writer) list(list *ast.List) string {
	var items []string
	for item := range list.Children() {
		items = append(items, w.blocks(item))
	}
	// In a message, an item has one line. Any other list gets markers that messages take for text,
	// or only some of its items would be drawn as a list.
	bullet, dot := "- ", string(list.Marker)+" "
	multiline := slices.ContainsFunc(items, func(s string) bool { return strings.Contains(s, "\n") })
	if w.format == message && (multiline || list.Parent().Kind() == ast.KindListItem) {
		bullet, dot = "• ", ") "
	}
	if w.format == message && labelsOf(list) != nil {
		bullet = ""
	}
	for i, item := range slices.Collect(list.Children()) {
		marker := w.mark(bullet)
		if typed, ok := item.Attribute("value"); ok {
			marker = typed.Str(w.source) + dot
		} else if list.IsOrdered() {
			marker = strconv.Itoa(list.Start+i) + dot
		}
		items[i] = marker + w.indent(items[i])
	}
	return strings.Join(items, "\n")
}

// indent indents the further lines of an item. Code stays at the margin, where messages expect it.
func (w writer) indent(item string) string {
	lines := strings.Split(item, "\n")
	inCode := false
	for i, line := range lines {
		if line == "```" {
			inCode = !inCode
		} else if i > 0 && line != "" && !inCode {
			lines[i] = w.mark("   ") + line
		}
	}
	return strings.Join(lines, "\n")
}

// maxColumnName is the length in bytes up to which a message repeats a column's name in each row.
const maxColumnName = 100

func (w writer) table(table *extast.Table) string {
	lineBreak := " / "
	if w.format == prompt {
		lineBreak = CellBreak
	}
	var rows [][]string
	for _, row := range rowsOf(table) {
		var cells []string
		for cell := range row.Children() {
			cells = append(cells, strings.ReplaceAll(w.inlines(cell), "\n", lineBreak))
		}
		rows = append(rows, cells)
	}
	tooLong := func(name string) bool { return len(name) > maxColumnName }
	if w.format == message && len(rows) > 1 && !slices.ContainsFunc(rows[0], tooLong) {
		return labelledRows(rows[0], rows[1:])
	}
	if w.format == prompt {
		return markdownRows(rows)
	}
	var lines []string
	for _, cells := range rows {
		lines = append(lines, strings.Join(cells, " · "))
	}
	return strings.Join(lines, "\n")
}

// labelledRows writes a table as a list, which is readable at any width.
func labelledRows(header []string, rows [][]string) string {
	var lines []string
	for _, cells := range rows {
		var fields []string
		for i, cell := range cells {
			switch {
			case cell == "":
			case header[i] == "":
				fields = append(fields, cell)
			default:
				fields = append(fields, strings.TrimSuffix(header[i], ":")+": "+cell)
			}
		}
		if fields != nil {
			lines = append(lines, "- "+strings.Join(fields, " · "))
		}
	}
	return strings.Join(lines, "\n")
}

func markdownRows(rows [][]string) string {
	var lines []string
	for _, cells := range rows {
		var escaped []string
		for _, cell := range cells {
			escaped = append(escaped, strings.ReplaceAll(cell, "|", `\|`))
		}
		lines = append(lines, "| "+strings.Join(escaped, " | ")+" |")
	}
	delimiter := strings.Repeat("|---", len(rows[0])) + "|"
	return strings.Join(slices.Insert(lines, 1, delimiter), "\n")
}

func (w writer) inlines(parent ast.Node) string {
	var out strings.Builder
	for n := parent.FirstChild(); n != nil; n = n.NextSibling() {
		out.WriteString(w.inline(n))
	}
	return out.String()
}

func (w writer) inline(n ast.Node) string {
	switch n := n.(type) {
	case *ast.Strong:
		return w.bold(n)
	case *ast.Emphasis:
		if w.inBold || isEmphasis(n.FirstChild()) || isEmphasis(n.LastChild()) {
			return w.enclose("_", n) // messages do not read three asterisks
		}
		return w.enclose("*", n)
	case *extast.Strikethrough:
		return w.enclose("~~", n)
	case *ast.CodeSpan:
		return w.mark("`") + codeOf(n, w.source) + w.mark("`")
	case *ast.Link:
		return w.link(w.inlines(n), targetOf(n.Destination.Str(w.source)))
	case *ast.Image:
		if w.format == message && !insideLink(n) {
			return w.link(wordsOf(n, w.source), targetOf(n.Destination.Str(w.source)))
		}
		return wordsOf(n, w.source)
	}
	text, _ := textOf(n, w.source)
	return text
}

func isEmphasis(n ast.Node) bool { return n.Kind() == ast.KindEmphasis || n.Kind() == ast.KindStrong }

// codeOf returns the text of a code span with its line breaks, which Value turns into spaces.
func codeOf(n *ast.CodeSpan, source []byte) string {
	typed := n.Value.Str(source)
	padding := (len(typed) - len(n.Value.Value(source))) / 2 // a space at each end is not code
	return typed[padding : len(typed)-padding]
}

func (w writer) enclose(mark string, n ast.Node) string {
	return w.mark(mark) + w.inlines(n) + w.mark(mark)
}

func (w writer) bold(n ast.Node) string {
	if w.inBold {
		return w.inlines(n)
	}
	w.inBold = true
	return w.enclose("**", n)
}

func (w writer) link(label, target string) string {
	switch {
	case w.format == plainText, target[0] == '#', strings.HasPrefix(target, articles.PictureScheme):
		return label
	case label == "" || label == strings.TrimPrefix(target, "mailto:"):
		return cmp.Or(label, target)
	case markup.LooksLikeAddress(label) || strings.ContainsAny(label, "[]\n"):
		return label + " (" + target + ")" // messages do not link such a label
	}
	return "[" + label + "](" + target + ")"
}
