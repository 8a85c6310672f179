package report_test

import (
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/report"
)

// BenchmarkQueueOfAMonth asks one node for a figure of one queue, as staffing does, in 28 days of 10 million conversations a year.
// It must stay far below the 10 seconds that a query may take.
func BenchmarkQueueOfAMonth(b *testing.B) {
	const days, chats = 28, 10_000_000 / 365
	x, _ := openOccupancy(b, vfs.Default, config, time.Now)
	for day := range days {
		l := &centreLog{now: firstDay.AddDate(0, 0, day), events: map[id.ID][]event.Event{}}
		for n := range chats {
			queue := id.ID{0: 1, 15: byte(n % 50)}
			l.now = l.now.Add(24 * time.Hour / chats)
			l.write(id.ID{byte(day), byte(n >> 8), byte(n)}, customer, &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: queue.Bytes(), Topic: "order"}}})
		}
		if err := x.Apply(1, uint64(day+1), l.changes); err != nil {
			b.Fatal(err)
		}
	}
	q := &report.Query{Metric: "volume", By: report.By_STYLE, Queue: sales.Bytes(), Viewer: supervisor.Bytes(), Shards: []uint32{1},
		Bounds: []int64{firstDay.UnixMilli(), firstDay.AddDate(0, 0, days).UnixMilli()}}
	for b.Loop() {
		if got, err := x.Report(b.Context(), q); err != nil || len(got.Rows) != 1 || got.Rows[0].Count < days*chats/50 {
			b.Fatal(got, err)
		}
	}
}
