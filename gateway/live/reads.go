package live

import (
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/internal/dispatch"
	"parley/internal/fifo"
)

const (
	// readsAtOnce limits the reads of one queue. After a restart tens of thousands are due. A goroutine and a deadline for each would be a
	// large part of their cost, and thousands may ask the same entity.
	readsAtOnce = 64
	// slowAfter is how long reads that take turns count towards the limit while others wait. Slow ones then share the CPU with quick ones,
	// instead of stopping them.
	slowAfter = 200 * time.Millisecond
)

// readKind selects a queue, so that the configuration and an agent's own lists wait neither for entities that are being loaded nor for
// the lists of others.
type readKind struct {
	command    string
	takesTurns bool // see service.Command.TakesTurns
}

// readQueue has the queries of one kind whose reads are due. Its lock may be taken while that of the registry is held.
type readQueue struct {
	readKind
	registry *Registry
	gauge    prometheus.Gauge // of waiting and held queries; the queues of a command share it
	mu       struct {
		sync.Mutex
		waiting fifo.Queue[*query]
		running int         // reads that began in this period and have not ended
		period  uint64      // how often the timer has fired
		timer   *time.Timer // ends the period; nil while no query waits
	}
}

var queueBuffers fifo.Pool[*query]

// readQueueFor returns the queue of a kind. The lock of the registry must be held.
func (r *Registry) readQueueFor(kind readKind) *readQueue {
	if r.mu.readQueues[kind] == nil {
		r.mu.readQueues[kind] = &readQueue{readKind: kind, registry: r, gauge: r.metrics.waiting.WithLabelValues(kind.command)}
	}
	return r.mu.readQueues[kind]
}

// add queues a query, unless it is queued already.
func (rq *readQueue) add(q *query) {
	rq.mu.Lock()
	defer rq.mu.Unlock()
	if !q.queued {
		q.queued = true
		rq.mu.waiting.Push(&queueBuffers, q)
		rq.gauge.Inc()
		rq.startReads()
	}
}

// startReads begins as many reads as the limit allows. The lock must be held.
func (rq *readQueue) startReads() {
	r, period := rq.registry, rq.mu.period
	if r.ctx.Err() != nil {
		return
	}
	for rq.mu.running < readsAtOnce && rq.mu.waiting.Len() > 0 {
		q := rq.mu.waiting.Pop()
		rq.gauge.Dec()
		rq.mu.running++
		r.readers.Go(dispatch.Func(func() { rq.run(q, period) }))
	}
	waits := rq.mu.waiting.Len() > 0
	switch {
	case waits && rq.mu.timer == nil && rq.takesTurns:
		rq.mu.timer = time.AfterFunc(slowAfter, rq.endPeriod)
	case !waits && rq.mu.timer != nil && rq.mu.timer.Stop():
		rq.mu.timer = nil
	}
}

// run reads a query that has left the queue in the given period.
func (rq *readQueue) run(q *query, period uint64) {
	rq.mu.Lock()
	q.queued = false
	rq.mu.Unlock()
	q.run()
	rq.mu.Lock()
	defer rq.mu.Unlock()
	if rq.mu.period == period {
		rq.mu.running--
		rq.startReads()
	}
}

func (rq *readQueue) endPeriod() {
	rq.mu.Lock()
	defer rq.mu.Unlock()
	rq.mu.period++
	rq.mu.running, rq.mu.timer = 0, nil
	rq.startReads()
}
