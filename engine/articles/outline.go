package articles

import (
	"regexp"
	"sort"
	"strings"
	"unicode/utf8"
)

// maxContext bounds the code points of the headings, and of the header of a table, that are
// repeated above a passage.
const maxContext = 400

var (
	headingLine   = regexp.MustCompile(`^#{1,6} `)
	delimiterLine = regexp.MustCompile(`^\s*(?:\| ?:?-+:? ?)+\|\s*$`)
)

// outline has the lines of a text in Markdown.
type outline []outlineLine

type outlineLine struct {
	start    int    // the offset in bytes
	headings string // the lines of the headings under which it stands
	header   string // for a row of a table, the first two lines of that table
	section  bool   // it is a heading that follows text
}

func outlineOf(text string) outline {
	var (
		lines            outline
		next             outlineLine
		headings         [6]string // by level
		previous         string
		inCode, anyWords bool
	)
	for line := range strings.Lines(text) {
		if strings.HasPrefix(line, "```") {
			inCode = !inCode
		}
		if !strings.HasPrefix(strings.TrimSpace(line), "|") {
			next.header = ""
		}
		current := next
		switch {
		case inCode:
		case headingLine.MatchString(line):
			level := strings.IndexByte(line, ' ') - 1
			clear(headings[level:])
			current.headings = asContext(headings[:]...)
			current.section = anyWords
			headings[level] = line
			next.headings = asContext(headings[:]...)
			anyWords = false
		case delimiterLine.MatchString(line):
			current.header = asContext(previous)
			next.header = asContext(previous, line)
		case line != "\n":
			anyWords = true
		}
		lines = append(lines, current)
		next.start += len(line)
		previous = line
	}
	return lines
}

// asContext joins lines, and cuts them to maxContext.
func asContext(lines ...string) string {
	var joined []byte
	length := 0
	for _, line := range lines {
		for _, r := range line {
			if length == maxContext {
				return string(joined) + "…\n"
			}
			joined = utf8.AppendRune(joined, r)
			length++
		}
	}
	return string(joined)
}

// lineAt returns the index of the line that contains an offset.
func (o outline) lineAt(offset int) int {
	return sort.Search(len(o), func(i int) bool { return o[i].start > offset }) - 1
}

// contextAt returns the lines that a reader needs to understand the text from an offset on.
func (o outline) contextAt(offset int) string {
	line := o[o.lineAt(offset)]
	return line.headings + line.header
}

// cut returns where a passage from start to at most end has to end, so that it stays in one section
// and has whole rows.
func (o outline) cut(start, end int) int {
	first, last := o.lineAt(start), o.lineAt(end)
	for _, line := range o[first+1 : last+1] {
		if line.section {
			return line.start
		}
	}
	if last > first && o[last].header != "" {
		return o[last].start
	}
	return end
}
