package wire

import (
	"cmp"
	"maps"
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/synthetic"
	"parley/gateway/protocol"
)

// ConsoleConfig returns what the consoles of all agents show, without the agents.
func ConsoleConfig(c *centre.Config) protocol.ConsoleConfig {
	out := protocol.ConsoleConfig{
		Centre: *ShortCentre(c), Labels: labels(c), Attributes: attributes(c), Skills: skillNames(c), Required: map[string][]string{}, Panels: shownPanels(c),
	}
	out.Centre.Queues, out.Teams = Queues(c), teamNames(c)
	for q, queue := range c.Queues {
		if len(queue.RequiredAttributes) > 0 {
			out.Required[id.Format(id.Queue, q)] = queue.RequiredAttributes
		}
		if queue.Archived {
			out.Archived = append(out.Archived, id.Format(id.Queue, q))
		}
		if !c.Served(q) && q != synthetic.ProbeQueue {
			out.Unserved = append(out.Unserved, id.Format(id.Queue, q))
		}
	}
	for i, inbox := range c.Inboxes {
		if synthetic.IsProbe(i) {
			continue
		}
		out.Inboxes = append(out.Inboxes, protocol.ShownInbox{
			ID: id.Format(id.Inbox, i), Name: inbox.Name, PublicName: c.BrandName(inbox), Queue: id.Format(id.Queue, id.FromBytes(inbox.Queue)), Mail: c.Mailboxes[i].GetSmtp() != nil,
			Archived: inbox.Archived,
		})
		if slices.ContainsFunc(c.IntegrationsOf(id.Bot), func(b *centre.Integration) bool { return !b.Disabled && slices.Equal(b.Id, inbox.Bot) }) {
			out.BotInboxes = append(out.BotInboxes, id.Format(id.Inbox, i))
		}
	}
	slices.SortFunc(out.Inboxes, func(a, b protocol.ShownInbox) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	slices.Sort(out.Archived)
	slices.Sort(out.Unserved)
	slices.Sort(out.BotInboxes)
	return out
}

// skillNames returns one spelling of each skill that an active agent has. It is the same on every node.
func skillNames(c *centre.Config) []string {
	spellings := map[string]bool{}
	for _, a := range c.Agents {
		for _, s := range a.Skills {
			spellings[s.Name] = spellings[s.Name] || !a.Deactivated
		}
	}
	byKey := map[string]string{}
	for name, used := range spellings {
		if key := centre.SkillKey(name); used && (byKey[key] == "" || name < byKey[key]) {
			byKey[key] = name
		}
	}
	names := []string{}
	for _, key := range slices.Sorted(maps.Keys(byKey)) {
		names = append(names, byKey[key])
	}
	return names
}

// Colleague returns an agent as other agents know them.
func Colleague(a *centre.Agent, c *centre.Config) protocol.Colleague {
	p := Person(a)
	out := protocol.Colleague{ID: p.ID, Name: p.Name, PublicName: a.Alias, Role: p.Role, Deactivated: a.Deactivated, SeesAll: c.Settings.GetOpenConversations() && len(a.CustomRole) == 0 || c.SeesAll(a)}
	out.CannotReply = !c.CustomRoleOf(a).Replies()
	for _, m := range a.Queues {
		out.Queues = append(out.Queues, id.Format(id.Queue, id.FromBytes(m.Queue)))
	}
	for _, t := range c.TeamsOf(id.FromBytes(a.Id)) {
		out.Teams = append(out.Teams, id.Format(id.Team, id.FromBytes(t.Id)))
	}
	slices.Sort(out.Teams)
	return out
}
