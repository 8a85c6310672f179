package live

import (
	"bytes"
	"maps"
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
)

// followConfig applies each new configuration until the registry is closed.
func (r *Registry) followConfig() {
	changed := make(chan struct{}, 1)
	defer r.env.Backend.OnConfig(func(*centre.Config) {
		select {
		case changed <- struct{}{}:
		default:
		}
	})()
	for r.ctx.Err() == nil {
		r.mu.Lock()
		r.applyConfig()
		r.mu.Unlock()
		select {
		case <-changed:
		case <-r.ctx.Done():
		}
	}
}

// applyConfig adapts subscriptions and queries to the present configuration. It is called before any result is sent, so nobody gets one
// by permissions that have ended. The lock must be held.
func (r *Registry) applyConfig() {
	old, now := r.mu.config, r.env.Backend.Config()
	if r.mu.config = now; old == now || len(r.mu.clients) == 0 {
		return
	}
	d := centre.Diff(old, now)
	agents := slices.Concat(d.Agents, peopleOfTeams(d.Teams, old), peopleOfTeams(d.Teams, now))
	r.invalidate(configBatch(&d, agents, old, now))
	at := r.env.Now()
	if d.Settings || d.Roles || d.Rules || d.Attributes || d.Integrations || d.Serving || len(d.Inboxes) > 0 || len(old.Labels) > len(now.Labels) ||
		now.IsLarge() != old.IsLarge() || !maps.Equal(old.Mailboxes, now.Mailboxes) {
		agents = slices.Collect(maps.Keys(r.mu.clients))
		for key, q := range r.mu.queries {
			if key.viewer.IsZero() {
				q.outdate(at)
			}
		}
	}
	for _, a := range agents {
		for c := range r.mu.clients[a] {
			c.updateCaller()
			for _, s := range c.subscriptions {
				s.join(at)
				at = at.Add(staggerBy)
			}
		}
	}
}

func peopleOfTeams(teams []id.ID, c *centre.Config) (people []id.ID) {
	for _, t := range teams {
		people = slices.Concat(people, id.ListFromBytes(c.Teams[t].GetMembers()), id.ListFromBytes(c.Teams[t].GetSupervisors()))
	}
	return people
}

// configBatch returns the topics of a change. agents have changed themselves, or their teams have.
func configBatch(d *centre.Changes, agents []id.ID, old, now *centre.Config) batch {
	b := batch{{kind: anyConfig}: nil}
	b.touch(oneObject, slices.Concat(agents, d.Queues, d.Teams, d.Labels)...)
	for _, a := range agents {
		before, after := old.Agent(a), now.Agent(a)
		for _, m := range slices.Concat(before.GetQueues(), after.GetQueues()) {
			b.touch(membersOf, id.FromBytes(m.Queue))
		}
		sameQueues := slices.EqualFunc(before.GetQueues(), after.GetQueues(), func(x, y *centre.Member) bool { return bytes.Equal(x.Queue, y.Queue) })
		if before != nil && (!sameQueues || before.Deactivated != after.GetDeactivated()) {
			b.touch(anyMembership, id.ID{})
		}
	}
	return b
}
