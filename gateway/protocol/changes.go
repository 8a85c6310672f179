package protocol

import (
	"encoding/json"
	"fmt"
	"reflect"
)

// Changes holds the fields of a Row or a Conv that an event changed, as a JSON object by their JSON names. The value null
// means that the field is absent. The field seq is never among them: it is the seq of the event.
type Changes[T Row | Conv] json.RawMessage

// MarshalJSON implements json.Marshaler.
func (c Changes[T]) MarshalJSON() ([]byte, error) { return json.RawMessage(c).MarshalJSON() }

// UnmarshalJSON implements json.Unmarshaler.
func (c *Changes[T]) UnmarshalJSON(data []byte) error {
	return (*json.RawMessage)(c).UnmarshalJSON(data)
}

// Diff returns the fields in which after differs from before. If there are none, it is an empty object and not nil, because
// clients must distinguish an event that changes nothing from one that was read from the log.
func Diff[T Row | Conv](before, after *T) Changes[T] { return AppendDiff(nil, before, after) }

// AppendDiff appends the result of Diff to b.
func AppendDiff[T Row | Conv](b []byte, before, after *T) []byte {
	w := writer{b: b}
	switch before := any(before).(type) {
	case *Row:
		w.diffRow(before, any(after).(*Row))
	case *Conv:
		w.diffConv(before, any(after).(*Conv))
	}
	if w.err != nil {
		panic("protocol: a field cannot be encoded as JSON: " + w.err.Error())
	}
	if len(w.b) == len(b) {
		return append(w.b, "{}"...)
	}
	w.b[len(b)] = '{' // instead of the comma before the first field
	return append(w.b, '}')
}

// null appends null for a field that has become absent, and reports whether it has.
func (w *writer) null(before string, absent bool) bool {
	if absent {
		w.raw(before)
		w.raw("null")
	}
	return absent
}

func sameNamed(a, b *Named) bool { return a == b || a != nil && b != nil && *a == *b }

func sameLine(a, b *Line) bool {
	if a == nil || b == nil {
		return a == b
	}
	x, y := *a, *b
	x.By, x.Program, y.By, y.Program = nil, nil, nil, nil
	return x == y && sameNamed(a.By, b.By) && sameNamed(a.Program, b.Program)
}

// Assign sets the fields in to, as every client does. Fields that T does not have are ignored.
func (c Changes[T]) Assign(to *T) error {
	if len(c) == 0 {
		return nil
	}
	var set map[string]json.RawMessage
	if err := json.Unmarshal(c, &set); err != nil {
		return fmt.Errorf("protocol: set: %w", err)
	}
	row := reflect.ValueOf(to).Elem()
	for name, raw := range set {
		f, known := shapeOf(row.Type()).fields[name]
		if !known || name == "seq" {
			continue
		}
		value := row.Field(f.index)
		value.SetZero() // json.Unmarshal keeps fields that the JSON value lacks
		if err := json.Unmarshal(raw, value.Addr().Interface()); err != nil {
			return fmt.Errorf("protocol: set: %s: %w", name, err)
		}
	}
	return nil
}
