// Package fuzztest fuzzes parsers of outside input, and bounds what they allocate by the size of
// the input. Only tests may import this package.
package fuzztest

import (
	"flag"
	"hash/crc32"
	"runtime"
	"strings"
	"testing"

	"parley/internal/testlevel"
)

// Limit is how many bytes a parser may allocate.
type Limit struct {
	Fixed   int // for any input
	PerByte int // for each byte of the input
}

// Check fails the test if parse allocates more than the limit for an input of the given size.
// It may call parse twice. Other goroutines count too, so the test must not be parallel.
func (l Limit) Check(t testing.TB, size int, parse func()) {
	t.Helper()
	limit := l.Fixed + l.PerByte*size
	if allocated(parse) <= limit || testlevel.Race {
		return
	}
	again := allocated(parse) // the first call may have filled caches
	if again > limit {
		t.Errorf("an input of %d bytes allocates %d bytes, want at most %d", size, again, limit)
	}
}

func allocated(f func()) int {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return int(after.TotalAlloc - before.TotalAlloc)
}

const (
	maxRepeated = 16 << 10 // bytes that a repetition adds to an input

	// repeatEvery makes repetitions rare, because one takes as long as a hundred short inputs.
	repeatEvery = 64
)

// Run fuzzes parse within a limit. The fuzzer also repeats a part of some inputs, because a cost
// that grows faster than the input does not show in the short inputs that it prefers.
func Run(f *testing.F, limit Limit, seeds []string, parse func(t *testing.T, input string)) {
	for _, seed := range seeds {
		f.Add(seed, uint16(len(seed)/2), uint8(0))
	}
	onlySeeds := flag.Lookup("test.fuzz").Value.String() == ""
	f.Fuzz(func(t *testing.T, text string, from uint16, length uint8) {
		limit.Check(t, len(text), func() { parse(t, text) })

		// A checksum chooses the input, so the mutations of a slow one are fast again.
		chosen := crc32.ChecksumIEEE(append([]byte(text), byte(from), length))%repeatEvery == 0
		if length > 0 && (chosen || onlySeeds) {
			input := repeatPart(text, int(from), int(length))
			limit.Check(t, len(input), func() { parse(t, input) })
		}
	})
}

// repeatPart returns a text in which a part is repeated. A part outside the text changes nothing.
func repeatPart(text string, from, length int) string {
	if from+length > len(text) {
		return text
	}
	return text[:from] + strings.Repeat(text[from:from+length], maxRepeated/length) + text[from:]
}
