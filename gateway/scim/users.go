package scim

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/elimity-com/scim"
	"github.com/scim2/filter-parser/v2"
	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/protocol"
)

// users are all agents, including those whom SCIM has not created, so that a provider can take them over.
type users struct{}

func (users) prefix() string { return id.Agent.Prefix() + "_" }

func (users) filterable() map[string]valueType {
	return map[string]valueType{
		"id": text, "externalId": text, "userName": text, "displayName": text, "active": boolean, "name": object,
		"name.formatted": text, "name.givenName": text, "name.familyName": text, "emails.value": text, "emails.type": text, "emails.primary": boolean,
	}
}

func (users) candidates(c *centre.Config, f filter.Expression) []id.ID {
	if name, ok := equals(f, "userName"); ok {
		return []id.ID{id.FromBytes(c.ByLogin(name).GetId())}
	}
	if external, ok := equals(f, "externalId"); ok {
		return []id.ID{byExternalID(c, external)}
	}
	return slices.Collect(maps.Keys(c.Agents))
}

func byExternalID(c *centre.Config, external string) id.ID {
	for i, a := range c.Accounts {
		if external != "" && a.ExternalId == external {
			return i
		}
	}
	return id.ID{}
}

func (users) exists(c *centre.Config, i id.ID) bool {
	return c.Agent(i) != nil && !c.Accounts[i].GetDeleted()
}

func loginOf(userName string) string { return strings.ToLower(strings.TrimSpace(userName)) }

// nameOf takes the formatted name last, because Okta sends back the one that it has read, beside the parts that it has changed.
func nameOf(a *centre.ExternalAccount) string {
	trim := strings.TrimSpace
	return cmp.Or(trim(a.GetDisplayName()), trim(a.GetGivenName()+" "+a.GetFamilyName()), trim(a.GetFormattedName()))
}

func (users) attributes(c *centre.Config, i id.ID, _ bool) scim.ResourceAttributes {
	agent, account := c.Agent(i), c.Accounts[i]
	all := withoutEmpty(map[string]any{
		"id": id.Format(id.Agent, i), "externalId": account.GetExternalId(), "userName": agent.Login, "active": !agent.Deactivated,
		"displayName": account.GetDisplayName(),
		"name":        withoutEmpty(map[string]any{"formatted": agent.Name, "givenName": account.GetGivenName(), "familyName": account.GetFamilyName()}),
	})
	if loginOf(account.GetUserName()) == agent.Login { // Entra ID expects its own spelling
		all["userName"] = account.GetUserName()
	}
	if agent.Email != "" {
		all["emails"] = []any{map[string]any{"value": agent.Email, "type": "work", "primary": true}}
	}
	return all
}

// copyUser returns a command that stores a user as it is, or a new one.
func copyUser(c *centre.Config, i id.ID) *cfg.Provision {
	return &cfg.Provision{
		Agent:   proto.CloneOf(cmp.Or(c.Agent(i), &centre.Agent{Id: i.Bytes(), Role: centre.Role_AGENT, Limit: -1})),
		Account: proto.CloneOf(cmp.Or(c.Accounts[i], &centre.ExternalAccount{Id: i.Bytes()})),
	}
}

func (u users) change(c *centre.Config, i id.ID, edits []edit) (*cfg.Provision, id.ID, *protocol.Error) {
	p := copyUser(c, i)
	if p.Account.Deleted {
		p.Account.Deleted, p.Agent.Deactivated = false, false
	}
	for _, e := range edits {
		editUser(p.Agent, p.Account, e)
	}
	if c.Agent(i) == nil {
		if former := byExternalID(c, p.Account.ExternalId); c.Accounts[former].GetDeleted() { // the same person returns
			return u.change(c, former, edits)
		}
	}
	// Customers read the name, so one that an administrator has chosen stays until the provider's changes.
	if name := nameOf(p.Account); name != nameOf(c.Accounts[i]) || p.Agent.Name == "" {
		p.Agent.Name = cmp.Or(name, p.Agent.Name, p.Agent.Login)
	}
	return p, i, nil
}

func editUser(agent *centre.Agent, account *centre.ExternalAccount, e edit) {
	if kind, ok := equals(e.where, "type"); ok && !strings.EqualFold(kind, "work") {
		return
	}
	if address, ok := equals(e.where, "value"); ok && !strings.EqualFold(address, agent.Email) {
		return
	}
	switch e.path {
	case "username":
		account.UserName, agent.Login = e.text(), loginOf(e.text())
	case "externalid":
		account.ExternalId = e.text()
	case "displayname":
		account.DisplayName = e.text()
	case "name":
		account.GivenName, account.FamilyName, account.FormattedName = "", "", ""
	case "name.formatted":
		account.FormattedName = e.text()
	case "name.givenname":
		account.GivenName = e.text()
	case "name.familyname":
		account.FamilyName = e.text()
	case "active":
		if active, ok := e.value.(bool); ok {
			agent.Deactivated = !active
		}
	case "emails.value":
		agent.Email = e.text()
	case "emails":
		agent.Email = editEmails(agent.Email, e)
	}
}

// editEmails returns the one address that is stored: the primary one, or else that for work, or else the first. present counts as primary.
func editEmails(present string, e edit) string {
	const other, work, primary = 1, 2, 3
	best, bestRank, named := "", 0, false
	for _, one := range e.list() {
		address, _ := one["value"].(string)
		kind, _ := one["type"].(string)
		rank := other
		if one["primary"] == true {
			rank = primary
		} else if strings.EqualFold(kind, "work") {
			rank = work
		}
		if address != "" && rank > bestRank {
			best, bestRank = address, rank
		}
		named = named || strings.EqualFold(address, present)
	}
	switch {
	case e.op == scim.PatchOperationRemove && (named || best == ""):
		return ""
	case e.op == scim.PatchOperationRemove, e.op == scim.PatchOperationAdd && present != "" && bestRank < primary:
		return present
	}
	return best
}

// remove deactivates the agent, whose conversations stay, and frees the sign-in name. The identity stays too, so that a sign-in does not
// create another account.
func (users) remove(c *centre.Config, i id.ID) *cfg.Provision {
	p := copyUser(c, i)
	p.Account.Deleted, p.Agent.Deactivated, p.Agent.Login, p.Agent.Email = true, true, "deleted-"+i.String(), ""
	return p
}
