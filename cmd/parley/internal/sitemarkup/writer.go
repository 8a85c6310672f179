package sitemarkup

import (
	"bytes"
	"fmt"
	"regexp"
	"strings"
)

// block is an open block that contains others.
type block struct {
	// These fields say how the source continues the block.
	name   string // of the mark that ends it; "" if it ends with its indentation
	indent int    // columns that belong to the block in each line
	slack  int    // how many of these columns may be missing
	quoted bool   // each line begins with ">"

	marker string // what precedes its first line in the output; "" once that is written
	margin string // what precedes its other lines
	apart  bool   // empty lines surround it

	needsEnd bool
	opening  string   // the mark that opened it
	unread   int      // the position of that mark, as in converter
	children int      // the tabs or steps so far
	titles   []string // of its tabs, if the block names them
	codeTabs bool     // its tabs have code without fences
}

// writer writes lines within the open blocks.
type writer struct {
	out    bytes.Buffer
	blocks []*block
	inLine bool // the last line has no line feed yet
	inRow  bool // the line is a row of a table, which cannot have blocks
	spaced bool // the last line is empty
}

// write adds text without line feeds to the current line.
func (w *writer) write(text string) {
	if !w.inLine {
		text = strings.TrimLeft(text, " \t")
	}
	if text != "" {
		w.beginLine()
		w.out.WriteString(text)
	}
}

// emptyTag at the start of a line makes the rest a paragraph, whatever it begins with.
const emptyTag = "<span></span>"

// writeTag writes HTML within a paragraph. Alone in its line, a tag would turn Markdown off.
func (w *writer) writeTag(tag string) {
	if !w.inLine {
		w.write(emptyTag)
	}
	w.write(tag)
}

// writeLine writes a whole line with its indentation.
func (w *writer) writeLine(line string) {
	w.endLine()
	w.beginLine()
	w.out.WriteString(line)
	w.endLine()
}

func (w *writer) beginLine() {
	if w.inLine {
		return
	}
	for _, b := range w.blocks {
		if b.marker != "" {
			w.out.WriteString(b.marker)
		} else {
			w.out.WriteString(b.margin)
		}
		b.marker = ""
	}
	w.inLine = true
	w.spaced = false
}

func (w *writer) endLine() {
	if w.inLine {
		w.out.WriteByte('\n')
	}
	w.inLine = false
}

// endParagraph writes an empty line, unless there is one or a list item has no text yet.
func (w *writer) endParagraph() {
	if w.inRow {
		w.write(" ")
		return
	}
	w.endLine()
	for _, b := range w.blocks {
		if b.marker != "" {
			return
		}
	}
	if !w.spaced {
		w.writeLine("")
	}
	w.spaced = true
}

// lineEnd returns the last bytes of the current line.
func (w *writer) lineEnd() string {
	end := w.out.Bytes()[max(0, w.out.Len()-40):]
	return string(end[bytes.LastIndexByte(end, '\n')+1:])
}

func (w *writer) open(b *block) {
	if b.apart {
		w.endParagraph()
	}
	w.blocks = append(w.blocks, b)
}

// closeFrom closes a block and those within it.
func (w *writer) closeFrom(depth int) {
	apart := false
	for _, b := range w.blocks[depth:] {
		apart = apart || b.apart
		w.spaced = w.spaced && !strings.Contains(b.margin, ">")
	}
	w.blocks = w.blocks[:depth]
	if apart {
		w.endParagraph()
	}
}

// close closes the innermost block with a name, if there is one.
func (w *writer) close(name string) {
	for depth := len(w.blocks) - 1; depth >= 0; depth-- {
		if w.blocks[depth].name == name {
			w.closeFrom(depth)
			return
		}
	}
}

// parent returns the innermost block that has a name, or an empty one.
func (w *writer) parent() *block {
	for depth := len(w.blocks) - 1; depth >= 0; depth-- {
		if w.blocks[depth].name != "" {
			return w.blocks[depth]
		}
	}
	return &block{}
}

var markdownSigns = regexp.MustCompile("[\\\\`*_~<&|\\[\\]]")

// escape returns a text for one line of Markdown or HTML, which shows it as it is.
func escape(text string) string {
	return markdownSigns.ReplaceAllStringFunc(oneLine(text), func(sign string) string {
		return fmt.Sprintf("&#%d;", sign[0])
	})
}

var lineBreak = regexp.MustCompile(`[ \t]*\n\s*`)

// oneLine joins lines. Other spaces stay, because the names of files have them.
func oneLine(text string) string { return lineBreak.ReplaceAllString(text, " ") }
