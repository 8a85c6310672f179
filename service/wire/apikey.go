package wire

import (
	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// APIKey returns a key without its last use.
func APIKey(k *centre.APIKey, c *centre.Config) protocol.APIKey {
	out := protocol.APIKey{
		ID:   id.Format(id.APIKey, id.FromBytes(k.Id)),
		Name: k.Name, Role: RoleWord(k.Role), Permissions: k.Permissions, Until: k.Until,
		CreatedBy: Named(id.FromBytes(k.CreatedBy), c), CreatedAt: k.CreatedAt,
	}
	for _, q := range k.Queues {
		out.Queues = append(out.Queues, id.Format(id.Queue, id.FromBytes(q)))
	}
	return out
}

// changedAPIKey returns what the audit log shows of a key that was created or revoked.
func changedAPIKey(k *centre.APIKey, c *centre.Config) []protocol.AuditChange {
	if k.RevokedAt != 0 {
		return []protocol.AuditChange{{Field: "revoked", To: true}}
	}
	key := APIKey(k, c)
	changes := []protocol.AuditChange{{Field: "role", To: key.Role}}
	if len(key.Permissions) > 0 {
		changes = append(changes, protocol.AuditChange{Field: "permissions", To: key.Permissions})
	}
	if len(key.Queues) > 0 {
		changes = append(changes, protocol.AuditChange{Field: "queues", To: key.Queues})
	}
	if key.Until != 0 {
		changes = append(changes, protocol.AuditChange{Field: "until", To: key.Until})
	}
	return changes
}
