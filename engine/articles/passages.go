package articles

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"
)

// Lengths of a passage, in code points.
const (
	maxPassage = 600
	maxHeading = 100 // a paragraph up to this length belongs to the next one
)

// omission follows a passage of an excerpt in place of those that are left out.
const omission = "\n[…]\n"

// passage is a part of a text.
type passage struct {
	text     string
	context  string // the headings and the header of a table under which it begins
	slot     slot
	priority float64
	kept     bool
}

// cost is the most code points that a passage adds to an excerpt.
func (p *passage) cost() int { return utf8.RuneCountInString(p.standalone() + omission) }

// standalone returns a passage below its headings and the header of its table.
func (p *passage) standalone() string { return p.context + p.text }

// Excerpts shortens texts, of which the first is the best match, to room code points together, by leaving out the passages that fit the
// questions least. A text that fits into an equal share of the room stays whole, and each other one keeps its best passage if that fits.
func Excerpts(texts, questions []string, room int) []string {
	if utf8.RuneCountInString(strings.Join(texts, "")) <= room {
		return texts
	}
	share := room / len(texts)
	divided := make([][]*passage, len(texts)) // nil for a text that stays whole
	var all []*passage
	for i, text := range texts {
		if n := utf8.RuneCountInString(text); n <= share {
			room -= n
			continue
		}
		divided[i] = passagesOf(text)
		all = append(all, divided[i]...)
	}
	prioritize(all, questions)
	keep := func(p *passage) {
		if !p.kept && p.cost() <= room {
			p.kept, room = true, room-p.cost()
		}
	}
	byPriority := func(a, b *passage) int { return cmp.Compare(b.priority, a.priority) }
	for place, passages := range divided {
		if passages != nil {
			weigh(passages, place)
			keep(slices.MinFunc(passages, byPriority))
		}
	}
	slices.SortStableFunc(all, byPriority)
	for _, p := range all {
		keep(p)
	}
	excerpts := slices.Clone(texts)
	for i, passages := range divided {
		if passages != nil {
			excerpts[i] = join(passages)
		}
	}
	return excerpts
}

// prioritize ranks passages as if each was an article. The best one for a question gains 1.
func prioritize(passages []*passage, questions []string) {
	x := newIndex()
	for _, p := range passages {
		p.slot = x.add("", p.standalone(), "")
	}
	scope := x.scope()
	for _, p := range passages {
		scope.include(p.slot)
	}
	for _, question := range questions {
		scores, _ := scope.scores(split(question))
		if best := slices.Max(scores); best > 0 {
			for _, p := range passages {
				p.priority += scores[p.slot] / best
			}
		}
	}
}

// weigh adjusts the priorities of the passages of the text at a place in the ranking. An answer often goes on in the next passage, or
// has other words than the question. So the neighbours of a match count too, and a little of the rest, above all in the first texts.
func weigh(passages []*passage, place int) {
	own := make([]float64, len(passages)+2)
	for i, p := range passages {
		own[i+1] = p.priority
	}
	for i, p := range passages {
		p.priority = (max(own[i]/2, own[i+1], own[i+2]/3) + 0.2) / float64(1+place)
	}
}

// passagesOf divides a text into sections and paragraphs, and long ones at the end of a line, a
// sentence or a word.
func passagesOf(text string) (passages []*passage) {
	outline := outlineOf(text)
	at := 0 // in bytes
	for rest := []rune(text); len(rest) > 0; {
		part := string(rest[:min(len(rest), maxPassage)])
		heading := len(string(rest[:min(len(rest), maxHeading)]))
		if end := strings.Index(part[heading:], "\n\n"); end >= 0 {
			part = part[:heading+end+2]
		} else if len(rest) > maxPassage {
			for _, mark := range [...]string{"\n", ". ", "。", " "} {
				if end := strings.LastIndex(part, mark); end > len(part)/2 {
					part = part[:end+len(mark)]
					break
				}
			}
		}
		part = part[:outline.cut(at, at+len(part))-at]
		passages = append(passages, &passage{text: part, context: outline.contextAt(at)})
		at += len(part)
		rest = rest[utf8.RuneCountInString(part):]
	}
	return passages
}

// join returns the passages that are kept, in their order.
func join(passages []*passage) string {
	var b strings.Builder
	for i, p := range passages {
		if p.kept && i > 0 && !passages[i-1].kept {
			b.WriteString(p.context)
		}
		switch {
		case !p.kept:
		case i+1 < len(passages) && !passages[i+1].kept:
			b.WriteString(strings.TrimRight(p.text, " \n") + omission)
		default:
			b.WriteString(p.text)
		}
	}
	return b.String()
}
