package document

import (
	"bytes"
	"regexp"
	"strconv"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/text"
	"github.com/yuin/goldmark/v2/util"
)

// maxDepth bounds the nesting of blocks. A level of a list counts twice.
const maxDepth = 20

var (
	bulletLine   = regexp.MustCompile(`^[-*][ \t]+\S`)
	numberedLine = regexp.MustCompile(`^(?:0|[1-9]\d{0,2})[.)][ \t]+\S`)
	wideItem     = regexp.MustCompile(`^(?:- {3}|\d+\. {2})\S`)
	itemNumber   = regexp.MustCompile(`^\d+`)
	quoteLine    = regexp.MustCompile(`^> (?:[^\d\s]|1\. )`)        // "> 5 kg" is a comparison
	noHeading    = regexp.MustCompile(`^(?:# +\d+|[#\s]+)\s*$`)     // "# 4711" is a number
	fenceLine    = regexp.MustCompile("^(?:(```+)|(~~~)\\w*\\s*$)") // more tildes are an ornament
)

// position is a place at which a block may begin.
type position struct {
	parent ast.Node
	line   []byte // the rest of the line, without its indentation
	below  []byte // all following lines
}

func positionOf(parent ast.Node, r text.Reader) position {
	line, segment := r.PeekLine()
	return position{parent, bytes.TrimLeft(line, " \t"), r.Source()[segment.Stop:]}
}

// guarded is a parser that opens a block only where a condition holds.
type guarded struct {
	parser.BlockParser
	opens func(position) bool
}

func (g guarded) Open(parent ast.Node, r text.Reader, pc parser.Context) (ast.Node, parser.State) {
	// goldmark's parser of lists has to see the start of each item, to reset its state.
	isItem := parent.Kind() == ast.KindList
	if isItem || depth(parent) < maxDepth && g.opens(positionOf(parent, r)) {
		return g.BlockParser.Open(parent, r, pc)
	}
	return nil, parser.NoChildren
}

func depth(n ast.Node) int {
	if n.Parent() == nil {
		return 0
	}
	return 1 + depth(n.Parent())
}

func opensQuote(p position) bool   { return quoteLine.Match(p.line) }
func opensHeading(p position) bool { return !noHeading.Match(p.line) }

// opensCode requires a closing fence, so that a stray one does not turn the rest into code.
func opensCode(p position) bool {
	m := fenceLine.FindSubmatch(p.line)
	return m != nil && bytes.Contains(p.below, bytes.Join(m[1:], nil))
}

// opensList takes a single line, such as "- Anna" or "3. Dezember", for text, unless further spaces
// follow its marker.
func opensList(p position) bool {
	item := bulletLine
	if !item.Match(p.line) {
		item = numberedLine
	}
	if !item.Match(p.line) {
		return false
	}
	previous := p.parent.LastChild()
	switch {
	case wideItem.Match(p.line):
		return true
	case p.parent.Kind() == ast.KindListItem:
		return previous != nil // "- 3. Dezember" is one item
	case p.parent.Kind() == ast.KindBlockquote:
		return true
	case previous != nil && previous.Kind() == ast.KindHeading:
		return true
	}
	next := bytes.TrimLeft(p.below, "\n")
	return len(next) > 0 && (next[0] == ' ' || next[0] == '\t' || item.Match(next))
}

// itemParser keeps the number that was typed for an item, which may be the day of a date.
type itemParser struct{ parser.BlockParser }

func (i itemParser) Open(parent ast.Node, r text.Reader, pc parser.Context) (ast.Node, parser.State) {
	p := positionOf(parent, r)
	n, state := i.BlockParser.Open(parent, r, pc)
	list, _ := parent.(*ast.List)
	if n == nil || !list.IsOrdered() {
		return n, state
	}
	number := string(itemNumber.Find(p.line))
	renumbered := list.HasChildren() && list.LastChild().Attributes() != nil
	if renumbered || number != strconv.Itoa(nextNumber(list, r.Source())) {
		setAttribute(n, "value", number)
	}
	// CommonMark needs three spaces below "1. ", but people often type two.
	rest, indented := bytes.CutPrefix(p.below, []byte("  "))
	if indented && depth(list) == 1 && bulletLine.Match(rest) {
		n.(*ast.ListItem).SetOffset(2)
	}
	return n, state
}

// nextNumber returns the number that follows that of the last item. It does not count the items,
// because ChildCount visits each of them.
func nextNumber(list *ast.List, source []byte) int {
	if !list.HasChildren() {
		return list.Start
	}
	last, _ := strconv.Atoi(string(itemNumber.Find(source[list.LastChild().Pos():])))
	return last + 1
}

// paragraphParser keeps indented lines as text, with the indentation that goldmark's parser would
// remove. It ends a list or a quote at the first line that is not indented.
type paragraphParser struct{}

func (paragraphParser) Trigger() []byte             { return nil }
func (paragraphParser) CanAcceptIndentedLine() bool { return true }
func (paragraphParser) CanInterruptParagraph() bool { return true }

func (p paragraphParser) Open(
	parent ast.Node, r text.Reader, pc parser.Context,
) (ast.Node, parser.State) {
	last := pc.LastOpenedBlock().Node
	if ast.IsParagraph(last) && (last.Parent() == parent || pc.BlockIndent() > 0) {
		return nil, parser.NoChildren // the line continues that paragraph
	}
	n := ast.NewParagraph()
	if p.Continue(n, r, pc) == parser.Close {
		return nil, parser.NoChildren
	}
	return n, parser.NoChildren
}

func (paragraphParser) Continue(n ast.Node, r text.Reader, _ parser.Context) parser.State {
	line, segment := r.PeekLine()
	if util.IsBlank(line) {
		return parser.Close
	}
	n.(*ast.Paragraph).AppendSource(segment)
	r.AdvanceToEOL()
	return parser.Continue | parser.NoChildren
}

// Close replaces a paragraph by its tables and the paragraphs around them.
func (paragraphParser) Close(n ast.Node, r text.Reader, _ parser.Context) {
	whole := n.(*ast.Paragraph)
	lines, source := whole.Source(), r.Source()
	done := 0
	for i := 0; i < len(lines); {
		length := tableLength(lines[i:], source)
		if length > 0 {
			insertParagraph(whole, lines[done:i], source)
			done = i + length
			whole.Parent().InsertBefore(whole, newTable(lines[i:done], source))
		}
		i += max(1, length)
	}
	insertParagraph(whole, lines[done:], source)
	whole.Parent().RemoveChild(whole)
}

// insertParagraph inserts some lines of a paragraph before it, as a paragraph of their own. They
// keep their indentation only outside of lists and quotes.
func insertParagraph(whole *ast.Paragraph, lines []text.Segment, source []byte) {
	if len(lines) == 0 {
		return
	}
	if whole.Parent().Kind() != ast.KindDocument {
		for i, line := range lines {
			lines[i] = line.TrimLeftSpace(source)
		}
	}
	last := len(lines) - 1
	lines[last] = lines[last].TrimRightSpace(source)
	part := ast.NewParagraph()
	part.SetSource(lines)
	part.SetBlankPreviousLines(whole.HasBlankPreviousLines())
	whole.Parent().InsertBefore(whole, part)
}
