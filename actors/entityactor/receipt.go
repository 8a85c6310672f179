package entityactor

import (
	"encoding/binary"
	"slices"

	"parley/actors"
)

// receipt returns the entity.Outcome.Receipt that is stored in place of the command's answer, or nil if there is none.
func (m *decidedCommand) receipt() []byte {
	if m.awaits == 0 {
		return nil
	}
	if _, n := binary.Uvarint(m.answer[1:]); len(m.answer) > 1+n {
		return m.answer[1+n:]
	}
	return nil
}

// settleReceipts stores the answer of the commands that have awaited an effect in memory only, if the log has a receipt for each of
// them. It reports whether it did.
func (e *entityActor) settleReceipts(effect uint64, a actors.Answer) bool {
	owed := e.owed[effect]
	if len(owed) == 0 || slices.ContainsFunc(owed, func(m *decidedCommand) bool { return m.receipt() == nil }) {
		return false
	}
	for _, m := range owed {
		m.awaits, m.answer = 0, encodeAnswer(a)
	}
	e.owed = without(e.owed, effect)
	return true
}
