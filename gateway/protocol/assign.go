package protocol

import (
	"bytes"
	"encoding/json"
	"reflect"
	"strconv"

	"parley/internal/jsonscan"
)

// assign sets a field of the outermost struct if its type and its value are among the usual ones.
// Anything else leaves the whole struct to encoding/json, which also describes the errors.
func (s *scanner) assign(m member, raw []byte) {
	if m.index < 0 || !s.set(s.direct.Field(m.index).Addr().Interface(), raw) {
		s.direct = reflect.Value{}
	}
}

// set reports whether it has set a field to the value that the scanner has just passed. So do the functions below.
func (s *scanner) set(field any, raw []byte) bool {
	switch to := field.(type) {
	case *string:
		return setString(to, raw)
	case *bool:
		return setBool(to, raw)
	case *uint64:
		return setNumber(to, raw)
	case *uint32:
		return setNumber(to, raw)
	case *int64:
		return setNumber(to, raw)
	case *int:
		return setNumber(to, raw)
	case **bool:
		return setPointer(to, raw, setBool)
	case **int:
		return setPointer(to, raw, setNumber)
	case *[]string:
		return setList(to, raw, setString)
	case *[]Cursor:
		return setList(to, raw, func(c *Cursor, raw []byte) bool { return Decode(raw, c) == nil })
	case *json.RawMessage:
		if s.unchecked <= s.pos-len(raw) || json.Valid(raw) {
			*to = bytes.Clone(raw)
			return true
		}
	}
	return false
}

func setString(to *string, raw []byte) bool {
	if raw[0] != '"' || bytes.IndexByte(raw, '\\') >= 0 {
		return false
	}
	*to = string(raw[1 : len(raw)-1])
	return true
}

func setBool(to *bool, raw []byte) bool {
	if string(raw) != "true" && string(raw) != "false" {
		return false
	}
	*to = raw[0] == 't'
	return true
}

func setNumber[T int | int64 | uint32 | uint64](to *T, raw []byte) bool {
	if !isNatural(raw) {
		return false
	}
	n, err := strconv.ParseInt(string(raw), 10, 64)
	if err != nil || int64(T(n)) != n {
		return false
	}
	*to = T(n)
	return true
}

func setPointer[T any](to **T, raw []byte, set func(*T, []byte) bool) bool {
	value := new(T)
	if *to != nil || !set(value, raw) {
		return false
	}
	*to = value
	return true
}

func setList[T any](to *[]T, raw []byte, set func(*T, []byte) bool) bool {
	list := []T{}
	isSet := *to == nil && jsonscan.Elements(raw, func(element []byte) bool {
		list = append(list, *new(T))
		return set(&list[len(list)-1], element)
	})
	if isSet {
		*to = list
	}
	return isSet
}

// isNatural reports whether a text is a number of JSON that has only digits.
func isNatural(text []byte) bool {
	for _, c := range text {
		if c < '0' || c > '9' {
			return false
		}
	}
	return len(text) == 1 || len(text) > 1 && text[0] != '0'
}

func isSimpleLiteral(text []byte) bool {
	return isNatural(text) || string(text) == "true" || string(text) == "false" || string(text) == "null"
}
