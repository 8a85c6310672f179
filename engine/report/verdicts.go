package report

import (
	"math"
	"slices"
)

// A verdict on a fact is the number of its cell, or dropped. Each column that a query looks at has one, and they
// are joined by a bitwise or. Only one column groups; the others say plainCell or dropped.
const (
	dropped   = -1
	plainCell = 0 // has the empty key

	undecided = math.MinInt32 // only in verdicts.byCode
)

func passIf(condition bool) int32 {
	if condition {
		return plainCell
	}
	return dropped
}

// verdicts has one for each code of a dimension. A code is decided when it is first needed,
// because the facts of one team have few of a centre's queues and agents. In the zero value all are plainCell.
type verdicts struct {
	byCode []int32 // nil if all are plainCell
	decide func(code int64) int32

	isComplete   bool               // no code is undecided; the following fields are valid
	passing      int                // the number of codes that are not dropped
	firstPassing [maxSearched]int64 // the first of these codes
}

// newVerdicts returns undecided verdicts on a number of codes, in the memory of a buffer.
func newVerdicts(buffer *[]int32, codes int, decide func(code int64) int32) verdicts {
	*buffer = slices.Grow((*buffer)[:0], codes)[:codes]
	fill(*buffer, undecided)
	return verdicts{byCode: *buffer, decide: decide}
}

func (v *verdicts) isPlain() bool { return v.byCode == nil }

func (v *verdicts) on(code int64) int32 {
	if v.isPlain() {
		return plainCell
	}
	if v.byCode[code] == undecided {
		v.byCode[code] = v.decide(code)
	}
	return v.byCode[code]
}

// decideAll makes the verdicts complete.
func (v *verdicts) decideAll() {
	if v.isComplete {
		return
	}
	isPlain := true
	for code := range int64(len(v.byCode)) {
		verdict := v.on(code)
		v.note(code, verdict)
		isPlain = isPlain && verdict == plainCell
	}
	v.isComplete = true
	if isPlain {
		v.byCode = nil
	}
}

// decideOnly makes new verdicts complete by dropping all codes but some distinct ones.
func (v *verdicts) decideOnly(codes []int64) {
	fill(v.byCode, dropped)
	for _, code := range codes {
		v.byCode[code] = v.decide(code)
		v.note(code, v.byCode[code])
	}
	v.isComplete = true
}

func (v *verdicts) note(code int64, verdict int32) {
	if verdict == dropped {
		return
	}
	if v.passing < maxSearched {
		v.firstPassing[v.passing] = code
	}
	v.passing++
}

// passAny reports whether one of some codes passes.
func (v *verdicts) passAny(codes varints) bool {
	for len(codes) > 0 {
		if v.on(int64(codes.next())) != dropped {
			return true
		}
	}
	return false
}

// passFew reports whether it is known that at most one code in eight passes.
func (v *verdicts) passFew() bool {
	return v.isComplete && !v.isPlain() && v.passing*8 <= len(v.byCode)
}

// fill sets all values. Copying is several times faster than a loop.
func fill[T any](values []T, value T) {
	if len(values) == 0 {
		return
	}
	values[0] = value
	for done := 1; done < len(values); done *= 2 {
		copy(values[done:], values[:done])
	}
}
