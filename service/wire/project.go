package wire

import (
	"reflect"
	"sync"

	"parley/engine/centre"
	"parley/engine/contactmask"
)

// Project returns a value of the protocol as a reader may get it, by the tags of its fields:
//
//   - A customer gets only the fields with public:"true", and aliases in those with class:"name".
//   - A masked agent gets each string as its tag class allows (class.go), and a placeholder for a
//     string without one.
//   - Agents and programs get everything.
//
// v is not modified, because readers share it. Only the parts that differ are copied, so a pointer
// or an interface in which nothing differs costs no allocation.
func Project[T any](r centre.Reader, c *centre.Config, v T) T {
	if r == centre.AgentReader || r == centre.ProgramReader {
		return v
	}
	p := projection{reader: r, config: c}
	if out, changed := p.value(reflect.ValueOf(v), "", reflect.Value{}); changed {
		return out.Interface().(T)
	}
	return v
}

type projection struct {
	reader centre.Reader // a customer or a masked agent
	config *centre.Config
}

// value returns the projection of v if it differs from v. tag is the class of the field that
// contains v, and parent is the struct with that field.
func (p projection) value(v reflect.Value, tag class, parent reflect.Value) (_ reflect.Value, changed bool) {
	switch v.Kind() {
	case reflect.String:
		if s := p.text(v.String(), tag, parent); s != v.String() {
			return reflect.ValueOf(s).Convert(v.Type()), true
		}
	case reflect.Interface:
		if p.reader == centre.MaskedReader && tag == classContact { // it may be a number
			return reflect.ValueOf(contactmask.Placeholder), true
		}
		return p.value(v.Elem(), tag, parent)
	case reflect.Pointer:
		if target, changed := p.value(v.Elem(), tag, parent); changed {
			return clone(target).Addr(), true
		}
	case reflect.Struct:
		return p.fields(v)
	case reflect.Slice, reflect.Array:
		return p.elements(v, tag, parent)
	case reflect.Map:
		return p.entries(v, tag, parent)
	}
	return v, false
}

func (p projection) fields(v reflect.Value) (out reflect.Value, changed bool) {
	for _, f := range p.fieldsOf(v.Type()) {
		field, differs := v.Field(f.index), false
		if !f.withheld {
			field, differs = p.value(field, f.class, v)
		} else if !field.IsZero() {
			field, differs = reflect.Zero(field.Type()), true
		}
		if !differs {
			continue
		}
		if !changed {
			out, changed = clone(v), true
		}
		out.Field(f.index).Set(field)
	}
	return out, changed
}

func (p projection) elements(v reflect.Value, tag class, parent reflect.Value) (out reflect.Value, changed bool) {
	for i := range v.Len() {
		element, differs := p.value(v.Index(i), tag, parent)
		if !differs {
			continue
		}
		if !changed {
			out, changed = clone(v), true
		}
		out.Index(i).Set(element)
	}
	return out, changed
}

func (p projection) entries(v reflect.Value, tag class, parent reflect.Value) (out reflect.Value, changed bool) {
	if v.Len() == 0 {
		return v, false
	}
	for entry := v.MapRange(); entry.Next(); {
		value, differs := p.value(entry.Value(), tag, parent)
		if !differs {
			continue
		}
		if !changed {
			out, changed = clone(v), true
		}
		out.SetMapIndex(entry.Key(), value)
	}
	return out, changed
}

// clone returns a copy whose fields, elements or entries can be set.
func clone(v reflect.Value) reflect.Value {
	out := reflect.New(v.Type()).Elem()
	switch v.Kind() {
	case reflect.Slice:
		out.Set(reflect.MakeSlice(v.Type(), v.Len(), v.Len()))
		reflect.Copy(out, v)
	case reflect.Map:
		out.Set(reflect.MakeMapWithSize(v.Type(), v.Len()))
		for entry := v.MapRange(); entry.Next(); {
			out.SetMapIndex(entry.Key(), entry.Value())
		}
	default:
		out.Set(v)
	}
	return out
}

// projectedField is a field that may differ for a reader.
type projectedField struct {
	index    int
	class    class
	withheld bool // the reader gets its zero value
}

// projectedFields caches the results of fieldsOf, by reader and type.
var projectedFields [centre.Readers]sync.Map

// fieldsOf returns the fields of a struct that the projection has to look at.
func (p projection) fieldsOf(t reflect.Type) []projectedField {
	cache := &projectedFields[p.reader]
	if known, ok := cache.Load(t); ok {
		return known.([]projectedField)
	}
	var fields []projectedField
	for f := range t.Fields() {
		tag, kind := class(f.Tag.Get("class")), innerKind(f.Type)
		nested := kind == reflect.Struct || kind == reflect.Interface
		var withheld, visited bool
		if p.reader == centre.CustomerReader {
			withheld = f.Tag.Get("public") != "true"
			visited = nested || tag == className
		} else {
			withheld = tag == classHidden || tag == "" && kind == reflect.Uint8 && f.Type.Kind() == reflect.Slice
			visited = tag != classText && (nested || kind == reflect.String)
		}
		if (f.IsExported() || f.Anonymous) && (withheld || visited) {
			fields = append(fields, projectedField{index: f.Index[0], class: tag, withheld: withheld})
		}
	}
	cache.Store(t, fields)
	return fields
}

// innerKind returns the kind of the values behind pointers and in collections.
func innerKind(t reflect.Type) reflect.Kind {
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		return innerKind(t.Elem())
	}
	return t.Kind()
}
