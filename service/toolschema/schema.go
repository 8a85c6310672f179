// Package toolschema checks the JSON schemas of the assistant's tools, and the arguments of their calls.
package toolschema

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/santhosh-tekuri/jsonschema/v6"

	"parley/engine/conversation"
)

// noParameters is the schema of a tool without arguments.
const noParameters = `{"type":"object","properties":{}}`

// Check returns the parameters of a tool as they are stored, or why they cannot be used.
func Check(parameters json.RawMessage) (string, error) {
	if len(parameters) == 0 || string(parameters) == "null" {
		return noParameters, nil
	}
	var root struct{ Type string }
	if json.Unmarshal(parameters, &root) != nil || root.Type != "object" {
		return "", errors.New(`it must be a JSON object with "type": "object"`)
	}
	var compact bytes.Buffer
	if err := json.Compact(&compact, parameters); err != nil {
		return "", err
	}
	if compact.Len() > maxSchemaBytes {
		return "", errors.New("it is too long")
	}
	_, err := compile(compact.String(), nil)
	return compact.String(), err
}

// compile compiles a schema, with a vocabulary that applies to all of it unless that is nil.
func compile(parameters string, vocabulary *jsonschema.Vocabulary) (*jsonschema.Schema, error) {
	const name = "tool:parameters"
	document, err := jsonschema.UnmarshalJSON(strings.NewReader(parameters))
	if err != nil {
		return nil, err
	}
	if err := checkValue(document, 0); err != nil {
		return nil, err
	}
	c := jsonschema.NewCompiler()
	c.UseLoader(jsonschema.SchemeURLLoader{}) // the default one reads the node's files
	c.AssertFormat()
	if vocabulary != nil {
		c.RegisterVocabulary(vocabulary)
		c.AssertVocabs() // with this, the compiler does not check annotations such as title
	}
	if err := c.AddResource(name, document); err != nil {
		return nil, err
	}
	schema, err := c.Compile(name)
	if invalid, ok := errors.AsType[*jsonschema.SchemaValidationError](err); ok {
		return nil, firstCause(invalid.Err)
	}
	if _, ok := errors.AsType[*jsonschema.LoadURLError](err); ok {
		return nil, errors.New("it refers to another document")
	}
	return schema, err
}

// firstCause returns one line of a validation's error, such as "at '/order': got number, want string".
func firstCause(err error) error {
	invalid, ok := errors.AsType[*jsonschema.ValidationError](err)
	if !ok {
		return err
	}
	for len(invalid.Causes) > 0 {
		invalid = invalid.Causes[0]
	}
	return invalid
}

// CheckArguments returns the arguments of a call in their normal form, or why they are not valid.
// That form has sorted keys and no duplicate, so the customer and the receiver read the same values.
func CheckArguments(parameters, arguments string) (string, error) {
	if utf8.RuneCountInString(arguments) > conversation.MaxToolArguments {
		return "", errors.New("they are too long")
	}
	value, err := jsonschema.UnmarshalJSON(strings.NewReader(cmp.Or(strings.TrimSpace(arguments), "{}")))
	byName, isObject := value.(map[string]any)
	if err != nil || !isObject {
		return "", errors.New("they are not a JSON object")
	}
	schema, err := compileBounded(parameters)
	if err != nil {
		return "", err
	}
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		if schema.Properties[name] == nil { // whatever additionalProperties says, so the model cannot add an identity
			return "", fmt.Errorf("there is no parameter %q", name)
		}
	}
	if err := schema.validate(value); err != nil {
		return "", err
	}
	var normal strings.Builder
	encoder := json.NewEncoder(&normal)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(value); err != nil {
		return "", err
	}
	if utf8.RuneCountInString(normal.String()) > conversation.MaxToolArguments {
		return "", errors.New("they are too long")
	}
	return strings.TrimSpace(normal.String()), nil
}
