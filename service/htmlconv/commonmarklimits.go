package htmlconv

import (
	"sort"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/text"
)

// goldmark has no limits of its own, and each of these bounds a cost that grows with a square.
const (
	maxMarks    = 20_000          // it visits the open marks of emphasis and links for each further one
	maxScanned  = 1 << 30         // bytes; it may read the rest of a line for each mark
	maxLines    = 40_000          // it asks each open block about each line
	maxAllCells = 80_000          // it fills short rows of a table with empty cells
	maxBlocks   = 2*maxIndent + 2 // within each other; a level of a list counts twice
	maxLabel    = 999             // bytes, as in CommonMark; it copies a label before it checks the length
)

// tooLarge is the value of a panic that stops goldmark, whose hooks cannot return an error.
type tooLarge struct{}

// renderBounded returns the HTML for Markdown. Errors: ErrTooLarge.
func renderBounded(source string) (_ string, err error) {
	if len(source) > MaxBytes || tooCostly(source) {
		return "", ErrTooLarge
	}
	defer func() {
		switch cause := recover(); cause {
		case nil:
		case tooLarge{}:
			err = ErrTooLarge
		default:
			panic(cause)
		}
	}()
	var out limitedOutput
	err = standardRenderer.RenderStringSource(&out, source, standardParser.ParseStringSource(source))
	return out.html.String(), err
}

func tooCostly(source string) bool {
	var marks, scanned, lines, columns, cells int
	for line := range strings.Lines(source) {
		for _, mark := range "*_~`[<" {
			n := strings.Count(line, string(mark))
			marks += n
			scanned += n * len(line)
		}
		if strings.Trim(line, " \t\r\n") == "" {
			columns = 0
		}
		columns = max(columns, strings.Count(line, "|"))
		cells += columns
		lines++
		if marks > maxMarks || scanned > maxScanned || lines > maxLines || cells > maxAllCells {
			return true
		}
	}
	return false
}

// depthLimit is asked before the parsers of blocks that contain others. It opens no block.
type depthLimit struct{ parser.BlockParser }

func (depthLimit) Trigger() []byte { return []byte(">-*+[0123456789") }

func (depthLimit) Open(parent ast.Node, _ text.Reader, _ parser.Context) (ast.Node, parser.State) {
	for depth := 0; parent != nil; depth++ {
		if depth > maxBlocks {
			panic(tooLarge{})
		}
		parent = parent.Parent()
	}
	return nil, parser.NoChildren
}

// labelLimit is asked before goldmark's parser of links, and runs that parser with a labelReader.
type labelLimit struct{ parser.InlineParser }

func (l labelLimit) Parse(block ast.Node, r text.Reader, pc parser.Context) ast.Node {
	closes := r.Peek() == ']' && pc.IsInLinkLabel()
	line, position := r.Position()
	n := l.InlineParser.Parse(block, labelReader{r, block.(ast.BlockNode).Source()}, pc)
	if n != nil || !closes {
		return n
	}
	// The bracket is text. After nil, goldmark's parser would use it to close a second label.
	r.SetPosition(line, position)
	r.Advance(1)
	return ast.NewText(text.NewSingleLineValueFromSegment(position.WithStop(position.Start+1), r.Decoder()))
}

// labelReader bounds the cost of reading a label to look it up as a reference. goldmark's reader
// visits all earlier lines of the paragraph, and copies a label of any length.
type labelReader struct {
	text.Reader
	lines []text.Segment // those of the paragraph
}

func (r labelReader) ValueBetween(start, stop int) text.MultiLineValue {
	if stop-start > maxLabel {
		return text.MultiLineValue{}
	}
	first := sort.Search(len(r.lines), func(i int) bool { return r.lines[i].Stop > start })
	return text.NewBlockReader(r.Source(), r.lines[first:], r.Decoder()).ValueBetween(start, stop)
}

// limitedOutput bounds the HTML, in which each link by reference repeats its address.
type limitedOutput struct{ html strings.Builder }

func (o *limitedOutput) Write(p []byte) (int, error) {
	if o.html.Len()+len(p) > MaxBytes {
		panic(tooLarge{})
	}
	return o.html.Write(p)
}
