package journal

import (
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2"
)

// gatedScheduler allows no compaction while the database opens. Pebble's Open flushes its write-ahead log, and would then
// wait for the compaction that this flush may cause, which takes seconds.
type gatedScheduler struct {
	pebble.CompactionScheduler
	opened atomic.Bool
}

// TrySchedule implements pebble.CompactionScheduler.
func (s *gatedScheduler) TrySchedule() (bool, pebble.CompactionGrantHandle) {
	if !s.opened.Load() {
		return false, nil
	}
	return s.CompactionScheduler.TrySchedule()
}

// allow must be called after Open. After a refusal Pebble does not ask again. It waits for the scheduler, which looks for a waiting
// compaction only when a grant ends.
func (s *gatedScheduler) allow() {
	s.opened.Store(true)
	if granted, grant := s.TrySchedule(); granted {
		grant.Done()
	}
}
