package org

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/cfg"
)

// Limits of one decision, with which it fits into a batch. A batch has each object twice, as event and as row.
const (
	maxProvisionEvents = 200
	maxProvisionBytes  = 110_000
)

// provisioning collects the changes of one cfg.Provision, which are checked together before any is written.
type provisioning struct {
	m       *Machine
	version uint32 // of the cluster
	signIn  *centre.SignIn
	agents  map[id.ID]*centre.Agent // copies, which may be changed
	teams   map[id.ID]*centre.Team  // likewise
	events  []entity.New
	// last has the group, the settings or a deletion. It is written after all that follows from it, so that a repeated command finds what is left to do.
	last *cfg.Event
}

func (m *Machine) beginProvisioning(version uint32) *provisioning {
	return &provisioning{m: m, version: version, signIn: m.stored.SignIn, agents: map[id.ID]*centre.Agent{}, teams: map[id.ID]*centre.Team{}}
}

// AccountUpToDate reports whether a cfg.Provision with an account would be accepted and change nothing.
func AccountUpToDate(config *centre.Config, c *cfg.Provision) bool {
	m := &Machine{stored: *config} // only read
	p, self := m.beginProvisioning(entity.Version), id.FromBytes(c.Account.Id)
	return p.putAccount(c) == nil && len(p.events) == 0 && p.last == nil && len(p.teams) == 0 && proto.Equal(p.agents[self], m.stored.Agents[self])
}

// provision decides a cfg.Provision. Its sender has derived it from the version expect, so it is refused at any other version, even if
// it would have no effect.
func (m *Machine) provision(c *cfg.Provision, expect uint64, env *entity.Env) (entity.Outcome, error) {
	p := m.beginProvisioning(env.ClusterVersion)
	var err error
	switch {
	case env.ClusterVersion < centre.SignInSince:
		err = entity.ErrClusterVersion
	case expect != 0 && expect != m.head.Version:
		err = ErrChanged
	case c.SignIn != nil:
		err = p.putSignIn(c.SignIn)
	case c.Group != nil:
		err = p.putGroup(c.Group)
	case c.Account != nil:
		err = p.putAccount(c)
	}
	if err == nil && p.lacksFallbackRole() {
		return m.createFallbackRole(), nil
	}
	if err == nil {
		err = cmp.Or(p.writeAgents(), p.writeTeams())
	}
	if err != nil {
		return entity.Outcome{}, err
	}
	return p.outcome(), nil
}

// outcome returns as many of the events as fit into a batch.
func (p *provisioning) outcome() entity.Outcome {
	if p.last != nil {
		p.add(p.last)
	}
	n := 0
	for size := 0; n < min(len(p.events), maxProvisionEvents); n++ {
		if size += p.events[n].Body.SizeVT(); n > 0 && size > maxProvisionBytes {
			break
		}
	}
	return entity.Outcome{Events: p.events[:n], Reply: &cfg.Reply{Version: p.m.head.Version + uint64(n), More: n < len(p.events)}}
}

func (p *provisioning) add(e *cfg.Event) { p.events = append(p.events, entity.New{Body: e}) }

func (p *provisioning) putAccount(c *cfg.Provision) error {
	a, self := c.Account, id.FromBytes(c.Account.Id)
	agent := proto.CloneOf(cmp.Or(c.Agent, p.m.stored.Agents[self]))
	if agent == nil || !bytes.Equal(agent.Id, a.Id) {
		return ErrUnknownReference
	}
	if p.version < signInOptionsSince { // older nodes would lose it
		a = proto.CloneOf(a)
		a.FormattedName = ""
	}
	for _, name := range []string{a.Subject, a.UserName, a.ExternalId, a.GivenName, a.FamilyName, a.DisplayName, a.FormattedName} {
		if !text(name, 0, maxExternalName) {
			return entity.Invalid("name")
		}
	}
	if !proto.Equal(a, p.m.stored.Accounts[self]) {
		for i, other := range p.m.stored.Accounts {
			if i != self && (a.Subject != "" && a.Subject == other.Subject && a.Issuer == other.Issuer || a.ExternalId != "" && a.ExternalId == other.ExternalId) {
				return ErrIdentityTaken
			}
		}
		if e := (&cfg.Event{Body: &cfg.Event_ExternalAccountPut{ExternalAccountPut: a}}); a.Deleted {
			p.last = e
		} else {
			p.add(e) // in one batch with a new agent
		}
	}
	p.agents[self] = agent
	switch {
	case a.Deleted:
		p.leaveGroups(self)
	case c.SignedIn && p.signIn.GetGroupsClaim() != "":
		p.grant(agent, c.Groups)
		// A full team does not prevent a sign-in.
		maps.DeleteFunc(p.teams, func(_ id.ID, t *centre.Team) bool { return t.TooLarge() })
		if p.m.stored.Agents[self].FullAdministrator() && !p.m.otherAdministrator(self) { // a refusal would lock the last administrator out
			agent.Role, agent.CustomRole = centre.Role_ADMINISTRATOR, nil
		}
	}
	return nil
}

// leaveGroups removes an agent from all SCIM groups, with what they have granted.
func (p *provisioning) leaveGroups(agent id.ID) {
	for _, i := range sortedIDs(p.m.stored.Groups) {
		if at := indexOfID(p.m.stored.Groups[i].Members, agent); at >= 0 {
			g := proto.CloneOf(p.m.stored.Groups[i])
			g.Members = slices.Delete(g.Members, at, at+1)
			p.add(&cfg.Event{Body: &cfg.Event_GroupPut{GroupPut: g}})
		}
	}
	p.applyGroups(nil, map[id.ID]bool{agent: true})
}

