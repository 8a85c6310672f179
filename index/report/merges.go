package report

import (
	"fmt"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/report"
)

// eventsAtOnce bounds the memory that a long conversation takes while it is measured again.
const eventsAtOnce = 500

// replaceOutcomes withdraws the outcomes of a conversation that was just merged, or restores them
// after an undo. It also withdraws the reopening of a target that an undo has resolved again. It reads
// the journal, so that other conversations need not keep theirs.
func (w *writer) replaceOutcomes(conversation id.ID, p *progress) error {
	ref := id.Ref{Kind: id.Conversation, ID: conversation}
	var ledger report.Ledger
	for next := uint64(1); next <= p.Seq; {
		events, err := w.events(ref, next, int(min(eventsAtOnce, p.Seq-next+1)))
		if err != nil {
			return fmt.Errorf("reports: measure %s again: %w", ref, err)
		}
		if len(events) == 0 {
			return fmt.Errorf("reports: the journal lacks event %d of %s", next, ref)
		}
		for _, raw := range events {
			next = raw.Seq + 1
			e, err := event.Decode(raw.Data, func() event.Message { return &conv.Event{} })
			if err == nil && raw.Seq <= p.Seq { // apply has logged the error
				ledger.Apply(&e)
			}
		}
	}
	for _, m := range ledger.Outcomes() {
		w.add(p.ordinal, m)
	}
	return nil
}
