package report

import (
	"parley/engine/event"
	"parley/engine/msg/conv"
)

// Merged counts the sources of merges. They have no outcomes: see Ledger.
var Merged = &Metric{Name: "merged", Unit: Count, counts: Kind_MERGED,
	Means: "conversations that were merged into another one, unless that was undone. " +
		"By agent: who had the conversation last"}

func closesAsMerged(body *conv.Event) bool {
	return body.GetClosed().GetReason() == conv.CloseReason_MERGED
}

// IsMerged reports whether the conversation is merged into another one. When that changes, the
// caller of Apply has to replace the earlier outcomes by those of a Ledger.
func (p *Progress) IsMerged() bool { return p.Merge != nil }

// merge interrupts the conversation. After an undo its waits continue, as its place in the queue
// and its targets do.
func (m *measuring) merge() {
	m.release()
	m.Merge = m.add(Kind_MERGED, 0)
}

// unmerge withdraws the merge, and reports whether there was one.
func (m *measuring) unmerge() bool {
	if !m.IsMerged() {
		return false
	}
	m.out = append(m.out, m.Merge.withValue(withdrawn))
	m.Merge = nil
	return true
}

// restoreEnd handles a restored resolution. A merge had reopened the conversation as its target, and is undone.
// The earlier end stays the only one.
func (m *measuring) restoreEnd() {
	m.Uncounted = m.pub
	m.Ended, m.Held, m.Queued, m.Asked, m.Responded = true, 0, 0, 0, true
}

// TakesBackReopening reports whether the next event is a restored resolution. The
// caller of Apply then has to replace the earlier outcomes by those of a Ledger.
func (p *Progress) TakesBackReopening(e *event.Event) bool {
	body, _ := e.Body.(*conv.Event)
	return body.GetResolved().GetRestored() && !p.Ended && !p.IsMerged()
}
