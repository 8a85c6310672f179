package live

import (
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

// readQueue has the queries of one kind whose reads are due. The lock of the registry guards it.
type readQueue struct {
	readKind
	registry *Registry
	waiting  fifo.Queue[*query]
	gauge    prometheus.Gauge // of waiting and held queries; the queues of a command share it
	running  int              // reads that began in this period and have not ended
	period   uint64           // how often the timer has fired
	timer    *time.Timer      // ends the period; nil while no query waits
}

var queueBuffers fifo.Pool[*query]

// readQueueFor returns the queue of a kind. The lock must be held.
func (r *Registry) readQueueFor(kind readKind) *readQueue {
	if r.mu.readQueues[kind] == nil {
		r.mu.readQueues[kind] = &readQueue{readKind: kind, registry: r, gauge: r.metrics.waiting.WithLabelValues(kind.command)}
	}
	return r.mu.readQueues[kind]
}

// add queues a query, unless it is queued already.
func (rq *readQueue) add(q *query) {
	if !q.queued {
		q.queued = true
		rq.waiting.Push(&queueBuffers, q)
		rq.gauge.Inc()
		rq.startReads()
	}
}

// startReads begins as many reads as the limit allows.
func (rq *readQueue) startReads() {
	r, period := rq.registry, rq.period
	if r.ctx.Err() != nil {
		return
	}
	for rq.running < readsAtOnce && rq.waiting.Len() > 0 {
		q := rq.waiting.Pop()
		rq.gauge.Dec()
		rq.running++
		r.readers.Go(dispatch.Func(func() { rq.run(q, period) }))
	}
	switch waits := rq.waiting.Len() > 0; {
	case waits && rq.timer == nil && rq.takesTurns:
		rq.timer = time.AfterFunc(slowAfter, rq.endPeriod)
	case !waits && rq.timer != nil && rq.timer.Stop():
		rq.timer = nil
	}
}

// run reads a query that has left the queue in the given period. It is called without the lock, like endPeriod.
func (rq *readQueue) run(q *query, period uint64) {
	rq.registry.mu.Lock()
	defer rq.registry.mu.Unlock()
	q.queued = false
	q.run()
	if rq.period == period {
		rq.running--
		rq.startReads()
	}
}

func (rq *readQueue) endPeriod() {
	rq.registry.mu.Lock()
	defer rq.registry.mu.Unlock()
	rq.period, rq.running, rq.timer = rq.period+1, 0, nil
	rq.startReads()
}
