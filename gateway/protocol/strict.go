package protocol

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"sync"
	"unicode/utf8"
)

// MaxDepth is how deep arrays and objects of a frame may be nested.
const MaxDepth = 32

// The errors of Decode. ErrUTF8 and ErrJSON mean that the frame is broken, ErrField that it has a typo or is of another version.
var (
	ErrUTF8  = errors.New("protocol: invalid UTF-8")
	ErrJSON  = errors.New("protocol: invalid JSON")
	ErrField = errors.New("protocol: unknown field")
)

// UnknownFieldError is ErrField with the name of the field.
type UnknownFieldError string

// Error implements error.
func (e UnknownFieldError) Error() string { return fmt.Sprintf("%v %q", ErrField, string(e)) }

// Unwrap returns ErrField.
func (UnknownFieldError) Unwrap() error { return ErrField }

// Decode decodes one JSON value into v, a pointer to a struct. It refuses several errors that encoding/json accepts: repeated
// keys, keys in another case, unknown fields, escaped keys, invalid UTF-8, single surrogates, nesting beyond MaxDepth, and
// data after the value.
//
// In fields of type json.RawMessage, unknown fields are not checked. The function that decodes them does so.
//
// Errors: ErrUTF8, ErrJSON, ErrField (as an UnknownFieldError).
func Decode(data []byte, v any) error {
	if !utf8.Valid(data) {
		return ErrUTF8
	}
	s, t := scanner{data: data}, shapeOf(reflect.TypeOf(v))
	if to := reflect.ValueOf(v).Elem(); t != nil && to.Kind() == reflect.Struct && s.next() == '{' {
		s.direct = to
	}
	if err := s.value(t, 0); err != nil {
		return err
	}
	if s.space(); s.pos != len(data) {
		return fmt.Errorf("%w: data after the value", ErrJSON)
	}
	if s.direct.IsValid() {
		return nil
	}
	if err := json.Unmarshal(data, v); err != nil {
		return fmt.Errorf("%w: %w", ErrJSON, err)
	}
	return nil
}

// shape describes what a type accepts: the keys of a struct, or the elements of a list; nil = anything.
type shape struct {
	fields map[string]member
	elem   *shape
}

// member is a field of a struct.
type member struct {
	shape *shape
	index int // -1 if only encoding/json may set it: it belongs to an embedded struct, or is quoted
}

var shapes sync.Map // reflect.Type to *shape

func shapeOf(t reflect.Type) *shape {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if t.Kind() != reflect.Struct && t.Kind() != reflect.Slice {
		return nil
	}
	if s, ok := shapes.Load(t); ok {
		return s.(*shape)
	}
	var s *shape
	switch {
	case t == reflect.TypeFor[json.RawMessage]():
	case t.Kind() == reflect.Slice:
		s = &shape{elem: shapeOf(t.Elem())}
	default:
		s = &shape{fields: map[string]member{}}
		fieldsOf(t, s.fields, reflect.PointerTo(t).Implements(reflect.TypeFor[json.Unmarshaler]()))
	}
	shapes.Store(t, s)
	return s
}

func fieldsOf(t reflect.Type, into map[string]member, indirect bool) {
	for f := range t.Fields() {
		name, options, _ := strings.Cut(f.Tag.Get("json"), ",")
		switch {
		case f.Anonymous && name == "":
			fieldsOf(f.Type, into, true)
		case !f.IsExported() || name == "-" || name == "":
		case indirect || strings.Contains(options, "string"):
			into[name] = member{shapeOf(f.Type), -1}
		default:
			into[name] = member{shapeOf(f.Type), f.Index[0]}
		}
	}
}

// scanner makes the checks of Decode. It leaves unusual numbers and literals to encoding/json.
type scanner struct {
	data []byte
	pos  int
	// direct is the struct to decode into, as long as the scanner has set all fields itself. That is so for a request and for the
	// body of most messages, and saves the two passes of encoding/json.
	direct reflect.Value
	// unchecked is the end of the last such value or short escape. The scanner checks all other syntax.
	unchecked int
}

func (s *scanner) space() {
	for s.pos < len(s.data) {
		switch s.data[s.pos] {
		case ' ', '\t', '\r', '\n':
			s.pos++
		default:
			return
		}
	}
}

// next skips white space and returns the following byte, 0 at the end.
func (s *scanner) next() byte {
	s.space()
	if s.pos == len(s.data) {
		return 0
	}
	return s.data[s.pos]
}

func (s *scanner) broken(what string) error {
	return fmt.Errorf("%w: %s at byte %d", ErrJSON, what, s.pos)
}

