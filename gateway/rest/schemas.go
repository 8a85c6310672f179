package rest

import (
	"reflect"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"parley/gateway/protocol"
)

const schemaPrefix = "#/components/schemas/"

// In the OpenAPI document a list is never null.
func init() { huma.DefaultArrayNullable = false }

func newSchemas() huma.Registry {
	r := huma.NewMapRegistry(schemaPrefix, huma.DefaultSchemaNamer)
	r.RegisterTypeAlias(reflect.TypeFor[protocol.Until](), reflect.TypeFor[textOrTime]())
	r.RegisterTypeAlias(reflect.TypeFor[protocol.Addresses](), reflect.TypeFor[textOrList]())
	return r
}

// textOrTime describes protocol.Until, whose JSON does not follow from its Go type.
type textOrTime struct{}

// Schema implements huma.SchemaProvider.
func (textOrTime) Schema(huma.Registry) *huma.Schema {
	return &huma.Schema{OneOf: []*huma.Schema{{Type: huma.TypeString}, {Type: huma.TypeInteger, Format: "int64"}}}
}

// textOrList describes protocol.Addresses.
type textOrList struct{}

// Schema implements huma.SchemaProvider.
func (textOrList) Schema(huma.Registry) *huma.Schema {
	list := &huma.Schema{Type: huma.TypeArray, Items: &huma.Schema{Type: huma.TypeString}}
	return &huma.Schema{OneOf: []*huma.Schema{{Type: huma.TypeString}, list}}
}

// schema returns a reference to the schema of a struct.
func (a *API) schema(t reflect.Type) *huma.Schema {
	return a.doc.Components.Schemas.Schema(t, true, t.Name())
}

// newSchema returns a schema for a struct that is not part of the document, and may be changed.
func (a *API) newSchema(t reflect.Type) *huma.Schema {
	return huma.SchemaFromType(a.doc.Components.Schemas, t)
}

func (a *API) resolve(s *huma.Schema) *huma.Schema {
	if s.Ref == "" {
		return s
	}
	return a.doc.Components.Schemas.SchemaFromRef(s.Ref)
}

// register adds a schema that has no Go type, and returns a reference to it.
func (a *API) register(name string, s *huma.Schema) *huma.Schema {
	all := a.doc.Components.Schemas.Map()
	if all[name] != nil {
		panic("rest: two schemas have the name " + name)
	}
	all[name] = s
	return &huma.Schema{Ref: schemaPrefix + name}
}

// union replaces the schema of a struct with a choice of schemas, which differ in the value of a field. kinds are references.
func (a *API) union(t reflect.Type, field string, kinds []*huma.Schema) {
	mapping := map[string]string{}
	for _, k := range kinds {
		mapping[a.resolve(k).Properties[field].Enum[0].(string)] = k.Ref
	}
	*a.resolve(a.schema(t)) = huma.Schema{OneOf: kinds, Discriminator: &huma.Discriminator{PropertyName: field, Mapping: mapping}}
	a.allowNewFields(a.schema(t))
}

func constant(word string) *huma.Schema {
	return &huma.Schema{Type: huma.TypeString, Enum: []any{word}}
}

// title converts a name such as message.created to MessageCreated.
func title(name string) (out string) {
	for _, word := range strings.FieldsFunc(name, func(r rune) bool { return r == '_' || r == '.' }) {
		out += strings.ToUpper(word[:1]) + word[1:]
	}
	return out
}

// describeFrames describes events, and the types that are only sent over the WebSocket. The types of the pages are generated from the
// document, so it has those too.
func (a *API) describeFrames() {
	for _, t := range []reflect.Type{reflect.TypeFor[protocol.HelloOK](), reflect.TypeFor[protocol.Error]()} {
		a.allowNewFields(a.schema(t))
	}
	a.describeKinds(reflect.TypeFor[protocol.Event](), protocol.Events)
	a.describeKinds(reflect.TypeFor[protocol.Push](), protocol.Pushes)
	// huma leaves out the schemas to which nothing refers.
	a.doc.Extensions = map[string]any{"x-websocket": []*huma.Schema{
		a.schema(reflect.TypeFor[protocol.Hello]()),
		a.schema(reflect.TypeFor[protocol.HelloOK]()),
		a.schema(reflect.TypeFor[protocol.Push]()),
	}}
	// In Go these are of two types. The body for customers is a part of the body for agents, so one schema describes both.
	a.resolve(a.schema(reflect.TypeFor[protocol.HistoryOK]())).Properties["events"].Items = a.schema(reflect.TypeFor[protocol.Event]())
}

// describeKinds describes a frame as one schema for each value of the field ev.
func (a *API) describeKinds(frame reflect.Type, kinds []protocol.Kind) {
	var all []*huma.Schema
	for _, k := range kinds {
		one := a.newSchema(frame)
		one.Description, one.Properties["ev"], one.Properties["body"] = k.Doc, constant(k.Ev), a.schema(reflect.TypeOf(k.Body))
		if set := one.Properties["set"]; set != nil { // protocol.Changes: any fields of the receiver's view
			one.Properties["set"] = &huma.Schema{Type: huma.TypeObject, AdditionalProperties: true, Description: set.Description}
		}
		all = append(all, a.register(frame.Name()+title(k.Ev), one))
	}
	a.union(frame, "ev", all)
}

// describeUploadedFile describes the files of a message that is sent. The server knows their sizes and types, and ignores those of the request.
func (a *API) describeUploadedFile() {
	file := a.newSchema(reflect.TypeFor[protocol.File]())
	file.Required = []string{"hash"}
	a.resolve(a.schema(reflect.TypeFor[protocol.Send]())).Properties["files"].Items = a.register("UploadedFile", file)
}

// allowUnsetChoices adds "" to the words of each field that is a pointer. A change that leaves such a setting out keeps its value, so ""
// stands for the default, in commands and in answers.
func (a *API) allowUnsetChoices() {
	all := a.doc.Components.Schemas
	for name, s := range all.Map() {
		t := all.TypeFromRef(schemaPrefix + name)
		if t == nil {
			continue
		}
		for _, f := range reflect.VisibleFields(t) {
			if f.Type == reflect.TypeFor[*string]() && f.Tag.Get("enum") != "" {
				field, _, _ := strings.Cut(f.Tag.Get("json"), ",")
				s.Properties[field].Enum = append(s.Properties[field].Enum, "")
				s.Properties[field].Description += " An empty text stands for the default."
			}
		}
	}
}

// allowNewFields lets a schema of an answer, and all schemas in it, have fields that it does not list. Only the schemas that occur
// in no answer stay closed.
func (a *API) allowNewFields(s *huma.Schema) {
	s = a.resolve(s)
	switch values := s.AdditionalProperties.(type) {
	case *huma.Schema:
		a.allowNewFields(values)
	case bool:
		if !values {
			s.AdditionalProperties = nil
			for _, field := range s.Properties {
				a.allowNewFields(field)
			}
		}
	}
	for _, inner := range append(slices.Clip(s.OneOf), s.Items) {
		if inner != nil {
			a.allowNewFields(inner)
		}
	}
}
