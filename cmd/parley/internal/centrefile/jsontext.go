package centrefile

import (
	"bytes"
	"encoding/json"
	"regexp"
	"strings"
)

// This file converts between YAML and the fields whose value is any JSON object, such as the schema
// of a tool. Keys keep their order, in which a model reads them, and numbers keep their digits.

// jsonText is a JSON object in the form of encodeJSON, so that equal objects have the same text.
type jsonText string

// MarshalJSON implements json.Marshaler.
func (j jsonText) MarshalJSON() ([]byte, error) { return []byte(j), nil }

// jsonTextOf converts valid JSON.
func jsonTextOf(data []byte) jsonText {
	return jsonText(encodeJSON(parseJSON(data), func(n *node) string { return n.text }))
}

// parseJSON returns the nodes of valid JSON.
func parseJSON(data []byte) *node {
	in := json.NewDecoder(bytes.NewReader(data))
	in.UseNumber()
	return nextNode(in)
}

func nextNode(in *json.Decoder) *node {
	token, _ := in.Token() // the text is valid
	n := &node{}
	switch token := token.(type) {
	case json.Delim:
		n.form = list
		if token == '{' {
			n.form = record
		}
		for in.More() {
			next := nextNode(in)
			if n.form == record {
				n.pairs = append(n.pairs, pair{key: next.text, value: nextNode(in)})
			} else {
				n.items = append(n.items, next)
			}
		}
		_, _ = in.Token() // the closing bracket
	case string:
		n.text = token
	default:
		literal, _ := json.Marshal(token)
		n.text, n.unquoted = string(literal), true
	}
	return n
}

var jsonLiteral = regexp.MustCompile(`^(-?(0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?|(?i:true|false|null))$`)

// literal returns the JSON of a scalar that is a number, true, false or null, and "" for a text.
func (n *node) literal() string {
	switch {
	case n.empty:
		return "null"
	case n.unquoted && jsonLiteral.MatchString(n.text):
		return strings.ToLower(n.text)
	}
	return ""
}

// encodeJSON returns a node as compact JSON. textOf returns the value of a text.
func encodeJSON(n *node, textOf func(*node) string) string {
	var parts []string
	switch {
	case n.form == record:
		for _, p := range n.pairs {
			parts = append(parts, jsonString(p.key)+":"+encodeJSON(p.value, textOf))
		}
		return "{" + strings.Join(parts, ",") + "}"
	case n.form == list:
		for _, item := range n.items {
			parts = append(parts, encodeJSON(item, textOf))
		}
		return "[" + strings.Join(parts, ",") + "]"
	case n.literal() != "":
		return n.literal()
	}
	return jsonString(textOf(n))
}

func jsonString(text string) string {
	data, _ := json.Marshal(text) // a text has no error
	return string(data)
}

// jsonObject returns the value of a field of the form anyObject, or nil after a fault.
func (d *decoder) jsonObject(s *shape, key string, n *node) any {
	if n.form != record {
		d.faults.add(n.position, "%s needs keys with values, such as type: object", key)
		return nil
	}
	return jsonText(encodeJSON(n, func(scalar *node) string {
		text, _ := d.expand(s, scalar) // it has added the fault
		return text
	}))
}

// jsonValue is writer.value for a part of a jsonText. An object is a block if it contains another
// one or is long.
func (w *writer) jsonValue(n *node, indent string) {
	line := w.jsonLine(n)
	if n.form != record || len(line) <= lineWidth && !strings.Contains(line[1:], "{") {
		w.WriteString(" " + line + "\n")
		return
	}
	w.WriteString("\n")
	for _, p := range n.pairs {
		w.WriteString(indent + jsonKey(p.key) + ":")
		w.jsonValue(p.value, indent+"  ")
	}
}

// jsonLine is writer.line for a part of a jsonText.
func (w *writer) jsonLine(n *node) string {
	var parts []string
	switch {
	case n.form == record:
		for _, p := range n.pairs {
			parts = append(parts, jsonKey(p.key)+": "+w.jsonLine(p.value))
		}
		return "{" + strings.Join(parts, ", ") + "}"
	case n.form == list:
		for _, item := range n.items {
			parts = append(parts, w.jsonLine(item))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case n.literal() != "":
		return n.literal()
	}
	return quote(w.escape(n.text), true)
}

func jsonKey(key string) string { return quote(key, true) }
