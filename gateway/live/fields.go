package live

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"

	"parley/gateway/protocol"
)

type field struct {
	index     []int
	omitEmpty bool
}

var fieldsByType sync.Map

// fieldsOf returns the fields of an answer by their names in JSON.
func fieldsOf(t reflect.Type) map[string]field {
	if known, ok := fieldsByType.Load(t); ok {
		return known.(map[string]field)
	}
	fields := map[string]field{}
	for _, f := range reflect.VisibleFields(t) {
		if name, options, _ := strings.Cut(f.Tag.Get("json"), ","); name != "" && name != "-" {
			fields[name] = field{f.Index, strings.Contains(options, "omit")}
		}
	}
	fieldsByType.Store(t, fields)
	return fields
}

// encodeFields encodes some fields of an answer, or all if none are named, and reports whether shards are missing in it.
func encodeFields(answer any, names []string) (out []byte, partial bool) {
	v := reflect.ValueOf(answer).Elem()
	fields := fieldsOf(v.Type())
	if f, ok := fields["partial"]; ok {
		partial = v.FieldByIndex(f.index).Bool()
	}
	if len(names) == 0 {
		out, _ = protocol.AppendJSON(nil, answer) // the types of the protocol can be encoded
		return out, partial
	}
	if partial && !slices.Contains(names, "partial") {
		names = append(slices.Clip(names), "partial")
	}
	out = []byte{'{'}
	for _, name := range names {
		f := fields[name]
		if value := v.FieldByIndex(f.index); !f.omitEmpty || !value.IsZero() {
			out, _ = protocol.AppendJSON(fmt.Appendf(out, "%q:", name), value.Interface())
			out = append(out, ',')
		}
	}
	return closeWith(out, '}'), partial
}
