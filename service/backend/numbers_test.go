package backend_test

import (
	"context"
	"testing"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/msg/conv"
	"parley/service/backend"
)

// eventLog is the history of one conversation. It counts its reads.
type eventLog struct {
	backend.Backend
	events []event.Event
	reads  int
}

func (l *eventLog) History(_ context.Context, h actors.History) (page []event.Event, _ error) {
	l.reads++
	for _, e := range l.events {
		n := e.Seq
		if h.Public {
			n = e.Pub
		}
		if n > h.After && (h.Before == 0 || n < h.Before) {
			page = append(page, e)
		}
	}
	if h.Before > 0 {
		return page[max(0, len(page)-h.Limit):], nil
	}
	return page[:min(len(page), h.Limit)], nil
}

// Each bit of a pattern tells whether one event of a conversation is public.
func TestNumbersOfEveryShortConversation(t *testing.T) {
	const length = 6
	for pattern := range 1 << length {
		log, view := &eventLog{}, &conv.View{Seq: length}
		pubAt := []uint64{0}
		for seq := uint64(1); seq <= length; seq++ {
			e := event.Event{Seq: seq}
			if pattern>>(seq-1)&1 == 1 {
				view.Pub++
				e.Pub = view.Pub
			}
			log.events, pubAt = append(log.events, e), append(pubAt, view.Pub)
		}
		numbers := backend.Numbers{Backend: log, View: view}
		for seq, want := range append(pubAt, view.Pub) {
			if got := numbers.Pub(t.Context(), uint64(seq)); got != want {
				t.Errorf("pattern %06b: Pub(%d) = %d, want %d", pattern, seq, got, want)
			}
		}
		for _, e := range log.events {
			if e.Pub == 0 {
				continue
			}
			if got := numbers.Seq(t.Context(), e.Pub); got != e.Seq {
				t.Errorf("pattern %06b: Seq(%d) = %d, want %d", pattern, e.Pub, got, e.Seq)
			}
			log.reads = 0
			if numbers.Pub(t.Context(), e.Seq); log.reads > 1 {
				t.Errorf("pattern %06b: %d reads for the public event %d", pattern, log.reads, e.Seq)
			}
		}
	}
}
