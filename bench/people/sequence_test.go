package people

import (
	"testing"

	"parley/bench/measure"
)

// The benchmark detects missing, repeated and reordered messages.
func TestTrack(t *testing.T) {
	tests := []struct {
		name                   string
		seqs                   []uint64
		duplicated, outOfOrder int64
	}{
		{"in order", []uint64{1, 2, 3}, 0, 0},
		{"from the middle", []uint64{7, 8}, 0, 0},
		{"one twice", []uint64{1, 2, 2, 3}, 1, 0},
		{"one left out", []uint64{1, 3}, 0, 1},
		{"an old one late", []uint64{1, 3, 2}, 1, 1},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			var all measure.Counters
			tr := sequence{who: "somebody", conv: "cnv", all: &all}
			for _, seq := range tt.seqs {
				tr.record(seq)
			}
			if d, o := all.Duplicated.Load(), all.OutOfOrder.Load(); d != tt.duplicated || o != tt.outOfOrder {
				t.Errorf("duplicated %d, out of order %d; want %d, %d", d, o, tt.duplicated, tt.outOfOrder)
			}
			if (all.FirstFault() == "") != (tt.duplicated+tt.outOfOrder == 0) {
				t.Errorf("first fault %q", all.FirstFault())
			}
		})
	}
}

// Events follow the last row of a conversation that an agent gets back. A later gap is a fault again.
func TestTrackResumesAfterTheLastRow(t *testing.T) {
	var all measure.Counters
	tr := sequence{who: "an agent", conv: "cnv", all: &all, last: 8, left: true}
	tr.record(9)
	tr.resume(10)
	if !tr.left {
		t.Fatal("a second row would be ignored")
	}
	tr.resume(11)
	if tr.record(12); all.OutOfOrder.Load() != 0 || tr.left {
		t.Errorf("%s; left: %v", all.FirstFault(), tr.left)
	}
	if tr.record(14); all.OutOfOrder.Load() != 1 {
		t.Error("the gap before 14 was not noticed")
	}
}
