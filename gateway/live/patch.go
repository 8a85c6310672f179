package live

import (
	"bytes"
	"fmt"
	"hash/maphash"

	"parley/internal/jsonscan"
)

// appendPatch appends the patch from one JSON value to another, as PROTOCOL.md describes it. ok is false if no patch can express the change:
// a member has become null, or an array has got an array as a new element.
func appendPatch(out, old, now []byte) (_ []byte, ok bool) {
	switch {
	case len(old) > 0 && old[0] == '{' && now[0] == '{':
		return appendObjectPatch(out, old, now)
	case len(old) > 0 && old[0] == '[' && now[0] == '[':
		return appendArrayPatch(out, old, now)
	}
	return append(out, now...), now[0] != 'n'
}

func appendObjectPatch(out, old, now []byte) (_ []byte, ok bool) {
	left := map[string][]byte{}
	jsonscan.Members(old, func(name, value []byte) bool {
		left[string(name)] = value
		return true
	})
	out = append(out, '{')
	ok = jsonscan.Members(now, func(name, value []byte) (ok bool) {
		before := left[string(name)]
		if delete(left, string(name)); bytes.Equal(before, value) {
			return true
		}
		out, ok = appendPatch(fmt.Appendf(out, `"%s":`, name), before, value)
		out = append(out, ',')
		return ok
	})
	for name := range left {
		out = fmt.Appendf(out, `"%s":null,`, name)
	}
	return closeWith(out, '}'), ok
}

func appendArrayPatch(out, old, now []byte) (_ []byte, ok bool) {
	var elements [][]byte
	positions, seed := map[uint64]int{}, maphash.MakeSeed() // keys of type string would copy the array
	jsonscan.Elements(old, func(element []byte) bool {
		positions[maphash.Bytes(seed, element)], elements = len(elements), append(elements, element)
		return true
	})
	var start, count int
	endRun := func() {
		if count > 0 {
			out, count = fmt.Appendf(out, "[%d,%d],", start, count), 0
		}
	}
	out = append(out, '[')
	ok = jsonscan.Elements(now, func(element []byte) bool {
		at, kept := positions[maphash.Bytes(seed, element)]
		if kept = kept && bytes.Equal(elements[at], element); !kept || at != start+count {
			endRun()
			start = at
		}
		if kept {
			count++
			return true
		}
		out = append(append(out, element...), ',')
		return element[0] != '['
	})
	endRun()
	return closeWith(out, ']'), ok
}

// closeWith ends an array or an object whose elements were each written with a comma.
func closeWith(out []byte, bracket byte) []byte {
	return append(bytes.TrimSuffix(out, []byte{','}), bracket)
}
