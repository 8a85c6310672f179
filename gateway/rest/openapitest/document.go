package openapitest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"path"
	"strings"
	"sync"

	"github.com/santhosh-tekuri/jsonschema/v6"

	"parley/gateway/rest"
)

// document has the parts of the OpenAPI document that the checks need.
type document struct {
	Paths      map[string]map[string]*operation
	Components struct {
		Schemas   map[string]any
		Responses map[string]*response
		Headers   map[string]header
	}
	routes    http.ServeMux
	byPattern map[string]*operation

	mu struct {
		sync.Mutex
		compiler *jsonschema.Compiler // compiles each schema once, at its first use
	}
}

type operation struct {
	OperationID string
	Security    []map[string]any
	Responses   map[string]*response
	RequestBody struct {
		Required bool
		Content  map[string]*media
	}
}

type response struct {
	Ref     string `json:"$ref"`
	Headers map[string]header
	Content map[string]*media
}

type header struct {
	Ref      string `json:"$ref"`
	Required bool
}

type media struct {
	Schema struct {
		Ref string `json:"$ref"`
	}
}

const location = "urn:parley:openapi"

var load = sync.OnceValue(func() *document {
	d := &document{byPattern: map[string]*operation{}}
	text, err := rest.OpenAPI("test")
	if err == nil {
		err = json.Unmarshal(text, d)
	}
	if err != nil {
		panic(err)
	}
	for route, methods := range d.Paths {
		for method, op := range methods {
			pattern := strings.ToUpper(method) + " " + route
			d.byPattern[pattern] = op
			d.routes.Handle(pattern, http.NotFoundHandler())
		}
	}
	for _, s := range d.Components.Schemas {
		tighten(s.(map[string]any))
	}
	d.mu.compiler = jsonschema.NewCompiler()
	d.mu.compiler.AssertFormat()
	if err := d.mu.compiler.AddResource(location, map[string]any{"components": map[string]any{"schemas": d.Components.Schemas}}); err != nil {
		panic(err)
	}
	return d
})

// tighten forbids unknown fields. It also applies a discriminator, which JSON Schema ignores: an error then names one kind of event
// instead of all.
func tighten(s map[string]any) {
	if s["type"] == "object" && s["additionalProperties"] == nil {
		s["additionalProperties"] = false
	}
	by, ok := s["discriminator"].(map[string]any)
	if !ok {
		return
	}
	field := func(values ...any) map[string]any {
		name := by["propertyName"].(string)
		return map[string]any{"required": []any{name}, "properties": map[string]any{name: map[string]any{"enum": values}}}
	}
	var words, cases []any
	for word, ref := range by["mapping"].(map[string]any) {
		words, cases = append(words, word), append(cases, map[string]any{"if": field(word), "then": map[string]any{"$ref": ref}})
	}
	delete(s, "oneOf")
	s["allOf"] = append(cases, field(words...))
}

// check validates JSON. Files and forms have no named schema, and pass.
func (m *media) check(data []byte, request bool) error {
	if m == nil || m.Schema.Ref == "" {
		return nil
	}
	return validate(path.Base(m.Schema.Ref), data, request)
}

func validate(name string, data []byte, request bool) error {
	d := load()
	d.mu.Lock()
	schema, err := d.mu.compiler.Compile(location + "#/components/schemas/" + name)
	d.mu.Unlock()
	if err != nil {
		return err
	}
	value, err := jsonschema.UnmarshalJSON(bytes.NewReader(data))
	if err == nil {
		if request {
			value = withoutEmpty(value)
		}
		err = schema.Validate(value)
	}
	if err != nil {
		return fmt.Errorf("not a %s of the OpenAPI document: %.600s\n%w", name, bytes.TrimSpace(data), err)
	}
	return nil
}

// withoutEmpty removes the fields whose value is null or "".
func withoutEmpty(value any) any {
	switch v := value.(type) {
	case nil:
		return map[string]any{}
	case []any:
		for _, element := range v {
			withoutEmpty(element)
		}
	case map[string]any:
		for name, field := range v {
			if field == nil || field == "" {
				delete(v, name)
			}
			withoutEmpty(field)
		}
	}
	return value
}
