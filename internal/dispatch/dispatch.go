package mailbox

import (
	"sync"

	"parley/internal/fifo"
)

// mostIdle is the number of goroutines that wait for the next run. With a goroutine per run, which is protoactor's default, growing its stack
// takes up to 29 % of the CPU time of a message.
const mostIdle = 32

// throughput is the number of messages after which a mailbox yields the processor.
const throughput = 300

// Dispatcher runs mailboxes on goroutines that it keeps. A goroutine that has finished a run takes the next one from a queue, so the
// hundreds of conversations that a sync has released need no switch of goroutines each. Yet a run never waits for the end of another one:
// while the queue is not empty, one further goroutine is always being woken.
type Dispatcher struct {
	mu struct {
		sync.Mutex
		queue  fifo.Queue[runner]
		idle   []chan struct{} // of the goroutines that wait; the last one has worked most recently, so its stack is in the processor's cache
		waking bool            // a goroutine was woken and has not looked at the queue yet
		closed bool
	}
	done sync.WaitGroup
}

// runner is a mailbox or a function.
type runner interface{ run() }

type runFunc func()

func (f runFunc) run() { f() }

var runners fifo.Pool[runner]

// NewDispatcher returns a dispatcher without goroutines. Close stops those that wait.
func NewDispatcher() *Dispatcher { return &Dispatcher{} }

// Schedule implements actor.Dispatcher.
func (d *Dispatcher) Schedule(run func()) { d.schedule(runFunc(run)) }

func (d *Dispatcher) schedule(r runner) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.mu.closed {
		go r.run()
		return
	}
	d.mu.queue.Push(&runners, r)
	d.wakeOne()
}

// wakeOne wakes or starts a goroutine, unless one is waking already. The lock must be held.
func (d *Dispatcher) wakeOne() {
	if d.mu.waking {
		return
	}
	d.mu.waking = true
	last := len(d.mu.idle) - 1
	if last < 0 {
		d.done.Go(d.work)
		return
	}
	d.mu.idle[last] <- struct{}{}
	d.mu.idle = d.mu.idle[:last]
}

// work executes runs, as long as it is among the goroutines that are kept.
func (d *Dispatcher) work() {
	wake := make(chan struct{}, 1)
	for woken := true; ; {
		r, waits := d.next(woken, wake)
		if r != nil {
			r.run()
			woken = false
			continue
		}
		if !waits {
			return
		}
		if _, woken = <-wake; !woken {
			return
		}
	}
}

// next returns the next run. If there is none, it adds the goroutine to those that wait, unless there are enough of them.
func (d *Dispatcher) next(woken bool, wake chan struct{}) (r runner, waits bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if woken {
		d.mu.waking = false
	}
	if d.mu.queue.Len() == 0 {
		if waits = !d.mu.closed && len(d.mu.idle) < mostIdle; waits {
			d.mu.idle = append(d.mu.idle, wake)
		}
		return nil, waits
	}
	if r = d.mu.queue.Pop(); d.mu.queue.Len() > 0 {
		d.wakeOne()
	}
	return r, false
}

// Throughput implements actor.Dispatcher.
func (d *Dispatcher) Throughput() int { return throughput }

// Close stops the goroutines and waits for them. They finish the queue first. Later runs get their own goroutines.
func (d *Dispatcher) Close() {
	d.mu.Lock()
	d.mu.closed = true
	for _, wake := range d.mu.idle {
		close(wake)
	}
	d.mu.idle = nil
	d.mu.Unlock()
	d.done.Wait()
}
