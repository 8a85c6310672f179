package mailbox

import "sync"

// Workers run functions that block, such as reads from disk, on a fixed number of goroutines.
// An actor that ran them itself would handle no message meanwhile.
type Workers struct {
	mu struct {
		sync.Mutex
		queue  []func()
		closed bool
	}
	notEmpty *sync.Cond
	done     sync.WaitGroup
}

// NewWorkers starts n goroutines. Close ends them.
func NewWorkers(n int) *Workers {
	w := &Workers{}
	w.notEmpty = sync.NewCond(&w.mu)
	for range n {
		w.done.Go(w.work)
	}
	return w
}

// Do queues f and returns immediately. The queue needs no limit, because it contains at most the work of messages that the
// mailboxes have accepted.
func (w *Workers) Do(f func()) {
	w.mu.Lock()
	w.mu.queue = append(w.mu.queue, f)
	w.mu.Unlock()
	w.notEmpty.Signal()
}

func (w *Workers) work() {
	for {
		w.mu.Lock()
		for len(w.mu.queue) == 0 && !w.mu.closed {
			w.notEmpty.Wait()
		}
		if len(w.mu.queue) == 0 {
			w.mu.Unlock()
			return
		}
		f := w.mu.queue[0]
		w.mu.queue[0] = nil
		w.mu.queue = w.mu.queue[1:]
		w.mu.Unlock()
		f()
	}
}

// Close runs all queued functions and stops the goroutines.
func (w *Workers) Close() {
	w.mu.Lock()
	w.mu.closed = true
	w.mu.Unlock()
	w.notEmpty.Broadcast()
	w.done.Wait()
}
