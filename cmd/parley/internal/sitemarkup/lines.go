package sitemarkup

import (
	"regexp"
	"slices"
	"strings"
)

var (
	listMarker  = regexp.MustCompile(`^([-+*]|\d{1,9}[.)])(?:[ \t]+|$)`)
	ruleLine    = regexp.MustCompile(`^(?:[-*_][ \t]*){3,}$`)
	footnote    = regexp.MustCompile(`^\[\^[^\]\s]+\]:[ \t]*`)
	description = regexp.MustCompile(`^:[ \t]+`)
	heading     = regexp.MustCompile(`^#{1,6}(?:[ \t]|$)`)
	// blockStart matches the lines that do not continue a paragraph outside its block.
	blockStart = regexp.MustCompile(
		"^[ \t]*(?:[-+*:][ \t]|\\d+[.)][ \t]|[>#<|]|\\[[^\\]]*\\]:|\\{[%{]|[-*_=!?:/`~]{3})")
)

// readLine converts a line, and the further lines of a mark that begins in it.
func (c *converter) readLine() {
	c.notePosition()
	whole := firstLine(c.rest)
	line, depth := c.withoutMargins(whole)
	lazy := c.paragraph && !isBlank(line) && !blockStart.MatchString(line)
	if !lazy || depth < len(c.blocks) && c.blocks[depth].apart {
		c.paragraph = c.paragraph && depth == len(c.blocks)
		c.closeFrom(depth)
	}
	line, indent := c.openBlocks(line)
	c.rest = c.rest[len(whole)-len(strings.TrimLeft(line, " \t")):]
	text := firstLine(c.rest)
	c.inBold = c.inBold && c.paragraph
	switch {
	case text == "":
		c.paragraph = false
		c.endParagraph()
	case c.isCode(indent):
		c.indentedCode(line)
	case c.readBlockMark(text, indent):
		c.paragraph = false
	default:
		c.inRow = strings.HasPrefix(text, "|")
		c.readText()
		c.paragraph = c.inLine && !heading.MatchString(text) && !ruleLine.MatchString(text)
		c.inRow = false
	}
	c.endLine()
	_, c.rest, _ = strings.Cut(c.rest, "\n")
}

// isCode reports whether an indentation makes a line code. Within tags, it is only layout.
func (c *converter) isCode(indent int) bool {
	return indent >= 4 && !c.paragraph && !c.MDX && c.parent().name == ""
}

// withoutMargins returns the rest of a line, and how many of the open blocks it continues.
func (c *converter) withoutMargins(line string) (rest string, depth int) {
	for depth, b := range c.blocks {
		text := strings.TrimLeft(line, " \t")
		switch {
		case b.quoted && !strings.HasPrefix(text, ">"):
			return line, depth
		case b.quoted:
			line = unindent(text[1:], 1)
		case text != "" && indentOf(line) < b.indent-b.slack:
			// A tag holds its lines together, however they are indented.
			if !slices.ContainsFunc(c.blocks[depth:], func(b *block) bool { return b.needsEnd }) {
				return line, depth
			}
		default:
			line = unindent(line, b.indent)
		}
	}
	return line, len(c.blocks)
}

// openBlocks opens the quotes and list items that a line begins with, and returns the rest of it.
func (c *converter) openBlocks(line string) (rest string, indent int) {
	for {
		indent = indentOf(line)
		text := strings.TrimLeft(line, " \t")
		if text == "" || c.isCode(indent) || ruleLine.MatchString(text) {
			return line, indent
		}
		b, mark := blockFor(text, indent)
		if b == nil {
			return line, indent
		}
		if len(c.blocks) >= maxDepth {
			c.report(text)
			return line, indent
		}
		c.open(b)
		c.paragraph = false
		line = text[len(mark):]
		if b.quoted {
			line = unindent(line, 1)
		} else if line == "" {
			c.beginLine() // an empty item keeps its number
		}
	}
}

// itemIndent is the indentation that continues a list item in MkDocs, however wide its number is.
const itemIndent = 4

// blockFor returns the block that the mark at the start of a text opens, or nil.
func blockFor(text string, indent int) (b *block, mark string) {
	item := listMarker.FindStringSubmatch(text)
	switch {
	case text[0] == '>':
		return &block{quoted: true, margin: "> "}, ">"
	case item != nil:
		b = listItem(item[1])
		b.indent = indent + len(b.marker)
		if len(item[0]) > len(b.marker) {
			b.indent = indent + len(item[0])
			b.slack = len(item[0]) - len(b.marker)
		}
		if indent < itemIndent {
			b.slack = max(b.slack, b.indent-itemIndent)
		}
		return b, item[0]
	case footnote.MatchString(text):
		mark = footnote.FindString(text)
		b = indented(indent, "    ")
		b.marker = strings.TrimSpace(mark) + " "
		return b, mark
	case description.MatchString(text):
		return indented(indent, ""), description.FindString(text)
	}
	return nil, ""
}

func listItem(mark string) *block {
	return &block{marker: mark + " ", margin: strings.Repeat(" ", len(mark)+1)}
}

// indented returns a block of the lines that are indented further than its mark.
func indented(indent int, margin string) *block {
	return &block{indent: indent + 4, slack: 2, margin: margin, apart: true}
}

// indentOf returns the columns of white space at the start of a line.
func indentOf(line string) (columns int) {
	for _, r := range line {
		switch r {
		case ' ':
			columns++
		case '\t':
			columns += 4 - columns%4
		default:
			return columns
		}
	}
	return columns
}

// unindent removes up to a number of columns of white space.
func unindent(line string, columns int) string {
	end, spaces := 0, len(line)-len(strings.TrimLeft(line, " \t"))
	for end < spaces && indentOf(line[:end]) < columns {
		end++
	}
	return strings.Repeat(" ", max(0, indentOf(line[:end])-columns)) + line[end:]
}

// linesOf returns the lines of a piece of the source, without the margins of the open blocks.
func (c *converter) linesOf(text string) []string {
	lines := strings.Split(text, "\n")
	for i := 1; i < len(lines); i++ {
		lines[i], _ = c.withoutMargins(lines[i])
	}
	return lines
}
