package moving

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"
)

// leftOut lists the fields of one kind of object that an import knows and does not take. A field of a nested object has a name with dots,
// and a "*" at the end stands for any text. docs/reference/import-fields.md has the same lists.
type leftOut struct {
	object string
	into   reflect.Type
	fields []string
}

// leftOutOf returns the list for the objects that are decoded into T.
func leftOutOf[T any](object, fields string) *leftOut {
	return &leftOut{object: object, into: reflect.TypeFor[T](), fields: strings.Fields(fields)}
}

func (l *leftOut) has(field string) bool {
	return slices.ContainsFunc(l.fields, func(f string) bool {
		prefix, open := strings.CutSuffix(f, "*")
		return f == field || open && strings.HasPrefix(field, prefix)
	})
}

// checkFields reports the fields of a JSON value that decoding it into the type t loses, unless their object lists them as left out.
// path is where the value is in that object.
func (a *account) checkFields(value any, t reflect.Type, in *leftOut, path string) {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if i := slices.IndexFunc(a.leftOut, func(l *leftOut) bool { return l.into == t }); i >= 0 {
		in, path = a.leftOut[i], ""
	}
	object, isObject := value.(map[string]any)
	list, isList := value.([]any)
	switch {
	case isObject && t.Kind() == reflect.Struct:
		types := jsonFields(t)
		for _, key := range slices.Sorted(maps.Keys(object)) {
			if below := strings.TrimPrefix(path+"."+key, "."); types[strings.ToLower(key)] != nil {
				a.checkFields(object[key], types[strings.ToLower(key)], in, below)
			} else {
				a.skipField(object[key], in, below)
			}
		}
	case isList && t.Kind() == reflect.Slice:
		for _, element := range list {
			a.checkFields(element, t.Elem(), in, path)
		}
	case !decodes(value, t):
		a.skipField(value, in, path)
	}
}

// skipField reports a field that is not imported, unless it is empty or listed as left out.
func (a *account) skipField(value any, in *leftOut, path string) {
	if !isEmpty(value) && !in.has(path) {
		a.problemOnce("%s: the field %.100q is left out, because the import does not know it or its form", in.object, path)
	}
}

// jsonFields returns the types of a struct's fields by their names in JSON, in lower case.
func jsonFields(t reflect.Type) map[string]reflect.Type {
	types := map[string]reflect.Type{}
	for f := range t.Fields() {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		types[strings.ToLower(cmp.Or(name, f.Name))] = f.Type
	}
	return types
}

// decodes reports whether a type takes a JSON value as a whole.
func decodes(value any, t reflect.Type) bool {
	switch kind := reflect.ValueOf(value).Kind(); t.Kind() {
	case reflect.Interface:
		return true
	case reflect.Int, reflect.Int64:
		return kind == reflect.Float64
	default:
		return kind == t.Kind() || t == reflect.TypeFor[time.Time]()
	}
}

// isEmpty reports whether a JSON value has nothing but null, false and empty texts.
func isEmpty(value any) bool {
	switch v := value.(type) {
	case map[string]any:
		return isEmpty(slices.Collect(maps.Values(v)))
	case []any:
		return !slices.ContainsFunc(v, func(element any) bool { return !isEmpty(element) })
	}
	return value == nil || value == false || value == ""
}
