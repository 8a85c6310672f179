// Package dispatch runs short pieces of work on goroutines that it keeps, because growing the stack of a new goroutine often costs more
// than the work.
package dispatch

import (
	"sync"

	"parley/internal/fifo"
)

// mostIdle is the number of goroutines that wait for the next run.
const mostIdle = 32

// Pool has the goroutines. One that has finished a run takes the next from a queue, so the hundreds of conversations that a sync has
// released need no switch of goroutines each. Yet a run never waits for the end of another one: while the queue is not empty, one further
// goroutine is always being woken. The zero value is ready to use.
type Pool struct {
	mu struct {
		sync.Mutex
		queue  fifo.Queue[Runner]
		idle   []chan struct{} // of the goroutines that wait; the last one has worked most recently, so its stack is in the processor's cache
		waking bool            // a goroutine was woken and has not looked at the queue yet
		closed bool
	}
	done sync.WaitGroup
}

// Runner is a piece of work. It may block.
type Runner interface{ Run() }

// Func is a function as a Runner.
type Func func()

// Run calls the function.
func (f Func) Run() { f() }

var runners fifo.Pool[Runner]

// Go starts a run on another goroutine.
func (p *Pool) Go(r Runner) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.mu.closed {
		go r.Run()
		return
	}
	p.mu.queue.Push(&runners, r)
	p.wakeOne()
}

// wakeOne wakes or starts a goroutine, unless one is waking already. The lock must be held.
func (p *Pool) wakeOne() {
	if p.mu.waking {
		return
	}
	p.mu.waking = true
	last := len(p.mu.idle) - 1
	if last < 0 {
		p.done.Go(p.work)
		return
	}
	p.mu.idle[last] <- struct{}{}
	p.mu.idle = p.mu.idle[:last]
}

// work executes runs, as long as it is among the goroutines that are kept.
func (p *Pool) work() {
	wake := make(chan struct{}, 1)
	for woken := true; ; {
		r, waits := p.next(woken, wake)
		if r != nil {
			r.Run()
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
func (p *Pool) next(woken bool, wake chan struct{}) (r Runner, waits bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if woken {
		p.mu.waking = false
	}
	if p.mu.queue.Len() == 0 {
		if waits = !p.mu.closed && len(p.mu.idle) < mostIdle; waits {
			p.mu.idle = append(p.mu.idle, wake)
		}
		return nil, waits
	}
	if r = p.mu.queue.Pop(); p.mu.queue.Len() > 0 {
		p.wakeOne()
	}
	return r, false
}

// Close stops the goroutines and waits for them. They finish the queue first. Later runs get their own goroutines.
func (p *Pool) Close() {
	p.mu.Lock()
	p.mu.closed = true
	for _, wake := range p.mu.idle {
		close(wake)
	}
	p.mu.idle = nil
	p.mu.Unlock()
	p.done.Wait()
}
