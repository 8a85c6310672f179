package recovery

import (
	"testing"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
)

func TestLacksEntry(t *testing.T) {
	store := journaltest.Open(t, nil).Store
	group := store.Group(0)
	index, term := group.Last, group.Hard.Term
	for _, tt := range []struct {
		name string
		at   journal.Position
		want bool
	}{
		{"the last entry", journal.Position{Index: index, Term: term}, false},
		{"a truncated entry", journal.Position{Index: 1, Term: term}, false},
		{"a later entry", journal.Position{Index: index + 1, Term: term}, true},
		{"the entry of another history", journal.Position{Index: index, Term: term + 1}, true},
	} {
		t.Run(tt.name, func(t *testing.T) {
			if got, err := lacksEntry(store, 0, tt.at); got != tt.want || err != nil {
				t.Errorf("got %v and %v, want %v", got, err, tt.want)
			}
		})
	}
}
