package htmlguard

import (
	"cmp"
	"slices"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// Sizes in bytes of html.Node and html.Attribute.
const (
	nodeSize      = 112
	attributeSize = 48
)

// maxIdentical is how many equal formatting elements stay active (the "Noah's Ark clause").
const maxIdentical = 3

// activeList has at least the elements of the parser's "list of active formatting elements" for
// one table cell, or for the page outside of all cells. The parser may copy them after each tag.
type activeList struct {
	size int // bytes of one copy of all elements

	byName    map[atom.Atom][]activeElement // the oldest first
	identical map[string]int                // by activeElement.key
	crowded   map[atom.Atom]bool            // names of which the parser may have dropped an element
}

type activeElement struct {
	key    string // the name and the sorted attributes
	size   int
	number int // as in openElements
}

// open adds the element of a start tag.
func (l *activeList) open(tag html.Token, number int) {
	if l.byName == nil {
		l.byName = map[atom.Atom][]activeElement{}
		l.identical = map[string]int{}
		l.crowded = map[atom.Atom]bool{}
	}
	slices.SortFunc(tag.Attr, func(a, b html.Attribute) int { return cmp.Compare(a.Key, b.Key) })
	tag.Type = html.StartTagToken // HTML ignores the slash of <b/>
	e := activeElement{key: tag.String(), number: number}
	// Copies share their strings, but whoever reads the tree reads them for each copy.
	e.size = nodeSize + attributeSize*len(tag.Attr) + len(e.key)

	l.byName[tag.DataAtom] = append(l.byName[tag.DataAtom], e)
	l.identical[e.key]++
	if l.identical[e.key] > maxIdentical {
		l.crowded[tag.DataAtom] = true
	} else {
		l.size += e.size
	}
}

// newest returns the number of the newest element of a name, or 0.
func (l *activeList) newest(name atom.Atom) int {
	all := l.byName[name]
	if len(all) == 0 {
		return 0
	}
	return all[len(all)-1].number
}

// newerThan returns the elements that were opened after the one with a number, the oldest first.
func (l *activeList) newerThan(number int) []openElement {
	var newer []openElement
	for name, all := range l.byName {
		for _, e := range slices.Backward(all) {
			if e.number <= number {
				break
			}
			newer = append(newer, openElement{name.String(), inline, e.number})
		}
	}
	slices.SortFunc(newer, func(a, b openElement) int { return cmp.Compare(a.number, b.number) })
	return newer
}

// close removes the newest element of a name. There must be one.
func (l *activeList) close(name atom.Atom) {
	all := l.byName[name]
	e := all[len(all)-1]
	l.byName[name] = all[:len(all)-1]
	l.identical[e.key]--
	if l.identical[e.key] < maxIdentical {
		l.size -= e.size
	}
}
