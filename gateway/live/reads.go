package live

import (
	"time"

	"parley/internal/dispatch"
	"parley/internal/fifo"
)

const (
	// readsAtOnce limits the reads of one command. After a restart tens of thousands are due, and a goroutine and a deadline for each would
	// cost more than the reads. Each command has its own limit, because those that load entities then take seconds, and a page cannot be
	// shown without its configuration.
	readsAtOnce = 64
	// slowAfter is how long a full queue waits for the reads under way. Later they do not count, so that slow ones cannot stop the others.
	slowAfter = 200 * time.Millisecond
)

// readQueue has the queries of one command whose reads are due. The lock of the registry guards it.
type readQueue struct {
	registry *Registry
	waiting  fifo.Queue[*query]
	running  int         // reads that have begun in this period
	period   uint64      // how often the timer has fired
	timer    *time.Timer // ends the period; nil while no query waits
}

var readQueues fifo.Pool[*query]

// add has a query read, unless it waits already.
func (rq *readQueue) add(q *query) {
	if !q.queued {
		q.queued = true
		rq.waiting.Push(&readQueues, q)
		rq.dispatch()
	}
}

// dispatch begins as many reads as the limit allows.
func (rq *readQueue) dispatch() {
	r, period := rq.registry, rq.period
	if r.ctx.Err() != nil {
		rq.waiting.Truncate(0)
	}
	for rq.running < readsAtOnce && rq.waiting.Len() > 0 {
		q := rq.waiting.Pop()
		rq.running++
		r.readers.Go(dispatch.Func(func() {
			r.mu.Lock()
			defer r.mu.Unlock()
			q.queued = false
			if q.run(); rq.period == period {
				rq.running--
				rq.dispatch()
			}
		}))
	}
	switch waits := rq.waiting.Len() > 0; {
	case waits && rq.timer == nil:
		rq.timer = time.AfterFunc(slowAfter, rq.endPeriod)
	case !waits && rq.timer != nil && rq.timer.Stop():
		rq.timer = nil
	}
}

func (rq *readQueue) endPeriod() {
	rq.registry.mu.Lock()
	defer rq.registry.mu.Unlock()
	rq.period, rq.running, rq.timer = rq.period+1, 0, nil
	rq.dispatch()
}
