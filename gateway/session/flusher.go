package session

import (
	"runtime"
	"sync"
)

// flushers write the queued frames of sessions whose sockets are not busy. All frames that a session gets until its turn are written with one
// system call: the answer to a message with its event, and under load the events of several conversations. No timer delays a frame.
type flushers struct {
	of   []*flusher
	done sync.WaitGroup
}

// flusher is one goroutine, and the sessions that wait for it.
type flusher struct {
	wake chan struct{}
	mu   struct {
		sync.Mutex
		due     []*out
		stopped bool
	}
}

func newFlushers(n int) *flushers {
	all := &flushers{}
	for range n {
		f := &flusher{wake: make(chan struct{}, 1)}
		all.of = append(all.of, f)
		all.done.Go(f.loop)
	}
	return all
}

// add makes the goroutine flush o. It returns false if the goroutine has stopped.
func (f *flusher) add(o *out) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.mu.stopped {
		return false
	}
	f.mu.due = append(f.mu.due, o)
	select {
	case f.wake <- struct{}{}:
	default:
	}
	return true
}

func (f *flusher) loop() {
	var round []*out
	for range f.wake {
		runtime.Gosched() // goroutines that are ready to run may have more frames for the same sockets
		f.mu.Lock()
		round, f.mu.due = f.mu.due, round[:0]
		f.mu.Unlock()
		for _, o := range round {
			o.mu.Lock()
			o.mu.due = false
			o.flush()
			o.mu.Unlock()
		}
		clear(round)
	}
}

// close flushes the sessions that wait, and stops the goroutines.
func (all *flushers) close() {
	for _, f := range all.of {
		f.mu.Lock()
		f.mu.stopped = true
		close(f.wake)
		f.mu.Unlock()
	}
	all.done.Wait()
}
