package openai

import (
	"bytes"
	"cmp"
	"encoding/json"
	"strings"
)

// Tool is a function that the model can call.
type Tool struct {
	Name        string          `json:"name"`
	Description string          `json:"description"`
	Parameters  json.RawMessage `json:"parameters"` // a JSON schema
}

// MarshalJSON implements json.Marshaler.
func (t Tool) MarshalJSON() ([]byte, error) {
	type function Tool
	return json.Marshal(map[string]any{"type": "function", "function": function(t)})
}

// ToolCall is an earlier call in a prompt.
type ToolCall struct {
	ID       string   `json:"id"`
	Type     string   `json:"type"` // function
	Function Function `json:"function"`

	Signature json.RawMessage `json:"extra_content,omitempty"` // as in Completion
}

// Function is a tool with its arguments, as the model has written them.
type Function struct {
	Name      string `json:"name"`
	Arguments string `json:"arguments"` // may be no JSON
}

// callDelta is a part of a call in a stream, or a whole call.
type callDelta struct {
	Index    int    `json:"index"`
	ID       string `json:"id"`
	Function struct {
		Name      string          `json:"name"`
		Arguments json.RawMessage `json:"arguments"` // a string, or an object at some servers
	} `json:"function"`
	Signature json.RawMessage `json:"extra_content"` // Gemini
}

// firstCall collects the first call of an answer. Later ones are dropped: the model can make them
// after it has the first result.
type firstCall struct {
	begun, ended bool
	index        int
	id, name     string
	namedAgain   bool // a later part has repeated the name, and may have begun another call
	arguments    strings.Builder
	signature    json.RawMessage
}

// add applies a part, and returns how many bytes the model has written in it.
func (c *firstCall) add(d *callDelta) int {
	var arguments string
	if json.Unmarshal(d.Function.Arguments, &arguments) != nil {
		arguments = string(d.Function.Arguments)
	}
	if !c.begun {
		c.begun, c.index, c.id = true, d.Index, d.ID
	}
	if d.Index == c.index && !c.ended {
		c.continueWith(d, arguments)
	}
	return len(d.Function.Name) + len(arguments)
}

// continueWith applies a part with the call's index. Whole answers and some streams have no index,
// so that only the id or the name tells their calls apart.
func (c *firstCall) continueWith(d *callDelta, arguments string) {
	named := c.name != "" && d.Function.Name != ""
	c.ended = d.ID != "" && d.ID != c.id || named && d.Function.Name != c.name
	if c.ended {
		return
	}
	c.name = cmp.Or(c.name, d.Function.Name)
	c.namedAgain = c.namedAgain || named
	c.arguments.WriteString(arguments)
	if c.signature == nil && bytes.HasPrefix(d.Signature, []byte("{")) {
		c.signature = d.Signature
	}
}

// function returns the call. What follows its complete arguments and a second name is another call.
func (c *firstCall) function() *Function {
	f := &Function{Name: c.name, Arguments: c.arguments.String()}
	var first json.RawMessage
	if c.namedAgain && json.NewDecoder(strings.NewReader(f.Arguments)).Decode(&first) == nil {
		f.Arguments = string(first)
	}
	return f
}
