// Package jsonscan splits a JSON object into its members in one pass and without allocations. encoding/json makes two passes, each with a
// function call for every byte, which made it the largest cost of a client.
package jsonscan

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"math/bits"
	"unicode/utf8"
)

// maxDepth is how deep arrays and objects may be nested.
const maxDepth = 100

// Members calls each for the members of an object, until it returns false. name is the text between the quotes, with its escapes. Both
// arguments are parts of data. The result is true if data is a valid object of at most 100 levels, and each has accepted all members.
func Members(data []byte, each func(name, value []byte) bool) bool {
	s := scanner{data: data}
	s.space()
	return s.skip('{') && s.object(each, 1) && s.end()
}

// Elements is Members for an array.
func Elements(data []byte, each func(value []byte) bool) bool {
	s := scanner{data: data}
	s.space()
	return s.skip('[') && s.array(each, 1) && s.end()
}

// Member returns the first member of an object that has the name, or nil. It does not read what follows that member.
func Member(data []byte, name string) (found []byte) {
	Members(data, func(n, value []byte) bool {
		if string(n) == name {
			found = value
		}
		return found == nil
	})
	return found
}

// String decodes a value that Members has found. ok is false unless it is a string.
func String(value []byte) (s string, ok bool) {
	if len(value) < 2 || value[0] != '"' {
		return "", false
	}
	if bytes.IndexByte(value, '\\') < 0 && utf8.Valid(value) {
		return string(value[1 : len(value)-1]), true
	}
	var decoded string
	err := json.Unmarshal(value, &decoded)
	return decoded, err == nil
}

// scanner reads JSON. Its methods report whether they have read what they are named for.
type scanner struct {
	data []byte
	at   int
}

func (s *scanner) space() {
	const spaces uint64 = 1<<' ' | 1<<'\t' | 1<<'\r' | 1<<'\n'
	for s.at < len(s.data) && spaces>>s.data[s.at]&1 != 0 {
		s.at++
	}
}

func (s *scanner) end() bool {
	s.space()
	return s.at == len(s.data)
}

func (s *scanner) skip(c byte) bool {
	if s.at < len(s.data) && s.data[s.at] == c {
		s.at++
		return true
	}
	return false
}

func (s *scanner) oneOf(all string) bool {
	for i := range len(all) {
		if s.skip(all[i]) {
			return true
		}
	}
	return false
}

func (s *scanner) word(w string) bool {
	if end := s.at + len(w); end <= len(s.data) && string(s.data[s.at:end]) == w {
		s.at = end
		return true
	}
	return false
}

func (s *scanner) value(depth int) bool {
	switch {
	case s.skip('"'):
		return s.text()
	case s.skip('{'):
		return depth < maxDepth && s.object(nil, depth+1)
	case s.skip('['):
		return depth < maxDepth && s.array(nil, depth+1)
	}
	return s.word("true") || s.word("false") || s.word("null") || s.number()
}

// object reads what follows the opening brace. each may be nil.
func (s *scanner) object(each func(name, value []byte) bool, depth int) bool {
	if s.space(); s.skip('}') {
		return true
	}
	for {
		s.space()
		begin := s.at
		if !s.skip('"') || !s.text() {
			return false
		}
		name := s.data[begin+1 : s.at-1]
		if s.space(); !s.skip(':') {
			return false
		}
		s.space()
		begin = s.at
		if !s.value(depth) || each != nil && !each(name, s.data[begin:s.at:s.at]) {
			return false
		}
		if s.space(); !s.skip(',') {
			return s.skip('}')
		}
	}
}

// array reads what follows the opening bracket. each may be nil.
func (s *scanner) array(each func(value []byte) bool, depth int) bool {
	if s.space(); s.skip(']') {
		return true
	}
	for {
		s.space()
		begin := s.at
		if !s.value(depth) || each != nil && !each(s.data[begin:s.at:s.at]) {
			return false
		}
		if s.space(); !s.skip(',') {
			return s.skip(']')
		}
	}
}

// text reads what follows the opening quote.
func (s *scanner) text() bool {
	for {
		data, at := s.data, s.at
		for n := 8; n == 8 && at+8 <= len(data); at += n {
			n = ordinaryBytes(binary.LittleEndian.Uint64(data[at:]))
		}
		for at < len(data) && data[at] >= ' ' && data[at] != '"' && data[at] != '\\' {
			at++
		}
		if s.at = at; !s.skip('\\') {
			return s.skip('"')
		}
		const hex = "0123456789abcdefABCDEF"
		if !s.oneOf(`"\/bfnrt`) && !(s.skip('u') && s.oneOf(hex) && s.oneOf(hex) && s.oneOf(hex) && s.oneOf(hex)) {
			return false
		}
	}
}

// ordinaryBytes returns how many of eight bytes precede the first control character, quote or backslash. An ASCII byte that is less
// than what is subtracted from it gets its highest bit set.
func ordinaryBytes(word uint64) int {
	const each = 0x0101010101010101
	control, quote, backslash := word-each*' ', (word^each*'"')-each, (word^each*'\\')-each
	return bits.TrailingZeros64((control|quote|backslash)&^word&(each*utf8.RuneSelf)) / 8
}

func (s *scanner) number() bool {
	s.skip('-')
	if !s.skip('0') && !s.digits() || s.skip('.') && !s.digits() {
		return false
	}
	if !s.oneOf("eE") {
		return true
	}
	s.oneOf("+-")
	return s.digits()
}

func (s *scanner) digits() bool {
	begin := s.at
	for s.at < len(s.data) && s.data[s.at]-'0' <= 9 {
		s.at++
	}
	return s.at > begin
}
