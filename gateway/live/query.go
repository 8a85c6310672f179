package live

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/backend"
	"parley/service/wire"
)

const (
	readWithin = 5 * time.Second // unless the command has its own limit

	// The pause after a read grows with its duration, and with the number of sockets to which its change is written.
	pausePerDuration   = 5
	pausePerSubscriber = time.Millisecond
	maxPause           = time.Minute
	// Pauses end together at a tick, because reads that follow each other find their code and data in the processor's
	// cache, and wait for their index only once.
	ticksPerPause = 10
	maxTick       = 500 * time.Millisecond

	// A read that has failed for a passing reason, or was partial, is repeated after a delay that doubles.
	firstRetry    = 500 * time.Millisecond
	maxRetry      = 30 * time.Second
	silentRetries = 3 // before subscribers get the error, or a partial value in place of a complete one
)

// queryKey is equal for the subscriptions that have the same result.
type queryKey struct {
	request string
	role    service.Role
	reader  centre.Reader
	viewer  id.ID     // zero if the query is shared: see isShared, and group.go
	access  accessKey // of a group; otherwise zero
}

// query is the read that equal subscriptions share. The lock of the registry guards it.
type query struct {
	*request
	policy
	registry      *Registry
	key           queryKey
	subscriptions map[*subscription]struct{}

	result       result
	dependencies dependencies
	outdated     bool // by a change since the last read began

	reads     uint64             // how many have begun
	failures  int                // of the last reads
	cancel    context.CancelFunc // of the read under way, or nil
	missed    []batch            // since that read began; its dependencies are not known yet
	notBefore time.Time          // end of the pause
	ownPause  time.Duration      // by which minPause has prolonged that pause
	due       time.Time          // of the next read; zero: none is planned
	timer     *time.Timer
	queue     *readQueue
	queued    bool // it waits in queue, whose lock guards this
}

func (r *Registry) queryFor(key queryKey, request *request, who *reader) *query {
	q := r.mu.queries[key]
	if q == nil {
		q = &query{request: request, policy: policyFor(request), registry: r, key: key, subscriptions: map[*subscription]struct{}{}, outdated: true}
		q.queue = r.readQueueFor(readKind{request.command.Name, request.command.TakesTurns(&service.Exec{Caller: &who.Caller}, request.body)})
		r.mu.queries[key] = q
	}
	if !r.mu.following && r.ctx.Err() == nil {
		r.mu.following = true
		r.tasks.Go(r.followChanges)
	}
	return q
}

func (q *query) close() {
	delete(q.registry.mu.queries, q.key)
	q.setDependencies(dependencies{})
	q.stopTimer()
	if q.cancel != nil {
		q.cancel()
	}
}

// isCurrent reports whether a read would return the present result. That is known only if it depends on nothing but the configuration.
func (q *query) isCurrent() bool {
	return q.dependencies.onlyConfig && q.cancel == nil && q.due.IsZero() && !q.outdated
}

// outdate plans a read at a time, or when the pause ends.
func (q *query) outdate(at time.Time) {
	q.outdated = true
	if q.cancel == nil {
		q.schedule(slices.MaxFunc([]time.Time{at, q.notBefore}, time.Time.Compare))
	}
}

// schedule plans a read at a time, unless an earlier one is planned.
func (q *query) schedule(at time.Time) {
	if q.due.IsZero() || at.Before(q.due) {
		q.due = at
	}
	delay := q.due.Sub(q.registry.env.Now())
	switch {
	case delay <= 0: // after a restart, the timers of tens of thousands would each wait for the lock
		q.stopTimer()
		q.enqueue()
	case q.timer == nil:
		q.timer = time.AfterFunc(delay, q.becomeDue)
	default:
		q.timer.Reset(delay)
	}
}

func (q *query) stopTimer() {
	if q.timer != nil {
		q.timer.Stop()
	}
}

// becomeDue is called by the timer, without the lock.
func (q *query) becomeDue() {
	if !q.registry.isHolding() {
		q.queue.add(q)
		return
	}
	q.registry.mu.Lock()
	defer q.registry.mu.Unlock()
	q.enqueue()
}

