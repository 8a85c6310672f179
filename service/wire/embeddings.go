package wire

import (
	"parley/engine/centre"
	"parley/gateway/protocol"
)

// Embeddings returns the settings of the embeddings server without the key. e may be nil.
func Embeddings(e *centre.Embeddings) protocol.Embeddings {
	return protocol.Embeddings{
		URL: e.GetUrl(), Model: e.GetModel(), WaitMS: e.GetWaitMs(), HasKey: e.GetKey() != "",
	}
}

// changedEmbeddings returns the changes of the model and the wait. The other fields are secrets.
func changedEmbeddings(before, after *centre.Embeddings) []protocol.AuditChange {
	changes := appendChange(nil, "model", before.GetModel(), after.Model)
	return appendChange(changes, "wait_ms", before.GetWaitMs(), after.WaitMs)
}

// appendChange adds the change of a field, if there is one. The zero value stands for no value.
func appendChange[T comparable](
	changes []protocol.AuditChange, field string, from, to T,
) []protocol.AuditChange {
	if from == to {
		return changes
	}
	var zero T
	change := protocol.AuditChange{Field: field}
	if from != zero {
		change.From = from
	}
	if to != zero {
		change.To = to
	}
	return append(changes, change)
}
