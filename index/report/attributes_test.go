package report_test

import (
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/feed"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/report"
	reportindex "parley/index/report"
)

// A node's configuration can be behind a shard. The index waits for an attribute, but not for ever, and keeps no text.
func TestTheIndexWaitsForTheDefinitionOfAnAttribute(t *testing.T) {
	now, known := firstDay, config
	x, err := reportindex.Open(reportindex.Options{
		Dir: "reports", FS: vfs.NewMem(), Now: func() time.Time { return now }, Config: func() *centre.Config { return known },
	})
	must(t, err)
	defer x.Close()
	set := func(n int, key string) error {
		l := &madeLog{ref: id.Ref{Kind: id.Conversation, ID: madeID(madeConversation, n)}, now: firstDay}
		change := &centre.ValueChange{Values: []*centre.Value{{Key: key, Value: &centre.Value_Text{Text: "Late"}}}}
		l.write(customer, &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: sales.Bytes()}}})
		l.write(customer, &conv.Event{Body: &conv.Event_AttributesSet{AttributesSet: change}})
		return x.Apply(1, uint64(n), []feed.Change{l.change(0, 2)})
	}
	if set(1, "reason") == nil {
		t.Fatal("an unknown attribute was dropped at once")
	}
	known = newMadeCentre(1, 1, 1).config
	must(t, set(1, "reason"))
	must(t, set(2, "order"))
	if set(3, "lost") == nil {
		t.Fatal("a second unknown attribute was dropped at once")
	}
	now = now.Add(time.Minute)
	must(t, set(3, "lost"))
	for key, want := range map[string]uint64{"reason": 1, "order": 0, "lost": 0} {
		got, err := x.Report(t.Context(), &report.Query{
			Metric: "volume", By: report.By_ATTRIBUTE, Attribute: key, Viewer: supervisor.Bytes(), Shards: []uint32{1},
			Bounds: []int64{0, now.UnixMilli()},
		})
		must(t, err)
		counts := map[string]uint64{}
		for _, r := range got.Rows {
			counts[r.Key] = r.Count
		}
		if counts["Late"] != want || counts[""] != 3-want {
			t.Errorf("by %s: %v, want %d of 3 with the value", key, counts, want)
		}
	}
}
