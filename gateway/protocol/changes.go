package protocol

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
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
func Diff[T Row | Conv](before, after *T) Changes[T] {
	old, new := reflect.ValueOf(before).Elem(), reflect.ValueOf(after).Elem()
	w := writer{b: append(make([]byte, 0, 384), '{')}
	for _, f := range fieldsIn(before) {
		value := new.Field(f.index)
		if same(old.Field(f.index), value) {
			continue
		}
		if len(w.b) > 1 {
			w.raw(",")
		}
		switch {
		case f.optional && value.IsZero():
			w.raw(f.key)
			w.raw("null")
		case value.CanInt():
			w.int(f.key, value.Int())
		case value.CanUint():
			w.uint(f.key, value.Uint())
		case value.Type() == reflect.TypeFor[*Line]() && !value.IsNil():
			w.line(f.key, value.Interface().(*Line))
		default:
			w.value(f.key, value.Addr().Interface())
		}
		if w.err != nil {
			panic("protocol: " + f.name + " cannot be encoded as JSON: " + w.err.Error())
		}
	}
	return append(w.b, '}')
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
	for _, f := range fieldsIn(to) {
		raw, changed := set[f.name]
		if !changed {
			continue
		}
		value := row.Field(f.index)
		value.SetZero() // json.Unmarshal keeps fields that the JSON value lacks
		if err := json.Unmarshal(raw, value.Addr().Interface()); err != nil {
			return fmt.Errorf("protocol: set: %s: %w", f.name, err)
		}
	}
	return nil
}

// field is a field of a Row or a Conv.
type field struct {
	index    int
	name     string
	key      string // as written in JSON: "name":
	optional bool   // absent when it is zero
}

var rowFields, convFields = fields[Row](), fields[Conv]()

func fieldsIn(v any) []field {
	if _, row := v.(*Row); row {
		return rowFields
	}
	return convFields
}

func fields[T Row | Conv]() (all []field) {
	t := reflect.TypeFor[T]()
	for i := range t.NumField() {
		name, options, _ := strings.Cut(t.Field(i).Tag.Get("json"), ",")
		if name != "seq" {
			all = append(all, field{index: i, name: name, key: `"` + name + `":`, optional: options == "omitempty"})
		}
	}
	return all
}

// same compares two values. It takes a tenth of the time of reflect.DeepEqual.
func same(a, b reflect.Value) bool {
	switch a.Kind() {
	case reflect.String:
		return a.String() == b.String()
	case reflect.Int64:
		return a.Int() == b.Int()
	case reflect.Pointer:
		if a.IsNil() || b.IsNil() {
			return a.IsNil() == b.IsNil()
		}
		return same(a.Elem(), b.Elem())
	case reflect.Struct:
		for i := range a.NumField() {
			if !same(a.Field(i), b.Field(i)) {
				return false
			}
		}
		return true
	case reflect.Slice, reflect.Map:
		return a.Len() == 0 && b.Len() == 0 || a.Len() == b.Len() && reflect.DeepEqual(a.Interface(), b.Interface())
	}
	return a.Equal(b)
}
