// Package live keeps the answers to read commands current for the clients that subscribe to them.
package live

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/internal/dispatch"
	"parley/service"
)

// staggerBy is the time between the reads of queries that one change has outdated, so that messages are not delayed by thousands of them.
const staggerBy = 250 * time.Microsecond

// Registry has the subscriptions of one gateway. It is safe for concurrent use.
type Registry struct {
	env     *service.Env
	ctx     context.Context
	stop    context.CancelFunc
	tasks   sync.WaitGroup
	readers dispatch.Pool // the goroutine of a timer would have to grow its stack for each read
	metrics metrics

	holdUntil atomic.Int64 // unix ns; see HoldRenewals

	mu struct {
		sync.Mutex
		config     *centre.Config // by which subscriptions are assigned to queries
		clients    multimap[id.ID, *Client]
		queries    map[queryKey]*query
		dependents multimap[topic, *query]
		reading    map[*query]struct{}
		readQueues map[readKind]*readQueue
		held       heldRenewals
		retries    pacer
		shownTabs  pacer
		following  bool // followChanges runs
	}
}

// New returns a registry that runs the commands of env, whose backend must be a backend.Recording. Close ends it.
func New(env *service.Env, registerer prometheus.Registerer) *Registry {
	r := &Registry{env: env, metrics: newMetrics(registerer)}
	r.mu.readQueues = map[readKind]*readQueue{}
	r.ctx, r.stop = context.WithCancel(context.Background())
	r.mu.clients, r.mu.dependents = multimap[id.ID, *Client]{}, multimap[topic, *query]{}
	r.mu.queries, r.mu.reading = map[queryKey]*query{}, map[*query]struct{}{}
	r.tasks.Go(r.followConfig)
	return r
}

// Close stops all reads and waits for them.
func (r *Registry) Close() {
	r.mu.Lock()
	r.stop()
	r.mu.Unlock()
	r.tasks.Wait()
	r.readers.Close()
}

// invalidate schedules the queries that a batch concerns. The lock must be held.
func (r *Registry) invalidate(b batch) {
	for q := range r.mu.reading {
		q.missed = append(q.missed, b)
	}
	at := r.env.Now()
	for t, changes := range b {
		at = r.splitGroups(t, changes, at)
		for q := range r.mu.dependents[t] {
			shortened := q.skipOwnPause(t, changes)
			if shortened || !q.outdated && q.dependencies.selectsAny(t, changes) {
				q.outdate(at)
				at = at.Add(staggerBy)
			}
		}
	}
}

// pacer spreads reads that become due together.
type pacer struct{ last time.Time }

// next returns now, or a later time while it is called more often than once in staggerBy.
func (p *pacer) next(now time.Time) time.Time {
	p.last = slices.MaxFunc([]time.Time{p.last.Add(staggerBy), now}, time.Time.Compare)
	return p.last
}

// multimap has a set of values for each key.
type multimap[K, V comparable] map[K]map[V]struct{}

func (m multimap[K, V]) add(key K, value V) {
	if m[key] == nil {
		m[key] = map[V]struct{}{}
	}
	m[key][value] = struct{}{}
}

func (m multimap[K, V]) remove(key K, value V) {
	if delete(m[key], value); len(m[key]) == 0 {
		delete(m, key)
	}
}

type metrics struct {
	subscriptions prometheus.Gauge
	reads         *prometheus.CounterVec
	waiting       *prometheus.GaugeVec
}

func newMetrics(r prometheus.Registerer) metrics {
	m := metrics{
		subscriptions: prometheus.NewGauge(prometheus.GaugeOpts{
			Name: "parley_gateway_subscriptions", Help: "Subscriptions of the sessions of this node."}),
		reads: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "parley_gateway_subscription_reads_total", Help: "Reads for subscriptions. Equal subscriptions share them."}, []string{"command"}),
		waiting: prometheus.NewGaugeVec(prometheus.GaugeOpts{
			Name: "parley_gateway_subscription_reads_waiting",
			Help: "Reads for subscriptions that are due, and wait for other reads or for the hellos of returning clients.",
		}, []string{"command"}),
	}
	if r != nil {
		r.MustRegister(m.subscriptions, m.reads, m.waiting)
	}
	return m
}
