package agent

import (
	"cmp"
	"unicode/utf8"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
)

const (
	maxNamed          = 200 // characters of the name of a file or of a link
	auditActionsSince = 3   // cluster version
	signInAuditSince  = 4   // cluster version that records failed sign-ins, and the addresses of sign-ins
	panelButtonsSince = 4   // cluster version
)

// Unknown identifies the entity that records attempts to sign in with a name that no agent has. It records nothing else.
var Unknown = id.ID([]byte("unknown sign-ins"))

func validName(name string) bool {
	return utf8.ValidString(name) && utf8.RuneCountInString(name) <= maxNamed
}

// noteAuditAction records what the agent did, for the audit log. Only a conversation knows that it was taken over, or that it was not the agent's own.
func (m *Machine) noteAuditAction(c *agt.AuditAction, by event.Author, env *entity.Env) (entity.Outcome, error) {
	switch {
	case env.ClusterVersion < auditActionsSince, c.GetSignInFailed() != nil && env.ClusterVersion < signInAuditSince,
		c.GetPanelButton() != nil && env.ClusterVersion < panelButtonsSince:
		return entity.Outcome{}, entity.ErrClusterVersion
	case c.Body == nil || c.GetMessageDeleted() != nil || !validName(c.GetExported()+c.GetDisplayMade()+c.GetDisplayEnded()+c.GetSignInFailed().GetAddress()):
		return entity.Outcome{}, entity.ErrInvalid
	case cmp.Or(c.GetTakenOver(), c.GetResolved(), c.GetTransferred(), c.GetAssigned()) != nil && by.Kind != event.Actor_ENTITY,
		c.GetToolReview() != nil && by.Kind != event.Actor_ENTITY,
		c.GetSignInFailed() != nil && by.Kind != event.Actor_SYSTEM:
		return entity.Outcome{}, entity.ErrForbidden
	}
	o := m.begin(env)
	o.event(&agt.Event{Body: &agt.Event_DeedNoted{DeedNoted: c}})
	return o.Outcome, nil
}
