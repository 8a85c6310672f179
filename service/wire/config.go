package wire

import (
	"cmp"
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// Config returns the complete configuration for an administrator. Each list is sorted by name.
func Config(c *centre.Config) protocol.ConfigOK {
	ok := protocol.ConfigOK{
		ProactiveInboxes: proactiveInboxes(c),
		SearchByMeaning:  c.Embeddings.Enabled(),

		Version:  c.Version,
		Settings: objectOut[protocol.Settings](&centre.Centre, id.ID{}, c.Settings),
		Pools:    objectsOut(&centre.Pools, c.Pools, func(p protocol.Pool) (name, id string) { return p.Name, p.ID }),
		Queues:   objectsOut(&centre.Queues, c.Queues, func(q protocol.Queue) (name, id string) { return q.Name, q.ID }),
		Inboxes:  objectsOut(&centre.Inboxes, c.Inboxes, func(i protocol.InboxConfig) (name, id string) { return i.Name, i.ID }),
		Agents:   objectsOut(&centre.Agents, c.Agents, func(a protocol.AgentConfig) (name, id string) { return a.Name, a.ID }),
		Teams:    objectsOut(&centre.Teams, c.Teams, func(t protocol.TeamConfig) (name, id string) { return t.Name, t.ID }),
		Roles:    objectsOut(&centre.Roles, c.Roles, func(r protocol.RoleConfig) (name, id string) { return r.Name, r.ID }),

		Labels:     labels(c),
		Attributes: attributes(c),
		Panels:     shownPanels(c),
		Identities: identities(c),
		Assistant:  c.AgentAssistant() != nil,
		Mail:       mailboxes(c),
	}
	addBots(&ok, c)
	return ok
}

func labels(c *centre.Config) []protocol.Label {
	return objectsOut(&centre.Labels, c.Labels, func(l protocol.Label) (name, id string) { return l.Name, l.ID })
}

func attributes(c *centre.Config) []protocol.Attribute {
	return objectsOut(&centre.Attributes, c.Attributes, func(a protocol.Attribute) (name, id string) { return a.Name, a.ID })
}

// identities says of which kind the identity keys are, and nothing else about them.
func identities(c *centre.Config) map[string]string {
	out := map[string]string{}
	for inbox, k := range c.Identities {
		switch {
		case k.Secret != "":
			out[id.Format(id.Inbox, inbox)] = "secret"
		case k.Keys != "":
			out[id.Format(id.Inbox, inbox)] = "keys"
		}
	}
	return out
}

func objectsOut[T any, M proto.Message](settings *centre.Object, from map[id.ID]M, key func(T) (name, id string)) []T {
	out := make([]T, 0, len(from))
	for i, o := range from {
		out = append(out, objectOut[T](settings, i, o))
	}
	slices.SortFunc(out, func(a, b T) int {
		nameA, idA := key(a)
		nameB, idB := key(b)
		return cmp.Or(cmp.Compare(nameA, nameB), cmp.Compare(idA, idB))
	})
	return out
}
