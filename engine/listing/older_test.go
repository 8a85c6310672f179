package listing_test

import (
	"slices"
	"testing"

	"parley/engine/listing"
	"parley/engine/msg/conv"
)

func TestParkedAtAnOlderNode(t *testing.T) {
	q := &listing.Query{Limit: 2}
	q.SetParked()
	older := &listing.Page{Version: 4, Shards: []uint32{1}, Total: 2, Rows: []*listing.Row{
		{View: &conv.View{Id: []byte{1}, Status: conv.Status_OPEN}}, {View: &conv.View{Id: []byte{2}, Status: conv.Status_SNOOZED}},
	}}
	for _, older.More = range []bool{false, true} {
		p := listing.Merge(q, older)
		if partial := len(p.Shards) == 0; !q.Understood(older) || !slices.Equal(p.Rows, older.Rows[1:]) || p.Total != 1 || partial != older.More {
			t.Errorf("more %v: %v", older.More, p)
		}
	}
}
