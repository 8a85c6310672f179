package wire

import (
	"strings"

	"parley/engine/centre"
	"parley/gateway/protocol"
)

// changedTools returns the changes of an assistant's tools: their names as the field tools, and the
// settings of each present one as fields such as tools.refund.approval. Texts are not shortened,
// because a change may be at their end.
func changedTools(before, after *centre.Assistant) (changes []protocol.AuditChange) {
	add := func(field string, from, to any) {
		if from != to {
			changes = append(changes, protocol.AuditChange{Field: field, From: from, To: to})
		}
	}
	add("tools", nilIfZero(toolNames(before)), nilIfZero(toolNames(after)))
	for _, to := range after.GetTools() {
		from, prefix := before.Tool(to.Name), "tools."+to.Name+"."
		add(prefix+"description", nilIfZero(from.GetDescription()), nilIfZero(to.Description))
		add(prefix+"parameters", nilIfZero(from.GetParameters()), nilIfZero(to.Parameters))
		add(prefix+"public", nilIfZero(from.GetPublic()), nilIfZero(to.Public))
		add(prefix+"changes", nilIfZero(from.GetChanges()), nilIfZero(to.Changes))
		add(prefix+"approval", nilIfZero(from.GetApproval()), nilIfZero(to.Approval))
	}
	return changes
}

func toolNames(a *centre.Assistant) string {
	var names []string
	for _, t := range a.GetTools() {
		names = append(names, t.Name)
	}
	return strings.Join(names, ", ")
}

// nilIfZero leaves out a value that is not set, as for the other fields of an integration.
func nilIfZero[T comparable](value T) any {
	var zero T
	if value == zero {
		return nil
	}
	return value
}
