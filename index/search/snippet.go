package search

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/blevesearch/bleve/v2/analysis"

	"parley/engine/listing"
	"parley/engine/spelling"
)

// A snippet has some text before its first match, and is at most this long, in bytes.
const (
	snippetBefore = 40
	snippetLength = 200
)

// span is a match in a text, in bytes.
type span struct{ from, to int }

// matches returns where the clauses of a query match in a text, and a score: the parts of the query that it contains, each counted by
// the share of its words.
func matches(text, language string, p *plan) (found []span, score float64) {
	words, stems := append(wordsOf(text), wholesOf(text)...), stemsOf(language, text)
	mark := func(w word) bool {
		before := len(found)
		for _, l := range w {
			var tokens analysis.TokenStream
			switch l.field {
			case fieldWords, fieldNames:
				tokens = words
			case language:
				tokens = stems
			}
			for _, t := range tokens {
				if l.accepts(string(t.Term)) {
					found = append(found, span{t.Start, t.End})
				}
			}
		}
		return len(found) > before
	}
	shares := make([]float64, p.parts)
	for _, c := range p.clauses {
		matched := 0
		if !c.phrase {
			for _, w := range c.words {
				if mark(w) {
					matched++
				}
			}
		} else if all := c.occurrences(sequenceOf(text)); len(all) > 0 {
			found, matched = append(found, all...), len(c.words)
		}
		share := float64(matched) / float64(max(1, len(c.words)))
		if mark(c.traits) {
			share = 1
		}
		for n := c.from; n < c.to; n++ {
			shares[n] = max(shares[n], share)
		}
	}
	for _, share := range shares {
		score += share
	}
	slices.SortFunc(found, func(a, b span) int { return a.from - b.from })
	joined := found[:0]
	for _, s := range found {
		if n := len(joined); n > 0 && s.from <= joined[n-1].to {
			joined[n-1].to = max(joined[n-1].to, s.to)
		} else {
			joined = append(joined, s)
		}
	}
	return joined, score
}

// bestScore returns the score of a text that contains everything of a query that can stand in a text.
func (p *plan) bestScore() (score float64) {
	for _, c := range p.clauses {
		if c.to == c.from+1 && (len(c.words) > 0 || slices.ContainsFunc(c.traits, func(l lookup) bool { return l.field != fieldTraits })) {
			score++
		}
	}
	return score
}

// beginnings returns the first letters of the words of a query and of their stems. A text that matches nearly always contains one of them. A
// query with a number or an address has none, because those have many spellings.
func (p *plan) beginnings() (all []string) {
	for _, c := range p.clauses {
		if slices.ContainsFunc(c.traits, func(l lookup) bool { return l.field != fieldTraits }) {
			return nil
		}
		for _, l := range slices.Concat(c.words...) {
			letters := []rune(l.term)
			all = append(all, string(letters[:min(len(letters), max(3, len(letters)-1), 5)]))
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// passage is a text of a conversation with its matches.
type passage struct {
	message *message // nil for the names and the details
	text    string
	marked  []span
	score   float64
}

func withFiles(text string, m *message) string {
	return strings.Join(append([]string{text}, m.files...), " ")
}

// bestPassage returns the message that matches best, the newest of several, or the name of the customer or one of the details if that matches
// better. If nothing does, it returns the last message. With beginnings, only the texts that contain one of them are analysed.
func (d *dialogue) bestPassage(p *plan, beginnings []string) (best passage) {
	speaks, all := language(d.view.Language), p.bestScore()
	rate := func(m *message, text string) passage {
		rated, folded := passage{message: m, text: text}, spelling.Search(text)
		if beginnings == nil || slices.ContainsFunc(beginnings, func(b string) bool { return strings.Contains(folded, b) }) {
			rated.marked, rated.score = matches(text, speaks, p)
		}
		return rated
	}
	for n := len(d.messages) - 1; n >= 0 && (best.score < all || best.message == nil); n-- {
		m := &d.messages[n]
		if next := rate(m, withFiles(m.text, m)); next.score > best.score || best.message == nil && m.text != "" {
			best = next
		}
	}
	names := strings.Join(slices.Compact(slices.DeleteFunc(d.names(), func(n string) bool { return n == "" })), " · ")
	for _, text := range append([]string{names}, d.details()...) {
		if next := rate(nil, text); next.score > best.score {
			best = next
		}
	}
	return best
}

// excerpt cuts the part with the first match from the best passage. plain removes the formatting marks of a message.
func (d *dialogue) excerpt(p *plan, plain func(string) string, h *listing.Hit) {
	beginnings := p.beginnings()
	best := d.bestPassage(p, beginnings)
	if best.score == 0 && beginnings != nil { // an irregular form, or another spelling
		best = d.bestPassage(p, nil)
	}
	if m := best.message; m != nil {
		h.Seq, h.At, h.Note = m.seq, m.at, m.note
		if text := withFiles(plain(m.text), m); text != best.text {
			best.text = text
			best.marked, _ = matches(text, language(d.view.Language), p)
		}
	}
	h.Snippet, h.Marks = snippet(best.text, best.marked)
}

// snippet cuts a text around its first match. Marks are in code points.
func snippet(text string, spans []span) (string, []uint32) {
	from, to := 0, len(text)
	if len(spans) > 0 && spans[0].from > snippetBefore {
		from = spans[0].from - snippetBefore
		if space := strings.IndexAny(text[from:spans[0].from], " \n"); space >= 0 {
			from += space + 1
		}
	}
	if to-from > snippetLength {
		to = from + snippetLength
		if space := strings.LastIndexAny(text[from:to], " \n"); space > snippetLength/2 {
			to = from + space
		}
	}
	from, to = spelling.CharacterStart(text, from), spelling.CharacterStart(text, to)
	head, tail := "", ""
	if from > 0 {
		head = "…"
	}
	if to < len(text) {
		tail = "…"
	}
	var marks []uint32
	at := func(n int) uint32 { return uint32(utf8.RuneCountInString(head) + utf8.RuneCountInString(text[from:n])) }
	for _, s := range spans {
		if s.from >= from && s.to <= to {
			marks = append(marks, at(s.from), at(s.to))
		}
	}
	return head + oneLine.Replace(text[from:to]) + tail, marks
}

// oneLine keeps the number of code points, which marks count.
var oneLine = strings.NewReplacer("\n", " ", "\r", " ", "\t", " ")
