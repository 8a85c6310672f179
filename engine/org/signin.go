package org

import (
	"bytes"
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/cfg"
)

// Limits of the sign-in settings, and of what the identity provider sends.
const (
	maxMappings     = 500
	maxGroups       = 2_000
	maxGroupMembers = 6_000 // within maxProvisionBytes
	maxExternalName = 256   // characters
	maxProviderText = 2000  // characters
)

// signInOptionsSince is the cluster version that brings linking by user name, the limit of sessions, several domains, the formatted name of
// an account, and the count of deactivations.
const signInOptionsSince = 5

// withDeactivations returns an agent with the stored count of deactivations, raised if this change is one. a is not changed, and may be nil.
func (m *Machine) withDeactivations(a *centre.Agent, version uint32) *centre.Agent {
	old := m.stored.Agents[id.FromBytes(a.GetId())]
	n := old.GetDeactivations()
	if old != nil && !old.Deactivated && a.GetDeactivated() && version >= signInOptionsSince {
		n++
	}
	if a != nil && a.Deactivations != n {
		a = proto.CloneOf(a)
		a.Deactivations = n
	}
	return a
}

// putSignIn stores the sign-in settings. Changed mappings apply to the members of SCIM groups at once, because the provider does not
// send them again.
func (p *provisioning) putSignIn(s *centre.SignIn) error {
	if err := p.m.validSignIn(s); err != nil || proto.Equal(s, p.signIn) {
		return err
	}
	if p.version < signInOptionsSince && (s.LinkByUserName || s.MaxSessionMs != 0 || len(s.Domains()) > 1 && s.Domain != p.signIn.GetDomain()) {
		return entity.ErrClusterVersion
	}
	same := s.GroupsClaim == p.signIn.GetGroupsClaim() &&
		slices.EqualFunc(s.Mappings, p.signIn.GetMappings(), func(a, b *centre.GroupMapping) bool { return proto.Equal(a, b) })
	p.signIn = s
	p.last = &cfg.Event{Body: &cfg.Event_SignInPut{SignInPut: s}}
	if same {
		return nil
	}
	members := map[id.ID]bool{}
	for _, g := range p.m.stored.Groups {
		for _, agent := range id.ListFromBytes(g.Members) {
			members[agent] = true
		}
	}
	p.applyGroups(p.m.stored.Groups, members)
	return nil
}

// validSignIn checks the sign-in settings. Errors: entity.ErrInvalid with the field, ErrUnknownReference.
func (m *Machine) validSignIn(s *centre.SignIn) error {
	emergency := m.stored.Agents[id.FromBytes(s.EmergencyAdministrator)]
	chosen := len(s.EmergencyAdministrator) > 0 && !bytes.Equal(s.EmergencyAdministrator, m.stored.SignIn.GetEmergencyAdministrator())
	switch {
	case !text(s.Issuer, 0, maxProviderText), s.Enabled && s.Issuer == "":
		return entity.Invalid("issuer")
	case !text(s.ClientId, 0, maxProviderText), s.Issuer != "" && s.ClientId == "":
		return entity.Invalid("client_id")
	case !text(s.ClientSecret, 0, maxProviderText):
		return entity.Invalid("client_secret")
	case !text(s.Scopes, 0, maxProviderText):
		return entity.Invalid("scopes")
	case !text(s.Domain, 0, maxExternalName):
		return entity.Invalid("domain")
	case !text(s.GroupsClaim, 0, maxExternalName):
		return entity.Invalid("groups_claim")
	case !centre.ValidMaxSession(s.MaxSessionMs):
		return entity.Invalid("max_session_ms")
	case (s.Required || chosen) && !emergency.FullAdministrator():
		return entity.Invalid("emergency_administrator")
	case len(s.Mappings) > maxMappings, s.SizeVT() > maxProvisionBytes:
		return entity.Invalid("mappings")
	}
	for _, g := range s.Mappings {
		switch {
		case !text(g.Group, 1, maxExternalName):
			return entity.Invalid("mappings")
		case !allExist(m.stored.Teams, g.Teams), !allExist(m.stored.Queues, g.Queues), len(g.CustomRole) > 0 && m.stored.Roles[id.FromBytes(g.CustomRole)] == nil:
			return ErrUnknownReference
		}
	}
	return nil
}

// lacksFallbackRole reports whether an agent gets centre.FallbackRole before that exists.
func (p *provisioning) lacksFallbackRole() bool {
	for _, a := range p.agents {
		if id.FromBytes(a.CustomRole) == centre.FallbackRole {
			return p.m.stored.Roles[centre.FallbackRole] == nil
		}
	}
	return false
}

// createFallbackRole is a step of its own, because agents are checked against the stored roles.
func (m *Machine) createFallbackRole() entity.Outcome {
	r := &centre.CustomRole{Id: centre.FallbackRole.Bytes(), Name: centre.FallbackRoleName, Base: centre.Role_AGENT, Scope: centre.ScopeOwn, MaskContacts: true}
	for n := 2; nameTaken(m.stored.Roles, r); n++ {
		r.Name = fmt.Sprint(centre.FallbackRoleName, " ", n)
	}
	return entity.Outcome{
		Events: []entity.New{{Body: &cfg.Event{Body: &cfg.Event_RolePut{RolePut: r}}}},
		Reply:  &cfg.Reply{Version: m.head.Version + 1, More: true},
	}
}

func allExist[T any](objects map[id.ID]*T, ids [][]byte) bool {
	return !slices.ContainsFunc(ids, func(i []byte) bool { return objects[id.FromBytes(i)] == nil })
}
