package htmlconv

import (
	"bytes"
	"regexp"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	extast "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/text"
)

// textAboveTable replaces the text that touches the top of a table by a copy. That tells goldmark
// that the paragraph has ended. Otherwise "---" below the table would make the text a heading, and
// move it below the table.
type textAboveTable struct{}

func (textAboveTable) Transform(n *ast.Paragraph, _ text.Reader, _ parser.Context) {
	if _, ok := n.NextSibling().(*extast.Table); !ok {
		return
	}
	ended := ast.NewParagraph()
	ended.SetSource(n.Source())
	ended.SetBlankPreviousLines(n.HasBlankPreviousLines())
	n.Parent().ReplaceChild(n, ended)
}

// indentedDelimiters is goldmark's parser of paragraphs, except that a line such as "-" or "-|-"
// keeps its indentation. Without it, the line would start a table however far it is indented.
type indentedDelimiters struct{ parser.BlockParser }

func (p indentedDelimiters) Continue(n ast.Node, r text.Reader, pc parser.Context) parser.State {
	line, segment := r.PeekLine()
	state := p.BlockParser.Continue(n, r, pc)
	if state != parser.Close && len(bytes.Trim(line, "-:| \t\r\n")) == 0 {
		lines := n.(*ast.Paragraph).Source()
		lines[len(lines)-1] = segment
	}
	return state
}

// headingCheckboxes shows the checkbox of "- # [x] Title". goldmark removes it from a heading, but
// renders it only in a paragraph.
type headingCheckboxes struct{}

func (headingCheckboxes) Transform(root *ast.Document, _ text.Reader, _ parser.Context) {
	_ = ast.Walk(root, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		status, isTask := extension.TaskStatusOf(n)
		if heading, ok := n.FirstChild().(*ast.Heading); ok && isTask && entering {
			box := "☐ "
			if status == extension.TaskStatusCompleted {
				box = "☑ "
			}
			value := text.NewSingleLineValueFromString(box, text.IdentityDecoder)
			heading.InsertBefore(heading.FirstChild(), ast.NewText(value))
		}
		return ast.WalkContinue, nil
	})
}

var bracketInFootnoteLabel = regexp.MustCompile(`^\s*\[\^(?:\\.|[^\\\]])*\[`)

// footnoteGuard keeps "[^a[b]: c" as text. goldmark would take it for the definition of a footnote,
// and drop it unless it is used. The guard opens no block.
type footnoteGuard struct{ parser.BlockParser }

func (footnoteGuard) Trigger() []byte { return []byte("[") }

func (footnoteGuard) Open(_ ast.Node, r text.Reader, pc parser.Context) (ast.Node, parser.State) {
	if line, _ := r.PeekLine(); bracketInFootnoteLabel.Match(line) {
		pc.SetBlockOffset(-1) // the parser of footnotes then skips the line
	}
	return nil, parser.NoChildren
}

// firstFootnotes keeps the first definition of each footnote, as GitHub does. goldmark would show
// the last one.
type firstFootnotes struct{}

func (firstFootnotes) Transform(root *ast.Document, r text.Reader, _ parser.Context) {
	defined := map[string]bool{}
	_ = ast.Walk(root, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if footnote, ok := n.(*extast.FootnoteDefinition); ok && entering {
			label := footnote.Label.Str(r.Source())
			if defined[label] {
				// Nothing refers to an empty label. The node stays, as it may contain other definitions.
				footnote.Label = text.NewSingleLineValueFromString("", text.IdentityDecoder)
			}
			defined[label] = true
		}
		return ast.WalkContinue, nil
	})
}
