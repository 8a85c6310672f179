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

// viewing says whether an agent's page shows a conversation.
type viewing struct {
	tab  string // of the page; empty: it does not
	told bool   // colleagues know it
}

// Viewing implements service.FollowedConversation. It sends nothing while the owner is the only agent who follows.
func (f *Follow) Viewing(on bool, session id.ID) {
	t := f.topic
	t.mu.Lock()
	defer t.mu.Unlock()
	if !on {
		if f.viewing.told {
			f.tellViewing(false)
		}
		f.viewing = viewing{}
		return
	}
	name := session.String()
	f.viewing.tab = name[len(name)-tabDigits:]
	isAlone := !t.mu.shared && id.FromBytes(t.mu.view.GetAgent()) == f.sub.Author().ID
	if !isAlone || t.feed.hub.Backend.ClusterVersion() < colleaguesSince {
		f.tellViewing(true)
	}
}

// tellViewing sends the state of the follow's page to all nodes. The lock of the topic must be held.
func (f *Follow) tellViewing(on bool) {
	f.viewing.told = on
	v := actors.Volatile{By: f.sub.Author(), Kind: "viewing", On: on, Text: f.viewing.tab}
	f.topic.feed.hub.Backend.Volatile(f.Conv, v)
}

// share notes that an agent beside the owner follows, and sends what was held back. The lock must be held.
func (t *topic) share() {
	t.mu.shared = true
	for _, f := range t.mu.follows {
		if f.viewing.tab != "" && !f.viewing.told {
			f.tellViewing(true)
		}
	}
}

// announceColleague tells the other nodes once that an agent beside the owner follows here. The lock must be held.
func (t *topic) announceColleague() {
	owner := id.FromBytes(t.mu.view.GetAgent())
	if t.mu.announced || owner.IsZero() {
		return
	}
	i := slices.IndexFunc(t.mu.follows, func(f *Follow) bool { return f.agent && f.sub.Author().ID != owner })
	if i >= 0 {
		t.mu.announced = true
		v := actors.Volatile{By: t.mu.follows[i].sub.Author(), Kind: actors.KindColleague}
		t.feed.hub.Backend.Volatile(t.feed.ref.ID, v)
		t.share()
	}
}
