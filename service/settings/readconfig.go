package settings

import (
	"context"
	"slices"
	"sync"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/wire"
)

func (svc *Service) config(_ context.Context, x *service.Exec, b *protocol.ReadConfig) (*protocol.ConfigOK, *protocol.Error) {
	c := x.Backend.Config()
	changed := svc.configChanges.since(b.SinceVersion, c)
	narrowed := *c
	var page *protocol.AgentPage
	if b.Only != nil {
		var bad *protocol.Error
		if narrowed.Agents, bad = onlyAgents(c, b.Only); bad != nil {
			return nil, bad
		}
		if b.Only.Page != nil {
			if page, bad = svc.agentPage(x, c, b.Only.Page, narrowed.Agents); bad != nil {
				return nil, bad
			}
		}
	} else if changed != nil {
		narrowed.Agents = map[id.ID]*centre.Agent{}
		for i := range changed {
			if a := c.Agents[i]; a != nil {
				narrowed.Agents[i] = a
			}
		}
	}
	ok := wire.Config(&narrowed)
	ok.NoPublicURL = x.NoPublicURL
	if b.Only != nil {
		ok.AgentPage, ok.SkillCounts, ok.MemberCounts = page, svc.directories.of(c).skills(), map[string]int{}
		for q := range c.Queues {
			ok.MemberCounts[id.Format(id.Queue, q)] = len(c.Members(q))
		}
	}
	if changed != nil {
		same := func(kind id.Kind, name string) bool {
			i, _ := id.Parse(kind, name)
			return !changed[i]
		}
		ok.SinceVersion = b.SinceVersion
		ok.Queues = slices.DeleteFunc(ok.Queues, func(q protocol.Queue) bool { return same(id.Queue, q.ID) })
		ok.Inboxes = slices.DeleteFunc(ok.Inboxes, func(i protocol.InboxConfig) bool { return same(id.Inbox, i.ID) })
		ok.Teams = slices.DeleteFunc(ok.Teams, func(t protocol.TeamConfig) bool { return same(id.Team, t.ID) })
	}
	if !x.Has(service.ReadLogins) {
		for i := range ok.Agents {
			ok.Agents[i].Login, ok.Agents[i].Email = "", nil
		}
	}
	if !x.Has(service.ReadMailAccounts) {
		for inbox, m := range ok.Mail {
			ok.Mail[inbox] = protocol.Mail{From: m.From}
		}
	}
	return &ok, nil
}

// onlyAgents returns the agents that a request names. Unknown ones are left out. Errors: invalid.
func onlyAgents(c *centre.Config, only *protocol.OnlyAgents) (map[id.ID]*centre.Agent, *protocol.Error) {
	var r service.Reader
	ids := r.AgentIDs("only.agents", only.Agents)
	for _, q := range slices.Compact(slices.Sorted(slices.Values(only.MembersOf))) {
		ids = append(ids, c.Members(r.ID(id.Queue, "only.members_of", q))...)
	}
	agents := map[id.ID]*centre.Agent{}
	for _, i := range ids {
		if a := c.Agents[i]; a != nil {
			agents[i] = a
		}
	}
	return agents, r.Err
}

// configChanges knows up to which version each agent, team, queue and inbox may have changed. It compares the versions that requests see, so a
// change of the configuration costs nothing.
type configChanges struct {
	mu      sync.Mutex
	first   uint64 // the version that was seen first
	last    *centre.Config
	changed map[id.ID]uint64 // the first version that was seen with the object as it is now
}

// since returns the objects of c that may have changed after a version, or nil if that is not known.
func (x *configChanges) since(version uint64, c *centre.Config) map[id.ID]bool {
	x.mu.Lock()
	defer x.mu.Unlock()
	switch {
	case x.last == nil:
		x.first, x.last, x.changed = c.Version, c, map[id.ID]uint64{}
	case c.Version > x.last.Version:
		markChanged(x.changed, x.last.Agents, c.Agents, c.Version)
		markChanged(x.changed, x.last.Queues, c.Queues, c.Version)
		markChanged(x.changed, x.last.Inboxes, c.Inboxes, c.Version)
		markChanged(x.changed, x.last.Teams, c.Teams, c.Version)
		x.last = c
	}
	if version == 0 || version < x.first || version > c.Version {
		return nil
	}
	changed := map[id.ID]bool{}
	for i, at := range x.changed {
		if at > version {
			changed[i] = true
		}
	}
	return changed
}

// markChanged compares pointers, because objects are replaced and never changed or deleted.
func markChanged[T any](changed map[id.ID]uint64, before, now map[id.ID]*T, version uint64) {
	for i, o := range now {
		if before[i] != o {
			changed[i] = version
		}
	}
}
