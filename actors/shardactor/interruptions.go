package shardactor

import (
	"sync"
	"time"
)

// Interruptions that are less than seriesGap apart are one series, of which only the first longestSeries count. Otherwise no offer
// would lapse while a link flaps or a node keeps crashing, and an absent agent would be offered the same customers all that time.
const (
	seriesGap     = time.Minute
	longestSeries = 5 * time.Minute
)

// interruptions is the latest series. It belongs to the node, so that it outlasts the leadership of a shard.
type interruptions struct {
	mu          sync.Mutex
	first, last time.Time
}

// add takes an interruption, and reports whether it counts.
func (i *interruptions) add(now time.Time) bool {
	i.mu.Lock()
	defer i.mu.Unlock()
	if now.Sub(i.last).Abs() >= seriesGap {
		i.first = now
	}
	i.last = now
	return now.Sub(i.first) <= longestSeries
}

// NoteInterruption records that sessions may have ended unnoticed until now (entity.Outage).
func (l *Shard) NoteInterruption() {
	if now := l.host.Now(); l.host.interruptions.add(now) {
		l.Interrupted.Store(now.UnixMilli())
	}
}
