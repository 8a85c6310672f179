package rules

import (
	"regexp/syntax"
	"slices"
	"unicode"

	"parley/engine/spelling"
)

// This file has a Bloom filter that skips most rules without testing their conditions. The filter contains the values of a conversation's fields
// and the trigrams of its texts. A guard is three bits that are set whenever a condition holds.

const filterBits = 4096

type filter [filterBits / 64]uint64

// guard has positions in a filter. Position 0 is always set, so the zero guard always passes.
type guard [3]uint16

func (f *filter) set(bit uint16)      { f[bit/64%uint16(len(f))] |= 1 << (bit % 64) }
func (f *filter) has(bit uint16) bool { return f[bit/64%uint16(len(f))]&(1<<(bit%64)) != 0 }
func (f *filter) passes(g guard) bool { return f.has(g[0]) && f.has(g[1]) && f.has(g[2]) }

// position maps a number to one of filterBits by Fibonacci hashing.
func position(n uint32) uint16 { return uint16(n * 2654435769 >> 20) }

func trigramAt(text string, i int) uint16 {
	return position(uint32(text[i])<<16 | uint32(text[i+1])<<8 | uint32(text[i+2]))
}

func valueAt(value string) uint16 {
	h := uint32(2166136261) // FNV-1a
	for i := range len(value) {
		h = (h ^ uint32(value[i])) * 16777619
	}
	return position(h)
}

// guarded has the fields that the filter needs, with a bit for each: their values, the trigrams of the texts that are compared, and the
// trigrams of the texts that patterns get.
type guarded struct{ values, trigrams, patterns uint32 }

func (f *filter) setTrigrams(text string) {
	for i := 0; i+3 <= len(text); i++ {
		f.set(trigramAt(text, i))
	}
}

func (f *filter) fill(facts *Facts, fields guarded) {
	f.set(0)
	for field := range Attribute {
		if fields.values&(1<<field) != 0 {
			f.set(valueAt(facts.fold(field)))
		}
		if fields.trigrams&(1<<field) != 0 {
			f.setTrigrams(facts.fold(field))
		}
		if fields.patterns&(1<<field) != 0 {
			f.setTrigrams(spelling.Search(facts.Values[field]))
		}
		for _, l := range facts.labels(field) {
			f.set(valueAt(string(l[:])))
		}
	}
	for _, text := range facts.Attributes {
		f.set(valueAt(Attribute.fold(text)))
	}
}

// guards returns guards of which one passes whenever the condition holds, or nil if there are none. It adds the field to those that the
// filter needs.
func (c *condition) guards(fields *guarded) (all []guard) {
	_, numeric := number(c.value)
	var parts []string
	switch {
	case c.field == Attribute && (c.op != "is" || numeric || c.value == "false"), c.field == Language && c.op == "is":
	case c.field == Addition, c.mayNameAddition():
	case c.op == "is":
		fields.values |= 1 << c.field
		return []guard{{valueAt(c.value)}}
	case (c.op == "contains" || c.op == "has_word") && len(c.value) >= 3:
		parts = []string{c.value}
		fields.trigrams |= 1 << c.field
	case c.op == "matches" && c.field != Page: // which has two forms
		if tree, err := syntax.Parse(c.value, syntax.Perl); err == nil {
			parts = literals(tree)
		}
		if parts != nil {
			fields.patterns |= 1 << c.field
		}
	}
	for _, p := range parts {
		last := len(p) - 3
		all = append(all, guard{trigramAt(p, last), trigramAt(p, last/2), trigramAt(p, 0)})
	}
	return all
}

// literals returns folded texts of three or more bytes, of which one is in every match of a pattern. It returns nil if it knows none.
func literals(pattern *syntax.Regexp) (all []string) {
	switch pattern.Op {
	case syntax.OpLiteral:
		// Folding a part of a text gives a part of the folded text only in ASCII.
		text := spelling.Search(string(pattern.Rune))
		if len(text) >= 3 && slices.Max(pattern.Rune) <= unicode.MaxASCII {
			return []string{text}
		}
	case syntax.OpCapture, syntax.OpPlus:
		return literals(pattern.Sub[0])
	case syntax.OpConcat:
		for _, part := range pattern.Sub {
			if all = literals(part); all != nil {
				break
			}
		}
	case syntax.OpAlternate:
		for _, part := range pattern.Sub {
			some := literals(part)
			if some == nil {
				return nil
			}
			all = append(all, some...)
		}
	}
	return all
}

// guards returns guards of which one passes whenever the rule matches. It prefers those of the text, which exclude most.
func (r *Compiled) guards(fields *guarded) []guard {
	var best []guard
	for i := range r.all {
		if g := r.all[i].guards(fields); g != nil && (best == nil || r.all[i].field == Text) {
			if best = g; r.all[i].field == Text {
				return best
			}
		}
	}
	var ofAny []guard
	for i := range r.any {
		g := r.any[i].guards(fields)
		if g == nil {
			ofAny = nil
			break
		}
		ofAny = append(ofAny, g...)
	}
	switch {
	case ofAny != nil:
		return ofAny
	case best != nil:
		return best
	}
	return []guard{{}}
}
