// Package admission decides how much new work a gateway lets in, so that a rush of customers does not slow the conversations under way.
// See DESIGN.md.
package admission

import (
	"cmp"
	"container/list"
	"context"
	"log/slog"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"golang.org/x/time/rate"

	"parley/gateway/protocol"
)

// Class is a kind of new work.
type Class uint8

// The classes, the more important one first.
const (
	Start Class = iota // of a conversation
	Visit              // the hello of a customer who has no open conversation
	classes
)

var classNames = [classes]string{"start", "visit"}

// maxWaiting is the number of waiting requests from which further ones are refused at once. Hellos are answered quickly, so a long queue
// of them would be followed by a flood of starts.
var maxWaiting = [classes]int{Start: 2048, Visit: 128}

const (
	// A request waits burstWait for a slot. Once that was not enough, the queue is a standing one, and waiting longer than overloadWait
	// only costs memory.
	burstWait    = 800 * time.Millisecond
	overloadWait = 100 * time.Millisecond
	// overloadLasts is how long a class counts as overloaded after a refusal.
	overloadLasts = time.Second
	// visitEvery gives every so many slots to a visit although starts wait.
	visitEvery = 8
	// maxBacklogTime is how long connections may wait to be accepted before visits yield to them: only one begins in that time
	// then. A longer wait counts for backlogLasts, or until a shorter one.
	maxBacklogTime = 20 * time.Millisecond
	backlogLasts   = 200 * time.Millisecond
	// stalledFrom is the wait in the backlog from which the kernel may be dropping connections.
	stalledFrom = time.Second
	// invitesPerVisit is how many further visitors may connect in an overload for each one who was admitted. The surplus finds free capacity.
	invitesPerVisit = 1.1
	// overdueAfter is when a slot is taken back, so that requests for a shard without a leader do not keep out all others.
	overdueAfter = 500 * time.Millisecond
	logEvery     = 10 * time.Second
)

// Options configures a Controller. Now and Logger are required.
type Options struct {
	Now        func() time.Time
	Logger     *slog.Logger
	Registerer prometheus.Registerer // nil: metrics are collected but not published
	Overdue    time.Duration         // after which a slot is taken back; 0 = 500 ms
}

// Controller has the slots of one gateway. It is safe for concurrent use. A nil Controller admits everything.
type Controller struct {
	opts    Options
	metrics metrics
	log     rate.Sometimes
	stalled atomic.Bool
	mu      struct {
		sync.Mutex
		limit    concurrencyLimit
		retries  retrySchedule
		running  int
		waiting  [classes]list.List // of chan struct{}, which is closed with the grant
		backlog  time.Time          // at which connections were found to wait too long; zero: they do not
		begun    [classes]time.Time // the latest admission
		grants   uint
		invited  float64            // visitors who may still connect in an overload
		expected time.Time          // when the latest of them has
		refused  [classes]time.Time // the latest refusal
	}
}

// New returns a Controller. It has no goroutine, so it needs no Close.
func New(o Options) *Controller {
	c := &Controller{opts: o, metrics: newMetrics(o.Registerer), log: rate.Sometimes{Interval: logEvery}}
	c.mu.limit.slots = firstSlots
	c.mu.retries.rand = rand.New(rand.NewPCG(uint64(o.Now().UnixNano()), 0))
	return c
}

// Slot is the permission to run one request. The zero value holds nothing.
type Slot struct {
	of      *Controller
	class   Class
	since   time.Time
	overdue *time.Timer
}

// newSlot returns a slot that was counted as running.
func (c *Controller) newSlot(class Class, now time.Time) Slot {
	return Slot{c, class, now, time.AfterFunc(cmp.Or(c.opts.Overdue, overdueAfter), func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.mu.running--
		c.grant(c.opts.Now())
	})}
}

// ObserveBacklog takes the time for which a connection has waited to be accepted. Agents wait in the same backlog as visitors, and only
// refusing visitors empties it.
func (c *Controller) ObserveBacklog(waited time.Duration) {
	c.metrics.backlog.Observe(waited.Seconds())
	if waited >= stalledFrom {
		c.stalled.Store(true)
	}
	now := c.opts.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.mu.backlog = (time.Time{}); waited > maxBacklogTime {
		c.mu.backlog = now
		time.AfterFunc(backlogLasts, c.resume)
		c.mu.limit.congested = true
	}
	c.grant(now)
}

// TakeStalled reports whether connections may have failed to get through the backlog since the last call.
func (c *Controller) TakeStalled() bool { return c != nil && c.stalled.Swap(false) }

// resume admits the visits that have waited for a backlog which was not seen again.
func (c *Controller) resume() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.grant(c.opts.Now())
}

// hasRoom reports whether a request may begin. The lock must be held.
func (c *Controller) hasRoom(class Class, now time.Time) bool {
	if class == Visit && now.Sub(c.mu.backlog).Abs() < backlogLasts {
		return c.mu.running < c.mu.limit.slots && now.Sub(c.mu.begun[Visit]).Abs() >= maxBacklogTime
	}
	return c.mu.running < c.mu.limit.slots
}

