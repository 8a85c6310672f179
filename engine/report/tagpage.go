package report

import (
	"encoding/binary"
	"iter"
	"maps"
	"slices"
)

// TagPageSize is the number of conversations whose tags are stored together. A place in a page is one byte.
const TagPageSize = 256

// tagPage is an inverted index: each tag, followed by the number and the places of the conversations that have it.
// A query skips the tags that it does not need.
type tagPage []byte

// storedTag is the code of a tag, or else 0, its size and its text. The numbers are varints.
type storedTag []byte

// all iterates over the tags with their places.
func (p tagPage) all() iter.Seq2[storedTag, []byte] {
	return func(yield func(storedTag, []byte) bool) {
		for rest := varints(p); len(rest) > 0; {
			start := rest
			if rest.next() == 0 {
				rest.nextBytes()
			}
			tag := storedTag(start[:len(start)-len(rest)])
			if !yield(tag, rest.nextBytes()) {
				return
			}
		}
	}
}

// text returns the tag as Tags has it.
func (t storedTag) text(d *Dictionary) string {
	rest := varints(t)
	code := rest.next()
	if code == 0 {
		return string(rest.nextBytes())
	}
	return d.Values[dimTag][code]
}

// SetTags returns a page with new tags for some of its conversations, which are given by their ordinals.
// Only the tags for which isCommon is true get into the dictionary.
func (e *Encoder) SetTags(page []byte, changed map[uint32]Tags, isCommon func(tag string) bool) []byte {
	var isChanged [TagPageSize]bool
	added := map[string][]byte{} // places by storedTag
	for _, ordinal := range slices.Sorted(maps.Keys(changed)) {
		place := byte(ordinal % TagPageSize)
		isChanged[place] = true
		for _, tag := range changed[ordinal] {
			stored := string(e.storeTag(tag, isCommon))
			added[stored] = append(added[stored], place)
		}
	}
	out := make([]byte, 0, len(page)+64)
	var places []byte
	for tag, before := range tagPage(page).all() {
		places = slices.DeleteFunc(append(places[:0], before...), func(place byte) bool { return isChanged[place] })
		places = append(places, added[string(tag)]...)
		delete(added, string(tag))
		out = appendTag(out, tag, places)
	}
	for _, tag := range slices.Sorted(maps.Keys(added)) {
		out = appendTag(out, storedTag(tag), added[tag])
	}
	return out
}

func (e *Encoder) storeTag(tag string, isCommon func(tag string) bool) storedTag {
	if e.codes[dimTag][tag] != 0 || isCommon(tag) {
		return binary.AppendUvarint(nil, uint64(e.Code(dimTag, []byte(tag))))
	}
	return append(binary.AppendUvarint([]byte{0}, uint64(len(tag))), tag...)
}

func appendTag(page []byte, tag storedTag, places []byte) []byte {
	if len(places) == 0 {
		return page
	}
	page = binary.AppendUvarint(append(page, tag...), uint64(len(places)))
	return append(page, places...)
}
