package scim

import (
	"maps"
	"slices"

	"github.com/elimity-com/scim"
	"github.com/scim2/filter-parser/v2"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/protocol"
)

// groups are the groups that the provider has sent. They have an effect through the mappings of the sign-in settings.
type groups struct{}

func (groups) prefix() string { return "" }

func (groups) filterable() map[string]valueType {
	return map[string]valueType{"id": text, "externalId": text, "displayName": text, "members.value": text}
}

func (groups) candidates(c *centre.Config, _ filter.Expression) []id.ID {
	return slices.Collect(maps.Keys(c.Groups))
}

func (groups) exists(c *centre.Config, i id.ID) bool {
	return c.Groups[i] != nil && !c.Groups[i].Deleted
}

func (groups) attributes(c *centre.Config, i id.ID, withMembers bool) scim.ResourceAttributes {
	g := c.Groups[i]
	all := withoutEmpty(map[string]any{"id": i.String(), "displayName": g.Name, "externalId": g.ExternalId})
	if withMembers {
		members := []any{}
		for _, agent := range id.ListFromBytes(g.Members) {
			members = append(members, map[string]any{"value": id.Format(id.Agent, agent)})
		}
		all["members"] = members
	}
	return all
}

func (groups) change(c *centre.Config, i id.ID, edits []edit) (*cfg.Provision, id.ID, *protocol.Error) {
	old, members := c.Groups[i], map[id.ID]bool{}
	g := &centre.Group{Id: i.Bytes(), Name: old.GetName(), ExternalId: old.GetExternalId()}
	for _, agent := range id.ListFromBytes(old.GetMembers()) {
		members[agent] = true
	}
	for _, e := range edits {
		switch e.path {
		case "displayname":
			g.Name = e.text()
		case "externalid":
			g.ExternalId = e.text()
		case "members", "members.value":
			if err := editMembers(c, members, e); err != nil {
				return nil, i, err
			}
		}
	}
	g.Members = id.ListBytes(slices.SortedFunc(maps.Keys(members), compareIDs))
	return &cfg.Provision{Group: g}, i, nil
}

// editMembers applies an edit. Okta names the member to remove in a filter, and Entra ID in the value.
func editMembers(c *centre.Config, members map[id.ID]bool, e edit) *protocol.Error {
	removes, named := e.op == scim.PatchOperationRemove, e.list()
	switch name, ok := equals(e.where, "value"); {
	case ok && removes:
		named = []map[string]any{{"value": name}}
	case e.where != nil, e.path != "members":
		return protocol.NewError(protocol.Invalid).Say(`Use the path members, or members[value eq "id"] to remove one.`)
	case e.op == scim.PatchOperationReplace, removes && e.value == nil:
		clear(members)
	}
	for _, one := range named {
		name, _ := one["value"].(string)
		switch agent, _ := id.Parse(id.Agent, name); {
		case removes, c.Accounts[agent].GetDeleted():
			delete(members, agent)
		case c.Agent(agent) == nil:
			return protocol.NewError(protocol.Invalid).Say("The member %.60q is not a user. Groups cannot contain groups.", name)
		default:
			members[agent] = true
		}
	}
	return nil
}

func (groups) remove(c *centre.Config, i id.ID) *cfg.Provision {
	return &cfg.Provision{Group: &centre.Group{Id: i.Bytes(), Name: c.Groups[i].Name, Deleted: true}}
}
