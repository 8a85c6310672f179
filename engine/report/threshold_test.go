package report_test

import (
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/report"
)

// The thresholds come from the log of the configuration, so also from before service_level_ms existed.
func TestAWaitCountsAgainstTheThresholdOfItsTime(t *testing.T) {
	versions := []*centre.Queue{{}, {ReplyMs: 60_000}, {ReplyMs: 60_000, Name: "Renamed"}, {ReplyMs: 60_000, ServiceLevelMs: 20_000}} // a second apart
	var thresholds report.ThresholdLog
	for n, q := range versions {
		q.Id = sales.Bytes()
		thresholds.Apply(&event.Event{Seq: uint64(n + 1), At: time.UnixMilli(start + int64(n)*1000), Body: &cfg.Event{Body: &cfg.Event_QueuePut{QueuePut: q}}})
	}
	config := &centre.Config{Queues: map[id.ID]*centre.Queue{sales: versions[3]}}
	for _, c := range []struct {
		name                 string
		at, importedAt, want int64
	}{
		{"the default", start + 500, 0, 180_000},
		{"reply_ms", start + 2500, 0, 60_000},
		{"service_level_ms", start + 3500, 0, 20_000},
		{"imported history has that of its import", start - 86_400_000, start + 1500, 60_000},
	} {
		table := report.NewTable(&report.Query{Metric: "service_level", Bounds: []int64{c.at, c.at + 1}, PastThresholds: thresholds.Since(c.at)}, report.Scope{Config: config})
		for _, wait := range []int64{c.want, c.want + 1} {
			table.Add(id.ID{}, &report.Measurement{Kind: report.Kind_ANSWERED, Queue: sales.Bytes(), At: c.at, ImportedAt: c.importedAt, Value: wait})
		}
		if r := table.Rows()[0]; r.Count != 1 || r.Of != 2 || r.Threshold != c.want {
			t.Errorf("%s: %v, want 1 of 2 within %d", c.name, r, c.want)
		}
	}
}
