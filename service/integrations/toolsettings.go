package integrations

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	"parley/engine/centre"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/toolschema"
)

// readTools returns the tools of put_bot. old is the stored assistant, or nil. It may block.
func (svc *Service) readTools(
	ctx context.Context, given []protocol.Tool, old *centre.Assistant,
) ([]*centre.Tool, *protocol.Error) {
	if len(given) > centre.MaxTools {
		return nil, service.Invalid("tools").Say("An assistant has at most %d tools.", centre.MaxTools)
	}
	read := &centre.Assistant{}
	for i, t := range given {
		field := fmt.Sprintf("tools[%d].", i)
		tool := &centre.Tool{
			Name: strings.TrimSpace(t.Name), Description: strings.TrimSpace(t.Description),
			Url: strings.TrimSpace(t.URL), Public: t.Public, Approval: t.Approval,
		}
		tool.Changes = toolChanges(t.Changes, old.Tool(tool.Name))
		var err error
		tool.Parameters, err = toolschema.Check(t.Parameters)
		switch {
		case !centre.IsToolName(tool.Name):
			return nil, service.Invalid(field + "name").Say("The name of a tool has 1 to 64 letters, digits, _ and -.")
		case read.Tool(tool.Name) != nil:
			return nil, service.Invalid(field+"name").Say("Two tools have the name %s.", tool.Name)
		case tool.Description == "":
			return nil, service.Invalid(field + "description").Say("The model needs a description of the tool.")
		case err != nil:
			return nil, service.Invalid(field+"parameters").Say("The schema cannot be used: %s.", err)
		case tool.Approval && !tool.Changes:
			return nil, service.Invalid(field + "approval").Say("Only a tool that changes something can need approval.")
		}
		if bad := svc.CheckURL(ctx, field+"url", tool.Url); bad != nil {
			return nil, bad
		}
		read.Tools = append(read.Tools, tool)
	}
	return read.Tools, nil
}

// toolChanges reports whether a tool changes something. If the command does not say so, a stored tool stays as it is.
// A new tool counts as a change, because a lookup is sent without the customer's consent, and is repeated.
func toolChanges(given *bool, stored *centre.Tool) bool {
	if given != nil {
		return *given
	}
	return stored == nil || stored.Changes
}

// assumedChanges returns a warning for each tool that counts as a change although the command does not say so.
// tools are those that readTools has made of the given ones.
func assumedChanges(given *[]protocol.Tool, tools []*centre.Tool) (warnings []string) {
	for i, tool := range tools {
		if given != nil && (*given)[i].Changes == nil && tool.Changes {
			warnings = append(warnings, "The tool "+tool.Name+" does not say whether it changes something, "+
				"so customers have to confirm each call. Set changes to false if it only reads, and otherwise to true.")
		}
	}
	return warnings
}

// toolWarnings names the tools whose schemas are valid, but which OpenAI refuses.
func toolWarnings(tools []*centre.Tool) (warnings []string) {
	for _, tool := range tools {
		var root struct{ OneOf, AnyOf, AllOf json.RawMessage }
		_ = json.Unmarshal([]byte(tool.Parameters), &root) // readTools has checked it
		if root.OneOf != nil || root.AnyOf != nil || root.AllOf != nil {
			warnings = append(warnings, "The schema of "+tool.Name+" has oneOf, anyOf or allOf at its root, "+
				"so OpenAI refuses every request. Put that inside a property.")
		}
	}
	return warnings
}
