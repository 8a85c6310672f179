package htmlconv

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/JohannesKaufmann/dom"
	"golang.org/x/net/html"
)

var (
	wordLevel = regexp.MustCompile(`^l\d+\s+level([1-9])`)
	decimal   = regexp.MustCompile(`^(\d+)[.)]?$`)
	// bullet matches the markers that say nothing, unlike "a)", "2.3" and a tick. A single letter is
	// the "o" of Word, or a sign whose font is not named.
	bullet    = regexp.MustCompile(`^(?:\p{Latin}?|[^\pL\pN✓✔✗✘☐☑☒]+)$`)
	docsLevel = regexp.MustCompile(`\blst-kix_\w+-(\d)\b`)
)

// flatItem is an item of a list whose nesting is only in attributes.
type flatItem struct {
	node  *html.Node
	level int    // from 1
	list  string // ul or ol
	start string // the number of the item; "" if it is unknown
}

// openList is a list that the next item may continue.
type openList struct {
	node  *html.Node
	level int
}

// rebuildLists nests the lists that word processors write as a sequence of blocks.
func rebuildLists(root *html.Node) {
	for _, n := range elements(root, "div") {
		if dom.HasClass(n, "ListContainerWrapper") { // Word for the web has one for each item
			dom.UnwrapNode(n)
		}
	}
	labelChecklists(root)
	closeSkippedLevels(root)
	var open []openList
	for _, n := range elements(root, "p", "ul", "ol") {
		items := flatItems(n)
		if len(items) == 0 {
			continue
		}
		if len(open) > 0 && previousContent(n) != open[0].node {
			open = nil
		}
		place := newText("")
		dom.ReplaceNode(n, place)
		for _, item := range items {
			open = appendItem(open, item, place)
		}
		dom.RemoveNode(place)
	}
}

// labelChecklists gives the items of a checklist their boxes as labels. Google Docs draws each box as a picture,
// whose description is its state.
func labelChecklists(root *html.Node) {
	for _, item := range elements(root, "li") {
		if attribute(item, "role") != "checkbox" {
			continue
		}
		picture := dom.FirstChildElement(item)
		if is(picture, "img") && previousContent(picture) == nil {
			dom.RemoveNode(picture)
		}
		if !isBlank(item) {
			prependLabel(item, checkbox(attribute(item, "aria-checked") == "true"))
		}
	}
}

func checkbox(checked bool) string {
	if checked {
		return "☑"
	}
	return "☐"
}

// closeSkippedLevels moves up the lists that are nested below no text, because Markdown cannot skip
// a level. The items keep their numbers.
func closeSkippedLevels(root *html.Node) {
	for _, list := range elements(root, "ul", "ol") {
		if is(list.Parent, "li") && previousContent(list) == nil {
			item := list.Parent
			dom.RemoveNode(list)
			item.Parent.InsertBefore(list, item)
		}
	}
	for _, list := range elements(root, "ul", "ol") {
		if is(dom.FirstChildElement(list), "ul", "ol") {
			pinNumbers(list)
		}
		for is(dom.FirstChildElement(list), "ul", "ol") {
			inner := dom.FirstChildElement(list)
			if is(inner, list.Data) || previousContent(inner) != nil {
				pinNumbers(inner)
				dom.UnwrapNode(inner)
			} else { // within list, numbers would become bullets, or bullets numbers
				dom.RemoveNode(inner)
				list.Parent.InsertBefore(inner, list)
			}
		}
	}
}

// appendItem adds an item to the open lists, or to a new one before place.
func appendItem(open []openList, item flatItem, place *html.Node) []openList {
	for len(open) > 0 {
		last := open[len(open)-1]
		continues := last.level == item.level && is(last.node, item.list) && item.start != "1"
		if last.level < item.level || continues {
			break
		}
		open = open[:len(open)-1]
	}
	if len(open) == 0 || open[len(open)-1].level < item.level {
		list := newElement(item.list)
		if len(open) == 0 {
			place.Parent.InsertBefore(list, place)
		} else {
			open[len(open)-1].node.LastChild.AppendChild(list)
		}
		open = append(open, openList{list, item.level})
	}
	rename(item.node, "li")
	if item.start != "" {
		setAttribute(item.node, "value", item.start)
	}
	move(item.node, open[len(open)-1].node)
	return open
}

// previousContent returns the previous sibling that is no comment and no white space, or nil.
func previousContent(n *html.Node) *html.Node {
	for n = n.PrevSibling; n != nil; n = n.PrevSibling {
		if n.Type == html.ElementNode || n.Type == html.TextNode && strings.TrimSpace(n.Data) != "" {
			break
		}
	}
	return n
}

// flatItems returns the items that a block stands for, or nil for an ordinary block.
func flatItems(n *html.Node) []flatItem {
	if is(n, "p") {
		return wordItem(n)
	}
	var items []flatItem
	inherited := listStyle(n)
	match := docsLevel.FindStringSubmatch(attribute(n, "class"))
	for _, child := range dom.AllChildElements(n) {
		level, _ := strconv.Atoi(attribute(child, "data-aria-level"))
		if match != nil {
			level = int(match[1][0]-'0') + 1
		}
		if level < 1 || !is(child, "li") {
			return nil
		}
		inheritListStyle(child, inherited)
		items = append(items, flatItem{node: child, level: level, list: n.Data})
	}
	if len(items) > 0 && is(n, "ol") {
		items[0].start = attribute(n, "start")
	}
	return items
}

// wordItem returns a paragraph of Word as an item if it is one, and removes its marker.
// A marker that Markdown cannot write becomes a label.
func wordItem(p *html.Node) []flatItem {
	level := wordLevel.FindStringSubmatch(style(p, "mso-list"))
	if level == nil || is(p.Parent, "li") {
		return nil
	}
	item := flatItem{node: p, level: int(level[1][0] - '0'), list: "ul"}
	marker := takeMarker(p)
	number := decimal.FindStringSubmatch(marker)
	switch {
	case number != nil:
		item.list, item.start = "ol", number[1]
	case !bullet.MatchString(marker):
		prependLabel(p, marker)
	}
	return []flatItem{item}
}

// takeMarker removes the bullet or number that Word writes as text, and returns it.
func takeMarker(p *html.Node) string {
	var marker strings.Builder
	conditional := false
	ignored := map[*html.Node]bool{} // elements whose text is the marker
	for n := range p.Descendants() {
		switch {
		case is(n, "img") && (conditional || ignored[n.Parent]):
			rename(n, "span") // a picture as the bullet
		case n.Type == html.ElementNode:
			ignored[n] = ignored[n.Parent] || style(n, "mso-list") == "ignore"
		case n.Type == html.CommentNode:
			conditional = strings.Contains(n.Data, "!supportLists")
		case n.Type == html.TextNode && (conditional || ignored[n.Parent]):
			marker.WriteString(n.Data)
			n.Data = ""
		}
	}
	return strings.TrimSpace(marker.String())
}
