package toolschema

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"parley/internal/fuzztest"
)

var schemaLimit = fuzztest.Limit{Fixed: 64 << 20}

// treeSchema has the parameter a, whose alternatives refer to themselves.
const treeSchema = `{"type":"object","properties":{"a":{"oneOf":[{"type":"integer"},` +
	`{"type":"array","items":{"$ref":"#/properties/a"},"maxItems":1},` +
	`{"type":"array","items":{"$ref":"#/properties/a"},"minItems":2}]}}}`

func TestTheCostOfArgumentsIsBounded(t *testing.T) {
	r := strings.Repeat
	nested := func(depth int) string { return r("[", depth) + "1" + r("]", depth) }
	of := func(a string) string { return `{"type":"object","properties":{"a":` + a + `}}` }
	const self = `{"items":{"$ref":"#/properties/a"}}`
	numbers := of(`{"items":{"type":"integer","minimum":0}}`)
	draft7 := `{"$schema":"http://json-schema.org/draft-07/schema#",` + treeSchema[1:]
	draft2020 := `{"$schema":"https://json-schema.org/draft/2020-12/schema",` + treeSchema[1:]
	for _, c := range []struct{ name, schema, a, want string }{
		{"a small tree", treeSchema, nested(6), "<nil>"},
		{"the longest list", numbers, "[" + r("1,", 990) + "1e308]", "<nil>"},
		{"a format", of(`{"format":"date"}`), `"today"`, "is not valid date"},
		{"a deep tree", treeSchema, nested(40), "too complex"},
		{"a deep tree in draft 7", draft7, nested(40), "too complex"},
		{"a deep tree in draft 2020", draft2020, nested(40), "too complex"},
		{"a negation", of(`{"not":{"oneOf":[` + self + "," + self + `]}}`), nested(40), "too complex"},
		{"a deeper tree", treeSchema, nested(380), "nested more than"},
		{"large numbers", numbers, "[" + r("1e999999,", 200) + "1]", "exponent"},
		{"a small number", numbers, "[1E-999999]", "exponent"},
		{"an exponent of 20 digits", numbers, "[1e" + r("9", 20) + "]", "exponent"},
		{"a large number in the schema", of(`{"minimum":1e999999}`), "1", "exponent"},
	} {
		t.Run(c.name, func(t *testing.T) {
			schemaLimit.Check(t, 0, func() {
				_, err := CheckArguments(c.schema, `{"a":`+c.a+`}`)
				if !strings.Contains(fmt.Sprint(err), c.want) {
					t.Errorf("got %v, want %q", err, c.want)
				}
			})
		})
	}
}

func FuzzSchema(f *testing.F) {
	f.Add(treeSchema, `{"a":[[1,2],[[[[[[3e2]]]]]]]}`)
	f.Add(`{"type":"object","required":["a"],"properties":{"a":{"pattern":"^a{2}$","format":"email"},`+
		`"b":{"multipleOf":0.01,"enum":[1.5,2e3]},"c":{"uniqueItems":true,"contains":{"$ref":"#"}}}}`,
		`{"a":"aa","b":1.50,"c":[1e9,{"a":null}]}`)
	f.Fuzz(func(t *testing.T, parameters, arguments string) {
		schemaLimit.Check(t, 0, func() {
			stored, err := Check(json.RawMessage(parameters))
			if err != nil {
				return
			}
			normal, err := CheckArguments(stored, arguments)
			if err == nil && !json.Valid([]byte(normal)) {
				t.Errorf("the normal form is %q", normal)
			}
		})
	})
}
