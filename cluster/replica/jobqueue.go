package replica

import "sync"

// jobQueue is a queue of jobs for one goroutine. The goroutine waits for wake, takes all jobs, and checks whether the queue was
// stopped. The simulation does the same without waiting. The number of jobs is limited by the senders.
type jobQueue[T any] struct {
	wake  chan struct{}
	spare []T // empty; used only by the goroutine
	mu    struct {
		sync.Mutex
		jobs    []T
		stopped bool
	}
}

func newJobQueue[T any]() jobQueue[T] { return jobQueue[T]{wake: make(chan struct{}, 1)} }

func (l *jobQueue[T]) put(jobs ...T) {
	if len(jobs) == 0 {
		return
	}
	l.mu.Lock()
	l.mu.jobs = append(l.mu.jobs, jobs...)
	l.mu.Unlock()
	l.signal()
}

// stop makes the goroutine end after the current jobs.
func (l *jobQueue[T]) stop() {
	l.mu.Lock()
	l.mu.stopped = true
	l.mu.Unlock()
	l.signal()
}

func (l *jobQueue[T]) signal() {
	select {
	case l.wake <- struct{}{}:
	default:
	}
}

func (l *jobQueue[T]) take() (jobs []T, stopped bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	jobs, l.mu.jobs, l.spare = l.mu.jobs, l.spare, nil
	return jobs, l.mu.stopped
}

// recycle keeps the memory of finished jobs for a later round.
func (l *jobQueue[T]) recycle(jobs []T) { l.spare = emptied(jobs) }

// mostRecycled is the capacity up to which the slices of a round are used again.
const mostRecycled = 4096

// emptied returns an empty slice with the memory of s, unless a burst has made it large.
func emptied[T any](s []T) []T {
	if cap(s) > mostRecycled {
		return nil
	}
	clear(s)
	return s[:0]
}

func (l *jobQueue[T]) waiting() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.mu.jobs)
}