func (q *query) enqueue() {
	if q.registry.isHolding() && q.isRenewal() {
		q.registry.hold(q)
		return
	}
	q.queue.add(q)
}

// isRenewal reports whether the query was never read, and only pages of one person wait for it that have just
// reconnected with a value.
func (q *query) isRenewal() bool {
	if q.reads > 0 || q.key.viewer.IsZero() {
		return false
	}
	for s := range q.subscriptions {
		if s.version == "" || q.registry.env.Now().Sub(s.client.created) > renewWithin {
			return false
		}
	}
	return true
}

// run reads the query as one of its subscribers, and sends the result. It takes the lock, except during the read.
func (q *query) run() {
	r := q.registry
	r.mu.Lock()
	defer r.mu.Unlock()
	r.applyConfig() // so that the read probably meets the same version in the index
	if r.ctx.Err() != nil || q.cancel != nil || q.due.IsZero() || len(q.subscriptions) == 0 {
		return
	}
	r.tasks.Add(1)
	defer r.tasks.Done()
	var client *Client
	isUpdate := q.failures == 0
	for s := range q.subscriptions {
		client = s.client
		isUpdate = isUpdate && s.hasResult && s.firstRead <= q.reads
	}
	ctx, cancel := context.WithCancel(r.ctx)
	defer cancel()
	q.cancel, q.outdated, q.due, r.mu.reading[q] = cancel, false, time.Time{}, struct{}{}
	q.reads++
	who, previous, configVersion := client.caller, q.result, r.mu.config.Version

	r.mu.Unlock()
	o := q.read(ctx, who, configVersion, previous, isUpdate)
	r.mu.Lock()

	r.applyConfig()
	missed := q.missed
	q.cancel, q.missed = nil, nil
	delete(r.mu.reading, q)
	switch {
	case ctx.Err() != nil:
	case client.caller != who || client.closed: // the result may not be the one that the subscribers' permissions allow
		q.outdated = true
		q.schedule(r.env.Now())
	case q.isGroup() && o.personal:
		q.outdated = true
		q.schedule(r.env.Now())
		client.leaveGroups(r.env.Now(), func(group *query) bool { return group == q })
	default:
		q.setDependencies(o.dependencies)
		q.outdated = q.outdated || slices.ContainsFunc(missed, o.dependencies.touchedBy)
		q.publish(&o)
		q.planNext(&o, missed)
		if o.access != (accessKey{}) && !q.outdated && !q.isGroup() {
			q.joinGroup(o.access)
		}
	}
}

// outcome is what one read has found.
type outcome struct {
	result       result
	patch        []byte // from the previous result; nil: there is none
	incomplete   bool   // a repeat may give a better result
	dependencies dependencies
	took         time.Duration

	personal bool      // others with the same access may have another result
	access   accessKey // of the group that has the same result; zero: there is none
}

func (o *outcome) setValue(value []byte, previous *result) {
	if bytes.Equal(previous.json, value) {
		o.result, o.patch = *previous, emptyPatch
		return
	}
	o.result = newValue(value)
	if previous.field == "value" {
		o.result.outline = o.result.outlined() // a value that has changed will probably change again
		o.patch = patchBetween(previous.outlined(), o.result.outline)
	}
}

