package cloudapi

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
)

// The examples of a template are only hints. Those of an unknown shape are left out, so that the template can still be sent.

// textExamples returns the examples of a header or a body by the names of their parameters.
func textExamples(raw json.RawMessage) map[string]string {
	type named struct {
		Name    string `json:"param_name"`
		Example string
	}
	var e struct {
		Header      []string   `json:"header_text"`
		Body        [][]string `json:"body_text"`
		NamedHeader []named    `json:"header_text_named_params"`
		NamedBody   []named    `json:"body_text_named_params"`
	}
	_ = json.Unmarshal(raw, &e) // see above
	examples, positional := map[string]string{}, e.Header
	if len(e.Body) > 0 {
		positional = e.Body[0]
	}
	for i, example := range positional {
		examples[strconv.Itoa(i+1)] = example
	}
	for _, n := range slices.Concat(e.NamedHeader, e.NamedBody) {
		examples[n.Name] = n.Example
	}
	return examples
}

// buttonExample returns the example of a button's parameter. Meta gives a text or a list of one, and for a link often the whole address.
func buttonExample(raw json.RawMessage, address string) string {
	var example string
	var list []string
	if json.Unmarshal(raw, &example) != nil && json.Unmarshal(raw, &list) == nil && len(list) > 0 {
		example = list[0]
	}
	fixed, _, _ := strings.Cut(address, "{{")
	return strings.TrimPrefix(example, fixed)
}
