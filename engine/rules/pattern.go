package rules

import (
	"errors"
	"fmt"
	"regexp"
	"regexp/syntax"
	"strings"
	"unicode"
	"unicode/utf8"

	"parley/engine/spelling"
)

// pattern is the value of a condition with the operator matches.
type pattern struct {
	*regexp.Regexp
	program *syntax.Prog // is set only if \b and \B have to know other letters than those of ASCII
	width   int          // the most steps for one character
}

// The notation of JavaScript and Perl, such as /late parcel/i. It needs a flag, because /tents/ is also a path. In an address that flag
// is i, because the others would be the beginning of the next part of the path too often.
var (
	withFlags        = regexp.MustCompile(`(?s)^/(.+)/(g?i?m?s?u?|ig)$`)
	addressWithFlags = regexp.MustCompile(`(?s)^/(.+)/(g?i)$`)
)

// Pattern returns the value of a condition with the operator matches in the syntax of RE2.
func (c *Condition) Pattern() string {
	notation := withFlags
	if c.mayTestAddress() {
		notation = addressWithFlags
	}
	m := notation.FindStringSubmatch(c.Value)
	if m == nil || m[2] == "" {
		return c.Value
	}
	if flags := strings.Trim(m[2], "gu"); flags != "" {
		return "(?" + flags + ")" + m[1]
	}
	return m[1]
}

func (c *Condition) mayTestAddress() bool {
	field, _, _ := FieldOf(c.Field)
	return field == Page || field == Attribute
}

func compilePattern(source string) (pattern, error) {
	program, err := programOf(source)
	if err != nil {
		return pattern{}, err
	}
	p := pattern{width: widthOf(program)}
	hasBoundary := strings.Contains(source, `\b`) || strings.Contains(source, `\B`)
	if hasBoundary && strings.ContainsFunc(source, func(r rune) bool { return r > unicode.MaxASCII && unicode.IsLetter(r) }) {
		p.program = program
	}
	p.Regexp, err = regexp.Compile(source)
	return p, err
}

func programOf(source string) (*syntax.Prog, error) {
	tree, err := syntax.Parse(source, syntax.Perl)
	var wrong *syntax.Error
	if errors.As(err, &wrong) {
		return nil, fmt.Errorf("the pattern has an error at %.60q: %s", wrong.Expr, wrong.Code)
	}
	program, err := syntax.Compile(tree.Simplify())
	if err != nil || len(program.Inst) > maxInstructions {
		return nil, errors.New("the pattern repeats too much")
	}
	return program, nil
}

// matches reports whether the pattern is found in a text. Package regexp sees no word boundary between a space and ü, and without look-ahead
// no other pattern can stand in for \b. So the program of a pattern that needs both is run here, in linear time as well.
func (p pattern) matches(text string) bool {
	if p.program == nil {
		return p.MatchString(text)
	}
	visited := make([]int, len(p.program.Inst)) // the last position, plus 1
	var threads, next []uint32
	for at, left := 0, rune(-1); ; {
		right, size := utf8.DecodeRuneInString(text[at:])
		if size == 0 {
			right = -1
		}
		context := contextOf(left, right)
		for threads = append(threads, uint32(p.program.Start)); len(threads) > 0; {
			pc := threads[len(threads)-1]
			if threads = threads[:len(threads)-1]; visited[pc] == at+1 {
				continue
			}
			visited[pc] = at + 1
			switch i := &p.program.Inst[pc]; i.Op {
			case syntax.InstMatch:
				return true
			case syntax.InstAlt, syntax.InstAltMatch:
				threads = append(threads, i.Out, i.Arg)
			case syntax.InstCapture, syntax.InstNop:
				threads = append(threads, i.Out)
			case syntax.InstEmptyWidth:
				if syntax.EmptyOp(i.Arg)&^context == 0 {
					threads = append(threads, i.Out)
				}
			default:
				if i.MatchRune(right) {
					next = append(next, i.Out)
				}
			}
		}
		if size == 0 {
			return false
		}
		at, left, threads, next = at+size, right, next, threads
	}
}

// contextOf is syntax.EmptyOpContext with the word boundaries of all scripts.
func contextOf(left, right rune) syntax.EmptyOp {
	context := syntax.EmptyOpContext(left, right) &^ (syntax.EmptyWordBoundary | syntax.EmptyNoWordBoundary)
	if (spelling.IsWordPart(left) || spelling.IsWordPart(right)) && !spelling.InWord(left, right) {
		return context | syntax.EmptyWordBoundary
	}
	return context | syntax.EmptyNoWordBoundary
}

// canMatch reports whether a program has a way to its end with no character before ^ and none after $.
func canMatch(program *syntax.Prog) bool {
	type state struct {
		pc           uint32
		begun, ended bool
	}
	visited := map[state]bool{}
	var from func(state) bool
	from = func(s state) bool {
		if visited[s] {
			return false
		}
		visited[s] = true
		switch i := &program.Inst[s.pc]; i.Op {
		case syntax.InstMatch:
			return true
		case syntax.InstAlt, syntax.InstAltMatch:
			return from(state{i.Out, s.begun, s.ended}) || from(state{i.Arg, s.begun, s.ended})
		case syntax.InstCapture, syntax.InstNop:
			return from(state{i.Out, s.begun, s.ended})
		case syntax.InstEmptyWidth:
			op := syntax.EmptyOp(i.Arg)
			return !(s.begun && op&syntax.EmptyBeginText != 0) && from(state{i.Out, s.begun, s.ended || op&syntax.EmptyEndText != 0})
		default:
			return !s.ended && len(i.Rune) > 0 && from(state{i.Out, true, false})
		}
	}
	return from(state{pc: uint32(program.Start)})
}
