package replica

import (
	"sync"
	"time"
)

// writeTimes collects the durations of the writer's commits.
type writeTimes struct {
	mu           sync.Mutex
	began        time.Time // of the commit in progress; zero: none
	sum, squares float64   // of the durations in nanoseconds
}

func (t *writeTimes) begin(now time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.began = now
}

func (t *writeTimes) end(now time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.add(now)
	t.began = time.Time{}
}

func (t *writeTimes) add(now time.Time) {
	took := float64(max(1, now.Sub(t.began)))
	t.sum, t.squares = t.sum+took, t.squares+took*took
}

func (t *writeTimes) take(now time.Time) (typical time.Duration, wrote bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if !t.began.IsZero() {
		t.add(now)
	}
	if wrote = t.sum > 0; wrote {
		typical = time.Duration(t.squares / t.sum)
	}
	t.sum, t.squares = 0, 0
	return typical, wrote
}

// TakeWriteTime returns the mean duration of the log's writes since the last call, including one that has not ended, or false if there
// were none. Each is weighted by its duration, because more commands wait for a longer one.
func (h *Host) TakeWriteTime() (typical time.Duration, wrote bool) {
	return h.writer.times.take(h.opts.Now())
}
