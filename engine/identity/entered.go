package identity

import (
	"slices"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/idn"
)

// EnteredSince is the cluster version from which a ticket for an entered address can have a
// record of its own.
const EnteredSince = 6

// enter adds an entered record. Unlike a link it is never left out, because the erasure of the
// customer has to find it.
//
// Errors: entity.ErrForbidden, entity.ErrInvalid, entity.ErrClusterVersion.
func (s *State) enter(record id.ID, in entity.Input, env *entity.Env) (entity.Outcome, error) {
	switch {
	case in.By.Kind != event.Actor_ENTITY:
		return entity.Outcome{}, entity.ErrForbidden
	case record.IsZero():
		return entity.Outcome{}, entity.ErrInvalid
	case env.ClusterVersion < EnteredSince:
		return entity.Outcome{}, entity.ErrClusterVersion
	case slices.Contains(s.entered, record):
		return entity.Outcome{}, nil
	}
	entered := &idn.Event_Entered{Entered: &idn.Linked{Contact: record.Bytes()}}
	return entity.Outcome{Events: []entity.New{{Body: &idn.Event{Body: entered}}}}, nil
}

// applyEntered keeps the newest records. The events have all of them.
func (s *State) applyEntered(record id.ID) {
	kept := s.entered[max(0, len(s.entered)+1-maxContacts):]
	s.entered = append(slices.Clone(kept), record)
}
