package rules

import (
	"regexp/syntax"
	"slices"
	"unicode"
)

// widthOf returns the most steps that a program can need for one character of any text.
//
// A matcher runs each instruction at most once for a character, and only those that follow the start
// or an instruction that has accepted the previous character. That can be every class, but only the
// literals of one letter. So a list of words is much cheaper than a repetition of the same length.
func widthOf(program *syntax.Prog) int {
	always := []uint32{uint32(program.Start)}
	afterLetter := map[rune][]uint32{}
	for _, i := range program.Inst {
		switch len(i.Rune) {
		case 0:
		case 1:
			letter := smallestCase(i.Rune[0])
			afterLetter[letter] = append(afterLetter[letter], i.Out)
		default:
			always = append(always, i.Out)
		}
	}
	reached := make([]bool, len(program.Inst))
	common, most := reach(program, reached, always...), 0
	for _, next := range afterLetter {
		most = max(most, reach(program, slices.Clone(reached), next...))
	}
	return common + most
}

// reach marks the instructions that follow from some without reading a character. It returns the
// steps of those that were not marked yet.
func reach(program *syntax.Prog, reached []bool, from ...uint32) (steps int) {
	for _, pc := range from {
		if reached[pc] {
			continue
		}
		reached[pc] = true
		i := &program.Inst[pc]
		steps += stepsOf(i)
		switch i.Op {
		case syntax.InstAlt, syntax.InstAltMatch:
			steps += reach(program, reached, i.Out, i.Arg)
		case syntax.InstCapture, syntax.InstNop, syntax.InstEmptyWidth:
			steps += reach(program, reached, i.Out)
		}
	}
	return steps
}

// stepsOf weighs an instruction by its measured time. Some have to search: among the cases of a letter,
// or among the ranges of a class.
func stepsOf(i *syntax.Inst) int {
	ranges := len(i.Rune) / 2
	switch {
	case i.Op != syntax.InstRune, len(i.Rune) == 0:
		return 1
	case ranges == 0 && i.Rune[0] > unicode.MaxASCII: // (?i)ж
		return 4
	case ranges > 4: // \pL
		return 3
	case ranges == 0, ranges > 2: // (?i)a, \w
		return 2
	}
	return 1
}

// smallestCase returns the same letter for all cases of one.
func smallestCase(letter rune) rune {
	smallest := letter
	for other := unicode.SimpleFold(letter); other != letter; other = unicode.SimpleFold(other) {
		smallest = min(smallest, other)
	}
	return smallest
}
