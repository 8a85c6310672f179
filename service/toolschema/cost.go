package toolschema

import (
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v6"
)

// These limits bound the work on a schema and on the arguments of a call.
const (
	maxSchemaBytes = 16_000 // the 4,000 characters that the engine stores, at four bytes each
	maxJSONDepth   = 64
	maxExponent    = 400    // beyond any float64; the validator computes with all digits of a number
	maxSteps       = 20_000 // of one validation; the longest plain list takes 2,000
)

// checkValue returns why a decoded JSON value is too costly for the validator, or nil.
func checkValue(value any, depth int) error {
	if depth > maxJSONDepth {
		return fmt.Errorf("values are nested more than %d deep", maxJSONDepth)
	}
	switch value := value.(type) {
	case json.Number:
		_, digits, found := strings.Cut(strings.ToLower(value.String()), "e")
		exponent, err := strconv.Atoi(digits)
		if found && (err != nil || exponent > maxExponent || exponent < -maxExponent) {
			return fmt.Errorf("a number has an exponent beyond %d", maxExponent)
		}
	case []any:
		for _, item := range value {
			if err := checkValue(item, depth+1); err != nil {
				return err
			}
		}
	case map[string]any:
		for _, item := range value {
			if err := checkValue(item, depth+1); err != nil {
				return err
			}
		}
	}
	return nil
}

var errTooComplex = errors.New("they are too complex to check")

// boundedSchema is a schema for one validation of at most maxSteps. Without that limit,
// alternatives that refer to themselves double the work with each level of the arguments.
type boundedSchema struct {
	*jsonschema.Schema
	steps int
}

// compileBounded compiles a schema. The validator has no limit of its own, but it checks the format
// of a value before it descends. So each subschema gets a format that counts, and fails at the limit.
func compileBounded(parameters string) (*boundedSchema, error) {
	var all []*jsonschema.Schema
	collect := func(ctx *jsonschema.CompilerContext, _ map[string]any) (jsonschema.SchemaExt, error) {
		all = append(all, ctx.Enqueue(nil)) // the subschema that is being compiled
		return nil, nil
	}
	schema, err := compile(parameters, &jsonschema.Vocabulary{URL: "tool:steps", Compile: collect})
	if err != nil {
		return nil, err
	}
	b := &boundedSchema{Schema: schema}
	for _, s := range all {
		b.countSteps(s)
	}
	return b, nil
}

func (b *boundedSchema) countSteps(s *jsonschema.Schema) {
	format := s.Format
	if format == nil {
		format = &jsonschema.Format{Validate: func(any) error { return nil }}
	}
	s.Format = &jsonschema.Format{Name: format.Name, Validate: func(value any) error {
		// A subschema of another type fails before its format, so its parent counts it.
		b.steps += 1 + len(s.AllOf) + len(s.AnyOf) + len(s.OneOf) + stepsOf(value)
		if b.steps > maxSteps {
			return errTooComplex
		}
		return format.Validate(value)
	}}
}

// stepsOf returns the steps for one look at a value, without the values in it.
func stepsOf(value any) int {
	const bytesPerStep = 16
	switch value := value.(type) {
	case []any:
		return len(value)
	case map[string]any:
		return len(value)
	case string:
		return len(value) / bytesPerStep
	}
	return 0
}

// validate returns the first reason why a value does not fit the schema, or nil.
func (b *boundedSchema) validate(value any) error {
	if err := checkValue(value, 0); err != nil {
		return err
	}
	err := b.Validate(value)
	if b.steps > maxSteps { // even without an error, which "not" may have turned into a success
		return errTooComplex
	}
	return firstCause(err)
}