func (s *scanner) value(t *shape, depth int) error {
	if depth > MaxDepth {
		return s.broken("nested too deeply")
	}
	switch s.next() {
	case 0:
		return s.broken("unexpected end")
	case '{':
		return s.object(t, depth)
	case '[':
		return s.array(t, depth)
	case '"':
		_, err := s.text()
		return err
	}
	start := s.pos
	for s.pos < len(s.data) && !strings.ContainsRune(" \t\r\n,]}:\"[{", rune(s.data[s.pos])) {
		s.pos++
	}
	if s.pos == start {
		return s.broken("unexpected character")
	}
	if !isSimpleLiteral(s.data[start:s.pos]) {
		s.unchecked = s.pos
	}
	return nil
}

func (s *scanner) object(t *shape, depth int) error {
	s.pos++
	var seen keySet
	for first := true; ; first = false {
		switch c := s.next(); {
		case c == '}':
			s.pos++
			return nil
		case !first && c == ',':
			s.pos++
			s.space()
		case !first:
			return s.broken("no comma")
		}
		if s.next() != '"' {
			return s.broken("no key")
		}
		key, err := s.text()
		if err != nil {
			return err
		}
		if !seen.add(key) {
			return s.broken("repeated key")
		}
		inner, err := t.field(key)
		if err != nil {
			return err
		}
		if s.next() != ':' {
			return s.broken("no colon")
		}
		s.pos++
		s.space()
		start := s.pos
		if err := s.value(inner.shape, depth+1); err != nil {
			return err
		}
		if depth == 0 && s.direct.IsValid() {
			s.assign(inner, s.data[start:s.pos])
		}
	}
}

// keySet has the keys of an object. Only a large object needs the map.
type keySet struct {
	first [16][]byte
	n     int // of first
	rest  map[string]bool
}

// add adds a key, and reports whether it is new.
func (k *keySet) add(key []byte) bool {
	for _, other := range k.first[:k.n] {
		if bytes.Equal(other, key) {
			return false
		}
	}
	if k.n < len(k.first) {
		k.first[k.n] = key
		k.n++
		return true
	}
	if k.rest == nil {
		k.rest = map[string]bool{}
	}
	isNew := !k.rest[string(key)]
	k.rest[string(key)] = true
	return isNew
}

// field returns the member that a key names. Errors: ErrField.
func (t *shape) field(key []byte) (member, error) {
	if t == nil || t.fields == nil {
		return member{}, nil
	}
	inner, ok := t.fields[string(key)]
	if !ok {
		return inner, UnknownFieldError(key)
	}
	return inner, nil
}

func (s *scanner) array(t *shape, depth int) error {
	s.pos++
	var elem *shape
	if t != nil {
		elem = t.elem
	}
	for first := true; ; first = false {
		switch c := s.next(); {
		case c == ']':
			s.pos++
			return nil
		case !first && c == ',':
			s.pos++
		case !first:
			return s.broken("no comma")
		}
		if err := s.value(elem, depth+1); err != nil {
			return err
		}
	}
}

// text skips a string and returns its raw content. A key with a backslash is therefore always unknown, which is intended.
func (s *scanner) text() ([]byte, error) {
	s.pos++
	start := s.pos
	for s.pos < len(s.data) {
		switch c := s.data[s.pos]; {
		case c == '"':
			s.pos++
			return s.data[start : s.pos-1], nil
		case c == '\\':
			if err := s.escape(); err != nil {
				return nil, err
			}
		case c < 0x20:
			return nil, s.broken("control character in a string")
		default:
			s.pos++
		}
	}
	return nil, s.broken("unexpected end")
}

// escape skips an escape sequence, or two of them for a surrogate pair.
func (s *scanner) escape() error {
	if s.pos+1 < len(s.data) && s.data[s.pos+1] != 'u' {
		s.pos += 2
		s.unchecked = s.pos
		return nil
	}
	unit := s.unit()
	switch {
	case unit < 0:
		return s.broken("escape")
	case unit >= 0xdc00 && unit < 0xe000:
		return ErrUTF8
	case unit >= 0xd800 && unit < 0xdc00:
		if low := s.unit(); low < 0xdc00 || low >= 0xe000 {
			return ErrUTF8
		}
	}
	return nil
}

// unit reads \uXXXX and returns -1 if there is none.
func (s *scanner) unit() int {
	if s.pos+6 > len(s.data) || s.data[s.pos] != '\\' || s.data[s.pos+1] != 'u' {
		return -1
	}
	n := 0
	for _, c := range s.data[s.pos+2 : s.pos+6] {
		switch {
		case c >= '0' && c <= '9':
			n = n<<4 | int(c-'0')
		case c|0x20 >= 'a' && c|0x20 <= 'f':
			n = n<<4 | int(c|0x20-'a'+10)
		default:
			return -1
		}
	}
	s.pos += 6
	return n
}