// read runs the command. It is called without the lock. isUpdate says that every subscriber has had a first value.
func (q *query) read(
	ctx context.Context, who *reader, configVersion uint64, previous result, isUpdate bool,
) (o outcome) {
	r := q.registry
	defer func() {
		if cause := recover(); cause != nil {
			r.env.Panics.Report("subscribe", cause)
			o = outcome{result: refusal(service.PanicError(false)), incomplete: true}
		}
	}()
	x, body := &service.Exec{Env: r.env, Caller: &who.Caller}, q.bodyAt(r.env.Now())
	ctx, cancel := context.WithTimeout(ctx, cmp.Or(q.command.Within, readWithin))
	defer cancel()
	ctx, read := backend.WithReadSet(ctx)
	read.Unconfirmed = isUpdate // a new leader causes another read
	began := r.env.Now()
	r.metrics.reads.WithLabelValues(q.command.Name).Inc()
	answer, err := q.command.Await(ctx, x, body)
	o.took = r.env.Now().Sub(began)
	config := r.env.Backend.Config()
	if err != nil {
		err = wire.Project(who.Reader(), config, err)
		o.result, o.incomplete = refusal(err), service.Passing(err) != nil || err.Code == protocol.Internal
	} else {
		value, partial := encodeFields(wire.Project(who.Reader(), config, answer), q.fields)
		o.setValue(value, &previous)
		o.incomplete = partial
	}
	o.result.shared = q.key.viewer.IsZero()
	o.incomplete = o.incomplete || read.Failed
	o.dependencies = dependenciesOf(q, who, read, o.result.json)
	o.personal = isPersonal(read, configVersion)
	if err == nil && !o.incomplete && !o.personal && !q.key.viewer.IsZero() && q.mayGroup() {
		o.access = who.scope().access
	}
	return o
}

func (q *query) setDependencies(d dependencies) {
	dependents := q.registry.mu.dependents
	for t := range q.dependencies.topics {
		if _, kept := d.topics[t]; !kept {
			dependents.remove(t, q)
		}
	}
	for t := range d.topics {
		if _, had := q.dependencies.topics[t]; !had {
			dependents.add(t, q)
		}
	}
	q.dependencies = d
}

func (q *query) publish(o *outcome) {
	if o.incomplete && (o.result.field == "error" || q.result.field == "value") && q.failures < silentRetries {
		return
	}
	changed := q.onlyRemovals || !bytes.Equal(q.result.json, o.result.json)
	q.result = o.result
	patch := q.result.asPatch(o.patch)
	for s := range q.subscriptions {
		switch {
		case s.firstRead > q.reads:
		case s.hasResult && s.base != nil:
			s.catchUp(&q.result)
		case s.hasResult && !changed:
		case s.hasResult && o.patch != nil:
			s.sendPatch(patch)
		default:
			s.send(&q.result)
		}
	}
}

func (q *query) planNext(o *outcome, missed []batch) {
	now := q.registry.env.Now()
	pause := min(maxPause, max(q.pause, pausePerDuration*o.took, time.Duration(len(q.subscriptions))*pausePerSubscriber))
	q.ownPause = max(0, q.minPause-pause)
	pause += q.ownPause
	q.notBefore = q.lastTick(now.Add(pause))
	for i := 0; i < len(missed) && q.ownPause > 0; i++ {
		for t := range q.dependencies.topics {
			q.skipOwnPause(t, missed[i][t])
		}
	}
	if o.incomplete {
		q.schedule(q.registry.mu.retries.next(now).Add(max(o.took, min(firstRetry<<min(q.failures, 16), maxRetry))))
		q.failures++
		return
	}
	q.failures = 0
	switch {
	case q.outdated:
		q.schedule(q.notBefore)
	case q.maxAge > 0:
		q.schedule(q.lastTick(now.Add(max(pause, q.maxAge))))
	}
}

// skipOwnPause shortens the pause if the changes of a topic remove something from the answer, and reports whether it did. Erased text must
// not stay on a page for as long as the page is willing to wait for other changes.
func (q *query) skipOwnPause(t topic, changes []*listing.Change) bool {
	removals := q.dependencies
	removals.onlyRemovals = true
	if q.ownPause == 0 || q.onlyRemovals || changes == nil || !removals.selectsAny(t, changes) {
		return false
	}
	q.notBefore, q.ownPause = q.notBefore.Add(-q.ownPause), 0
	return true
}

// lastTick returns the last tick up to a time, so that ticks make no page less current.
func (p policy) lastTick(t time.Time) time.Time {
	return t.Truncate(min(maxTick, p.pause/ticksPerPause))
}
