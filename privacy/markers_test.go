package privacy_test

import (
	"encoding/json"
	"regexp"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	"parley/engine/id"
	"parley/engine/sensitive"
)

// anyID is the id of every object in marked messages.
var anyID = id.ID{1}

// A marker is the name of its field and a card number.
const card = "4111111111111111"

var marker = regexp.MustCompile(`\[parley\.([\w.]+)/` + card + `\]`)

// marked returns messages of a type with a marker in every string, at any depth. Together they have every case of every oneof.
func marked[M proto.Message](empty M) (all []M) {
	for _, m := range variants(empty.ProtoReflect().New(), nil) {
		all = append(all, m.Interface().(M))
	}
	return all
}

// variants fills a message, and returns it with a copy for each other value that one of its fields can take. within has the enclosing types.
func variants(m protoreflect.Message, within []protoreflect.MessageDescriptor) []protoreflect.Message {
	set := func(to protoreflect.Message, f protoreflect.FieldDescriptor, v protoreflect.Value) {
		if f.IsList() {
			to.Mutable(f).List().Append(v)
		} else {
			to.Set(f, v)
		}
	}
	type choice struct {
		field protoreflect.FieldDescriptor
		value protoreflect.Value
	}
	var others []choice
	for i := range m.Descriptor().Fields().Len() {
		f := m.Descriptor().Fields().Get(i)
		for _, v := range valuesOf(m, f, append(within, m.Descriptor())) {
			if o := f.ContainingOneof(); m.Has(f) || o != nil && m.WhichOneof(o) != nil {
				others = append(others, choice{f, v})
			} else {
				set(m, f, v)
			}
		}
	}
	all := []protoreflect.Message{m}
	for _, other := range others {
		all = append(all, proto.Clone(m.Interface()).ProtoReflect())
		set(all[len(all)-1], other.field, other.value)
	}
	return all
}

func valuesOf(m protoreflect.Message, f protoreflect.FieldDescriptor, within []protoreflect.MessageDescriptor) (all []protoreflect.Value) {
	switch {
	case f.Kind() == protoreflect.StringKind:
		text := "[" + string(f.FullName()) + "/" + card + "]"
		if f.FullName() == "parley.centre.Tool.parameters" { // answers have it as JSON
			text = `{"title":"` + text + `"}`
		}
		return append(all, protoreflect.ValueOfString(text))
	case f.Kind() == protoreflect.BytesKind:
		return append(all, protoreflect.ValueOfBytes(anyID.Bytes()))
	case f.Kind() == protoreflect.Uint64Kind: // a text may count only with the seq of its event
		return append(all, protoreflect.ValueOfUint64(1))
	case f.Message() == nil, f.IsMap(), slices.Contains(within, f.Message()):
		return nil
	}
	empty := m.NewField(f)
	if f.IsList() {
		empty = empty.List().NewElement()
	}
	for _, inner := range variants(empty.Message(), within) {
		all = append(all, protoreflect.ValueOfMessage(inner))
	}
	return all
}

// markersIn returns the sorted names of the fields of some classes whose markers are intact in a value.
func markersIn(t *testing.T, v any, classes ...sensitive.Class) (names []string) {
	t.Helper()
	text, err := json.Marshal(v)
	must(t, err)
	for _, found := range marker.FindAllStringSubmatch(string(text), -1) {
		f, err := protoregistry.GlobalFiles.FindDescriptorByName(protoreflect.FullName("parley." + found[1]))
		must(t, err)
		if slices.Contains(classes, sensitive.Of(f.(protoreflect.FieldDescriptor))) {
			names = append(names, found[1])
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
