package shardactor

import (
	"testing"

	"parley/cluster/journal"
	"parley/engine/id"
)

func TestFirstBatches(t *testing.T) {
	c := id.Ref{Kind: id.Conversation, ID: id.ID{1}}
	first := &journal.Batch{Entity: c, Events: []journal.Event{{Seq: 1}, {Seq: 2, Data: []byte("secret")}}}
	for _, test := range []struct {
		name    string
		batches []*journal.Batch
		want    int
	}{
		{"the first batch", []*journal.Batch{first, {Entity: c, Events: []journal.Event{{Seq: 3}}}}, 2},
		{"a later batch", []*journal.Batch{{Entity: c, Events: []journal.Event{{Seq: 3}}}}, 0},
		{"erased", []*journal.Batch{first, {Entity: c, Erased: []journal.Event{{Seq: 2}}}}, 0},
		{"too large", []*journal.Batch{{Entity: c, Events: []journal.Event{{Seq: 1, Data: make([]byte, maxFirstBytes+1)}}}}, 0},
		{"no conversation", []*journal.Batch{{Entity: id.Ref{Kind: id.Contact, ID: c.ID}, Events: first.Events}}, 0},
	} {
		t.Run(test.name, func(t *testing.T) {
			var f firstBatches
			for _, b := range test.batches {
				f.follow(b)
			}
			if got, again := len(f.take(c.ID)), len(f.take(c.ID)); got != test.want || again != 0 {
				t.Errorf("%d events and then %d, want %d and none", got, again, test.want)
			}
		})
	}
}

func TestFirstBatchesAreBounded(t *testing.T) {
	var f firstBatches
	for n := range 3 * maxFirstBatches {
		f.put(id.ID{byte(n), byte(n >> 8)}, []journal.Event{{Seq: 1}})
	}
	if len(f.mu.of) > maxFirstBatches {
		t.Errorf("%d batches are kept", len(f.mu.of))
	}
}
