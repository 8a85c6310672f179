package search

import (
	"slices"
	"strings"
	"unicode/utf8"

	"parley/engine/listing"
)

// A snippet has some text before its first match, and is at most this long, in bytes.
const (
	snippetBefore = 40
	snippetLength = 200
)

// span is a match in a text, in bytes.
type span struct{ from, to int }

// matches returns where words of the clauses stand in a text, and how many different ones do.
func matches(text, language string, clauses []clause) (found []span, distinct int) {
	var words []word
	for _, c := range clauses {
		words = append(append(words, c.words...), c.traits)
	}
	matched := make([]bool, len(words))
	mark := func(field string, term []byte, from, to int) {
		for n, w := range words {
			if slices.ContainsFunc(w, func(l lookup) bool {
				return (l.field == field || l.field == fieldNames && field == fieldWords) &&
					(l.term == string(term) || l.begins && strings.HasPrefix(string(term), l.term))
			}) {
				matched[n] = true
				found = append(found, span{from, to})
			}
		}
	}
	for _, t := range append(wordsOf(text), phonesOf(text)...) {
		mark(fieldWords, t.Term, t.Start, t.End)
	}
	for _, t := range stemsOf(language, text) {
		mark(language, t.Term, t.Start, t.End)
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
	for _, m := range matched {
		if m {
			distinct++
		}
	}
	return joined, distinct
}

// excerpt chooses the message that matches best, the newest of several, and cuts the part with its first match. If the name of the
// customer, the subject or the comment on a rating matches better, it shows that. If nothing does, it shows the last message.
func (d *dialogue) excerpt(clauses []clause, h *listing.Hit) {
	speaks, best, all := language(d.view.Language), 0, 0
	for _, c := range clauses {
		all += len(c.words)
	}
	for n := len(d.messages) - 1; n >= 0 && (best < all || h.Seq == 0); n-- {
		m := &d.messages[n]
		text := strings.Join(append([]string{m.text}, m.files...), " ")
		spans, distinct := matches(text, speaks, clauses)
		if distinct > best || best == 0 && h.Seq == 0 && m.text != "" {
			best, h.Seq, h.At, h.Note = distinct, m.seq, m.at, m.note
			h.Snippet, h.Marks = snippet(text, spans)
		}
	}
	names := strings.Join(slices.Compact(slices.DeleteFunc(d.names(), func(n string) bool { return n == "" })), " · ")
	for _, text := range []string{names, d.view.Subject, d.view.Comment} {
		if spans, distinct := matches(text, speaks, clauses); distinct > best {
			best, h.Seq, h.At, h.Note = distinct, 0, d.active(), false
			h.Snippet, h.Marks = snippet(text, spans)
		}
	}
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
	for from > 0 && !utf8.RuneStart(text[from]) {
		from--
	}
	for to < len(text) && !utf8.RuneStart(text[to]) {
		to--
	}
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
