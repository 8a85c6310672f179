package document

import (
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	extast "github.com/yuin/goldmark/v2/extension/ast"
)

var kindMark = ast.NewNodeKind("Mark")

// mark is a run of asterisks, underscores or tildes that may open or close emphasis. It stays in
// the tree until pairMarks replaces it.
type mark struct {
	ast.BaseInline
	char          byte
	typed         int // the length of the run
	unused        int // how many of its characters are not paired yet
	opens, closes bool
	start         int // the offset of the run
	content       int // the offset of the next character that counts as content
	lineEnd       int // the offset of the end of the line
}

func (*mark) Kind() ast.NodeKind { return kindMark }

func (m *mark) Dump([]byte) *ast.NodeDump { return ast.NewNodeDump(m, nil) }

// pairMarks turns the marks among the children of a node into emphasis, or else into text.
//
// goldmark's pairing does not fit: once a closing mark has found no partner, it skips the earlier
// marks for all similar ones. Here a later mark may succeed, because content precedes it.
func pairMarks(parent ast.Node) {
	var all, openers []*mark
	for n := range parent.Children() {
		m, ok := n.(*mark)
		if !ok {
			continue
		}
		all = append(all, m)
		if m.closes {
			openers = m.close(openers)
		}
		if m.opens && m.unused > 0 {
			openers = append(openers, m)
		}
	}
	for _, m := range all {
		if m.unused > 0 {
			m.Parent().InsertBefore(m, literal(strings.Repeat(string(m.char), m.unused)))
		}
		m.Parent().RemoveChild(m)
	}
}

// close pairs a mark with the nearest openers that fit, and returns those that remain open.
func (m *mark) close(openers []*mark) []*mark {
	for i, opener := range slices.Backward(openers) {
		for opener.fits(m) {
			opener.enclose(m)
			openers = openers[:i+1]
		}
		if m.unused == 0 {
			break
		}
	}
	return openers
}

// fits reports whether a mark can be paired with a closing one: it must be on the same line, with
// content between them.
func (m *mark) fits(closer *mark) bool {
	if m.char != closer.char || m.unused == 0 || closer.unused == 0 {
		return false
	}
	// CommonMark's rule of three keeps the inner marks of *a**b**c* from closing the outer one.
	if (m.closes || closer.opens) && m.typed+closer.typed == 3 {
		return false
	}
	lengthsFit := m.unused == closer.unused || max(m.unused, closer.unused) == 3
	return lengthsFit && m.content < closer.start && closer.start < m.lineEnd
}

// enclose moves the nodes between a mark and a closing one into a node of emphasis.
func (m *mark) enclose(closer *mark) {
	length := min(2, m.unused, closer.unused)
	m.unused -= length
	closer.unused -= length
	var emphasis ast.Node
	switch {
	case m.char == '~':
		emphasis = extast.NewStrikethrough()
	case length == 2:
		emphasis = ast.NewStrong()
	default:
		emphasis = ast.NewEmphasis()
	}
	for m.NextSibling() != closer {
		emphasis.AppendChild(m.NextSibling())
	}
	m.Parent().InsertAfter(m, emphasis)
}
