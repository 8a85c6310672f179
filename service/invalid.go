package service

import (
	"fmt"
	"reflect"
	"strings"

	"parley/gateway/protocol"
)

// Invalid returns the error for a field whose value is not allowed.
func Invalid(field string) *protocol.Error {
	return protocol.NewError(protocol.Invalid).With("field", field)
}

// TooMany returns the error for a list with more entries than its limit.
func TooMany(field string, limit int) *protocol.Error {
	return Invalid(field).With("limit", limit).Say("The field %s can have up to %d entries.", field, limit)
}

// explained gives the error about an invalid field a message that names the field, unless it has a message of its own. Entities report
// only the name of the field, so its limits are taken from its documentation, if that has a number.
func (c *Command) explained(e *protocol.Error) *protocol.Error {
	field, named := e.Details["field"].(string)
	if e.Code != protocol.Invalid || !named || e.Message != e.Row().Message {
		return e
	}
	message := fmt.Sprintf("The value of %.60s is missing or not allowed.", field)
	for _, name := range []string{field, "values", "attributes"} { // the field can be the key of a custom attribute
		if f, found := fieldAt(c.Body, name); found {
			if doc := f.Tag.Get("doc"); strings.ContainsAny(doc, "123456789") {
				message += " Its description: " + strings.TrimSuffix(doc, ".") + "."
			}
			break
		}
	}
	return e.Say("%s", message)
}

// fieldAt returns the field of a body by its name in JSON. Dots separate the names of nested fields.
func fieldAt(t reflect.Type, path string) (_ reflect.StructField, found bool) {
	for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice {
		t = t.Elem()
	}
	if t.Kind() != reflect.Struct {
		return reflect.StructField{}, false
	}
	name, rest, nested := strings.Cut(path, ".")
	for _, f := range reflect.VisibleFields(t) {
		switch tag, _, _ := strings.Cut(f.Tag.Get("json"), ","); {
		case tag != name:
		case nested:
			return fieldAt(f.Type, rest)
		default:
			return f, true
		}
	}
	return reflect.StructField{}, false
}
