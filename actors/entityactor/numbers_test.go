package entityactor

import (
	"testing"

	"parley/cluster/journal"
)

func TestTakeNumber(t *testing.T) {
	for _, tt := range []struct {
		name            string
		shards, highest uint64
		waited          bool
		want            uint64 // 0: the caller has to wait
		wantLow         bool
	}{
		{"the next one is above the highest", 10, 12, false, 13, false},
		{"skips the highest", 10, 13, false, 23, false},
		{"skips within the block", 10, 480, false, 483, true},
		{"waits for a block above the highest", 10, 900, false, 0, true},
		{"waits only once", 10, 900, true, 13, true},
		{"does not skip with many shards", 128, 900, false, 131, false},
	} {
		t.Run(tt.name, func(t *testing.T) {
			n := numbers{shard: 3, shards: tt.shards}
			n.mu.next, n.mu.end = 1, 65
			var highest journal.HighestNumber
			highest.Raise(tt.highest)
			if got, low, ok := n.take(&highest, tt.waited); got != tt.want || low != tt.wantLow || ok != (tt.want != 0) {
				t.Errorf("got %d, low %v, ok %v; want %d, low %v", got, low, ok, tt.want, tt.wantLow)
			}
		})
	}
}
