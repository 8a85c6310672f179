package session

import (
	"parley/gateway/protocol"
	"parley/service"
)

// updateRole gives an agent's session the roles that the configuration has now, and tells the client of a change.
func (s *Session) updateRole() {
	for {
		old, config := s.caller.Load(), s.server.Env.Backend.Config()
		a := config.Agent(old.ID)
		if a == nil {
			return
		}
		person := service.PersonOf(a, config)
		if person.Role == old.Role && person.CustomRole == old.CustomRole {
			return
		}
		next := *old
		next.Role, next.CustomRole = person.Role, person.CustomRole
		if s.caller.CompareAndSwap(old, &next) {
			s.push(protocol.Push{Ev: "role", Body: protocol.RolePush{Role: next.Role.String(), CustomRole: next.OwnRole()}})
		}
	}
}
