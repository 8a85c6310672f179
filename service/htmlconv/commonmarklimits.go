package htmlconv

import (
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// goldmark has no limits of its own, and each of these bounds a cost that grows with a square.
const (
	maxMarks    = 20_000          // it compares the marks of emphasis and footnotes in pairs
	maxScanned  = 1 << 30         // bytes; it may read the rest of a line for each mark
	maxLines    = 40_000          // it keeps a record for each line and open block
	maxAllCells = 80_000          // it fills short rows of a table with empty cells
	maxBlocks   = 2*maxIndent + 2 // within each other; a level of a list counts twice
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
	err = standard.Convert([]byte(source), &out)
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

// limitedOutput bounds the HTML, in which each link by reference repeats its address.
type limitedOutput struct{ html strings.Builder }

func (o *limitedOutput) Write(p []byte) (int, error) {
	if o.html.Len()+len(p) > MaxBytes {
		panic(tooLarge{})
	}
	return o.html.Write(p)
}