// TryAcquire returns a slot if one is free.
func (c *Controller) TryAcquire(class Class) (Slot, bool) {
	if c == nil {
		return Slot{}, true
	}
	now := c.opts.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.hasRoom(class, now) {
		return Slot{}, false
	}
	c.begin(class, now)
	return c.newSlot(class, now), true
}

// begin counts a request as running. The lock must be held.
func (c *Controller) begin(class Class, now time.Time) {
	c.mu.running++
	c.mu.begun[class] = now
	if class == Visit {
		c.mu.invited = min(c.mu.invited+invitesPerVisit, firstSlots)
	}
}

// ExpectVisit decides whether a visitor may connect and send a hello, which then needs a slot. Its refusals do not prolong the overload, so
// they end a second after Acquire has refused its last request. Errors: as Acquire.
func (c *Controller) ExpectVisit() *protocol.Error {
	if !c.Overloaded() {
		return nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	now := c.opts.Now()
	if c.mu.invited >= 1 || now.Sub(c.mu.expected).Abs() >= maxBacklogTime { // some always get in
		c.mu.invited, c.mu.expected = max(0, c.mu.invited-1), now
		return nil
	}
	c.metrics.refused.WithLabelValues(classNames[Visit]).Inc()
	return protocol.NewError(protocol.Busy).After(c.mu.retries.next(now, c.mu.limit.timePerCustomer()))
}

// Acquire waits for a slot, for less than a second. Errors: busy, with the time after which to try again.
func (c *Controller) Acquire(ctx context.Context, class Class) (Slot, *protocol.Error) {
	if slot, free := c.TryAcquire(class); free {
		return slot, nil
	}
	asked, granted := c.opts.Now(), make(chan struct{})
	place, patience := c.enqueue(class, granted, asked)
	if patience > 0 {
		select {
		case <-granted:
		case <-time.After(patience):
		case <-ctx.Done():
		}
	}
	now := c.opts.Now()
	c.metrics.wait.Observe(now.Sub(asked).Seconds())
	retry, refused := c.dequeue(class, place, now)
	if !refused {
		return c.newSlot(class, now), nil
	}
	c.metrics.refused.WithLabelValues(classNames[class]).Inc()
	c.log.Do(func() {
		c.opts.Logger.Warn("new customers are told to wait, because this node or the leader of a shard is overloaded", "class", classNames[class], "retry_after", retry)
	})
	return Slot{}, protocol.NewError(protocol.Busy).After(retry)
}

// enqueue adds a request to those that wait, and returns how long it may.
func (c *Controller) enqueue(class Class, granted chan struct{}, now time.Time) (*list.Element, time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	place := c.mu.waiting[class].PushBack(granted)
	c.grant(now)
	switch waiting, overloaded := c.mu.waiting[class].Len(), c.overloaded(class, now); {
	case waiting > maxWaiting[class], overloaded && waiting > 2*c.mu.limit.slots: // it would not get its turn in time
		return place, 0
	case overloaded:
		return place, overloadWait
	}
	return place, burstWait
}

// dequeue refuses a request, unless it was granted a slot.
func (c *Controller) dequeue(class Class, place *list.Element, now time.Time) (retry time.Duration, refused bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	select {
	case <-place.Value.(chan struct{}):
		return 0, false
	default:
	}
	c.mu.waiting[class].Remove(place)
	c.mu.refused[class] = now
	return c.mu.retries.next(now, c.mu.limit.timePerCustomer()), true
}

// grant gives the free slots to requests that wait. The lock must be held.
func (c *Controller) grant(now time.Time) {
	mayBegin := func(class Class) bool { return c.mu.waiting[class].Len() > 0 && c.hasRoom(class, now) }
	for mayBegin(Start) || mayBegin(Visit) {
		class := Start
		if c.mu.grants++; !mayBegin(Start) || mayBegin(Visit) && c.mu.grants%visitEvery == 0 {
			class = Visit
		}
		c.begin(class, now)
		next := &c.mu.waiting[class]
		close(next.Remove(next.Front()).(chan struct{}))
	}
	if c.mu.running >= c.mu.limit.slots {
		c.mu.limit.reached = now
	}
}

// Release frees the slot. It must be called once. Only a request that has succeeded is measured, because errors come at once or after
// a timeout, whatever the load is.
func (s Slot) Release(succeeded bool) {
	c := s.of
	if c == nil {
		return
	}
	now := c.opts.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	if succeeded {
		c.metrics.delay.Observe(c.mu.limit.observe(s.class, now.Sub(s.since), now).Seconds())
		c.metrics.slots.Set(float64(c.mu.limit.slots))
	}
	if s.overdue.Stop() {
		c.mu.running--
	}
	c.grant(now)
}

// Overloaded reports whether new work was refused in the last second.
func (c *Controller) Overloaded() bool {
	if c == nil {
		return false
	}
	now := c.opts.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.overloaded(Start, now) || c.overloaded(Visit, now)
}

func (c *Controller) overloaded(class Class, now time.Time) bool {
	return now.Sub(c.mu.refused[class]).Abs() < overloadLasts
}
