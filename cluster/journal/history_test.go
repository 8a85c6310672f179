package journal_test

import (
	"testing"

	"parley/cluster/journal"
)

func TestReadingPendingEventsWritesNothing(t *testing.T) {
	s := restarted(t)
	put(t, s, entry(t, 14, 5, 3), entry(t, 15, 5, 4))
	keys := journal.Keys(s)
	last, err := s.EventsBefore(shard7, conv(1), 5, 2)
	if err != nil || len(last) != 2 || last[0].Seq != 3 || last[1].Seq != 4 {
		t.Errorf("the two events before 5 are %v: %v", last, err)
	}
	next, err := s.Events(shard7, conv(1), 3, 0)
	if err != nil || len(next) != 3 || next[0].Seq != 3 || next[2].Seq != 5 {
		t.Errorf("the events from 3 are %v: %v", next, err)
	}
	if written := journal.Keys(s) - keys; written > 0 {
		t.Errorf("%d keys were written", written)
	}
}
