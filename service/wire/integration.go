package wire

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// integrationObject names an integration in the audit log. It returns nil if the id is not that of one.
func integrationObject(of []byte, c *centre.Config) *protocol.AuditObject {
	i := c.Integrations[id.FromBytes(of)]
	if i == nil {
		return nil
	}
	return &protocol.AuditObject{Kind: i.IDKind().String(), ID: i.Ref().String(), Name: i.Name}
}

// changedIntegration returns the changes of an integration. The audit log has removed the secrets of both versions.
func changedIntegration(before, after *centre.Integration) (changes []protocol.AuditChange) {
	if after.Deleted {
		return []protocol.AuditChange{{Field: "deleted", To: true}}
	}
	from, to := map[string]any{}, map[string]any{}
	flatten(from, "", before.ProtoReflect())
	flatten(to, "", after.ProtoReflect())
	both := maps.Clone(from)
	maps.Copy(both, to)
	for _, field := range slices.Sorted(maps.Keys(both)) {
		if from[field] != to[field] {
			changes = append(changes, protocol.AuditChange{Field: field, From: from[field], To: to[field]})
		}
	}
	changes = append(changes, changedTools(before.GetBot().GetAssistant(), after.GetBot().GetAssistant())...)
	if before != nil && after.Salts != nil {
		changes = append(changes, protocol.AuditChange{Field: "secret", Secret: true})
	}
	return changes
}

// flatten collects the values of a message that people can read, by their path. The fields of an integration's kind count as its own.
func flatten(into map[string]any, prefix string, m protoreflect.Message) {
	m.Range(func(f protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		switch name := prefix + string(f.Name()); {
		case f.Kind() == protoreflect.BytesKind, name == "salts", name == "stopped_at", f.IsMap(), f.IsList() && f.Message() != nil:
		case f.IsList():
			items := make([]string, v.List().Len())
			for i := range items {
				items[i] = v.List().Get(i).String()
			}
			into[name] = strings.Join(items, ", ")
		case f.Message() != nil && f.ContainingOneof() != nil && prefix == "":
			flatten(into, "", v.Message())
		case f.Message() != nil:
			flatten(into, name+".", v.Message())
		case f.Kind() == protoreflect.StringKind:
			into[name] = fmt.Sprintf("%.200s", v.String())
		default:
			into[name] = v.Interface()
		}
		return true
	})
}
