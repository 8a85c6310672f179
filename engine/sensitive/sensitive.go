// Package sensitive reads the classes that the .proto files give their fields.
package sensitive

import (
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// Of returns the class of a field. Unlike proto.GetExtension, it does not allocate.
func Of(f protoreflect.FieldDescriptor) Class {
	return Class(f.Options().ProtoReflect().Get(E_Class.TypeDescriptor()).Enum())
}

// Erased reports whether an erasure removes a field. It also removes maps, and strings without a class.
func Erased(f protoreflect.FieldDescriptor) bool {
	if class := Of(f); class != Class_UNCLASSIFIED {
		return class != Class_PLAIN
	}
	return f.IsMap() || f.Kind() == protoreflect.StringKind || f.Message() != nil && proto.GetExtension(f.Message().Options(), E_ErasedWhole).(bool)
}

// Clear removes the selected fields and unknown ones from a message, at any depth.
func Clear(m protoreflect.Message, selected func(protoreflect.FieldDescriptor) bool) {
	m.SetUnknown(nil)
	for f, v := range m.Range {
		switch {
		case selected(f):
			m.Clear(f)
		case f.Message() == nil, f.IsMap():
		case f.IsList():
			for i := range v.List().Len() {
				Clear(v.List().Get(i).Message(), selected)
			}
		default:
			Clear(v.Message(), selected)
		}
	}
}
