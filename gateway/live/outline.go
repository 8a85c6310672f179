package live

import (
	"slices"

	"github.com/cespare/xxhash/v2"

	"parley/internal/jsonscan"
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

// outlineOf returns the outline of valid JSON. Each element of an array is a run.
func outlineOf(json []byte) outline {
	o := outline{hash: xxhash.Sum64(json), json: json}
	switch json[0] {
	case '{':
		o.kind = object
		jsonscan.Members(json, func(name, value []byte) bool {
			o.members = append(o.members, member{string(name), outlineOf(value)})
			return true
		})
	case '[':
		o.kind = array
		jsonscan.Elements(json, func(element []byte) bool {
			o.elements = append(o.elements, element)
			o.runs = append(o.runs, xxhash.Sum64(element))
			return true
		})
		o.length, o.runLength = len(o.elements), 1
	}
	return o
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
