package document

import (
	"bytes"
	"regexp"
	"strconv"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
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
	number := itemNumber.Find(p.line)
	renumbered := list.HasChildren() && list.LastChild().Attributes() != nil
	if renumbered || string(number) != strconv.Itoa(list.Start+list.ChildCount()) {
		n.SetAttributeString("value", number)
	}
	// CommonMark needs three spaces below "1. ", but people often type two.
	rest, indented := bytes.CutPrefix(p.below, []byte("  "))
	if indented && depth(list) == 1 && bulletLine.Match(rest) {
		n.(*ast.ListItem).Offset = 2
	}
	return n, state
}

// paragraphParser keeps indented lines as text, and ends a list or a quote at the first line
// that is not indented.
type paragraphParser struct{ parser.BlockParser }

var paragraphs = paragraphParser{parser.NewParagraphParser()}

func (paragraphParser) CanAcceptIndentedLine() bool { return true }
func (paragraphParser) CanInterruptParagraph() bool { return true }

func (p paragraphParser) Open(
	parent ast.Node, r text.Reader, pc parser.Context,
) (ast.Node, parser.State) {
	last := pc.LastOpenedBlock().Node
	if ast.IsParagraph(last) && (last.Parent() == parent || pc.BlockIndent() > 0) {
		return nil, parser.NoChildren // the line continues that paragraph
	}
	return p.BlockParser.Open(parent, r, pc)
}

func (p paragraphParser) Close(n ast.Node, r text.Reader, pc parser.Context) {
	lines := n.Lines()
	if lines.Len() == 0 || n.Parent().Kind() != ast.KindDocument {
		p.BlockParser.Close(n, r, pc)
		return
	}
	last := lines.At(lines.Len() - 1)
	lines.Set(lines.Len()-1, last.TrimRightSpace(r.Source()))
}
