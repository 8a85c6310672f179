package org

import (
	"slices"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
)

// validDestinations refuses a real inbox or queue that leads to a queue of a load test or of the probe. Its customers
// would be in no dashboard, report or search. An archived object leads nowhere.
//
// Errors: entity.ErrInvalid with the field.
func validDestinations(o object) error {
	marked := func(identifier []byte) bool { return id.FromBytes(identifier).OfLoadTest() }
	switch o := o.(type) {
	case *centre.Inbox:
		switch {
		case marked(o.Id) || !slices.ContainsFunc(queuesOf(o), marked):
			return nil
		case marked(o.Queue):
			return entity.Invalid("queue")
		}
		return entity.Invalid("topics")
	case *centre.Queue:
		switch {
		case marked(o.Id) || !slices.ContainsFunc(queuesOf(o), marked):
			return nil
		case marked(o.Fallback):
			return entity.Invalid("fallback")
		}
		return entity.Invalid("overflow")
	}
	return nil
}
