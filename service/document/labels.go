package document

import (
	"regexp"

	"github.com/yuin/goldmark/v2/ast"
)

// itemLabel matches "a) ", "(iv) ", "B. ", "(1) " and "2.3 " at the start of an item.
var itemLabel = regexp.MustCompile(
	`^(?:\(?(?:\pL|[ivx]{2,7}|[IVX]{2,7})[.)]|\(\d{1,3}\)|\d{1,2}(?:\.\d{1,2})+\.?) `)

// labelsOf returns the texts with which the items of a list of bullets begin, if each of them
// begins with a label. Such a list needs no bullets.
func labelsOf(list *ast.List) []*textNode {
	if list.IsOrdered() {
		return nil
	}
	var texts []*textNode
	for item := range list.Children() {
		if !item.HasChildren() {
			return nil
		}
		text, ok := item.FirstChild().FirstChild().(*textNode)
		if !ok || !itemLabel.Match(text.value) {
			return nil
		}
		texts = append(texts, text)
	}
	return texts
}

// placeLabels marks the lists that have labels, and puts each label into a node of its own.
func placeLabels(root ast.Node) {
	for _, list := range descendants[*ast.List](root) {
		for _, text := range labelsOf(list) {
			setAttribute(list, "class", "labelled")
			label := &labelNode{text: string(itemLabel.Find(text.value))}
			label.Init(label)
			text.value = text.value[len(label.text):]
			text.Parent().InsertBefore(text, label)
		}
	}
}

var kindLabel = ast.NewNodeKind("Label")

// labelNode is a label that is shown in the place of a bullet.
type labelNode struct {
	ast.BaseInline
	text string
}

func (*labelNode) Kind() ast.NodeKind { return kindLabel }

func (n *labelNode) Dump([]byte) *ast.NodeDump { return ast.NewNodeDump(n, nil) }
