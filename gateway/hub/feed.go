package hub

import (
	"errors"
	"slices"
	"sync"
	"time"

	"parley/actors"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/internal/fifo"
)

// maxQueuedEvents is the maximum number of events of one entity that wait for a worker. If there are more, all of them are
// dropped and read from the log.
const maxQueuedEvents = 4096

// A lost subscription is opened again after a growing delay: retryDelay times the number of attempts, at most maxRetryDelay.
const (
	retryDelay    = 100 * time.Millisecond
	maxRetryDelay = 2 * time.Second
)

// maxRetries is the number of attempts for a conversation that does not exist.
const maxRetries = 6

// follower receives what a feed delivers. A worker calls it, one call at a time.
type follower interface {
	opened(view event.Message)
	events(events []event.Event)
	skipped() // events were dropped because too many were queued
	view(view event.Message)
	volatile(v actors.Volatile)
	lost(err error) // the subscription has ended permanently
}

// feed is one subscription of this node to an entity. It queues what the publisher sends; the hub's workers deliver it in
// order.
type feed struct {
	hub *Hub
	ref id.Ref
	to  follower

	mu struct {
		sync.Mutex
		queue     fifo.Queue[item]
		events    int
		scheduled bool
		closed    bool
		tries     int
		cancel    func()
		epoch     int // number of the current subscription; items from earlier ones are dropped
		skip      bool
	}
}

// item is one call of a publisher. The first field that is set determines its type.
type item struct {
	opened   event.Message
	events   []event.Event
	view     event.Message
	volatile *actors.Volatile
	lost     error
}

var (
	itemQueues fifo.Pool[item]
	feedQueues fifo.Pool[*feed]
)

func (f *feed) open() {
	f.mu.Lock()
	if f.mu.closed {
		f.mu.Unlock()
		return
	}
	f.mu.epoch++
	s := &sink{feed: f, epoch: f.mu.epoch}
	f.mu.Unlock()
	cancel := f.hub.Backend.Subscribe(f.ref, s)
	f.mu.Lock()
	old := f.mu.cancel
	f.mu.cancel = cancel
	closed := f.mu.closed
	f.mu.Unlock()
	if old != nil {
		old()
	}
	if closed {
		cancel()
	}
}

func (f *feed) close() {
	f.mu.Lock()
	cancel := f.mu.cancel
	f.mu.closed, f.mu.cancel = true, nil
	f.mu.queue.Truncate(0)
	f.mu.Unlock()
	if cancel != nil {
		cancel()
	}
}

// put queues an item from a publisher.
func (f *feed) put(epoch int, it item) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.mu.closed || epoch != f.mu.epoch {
		return
	}
	switch n := len(it.events); {
	case n > 0 && f.mu.skip: // an event after dropped ones would hide the gap
	case f.mu.events+n > maxQueuedEvents:
		f.overflow()
	default:
		f.mu.events += n
		f.mu.queue.Push(&itemQueues, it)
	}
	if !f.mu.scheduled {
		f.mu.scheduled = true
		f.hub.work.put(f)
	}
}

// overflow drops all queued events and those that did not fit. They are read from the log later.
func (f *feed) overflow() {
	f.mu.skip = true
	f.mu.queue.Truncate(len(slices.DeleteFunc(f.mu.queue.Items(), func(q item) bool { return len(q.events) > 0 })))
	f.mu.events = 0
}

// run delivers the queued items. Workers call it.
func (f *feed) run() {
	for {
		f.mu.Lock()
		queue, skip := f.mu.queue, f.mu.skip
		if f.mu.closed || queue.Len() == 0 && !skip {
			f.mu.scheduled = false
			f.mu.Unlock()
			return
		}
		f.mu.queue, f.mu.events, f.mu.skip = fifo.Queue[item]{}, 0, false
		f.mu.Unlock()
		for i := range queue.Items() {
			f.deliver(&queue.Items()[i])
		}
		queue.Truncate(0)
		if skip {
			f.to.skipped()
		}
	}
}

func (f *feed) deliver(it *item) {
	switch {
	case it.opened != nil:
		f.mu.Lock()
		f.mu.tries = 0
		f.mu.Unlock()
		f.to.opened(it.opened)
	case len(it.events) > 0:
		f.to.events(it.events)
	case it.view != nil:
		f.to.view(it.view)
	case it.volatile != nil:
		f.to.volatile(*it.volatile)
	case it.lost != nil:
		f.resubscribe(it.lost)
	}
}

// resubscribe opens the subscription again after a delay. If a conversation still does not exist after maxRetries attempts, it
// reports the subscription as lost.
func (f *feed) resubscribe(err error) {
	f.mu.Lock()
	f.mu.tries++
	tries, epoch := f.mu.tries, f.mu.epoch
	f.mu.Unlock()
	if errors.Is(err, entity.ErrUnknownEntity) && f.ref.Kind == id.Conversation && tries >= maxRetries || errors.Is(err, actors.ErrStopped) {
		f.to.lost(err) // entities of other kinds may still be created later
		return
	}
	time.AfterFunc(min(time.Duration(tries)*retryDelay, maxRetryDelay), func() { f.reopen(epoch) })
}

// reopen opens a lost subscription again, unless this has already happened.
func (f *feed) reopen(epoch int) {
	f.mu.Lock()
	same := f.mu.epoch == epoch
	f.mu.Unlock()
	if same {
		f.open()
	}
}

// sink receives the calls of one subscription.
type sink struct {
	feed  *feed
	epoch int
}

func (s *sink) Opened(view event.Message)   { s.feed.put(s.epoch, item{opened: view}) }
func (s *sink) Events(events []event.Event) { s.feed.put(s.epoch, item{events: events}) }
func (s *sink) View(view event.Message)     { s.feed.put(s.epoch, item{view: view}) }
func (s *sink) Volatile(v actors.Volatile)  { s.feed.put(s.epoch, item{volatile: &v}) }
func (s *sink) Lost(err error)              { s.feed.put(s.epoch, item{lost: err}) }

// workers run feeds.
type workers struct {
	mu struct {
		sync.Mutex
		ready fifo.Queue[*feed]
		idle  *sync.Cond
		stop  bool
	}
	done sync.WaitGroup
}

func newWorkers(n int) *workers {
	w := &workers{}
	w.mu.idle = sync.NewCond(&w.mu)
	for range n {
		w.done.Go(w.loop)
	}
	return w
}

func (w *workers) put(f *feed) {
	w.mu.Lock()
	w.mu.ready.Push(&feedQueues, f)
	w.mu.Unlock()
	w.mu.idle.Signal()
}

func (w *workers) loop() {
	for {
		w.mu.Lock()
		for w.mu.ready.Len() == 0 && !w.mu.stop {
			w.mu.idle.Wait()
		}
		if w.mu.stop {
			w.mu.Unlock()
			return
		}
		f := w.mu.ready.Pop()
		w.mu.Unlock()
		f.run()
	}
}

func (w *workers) close() {
	w.mu.Lock()
	w.mu.stop = true
	w.mu.Unlock()
	w.mu.idle.Broadcast()
	w.done.Wait()
}
