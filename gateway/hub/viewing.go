package hub

import (
	"slices"

	"parley/actors"
	"parley/engine/id"
)

// colleaguesSince is the cluster version from which all gateways send actors.KindColleague.
const colleaguesSince = 7

// tabDigits are enough to tell the pages of one agent apart.
const tabDigits = 8

// Viewing implements service.FollowedConversation. It sends nothing while the owner is the only agent who follows.
func (f *Follow) Viewing(on bool, session id.ID) {
	if on && f.topic.hasOnly(f.sub.Author().ID) {
		return
	}
	f.sub.Lock()
	tab := f.tab
	f.tab = ""
	if on {
		name := session.String()
		tab = name[len(name)-tabDigits:]
		f.tab = tab
	}
	f.sub.Unlock()
	if tab != "" {
		v := actors.Volatile{By: f.sub.Author(), Kind: "viewing", On: on, Text: tab}
		f.topic.feed.hub.Backend.Volatile(f.Conv, v)
	}
}

// hasOnly reports whether an agent owns the conversation, and no other agent has followed it on any node.
func (t *topic) hasOnly(agent id.ID) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	isAlone := !t.mu.shared && id.FromBytes(t.mu.view.GetAgent()) == agent
	return isAlone && t.feed.hub.Backend.ClusterVersion() >= colleaguesSince
}

// announceColleague tells the other nodes once that an agent beside the owner follows here. The lock must be held.
func (t *topic) announceColleague() {
	owner := id.FromBytes(t.mu.view.GetAgent())
	if t.mu.announced || owner.IsZero() {
		return
	}
	i := slices.IndexFunc(t.mu.follows, func(f *Follow) bool { return f.agent && f.sub.Author().ID != owner })
	if i >= 0 {
		t.mu.announced, t.mu.shared = true, true
		v := actors.Volatile{By: t.mu.follows[i].sub.Author(), Kind: actors.KindColleague}
		t.feed.hub.Backend.Volatile(t.feed.ref.ID, v)
	}
}
