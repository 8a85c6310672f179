package live

import (
	"bytes"
	"slices"

	"github.com/cespare/xxhash/v2"
)

// outline has the hashes of a JSON value and of its parts, which is all that a patch needs of the old value.
// The hashes are the same on every node. An outline is never modified.
type outline struct {
	hash uint64
	kind outlineKind

	members []member // of an object

	length    int      // the number of elements of an array
	runLength int      // the number of elements in a run; the last run may be shorter
	runs      []uint64 // the hash of each run

	// An outline that was decoded from a version lacks these.
	json     []byte
	elements [][]byte
}

type outlineKind byte

const (
	scalar  outlineKind = iota // also a member that is missing
	unknown                    // only the hash is known
	object
	array
)

type member struct {
	name string // with its escapes
	outline
}

// outlineOf returns the outline of valid JSON without white space. Each element of an array is a run.
func outlineOf(json []byte) outline {
	o, _ := cutOutline(json)
	return o
}

// cutOutline returns the outline of the value with which a text begins, and the rest. It reads each byte once and
// checks nothing, which takes a fraction of the time of a parser.
func cutOutline(text []byte) (o outline, rest []byte) {
	switch text[0] {
	case '{':
		o.kind = object
		for rest = text[1:]; rest[0] != '}'; rest = bytes.TrimPrefix(rest, []byte{','}) {
			end := stringEnd(rest, 0)
			m := member{name: string(rest[1:end])}
			m.outline, rest = cutOutline(rest[end+len(`":`):])
			o.members = append(o.members, m)
		}
		rest = rest[1:]
	case '[':
		for rest = text[1:]; rest[0] != ']'; rest = bytes.TrimPrefix(rest, []byte{','}) {
			element := rest[:valueLength(rest)]
			o.elements = append(o.elements, element)
			o.runs = append(o.runs, xxhash.Sum64(element))
			rest = rest[len(element):]
		}
		o.kind, o.length, o.runLength = array, len(o.elements), 1
		rest = rest[1:]
	default:
		rest = text[valueLength(text):]
	}
	o.json = text[:len(text)-len(rest)]
	o.hash = xxhash.Sum64(o.json)
	return o, rest
}

// valueLength returns the length of the value with which a text begins.
func valueLength(text []byte) int {
	depth := 0
	for at := 0; at < len(text); at++ {
		switch text[at] {
		case '"':
			at = stringEnd(text, at)
		case '{', '[':
			depth++
		case '}', ']':
			if depth == 0 {
				return at
			}
			depth--
		case ',':
			if depth == 0 {
				return at
			}
		}
	}
	return len(text)
}

// stringEnd returns the position of the quote that closes the one at a position.
func stringEnd(text []byte, at int) int {
	for at++; text[at] != '"'; at++ {
		if text[at] == '\\' {
			at++
		}
	}
	return at
}

// rollingFactor is the base of the polynomial that joins the hashes of a run. Any large odd number serves.
const rollingFactor = 0x9e3779b97f4a7c15

// runHash returns the hash of a run from those of its elements. That of one element is its own.
func runHash(elements []uint64) (hash uint64) {
	for _, element := range elements {
		hash = hash*rollingFactor + element
	}
	return hash
}

// rollingHashes returns the hash of the run of a length that begins at each element, in linear time as rsync does.
func rollingHashes(elements []uint64, length int) []uint64 {
	if length == 0 || length > len(elements) {
		return nil
	}
	weight := uint64(1) // of the first element of a run
	for range length - 1 {
		weight *= rollingFactor
	}
	hashes := slices.Grow([]uint64{runHash(elements[:length])}, len(elements)-length)
	for n, next := range elements[length:] {
		hashes = append(hashes, (hashes[n]-elements[n]*weight)*rollingFactor+next)
	}
	return hashes
}
