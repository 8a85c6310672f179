package replica

import (
	"sync"
	"sync/atomic"
)

// jobList collects jobs for one consumer, which takes all of them at once. The number of jobs is limited by the senders.
type jobList[T any] struct {
	spare []T // empty; used only by the consumer
	mu    struct {
		sync.Mutex
		jobs []T
	}
}

func (l *jobList[T]) put(jobs ...T) {
	if len(jobs) == 0 {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.mu.jobs = append(l.mu.jobs, jobs...)
}

func (l *jobList[T]) take() (jobs []T) {
	l.mu.Lock()
	defer l.mu.Unlock()
	jobs, l.mu.jobs, l.spare = l.mu.jobs, l.spare, nil
	return jobs
}

// recycle keeps the memory of finished jobs for a later round.
func (l *jobList[T]) recycle(jobs []T) { l.spare = emptied(jobs) }

func (l *jobList[T]) waiting() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.mu.jobs)
}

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

// jobQueue is a jobList for one goroutine. The goroutine waits for wake, takes all jobs, and checks whether the queue was stopped.
// The simulation does the same without waiting.
type jobQueue[T any] struct {
	jobList[T]
	wake    chan struct{}
	stopped atomic.Bool
}

func newJobQueue[T any]() jobQueue[T] { return jobQueue[T]{wake: make(chan struct{}, 1)} }

func (q *jobQueue[T]) put(job T) {
	q.jobList.put(job)
	q.signal()
}

// stop makes the goroutine end after the current jobs.
func (q *jobQueue[T]) stop() {
	q.stopped.Store(true)
	q.signal()
}

func (q *jobQueue[T]) signal() {
	select {
	case q.wake <- struct{}{}:
	default:
	}
}

func (q *jobQueue[T]) take() (jobs []T, stopped bool) {
	stopped = q.stopped.Load() // first, so that no job from before stop is missed
	return q.jobList.take(), stopped
}
