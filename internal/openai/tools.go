package openai

import (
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
}

// firstCall collects the first call of an answer. Later ones are dropped: the model can make them
// after it has the first result.
type firstCall struct {
	begun, ended bool
	index        int
	id, name     string
	arguments    strings.Builder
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
	// Whole answers have no index, and only the id tells their calls apart.
	c.ended = c.ended || d.ID != "" && d.ID != c.id && d.Index == c.index
	if d.Index == c.index && !c.ended {
		c.name = cmp.Or(c.name, d.Function.Name)
		c.arguments.WriteString(arguments)
	}
	return len(d.Function.Name) + len(arguments)
}

// call returns the first call of the answer, or nil.
func (s *stream) call() *Function {
	if !s.first.begun {
		return nil
	}
	return &Function{Name: s.first.name, Arguments: s.first.arguments.String()}
}
