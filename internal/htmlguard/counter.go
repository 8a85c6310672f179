package htmlguard

import (
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// textDiscount is how many bytes of joined text count as one. They are garbage at once, unlike the
// copies of elements.
const textDiscount = 8

// The work of the parser and its caller beside the copies, in the unit of a Budget.
const (
	tokenWork = 192
	levelWork = 4 // for each open element that the parser searches for a tag
)

// counter follows as much of the parser's state as it needs for an upper bound of the cost.
type counter struct {
	cost int // bytes that the parser may have copied

	open   openElements
	active *activeList // of the innermost cell, or of the page
	tables []*table
	inline []string // the open inline elements whose content has been well nested so far
	text   int      // length of the node to which the parser may append the next text

	mostAttributes int  // of any tag
	rootAttributes int  // of all html and body tags
	afterBody      bool // an end tag of html or body has been seen

	foreignRoot  atom.Atom // svg or math
	foreignDepth int       // elements of that name that may be open
	integration  atom.Atom // the previous tag, if it has opened one of integrationPoints

	// lost says that the state of tables and foreign elements is unknown. From then on, only well
	// nested inline elements close, and all text counts as one node.
	lost     bool
	lostSize int // bytes of active elements that no tag removes any more
}

func newCounter() *counter { return &counter{active: &activeList{}} }

// add counts a token, and returns its work. raw says that the previous token was the start tag of
// raw text.
func (c *counter) add(token html.Token, raw bool) (work int) {
	before := c.cost
	work = tokenWork
	if token.Type != html.TextToken && token.Type != html.CommentToken {
		work += c.depth() * (levelWork + len(token.Data)/8) // the parser compares unknown names
	}
	switch token.Type {
	case html.TextToken:
		if !raw || c.lost {
			c.addText(token.Data)
		}
	case html.CommentToken:
		if !c.afterBody {
			c.endText()
		}
	case html.StartTagToken, html.SelfClosingTagToken:
		c.followForeign(token)
		c.startTag(token)
		c.addTag()
	case html.EndTagToken:
		c.followForeign(token)
		c.endTag(token)
		c.addTag()
	}
	return work + c.cost - before
}

// depth returns at most how many elements the parser searches for a tag. It stops at a table.
func (c *counter) depth() int {
	depth := len(c.open.stack)
	if t := c.table(); t != nil {
		depth -= t.depth
	}
	return min(depth, maxDepth)
}

// addTag counts what any tag may cost: the parser copies the active formatting elements, and
// the tokenizer clears a map that has grown with the longest list of attributes.
func (c *counter) addTag() {
	c.cost += c.active.size + c.lostSize + c.mostAttributes
}

// addText counts a text. The parser copies a text node whenever it appends to it.
func (c *counter) addText(text string) {
	c.cost += c.text / textDiscount
	c.text += len(text)
	if c.betweenCells() && strings.Trim(text, " \t\r\n\f") != "" {
		t := c.table()
		c.cost += t.fostered / textDiscount
		t.fostered += len(text)
	}
}

// endText notes that the parser has inserted a node, which separates the texts around it.
func (c *counter) endText() {
	if !c.lost && !c.betweenCells() {
		c.text = 0
	}
}

func (c *counter) startTag(tag html.Token) {
	name := tag.DataAtom
	c.mostAttributes = max(c.mostAttributes, len(tag.Attr))
	if name == atom.A || name == atom.Nobr { // they close an earlier one, with all that is in it
		c.inline = c.inline[:0]
	}
	if name == atom.A && c.foreignDepth == 0 {
		c.open.remove(tag.Data, c.active.newest(name))
		c.closeActive(name)
	}
	switch {
	case formattingElements[name]:
		c.active.open(tag, c.open.push(tag.Data, inline))
		c.inline = append(c.inline, tag.Data)
	case inlineElements[name], name == 0:
		c.open.push(tag.Data, inline)
		c.inline = append(c.inline, tag.Data)
	case !inlineVoidElements[name]:
		c.inline = c.inline[:0]
		c.startBlock(tag)
	case name == atom.Wbr && c.foreignDepth > 0:
		c.open.push(tag.Data, inline)
	}
	if !displacedElements[name] && !tableElements[name] {
		c.endText()
	}
}

// startBlock follows the start tag of an element that is not known to be inline.
func (c *counter) startBlock(tag html.Token) {
	switch name := tag.DataAtom; {
	case untrackedElements[name]:
		c.open.push(tag.Data, barrier)
		c.loseTrack()
		c.lostSize += nodeSize // its marker may stay in the parser's list
	case name == atom.Html, name == atom.Body: // the parser merges their attributes in a new map
		c.rootAttributes += len(tag.Attr)
		c.cost += 4 * attributeSize * c.rootAttributes
	case tableElements[name] && !c.lost:
		c.startTableElement(name)
	case tableElements[name], name == atom.Select:
		c.open.push(tag.Data, barrier)
	case name == atom.Form: // the parser may ignore its end tag
		c.open.push("", block)
	case siblingElements[name]:
		c.open.remove(tag.Data, 0)
		c.open.push(tag.Data, block)
	case name != atom.Hr && name != atom.Meta: // other void elements can have content in SVG
		c.open.push(tag.Data, block)
	}
}

func (c *counter) endTag(tag html.Token) {
	name := tag.DataAtom
	c.open.remove(tag.Data, c.active.newest(name))
	last := len(c.inline) - 1
	if last >= 0 && c.inline[last] == tag.Data {
		c.inline = c.inline[:last]
		if formattingElements[name] {
			c.active.close(name)
		}
		return
	}
	c.inline = c.inline[:0]
	switch {
	case name == atom.Html, name == atom.Body:
		c.afterBody = true
	case tableElements[name]:
		c.endTableElement(name)
	default:
		c.closeActive(name)
	}
}

// closeActive removes the newest active element of a name, if the parser is sure to do that
// whatever lies in the element. A dropped element that is still open would take the end tag.
func (c *counter) closeActive(name atom.Atom) {
	newest := c.active.newest(name)
	if newest > 0 && !c.lost && !c.active.crowded[name] && c.open.canCross(newest) {
		c.active.close(name)
	}
}

// followForeign follows a tag into and out of SVG and MathML. It loses track where they contain
// HTML, or elements that have the names of HTML's tables and formatting.
func (c *counter) followForeign(tag html.Token) {
	name := tag.DataAtom
	isRoot := name == atom.Svg || name == atom.Math
	if c.foreignDepth > 0 {
		inIntegration := c.integration != 0 && (tag.Type != html.EndTagToken || name != c.integration)
		if inIntegration || formattingElements[name] || tableElements[name] ||
			isRoot && name != c.foreignRoot {
			c.loseTrack()
		}
	}
	c.integration = 0
	switch {
	case tag.Type == html.StartTagToken && isRoot:
		c.foreignRoot = name
		c.foreignDepth++
	case tag.Type == html.StartTagToken && integrationPoints[name]:
		c.integration = name
	case tag.Type == html.EndTagToken && isRoot && c.foreignDepth > 0 && !c.lost:
		c.foreignDepth--
	}
}

// loseTrack assumes the worst of all that the open tables contain.
func (c *counter) loseTrack() {
	if !c.lost {
		c.open.push("", barrier) // it may be in a cell
	}
	c.lost = true
	for _, t := range c.tables {
		c.text += t.fostered
		if t.outer != c.active {
			c.lostSize += t.outer.size
		}
	}
	c.tables = nil
}
