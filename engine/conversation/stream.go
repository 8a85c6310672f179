package conversation

import (
	"parley/engine/event"
	"parley/engine/msg/conv"
)

// CheckStream checks whether an agent, a program or a bot that sees a conversation may show its customer a message that is still being written
// (F87). A stream never reaches the entity, so the view decides.
//
// Errors: ErrEnded, ErrNotOwner.
func CheckStream(v *conv.View, by event.Author) error {
	switch {
	case Ended(v):
		return ErrEnded
	case !by.IsProgram() && !HasBot(v, by.ID) && coreOf(v).owner != by.ID && !TakesPart(v, by.ID):
		return ErrNotOwner
	}
	return nil
}
