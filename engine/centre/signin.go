package centre

import (
	"bytes"
	"encoding/binary"
	"slices"
	"strings"
	"time"
	"unicode"

	"parley/engine/id"
)

// SignInSince is the cluster version that brings single sign-on, SCIM and the second factor.
const SignInSince = 4

// Domains returns the Google Workspace domains that are admitted.
func (s *SignIn) Domains() []string {
	return strings.FieldsFunc(s.GetDomain(), func(r rune) bool { return r == ',' || r == ';' || unicode.IsSpace(r) })
}

// Linked reports whether an agent has an identity at the present provider.
func (c *Config) Linked(agent id.ID) bool {
	issuer := c.Accounts[agent].GetIssuer()
	return issuer != "" && issuer == c.SignIn.GetIssuer()
}

// ValidMaxSession reports whether ms is 0, for no limit, or between an hour and 30 days.
func ValidMaxSession(ms int64) bool {
	return ms == 0 || ms >= time.Hour.Milliseconds() && ms <= 30*24*time.Hour.Milliseconds()
}

// CapSession returns until, or the end of the longest session of an agent who has signed in at since, if that is earlier. Times are unix ms.
func (c *Config) CapSession(agent id.ID, since, until int64) int64 {
	if longest := c.SignIn.GetMaxSessionMs(); longest > 0 && c.Linked(agent) {
		return min(until, since+longest)
	}
	return until
}

// Salted returns what is hashed or signed for the secret of a session or a link. The result changes with each deactivation, so a secret from
// before it stays invalid, even if the agent is active again before the agent's entity has noticed. a may be nil.
func (a *Agent) Salted(secret []byte) []byte {
	if a.GetDeactivations() == 0 {
		return secret
	}
	return binary.BigEndian.AppendUint32(slices.Clip(secret), a.Deactivations)
}

// AllowsPassword reports whether an agent may sign in with a password.
func (s *SignIn) AllowsPassword(agent id.ID) bool {
	return !s.GetRequired() || id.FromBytes(s.EmergencyAdministrator) == agent
}

// NeedsSecondFactor reports whether an agent may sign in with a password, but not with that alone.
func (s *SignIn) NeedsSecondFactor(a *Agent) bool {
	return slices.Contains(s.GetSecondFactorRoles(), a.GetRole()) && s.AllowsPassword(id.FromBytes(a.GetId()))
}

// Grant is what a person gets from groups. Its maps have every team and queue that any mapping names, and tell whether the person belongs there.
type Grant struct {
	Matched bool // a mapping names one of the groups
	Teams   map[id.ID]bool
	Queues  map[id.ID]bool
}

// Grant applies the mappings to the groups of a person.
func (s *SignIn) Grant(groups []string) Grant {
	g := Grant{Teams: map[id.ID]bool{}, Queues: map[id.ID]bool{}}
	for _, m := range s.GetMappings() {
		member := slices.Contains(groups, m.Group)
		g.Matched = g.Matched || member
		for _, team := range id.ListFromBytes(m.Teams) {
			g.Teams[team] = g.Teams[team] || member
		}
		for _, queue := range id.ListFromBytes(m.Queues) {
			g.Queues[queue] = g.Queues[queue] || member
		}
	}
	return g
}

// FallbackRole is the id of the custom role of people who have lost a custom role with its group, and get no role from another group.
// Each built-in role could allow them more than before. The role is created when the first person needs it.
var FallbackRole = id.ID{6: 0x70, 8: 0x80, 15: 0xff}

// FallbackRoleName is the name with which FallbackRole is created.
const FallbackRoleName = "No permissions"

// Maps reports whether the mappings give and take a custom role.
func (s *SignIn) Maps(r *CustomRole) bool {
	return id.FromBytes(r.Id) == FallbackRole ||
		slices.ContainsFunc(s.GetMappings(), func(m *GroupMapping) bool { return bytes.Equal(m.CustomRole, r.Id) })
}

// RoleOf returns the role and the custom role that an agent has with these groups. Rules: docs/guides/sign-in.md, "Groups".
func (s *SignIn) RoleOf(a *Agent, groups []string, roles map[id.ID]*CustomRole) (Role, []byte) {
	granted, kept := Role_ROLE_UNSET, a.Role
	for _, m := range s.GetMappings() {
		if slices.Contains(groups, m.Group) {
			if r := roles[id.FromBytes(m.CustomRole)]; r != nil {
				return r.Base, r.Id
			}
			granted = max(granted, m.Role)
		}
		if m.Role == a.Role {
			kept = Role_AGENT
		}
	}
	switch r := roles[id.FromBytes(a.CustomRole)]; {
	case r == nil:
		return max(granted, kept), nil
	case !s.Maps(r):
		return a.Role, a.CustomRole
	case granted == Role_ROLE_UNSET:
		return max(roles[FallbackRole].GetBase(), Role_AGENT), FallbackRole.Bytes()
	}
	return granted, nil
}
