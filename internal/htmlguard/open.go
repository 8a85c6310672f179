package htmlguard

import "slices"

const (
	maxDepth     = 512 // open elements that the parser allows
	maxAdoptions = 8   // blocks that the adoption agency crosses for one end tag
	maxSearch    = 32  // open elements that the counter searches for a tag
)

// kind is what an open element does to the end tag of an element around it.
type kind uint8

const (
	inline  kind = iota // nothing
	block               // the parser may ignore the end tag, or adopts the block
	barrier             // the parser ignores the end tag
)

// openElements has at least the elements of the parser's "stack of open elements", except for the
// rows and cells of tables. An active element also stands for its copy.
type openElements struct {
	stack  []openElement // the innermost last
	pushed int
}

type openElement struct {
	name   string
	kind   kind
	number int // counts the start tags
}

// push adds an element, and returns its number.
func (o *openElements) push(name string, k kind) int {
	o.pushed++
	o.stack = append(o.stack, openElement{name, k, o.pushed})
	return o.pushed
}

func (o *openElements) truncate(depth int) { o.stack = o.stack[:depth] }

// innermost returns as many elements as the counter searches.
func (o *openElements) innermost() []openElement { return o.stack[max(0, len(o.stack)-maxSearch):] }

// remove removes the element that an end tag is sure to close. The elements in it stay, because
// the parser may have closed that element before it has opened them. active is the number of the
// active element that takes the end tag from older ones, or 0.
func (o *openElements) remove(name string, active int) {
	for i, e := range slices.Backward(o.innermost()) {
		if e.name == name && e.kind != barrier && e.number >= active {
			_ = slices.Delete(o.innermost(), i, i+1)
			o.truncate(len(o.stack) - 1)
			return
		}
		if e.kind != inline {
			return
		}
	}
}

// canCross reports whether the end tag of a formatting element is sure to cross all that has been
// opened since the element with that number.
func (o *openElements) canCross(number int) bool {
	blocks := 0
	for _, e := range slices.Backward(o.innermost()) {
		if e.number <= number {
			return true
		}
		if e.kind == block {
			blocks++
		}
		if e.kind == barrier || blocks == maxAdoptions {
			return false
		}
	}
	return len(o.stack) <= maxSearch
}
