package main

import (
	"fmt"
	"reflect"
	"strings"

	"parley/gateway/protocol"
)

// changes returns the functions behind protocol.Diff.
func changes() string {
	return "package protocol\n\nimport \"reflect\"\n" + diff(reflect.TypeFor[protocol.Row]()) + diff(reflect.TypeFor[protocol.Conv]())
}

// diff returns the method that appends the fields in which two values of a type differ, each after a comma.
func diff(t reflect.Type) string {
	var b strings.Builder
	fmt.Fprintf(&b, "\nfunc (w *writer) diff%[1]s(a, b *%[1]s) {\n", t.Name())
	for f := range t.Fields() {
		name, options, _ := strings.Cut(f.Tag.Get("json"), ",")
		if name == "seq" {
			continue
		}
		differs, zero, method := comparison(f.Type)
		condition, key := strings.ReplaceAll(differs, "X", f.Name), "`,\""+name+"\":`"
		if options == "omitempty" {
			condition += fmt.Sprintf(" && !w.null(%s, %s)", key, strings.ReplaceAll(zero, "X", f.Name))
		}
		fmt.Fprintf(&b, "if %s {\nw.%s(%s, b.%s)\n}\n", condition, method, key, f.Name)
	}
	return b.String() + "}\n"
}

// comparison returns the conditions that a field X of a type differs and that it is zero, and the method that appends it.
func comparison(t reflect.Type) (differs, zero, method string) {
	const unequal = "a.X != b.X"
	switch t {
	case reflect.TypeFor[string]():
		return unequal, `b.X == ""`, "text"
	case reflect.TypeFor[int64]():
		return unequal, "b.X == 0", "int"
	case reflect.TypeFor[uint64]():
		return unequal, "b.X == 0", "uint"
	case reflect.TypeFor[int]():
		return unequal, "b.X == 0", "value"
	case reflect.TypeFor[bool]():
		return unequal, "!b.X", "value"
	case reflect.TypeFor[protocol.Named]():
		return unequal, "b.X == Named{}", "value"
	case reflect.TypeFor[*protocol.Named]():
		return "!sameNamed(a.X, b.X)", "b.X == nil", "named"
	case reflect.TypeFor[*protocol.Line]():
		return "!sameLine(a.X, b.X)", "b.X == nil", "line"
	}
	if t.Kind() == reflect.Slice || t.Kind() == reflect.Map {
		return "len(a.X)+len(b.X) > 0 && !reflect.DeepEqual(a.X, b.X)", "b.X == nil", "value"
	}
	return "!reflect.DeepEqual(a.X, b.X)", "reflect.ValueOf(b.X).IsZero()", "value"
}
