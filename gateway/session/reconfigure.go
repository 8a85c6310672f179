package session

import (
	"bytes"
	"maps"
	"slices"
	"sync/atomic"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/service"
	"parley/service/wire"
)

// followConfig calls reconfigured with each change of the configuration, until cancel is called. There must be no sessions yet.
func (s *Server) followConfig() (cancel func()) {
	var last atomic.Pointer[centre.Config]
	cancel = s.Env.Backend.OnConfig(func(now *centre.Config) {
		if old := last.Swap(now); old != nil {
			go s.reconfigured(old, now)
		}
	})
	last.CompareAndSwap(nil, s.Env.Backend.Config())
	return cancel
}

// reconfigured refreshes the sessions of the agents whom a change concerns.
func (s *Server) reconfigured(old, now *centre.Config) {
	diff := centre.Diff(old, now)
	for _, a := range diff.Agents {
		s.Hub.Notify(a)
	}
	x := compareConfigs(old, now, diff)
	if !x.access && !x.me {
		return
	}
	for _, n := range s.all() {
		if c := n.caller.Load(); c != nil && c.Role != service.Customer && x.concerns(n, c.ID) {
			n.wake()
		}
	}
}

// configChange is what a change of the configuration may mean for agents whose own accounts are the same.
type configChange struct {
	old, now *centre.Config
	access   bool // they may have other permissions
	me       bool // their push me may be another one
}

func compareConfigs(old, now *centre.Config, diff centre.Changes) *configChange {
	keys := !maps.Equal(old.APIKeys, now.APIKeys)
	secretKey := old.SecretKeys.GetVersion() != now.SecretKeys.GetVersion() || old.SecretKeys.GetOverlapUntil() != now.SecretKeys.GetOverlapUntil()
	passwords := old.SignIn.GetRequired() != now.SignIn.GetRequired() || !bytes.Equal(old.SignIn.GetEmergencyAdministrator(), now.SignIn.GetEmergencyAdministrator())
	x := &configChange{old: old, now: now,
		access: keys || diff.Settings || diff.Roles || len(diff.Teams) > 0,
		me: keys || secretKey || passwords || diff.Settings || diff.Rules || diff.Integrations || slices.ContainsFunc(diff.Queues, func(q id.ID) bool {
			return old.Queue(q).MissesAllowed() != now.Queue(q).MissesAllowed()
		}),
	}
	sameQueue := func(a, b *centre.Member) bool { return bytes.Equal(a.Queue, b.Queue) }
	for _, i := range diff.Agents {
		before, a := old.Agent(i), now.Agent(i)
		if before == nil {
			continue
		}
		x.me = x.me || before.Name != a.GetName()
		// Who reads a conversation also depends on the access of the person who has merged its contact.
		x.access = x.access || before.Deactivated != a.GetDeactivated() || !slices.EqualFunc(before.Queues, a.GetQueues(), sameQueue) ||
			before.Role != a.GetRole() || old.SeesAll(before) != now.SeesAll(a)
	}
	return x
}

// concerns reports whether a refresh of an agent's session may have an effect. Whatever the session learns later causes a refresh anyway.
func (x *configChange) concerns(s *Session, agent id.ID) bool {
	s.state.Lock()
	defer s.state.Unlock()
	if x.access {
		if x.old.CustomRoleOf(x.old.Agent(agent)) != x.now.CustomRoleOf(x.now.Agent(agent)) {
			return true
		}
		for _, p := range s.state.follows {
			if v := p.follow.View(); v != nil && !conversation.SeenBy(v, x.now, agent) {
				return true
			}
		}
	}
	return x.me && s.state.listener != nil && x.changesMe(s.state.listener.Agent())
}

// changesMe reports whether the push me of a view, which may be nil, has changed.
func (x *configChange) changesMe(v *agt.View) bool {
	renamed := func(who []byte) bool {
		i := id.FromBytes(who)
		if a := x.old.Agent(i); a != nil {
			return a.Name != x.now.Agent(i).GetName()
		}
		return wire.Named(i, x.old) != wire.Named(i, x.now)
	}
	return x.old.Paused() != x.now.Paused() || wire.SecondFactorUntil(v, x.old) != wire.SecondFactorUntil(v, x.now) ||
		len(v.GetBy()) > 0 && renamed(v.By) ||
		slices.ContainsFunc(v.GetMentions(), func(m *agt.Mention) bool { return renamed(m.By) }) ||
		slices.ContainsFunc(v.GetReservations(), func(r *agt.Reservation) bool { return !r.Confirmed }) // an offer has its queue's miss limit
}
