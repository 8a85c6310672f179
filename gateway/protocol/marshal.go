package protocol

import (
	"bytes"
	"encoding/json"
	"io"
	"reflect"
	"strings"
	"sync"
)

// AppendJSON appends a value of this protocol as JSON. Unlike json.Marshal, it writes a nil slice as [] and a nil map as {}, and does not
// escape HTML. Nil pointers and interfaces stay null. Use it for everything that is sent to clients. It does not modify v.
func AppendJSON(b []byte, v any) ([]byte, error) {
	e := encoders.Get().(*encoder)
	defer encoders.Put(e)
	data, err := e.encode(v)
	return append(b, bytes.TrimSuffix(data, []byte("\n"))...), err
}

// WriteJSON writes the result of AppendJSON and a line break.
func WriteJSON(w io.Writer, v any) error {
	e := encoders.Get().(*encoder)
	defer encoders.Put(e)
	data, err := e.encode(v)
	if err == nil {
		_, err = w.Write(data)
	}
	return err
}

// SizeOfJSON returns the length of the result of AppendJSON.
func SizeOfJSON(v any) (int, error) {
	e := encoders.Get().(*encoder)
	defer encoders.Put(e)
	data, err := e.encode(v)
	return len(data) - len("\n"), err
}

// hasNull reports whether compact JSON may have the value null. A string that quotes JSON is a false positive.
func hasNull(data []byte) bool {
	for {
		before, after, found := bytes.Cut(data, []byte("null"))
		if !found || len(before) == 0 || strings.IndexByte(":,[", before[len(before)-1]) >= 0 {
			return found
		}
		data = after
	}
}

// filledCopy returns a deep copy in which nil slices and maps are empty. The original may be shared with other goroutines.
func filledCopy(v reflect.Value) reflect.Value {
	c := reflect.New(v.Type()).Elem()
	c.Set(v)
	fill(c)
	return c
}

// fill replaces everything that v refers to with its filledCopy.
func fill(v reflect.Value) {
	switch v.Kind() {
	case reflect.Struct:
		for field, value := range v.Fields() {
			encoded := field.IsExported() || field.Anonymous && value.Kind() == reflect.Struct
			if encoded && !(value.IsZero() && strings.Contains(field.Tag.Get("json"), ",omitzero")) {
				fill(value)
			}
		}
	case reflect.Pointer:
		if !v.IsNil() {
			v.Set(filledCopy(v.Elem()).Addr())
		}
	case reflect.Interface:
		if !v.IsNil() {
			v.Set(filledCopy(v.Elem()))
		}
	case reflect.Slice:
		if v.Type().Elem().Kind() == reflect.Uint8 { // raw JSON or Base64, and no list
			return
		}
		c := reflect.MakeSlice(v.Type(), v.Len(), v.Len())
		for i := range reflect.Copy(c, v) {
			fill(c.Index(i))
		}
		v.Set(c)
	case reflect.Map:
		c := reflect.MakeMapWithSize(v.Type(), v.Len())
		for key, value := range v.Seq2() {
			c.SetMapIndex(key, filledCopy(value))
		}
		v.Set(c)
	}
}

// encoder writes JSON to a buffer of its own.
type encoder struct {
	*json.Encoder
	out bytes.Buffer
}

// encode returns v as a line of JSON, which is valid until the next call.
func (e *encoder) encode(v any) ([]byte, error) {
	e.out.Reset()
	if rows, ok := v.([]ListRow); ok {
		data, err := appendListRows(e.out.AvailableBuffer(), rows)
		e.out.Write(append(data, '\n'))
		return e.out.Bytes(), err
	}
	err := e.Encode(v)
	// Few values have a null, and searching the output is much cheaper than walking the value.
	if _, text := v.(string); !text && v != nil && hasNull(e.out.Bytes()) {
		e.out.Reset()
		err = e.Encode(filledCopy(reflect.ValueOf(v)).Interface())
	}
	return e.out.Bytes(), err
}

var encoders = sync.Pool{New: func() any {
	e := &encoder{}
	e.Encoder = json.NewEncoder(&e.out)
	e.SetEscapeHTML(false)
	return e
}}
