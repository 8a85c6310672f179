package list

import (
	"encoding/binary"
	"slices"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
)

// figureCount is the number of values of listing.Figure, which begin with 1.
const figureCount = 3

// firstWait follows the wait of a chat for its first agent, by which the queues count it as answered, late or abandoned. A chat that
// is reopened after it was abandoned waits for its first agent again, so several queues can count it.
type firstWait struct {
	queue   id.ID                // where it waits; zero = it does not, or not for its first agent
	since   int64                // unix ms
	had     bool                 // an agent has had it
	counted [figureCount][]id.ID // the queues that have counted it, sorted
}

func (w *firstWait) apply(e *event.Event) {
	body, _ := e.Body.(*conv.Event)
	switch b := body.GetBody().(type) {
	case *conv.Event_Queued:
		switch {
		case b.Queued.Assigning:
		case w.had || b.Queued.Rank.GetTicket():
			w.queue = id.ID{}
		default:
			w.queue, w.since = id.FromBytes(b.Queued.Queue), b.Queued.Rank.GetSinceMs()
		}
	case *conv.Event_Assigned:
		if len(b.Assigned.R) > 0 { // nobody has a resolved conversation
			w.end(listing.Figure_ANSWERED, b.Assigned.Late)
			w.had = true
		}
	case *conv.Event_Resolved:
		w.end(listing.Figure_ABANDONED, b.Resolved.Late)
	case *conv.Event_Closed:
		if b.Closed.Reason == conv.CloseReason_MERGED {
			w.queue = id.ID{} // the wait counts in no figure
		}
		w.end(listing.Figure_ABANDONED, b.Closed.Late)
	}
}

func (w *firstWait) end(as listing.Figure, late bool) {
	if w.queue.IsZero() {
		return
	}
	w.counted[as-1] = including(w.counted[as-1], w.queue)
	if late {
		w.counted[listing.Figure_LATE-1] = including(w.counted[listing.Figure_LATE-1], w.queue)
	}
	w.queue = id.ID{}
}

// including adds an id to a sorted set.
func including(set []id.ID, i id.ID) []id.ID {
	if at, known := slices.BinarySearchFunc(set, i, compareIDs); !known {
		return slices.Insert(set, at, i)
	}
	return set
}

func (w *firstWait) appendTo(b []byte) []byte {
	b = append(binary.BigEndian.AppendUint64(appendIDs(b, w.queue), uint64(w.since)), 0)
	if w.had {
		b[len(b)-1] = 1
	}
	return appendSets(b, w.counted[:]...)
}

func (w *firstWait) read(r *reader) {
	w.queue, w.since, w.had = r.ids(1)[0], int64(r.uint64()), r.take(1)[0] != 0
	for n := range w.counted {
		w.counted[n] = r.set()
	}
}

// figureFilter selects the conversations that a figure counts.
type figureFilter struct {
	index  *Index
	figure listing.Figure // unset = all conversations
	queue  id.ID          // zero = any
	number uint32         // of the queue
	now    int64
}

// selects reports whether the figure counts a conversation. w is nil for a posting.
func (f *figureFilter) selects(e *entry, w *firstWait) bool {
	if f.figure == 0 {
		return true
	}
	if f.figure < 0 || f.figure > figureCount {
		return false
	}
	if set := e.counted[f.figure-1]; len(set) > 0 && f.queue.IsZero() || slices.Contains(set, f.number) {
		return true
	}
	// Who still waits is late by the present threshold, as on the wall.
	if f.figure != listing.Figure_LATE || w == nil || w.queue.IsZero() || !f.queue.IsZero() && f.queue != w.queue || f.index.opts.Config == nil {
		return false
	}
	return f.now-w.since > f.index.opts.Config().Queue(w.queue).ServiceLevelThreshold().Milliseconds()
}
