package msg_test

import (
	"regexp"
	"testing"

	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/sensitive"
)

var (
	soundsSecret   = regexp.MustCompile(`password|secret$|token$|_key$`)
	soundsPersonal = regexp.MustCompile(`^(email|phone|address|text|note|comment|subject)$`)
)

func TestEveryStringIsClassified(t *testing.T) {
	for _, file := range stored {
		checkClasses(t, file.Messages())
	}
}

func checkClasses(t *testing.T, all protoreflect.MessageDescriptors) {
	for i := range all.Len() {
		m := all.Get(i)
		if m.IsMapEntry() { // the map has the class
			continue
		}
		for j := range m.Fields().Len() {
			f := m.Fields().Get(j)
			switch class, name := sensitive.Of(f), string(f.Name()); {
			case (class == sensitive.Class_FREE_TEXT || class == sensitive.Class_SECRET) && (f.Kind() != protoreflect.StringKind || f.IsList()):
				t.Errorf("%s: only a single string is protected as %s", f.FullName(), class)
			case !hasStrings(f):
			case class == sensitive.Class_UNCLASSIFIED:
				t.Errorf("%s needs [(sensitive.class) = …]: see engine/sensitive/sensitive.proto", f.FullName())
			case class != sensitive.Class_SECRET && soundsSecret.MatchString(name), class == sensitive.Class_PLAIN && soundsPersonal.MatchString(name):
				t.Errorf("%s is %s, which contradicts its name", f.FullName(), class)
			}
		}
		checkClasses(t, m.Messages())
	}
}

func hasStrings(f protoreflect.FieldDescriptor) bool {
	return f.Kind() == protoreflect.StringKind || f.IsMap() && (hasStrings(f.MapKey()) || hasStrings(f.MapValue()))
}
