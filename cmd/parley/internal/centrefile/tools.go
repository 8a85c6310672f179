package centrefile

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"parley/gateway/protocol"
)

// noParameters is the schema that the centre gives to a tool without one.
const noParameters jsonText = `{"type":"object","properties":{}}`

// keepSchemas replaces the schemas in the decoded answer of the command bots by their text in data.
// Decoding has lost the order of their keys. It also adds changes, which release 0.6 leaves out if it is false.
func keepSchemas(answer values, data json.RawMessage) error {
	var typed protocol.BotsOK
	if err := json.Unmarshal(data, &typed); err != nil {
		return err
	}
	for i, bot := range typed.Bots {
		if bot.Tools == nil {
			continue
		}
		tools := answer["bots"].([]any)[i].(values)["tools"].([]any)
		for n, tool := range *bot.Tools {
			tools[n].(values)["parameters"] = jsonTextOf(tool.Parameters)
			tools[n].(values)["changes"] = tool.Changes != nil && *tool.Changes
		}
	}
	return nil
}

// keepChanges gives the tools of a bot that lack the key changes the value of the stored tools, as put_bot does.
func keepChanges(bot, old values) {
	tools, _ := bot["tools"].([]any)
	for _, entry := range tools {
		tool, _ := entry.(values)
		if stored := namesake(old["tools"], tool); stored != nil && tool["changes"] == nil {
			tool["changes"] = stored["changes"]
		}
	}
}

// entryWith returns the first record in a list that matches, or nil.
func entryWith(list any, matches func(values) bool) values {
	entries, _ := list.([]any)
	for _, entry := range entries {
		v, _ := entry.(values)
		if v != nil && matches(v) {
			return v
		}
	}
	return nil
}

// namesake returns the record in a list that has the name of another one, or nil.
func namesake(list any, of values) values {
	return entryWith(list, func(v values) bool { return same(of["name"], v["name"]) })
}

// toolDifferences compares two lists of tools by name. In one shortened line, a plan would hide
// that a tool has become public or has another address.
func (w *writer) toolDifferences(s *shape, now, old any) {
	nowTools, _ := now.([]any)
	oldTools, _ := old.([]any)
	var nowOrder, oldOrder []any // of the tools that stay
	for _, entry := range nowTools {
		tool := maps.Clone(entry.(values))
		name, before := tool["name"], namesake(old, tool)
		if before == nil {
			delete(tool, "name")
		} else {
			nowOrder = append(nowOrder, name)
		}
		w.differences(s.elem, tool, before, fmt.Sprintf("%s.%s.", s.key, name))
	}
	for _, entry := range oldTools {
		tool := entry.(values)
		if namesake(now, tool) == nil {
			fmt.Fprintf(w, "    %s.%s is removed\n", s.key, tool["name"])
		} else {
			oldOrder = append(oldOrder, tool["name"])
		}
	}
	if !slices.Equal(nowOrder, oldOrder) {
		fmt.Fprintf(w, "    %s get the order of the files\n", s.key)
	}
}
