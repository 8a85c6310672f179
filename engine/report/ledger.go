package report

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/event"
)

// withdrawn is the value of a measurement that no longer counts.
// An index can replace a measurement, but cannot remove it.
const withdrawn = -1

// isOutcome reports whether a kind tells how a conversation has turned out.
// The target of a merge takes these over, so they do not count for its source.
func (x Kind) isOutcome() bool {
	switch x {
	case Kind_ENDED, Kind_ABANDONED, Kind_BOT_RESOLVED, Kind_REOPENED:
		return true
	}
	return false
}

func (x Kind) canBeWithdrawn() bool {
	return x.isOutcome() || x == Kind_CONTACTED || x == Kind_RATING_ASKED || x == Kind_MERGED
}

func (x *Measurement) isWithdrawn() bool { return x.Value == withdrawn && x.Kind.canBeWithdrawn() }

// withValue returns a measurement that replaces this one.
func (x *Measurement) withValue(value int64) *Measurement {
	replacement := proto.CloneOf(x)
	replacement.Value = value
	return replacement
}

// Ledger keeps all measurements of one conversation. The zero value is ready for its first event.
type Ledger struct {
	progress  Progress
	measured  []*Measurement
	positions map[ledgerKey]int // in measured
}

type ledgerKey struct {
	kind Kind
	at   int64
	seq  uint64
}

// Apply measures the next event.
func (l *Ledger) Apply(e *event.Event) {
	if l.positions == nil {
		l.positions = map[ledgerKey]int{}
	}
	if l.progress.TakesBackReopening(e) {
		l.withdrawReopening()
	}
	measured, _ := l.progress.Apply(e)
	for _, m := range measured {
		key := ledgerKey{m.Kind, m.At, m.Seq}
		n, replaces := l.positions[key]
		if replaces {
			l.measured[n] = m
			continue
		}
		l.positions[key] = len(l.measured)
		l.measured = append(l.measured, m)
	}
}

// withdrawReopening withdraws the last reopening. That of a conversation which a bot had resolved was not measured.
func (l *Ledger) withdrawReopening() {
	for n, m := range slices.Backward(l.measured) {
		if m.Kind == Kind_REOPENED && m.At == l.progress.Began {
			l.measured[n] = m.withValue(withdrawn)
			return
		}
	}
}

// Measurements returns those that count at present, oldest first.
func (l *Ledger) Measurements() (out []*Measurement) {
	for _, m := range l.measured {
		if !m.isWithdrawn() && !(l.progress.IsMerged() && m.Kind.isOutcome()) {
			out = append(out, m)
		}
	}
	return out
}

// Outcomes returns what an index has to store again after a merge or its undoing: the ends and
// reopenings, which are withdrawn while the conversation is merged.
func (l *Ledger) Outcomes() (out []*Measurement) {
	for _, m := range l.measured {
		switch {
		case !m.Kind.isOutcome():
		case l.progress.IsMerged():
			out = append(out, m.withValue(withdrawn))
		default:
			out = append(out, m)
		}
	}
	return out
}
