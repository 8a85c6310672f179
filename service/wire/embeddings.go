package wire

import (
	"parley/engine/centre"
	"parley/gateway/protocol"
)

// Embeddings returns the settings of the embeddings server without the key. e may be nil.
func Embeddings(e *centre.Embeddings) protocol.Embeddings {
	return protocol.Embeddings{URL: e.GetUrl(), Model: e.GetModel(), HasKey: e.GetKey() != ""}
}

// changedEmbeddings returns the change of the model. The other fields are secrets.
func changedEmbeddings(before, after *centre.Embeddings) []protocol.AuditChange {
	if before.GetModel() == after.Model {
		return nil
	}
	change := protocol.AuditChange{Field: "model"}
	if before.GetModel() != "" {
		change.From = before.Model
	}
	if after.Model != "" {
		change.To = after.Model
	}
	return []protocol.AuditChange{change}
}
