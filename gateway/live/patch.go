package live

import (
	"bytes"
	"fmt"
)

// patchBetween returns the patch from one object to another, as PROTOCOL.md describes it. It returns nil if no patch
// can express the change: a member has become null, an array has got an array as a new element, or an object has
// changed whose old members are unknown.
func patchBetween(old, now *outline) []byte {
	if old.hash == now.hash {
		return emptyPatch
	}
	patch, ok := appendPatch(nil, old, now)
	if !ok || old.kind != object {
		return nil
	}
	return patch
}

var emptyPatch = []byte("{}")

func appendPatch(out []byte, old, now *outline) (_ []byte, ok bool) {
	switch {
	case old.kind == unknown:
		return out, false
	case old.kind == object && now.kind == object:
		return appendObjectPatch(out, old, now)
	case old.kind == array && now.kind == array:
		return appendArrayPatch(out, old, now)
	}
	return append(out, now.json...), now.json[0] != 'n'
}

func appendObjectPatch(out []byte, old, now *outline) (_ []byte, ok bool) {
	left := make(map[string]*outline, len(old.members))
	for i := range old.members {
		left[old.members[i].name] = &old.members[i].outline
	}
	out = append(out, '{')
	for i := range now.members {
		m := &now.members[i]
		before := left[m.name]
		delete(left, m.name)
		if before == nil {
			before = &outline{}
		} else if before.hash == m.hash {
			continue
		}
		out, ok = appendPatch(fmt.Appendf(out, `"%s":`, m.name), before, &m.outline)
		if !ok {
			return out, false
		}
		out = append(out, ',')
	}
	for name := range left {
		out = fmt.Appendf(out, `"%s":null,`, name)
	}
	return closeWith(out, '}'), true
}

func appendArrayPatch(out []byte, old, now *outline) (_ []byte, ok bool) {
	var start, count int
	endRun := func() {
		if count > 0 {
			out = fmt.Appendf(out, "[%d,%d],", start, count)
			count = 0
		}
	}
	find := runFinder(old, now)
	out = append(out, '[')
	for n := 0; n < now.length; {
		at, kept := find(n)
		if kept == 0 || at != start+count {
			endRun()
			start = at
		}
		if kept == 0 {
			if now.elements[n][0] == '[' {
				return out, false
			}
			out = append(append(out, now.elements[n]...), ',')
		}
		count += kept
		n += max(kept, 1)
	}
	endRun()
	return closeWith(out, ']'), true
}

// runFinder returns a function that finds the run of the old array which begins at an element of the new one.
// The count is 0 if there is none.
func runFinder(old, now *outline) func(element int) (start, count int) {
	fullRuns, rest := old.length/old.runLength, old.length%old.runLength
	starts := make(map[uint64]int, fullRuns)
	for n, hash := range old.runs[:fullRuns] {
		starts[hash] = n * old.runLength
	}
	full, short := rollingHashes(now.runs, old.runLength), rollingHashes(now.runs, rest)
	return func(element int) (start, count int) {
		if element < len(full) {
			start, found := starts[full[element]]
			if found {
				return start, old.runLength
			}
		}
		if element < len(short) && short[element] == old.runs[fullRuns] {
			return old.length - rest, rest
		}
		return 0, 0
	}
}

// closeWith ends an array or an object whose elements were each written with a comma.
func closeWith(out []byte, bracket byte) []byte {
	return append(bytes.TrimSuffix(out, []byte{','}), bracket)
}
