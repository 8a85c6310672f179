package identity

import (
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/idn"
)

// An address gets at most MaxCodes verification codes in codesWithin, from all conversations
// together. That bounds both the e-mails to a stranger and the guesses at their code.
const (
	MaxCodes    = 5
	codesWithin = 24 * time.Hour
)

// ErrCodeLimit refuses a code for an address that has got too many.
var ErrCodeLimit = entity.Refuse("rate_limited", "the address has got too many codes")

// countCode counts a verification code.
//
// Errors: entity.ErrForbidden, entity.ErrClusterVersion, ErrCodeLimit.
func (s *State) countCode(in entity.Input, env *entity.Env) (entity.Outcome, error) {
	switch {
	case in.By != event.System:
		return entity.Outcome{}, entity.ErrForbidden
	case env.ClusterVersion < centre.ToolsSince:
		return entity.Outcome{}, entity.ErrClusterVersion
	case len(s.codes) == MaxCodes && env.Now.Sub(time.UnixMilli(s.codes[0])).Abs() < codesWithin:
		return entity.Outcome{}, ErrCodeLimit
	}
	counted := &idn.Event{Body: &idn.Event_CodeCounted{CodeCounted: &idn.CountCode{}}}
	return entity.Outcome{Events: []entity.New{{Body: counted}}, Reply: &idn.Reply{}}, nil
}

func (s *State) applyCodeCounted(at time.Time) {
	kept := s.codes[max(0, len(s.codes)+1-MaxCodes):]
	s.codes = append(slices.Clone(kept), at.UnixMilli())
}