func (p *provisioning) putGroup(g *centre.Group) error {
	self, groups := id.FromBytes(g.Id), maps.Clone(p.m.stored.Groups)
	maps.DeleteFunc(groups, func(_ id.ID, other *centre.Group) bool { return other.Deleted })
	old := groups[self]
	switch {
	case !text(g.Name, 1, maxExternalName) || !text(g.ExternalId, 0, maxExternalName):
		return entity.Invalid("name")
	case len(g.Members) > maxGroupMembers:
		return entity.Invalid("members")
	case old == nil && len(groups) >= maxGroups:
		return ErrTooManyGroups
	case nameTaken(groups, g):
		return ErrGroupNameTaken
	}
	if err := p.m.validAgents("members", g.Members); err != nil || proto.Equal(g, old) {
		return err
	}
	p.last = &cfg.Event{Body: &cfg.Event_GroupPut{GroupPut: g}}
	if !p.isMapped(old) && !p.isMapped(g) {
		return nil
	}
	affected, renamed := map[id.ID]bool{}, old.GetName() != g.Name || old.GetExternalId() != g.ExternalId
	for _, agent := range id.ListFromBytes(slices.Concat(old.GetMembers(), g.Members)) {
		if affected[agent] && !renamed { // the agent stays a member
			delete(affected, agent)
		} else {
			affected[agent] = true
		}
	}
	groups[self] = g
	p.applyGroups(groups, affected)
	return nil
}

func (p *provisioning) isMapped(g *centre.Group) bool {
	return slices.ContainsFunc(p.signIn.GetMappings(), func(m *centre.GroupMapping) bool { return m.Group == g.GetName() || m.Group == g.GetExternalId() })
}

// applyGroups gives agents what their SCIM groups map to, unless groups are read from a claim.
func (p *provisioning) applyGroups(groups map[id.ID]*centre.Group, agents map[id.ID]bool) {
	if p.signIn.GetGroupsClaim() != "" {
		return
	}
	names := map[id.ID][]string{}
	for _, g := range groups {
		for _, member := range g.Members {
			if i := id.FromBytes(member); agents[i] {
				names[i] = append(names[i], g.Name, g.ExternalId)
			}
		}
	}
	for _, i := range sortedIDs(agents) {
		if p.agents[i] == nil {
			p.agents[i] = proto.CloneOf(p.m.stored.Agents[i])
		}
		p.grant(p.agents[i], names[i])
	}
}

// grant sets the role, the queues and the teams of one of p.agents. It ignores archived queues and teams.
func (p *provisioning) grant(a *centre.Agent, groups []string) {
	if bytes.Equal(a.Id, p.signIn.GetEmergencyAdministrator()) && a.FullAdministrator() {
		return
	}
	g := p.signIn.Grant(groups)
	a.Role, a.CustomRole = p.signIn.RoleOf(a, groups, p.m.stored.Roles)
	for _, queue := range sortedIDs(g.Queues) {
		is := func(m *centre.Member) bool { return id.FromBytes(m.Queue) == queue }
		if !g.Queues[queue] {
			a.Queues = slices.DeleteFunc(a.Queues, is)
		} else if !slices.ContainsFunc(a.Queues, is) && !p.m.stored.Queues[queue].Archived {
			a.Queues = append(a.Queues, &centre.Member{Queue: queue.Bytes(), Rank: 1})
		}
	}
	for team, member := range g.Teams {
		t := cmp.Or(p.teams[team], p.m.stored.Teams[team])
		at := indexOfID(t.Members, id.FromBytes(a.Id))
		if t.Archived || member == (at >= 0) {
			continue
		}
		if p.teams[team] == nil {
			t = proto.CloneOf(t)
			p.teams[team] = t
		}
		if member {
			t.Members = append(t.Members, a.Id)
		} else {
			t.Members = slices.Delete(t.Members, at, at+1)
		}
	}
}

// writeAgents checks the changed agents and adds their events.
func (p *provisioning) writeAgents() error {
	demoted := false
	for _, i := range sortedIDs(p.agents) {
		if proto.Equal(p.agents[i], p.m.stored.Agents[i]) {
			continue
		}
		a := p.m.withDeactivations(p.m.withoutArchivedQueues(p.agents[i]), p.version)
		c := change{rowAgent, i.Bytes(), &centre.Agents, a}
		if err := p.m.valid(&c); err != nil {
			return err
		}
		demoted = demoted || p.m.stored.Agents[i].FullAdministrator() && !p.agents[i].FullAdministrator()
		p.add(c.event())
	}
	if !demoted {
		return nil
	}
	for i, a := range p.m.stored.Agents { // each was checked alone, but a group can take the role from all at once
		if cmp.Or(p.agents[i], a).FullAdministrator() {
			return nil
		}
	}
	return ErrLastAdministrator
}

func (p *provisioning) writeTeams() error {
	for _, i := range sortedIDs(p.teams) {
		if p.teams[i].TooLarge() {
			return ErrTeamFull
		}
		p.add(&cfg.Event{Body: &cfg.Event_TeamPut{TeamPut: p.teams[i]}})
	}
	return nil
}

func sortedIDs[T any](of map[id.ID]T) []id.ID {
	return slices.SortedFunc(maps.Keys(of), func(a, b id.ID) int { return bytes.Compare(a[:], b[:]) })
}

func indexOfID(list [][]byte, i id.ID) int {
	return slices.IndexFunc(list, func(one []byte) bool { return bytes.Equal(one, i[:]) })
}
