// Package webpush notifies agents of open offers and unread messages while they have no page open. Notifications are sent to
// their browsers through the push services of the browser vendors (RFC 8030).
package webpush

import (
	"context"
	"log/slog"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/engine/id"
	"parley/internal/outgoing"
	"parley/internal/pace"
	"parley/service/backend"
)

// lookEvery is how often the notifier reads which agents have subscriptions. A new subscription takes effect within this time.
const lookEvery = time.Second

// Options configures a Notifier. Backend, Subscribed and Now have no default.
type Options struct {
	Backend    backend.Backend
	Subscribed func() []id.ID // the agents to notify; each agent is returned by exactly one node
	Services   Services
	Now        func() time.Time
	Client     *http.Client          // nil: NewClient without a proxy
	Logger     *slog.Logger          // nil: messages are discarded
	Registerer prometheus.Registerer // nil: metrics are collected but not published
}

// Notifier notifies the agents who have push subscriptions and whose shards this node leads, so that each notification is sent
// once. After a change of the leader, an offer may be sent twice. Both notifications have the same tag, so the browser shows only
// one.
type Notifier struct {
	Options
	metrics metrics
	ctx     context.Context
	stop    context.CancelFunc
	done    sync.WaitGroup
	sending chan struct{} // one element for each notification that is being sent
	waiting atomic.Int64  // notifications that are not finished
}

// NewClient returns a client for push services. It follows no redirects, and has a timeout of 10 s.
func NewClient(network outgoing.Network) *http.Client {
	return outgoing.New(outgoing.Options{Network: network, Trusted: true, Timeout: sendWithin}).HTTP(maxAnswer)
}

// New starts a notifier; Close ends it.
func New(o Options) *Notifier {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Client == nil {
		o.Client = NewClient(outgoing.Network{})
	}
	n := &Notifier{Options: o, metrics: newMetrics(o.Registerer), sending: make(chan struct{}, maxSending)}
	n.ctx, n.stop = context.WithCancel(context.Background())
	n.done.Go(n.run)
	return n
}

// Close stops the notifier. Notifications that were not sent yet are dropped, because the console shows the same information.
func (n *Notifier) Close() {
	n.stop()
	n.done.Wait()
}

func (n *Notifier) run() {
	watchers := map[id.ID]*watcher{}
	n.refresh(watchers)
	for pace.Wait(n.ctx.Done(), n.Now(), lookEvery) {
		n.refresh(watchers)
	}
}

// refresh starts watchers for new agents, and stops those of agents who have unsubscribed or are led by another node.
func (n *Notifier) refresh(watchers map[id.ID]*watcher) {
	wanted := map[id.ID]bool{}
	for _, a := range n.Subscribed() {
		wanted[a] = true
		if w := watchers[a]; w == nil || w.lost() {
			watchers[a] = n.newWatcher(a)
		}
	}
	for a, w := range watchers {
		if !wanted[a] {
			w.stop()
			delete(watchers, a)
		}
	}
	n.metrics.agents.Set(float64(len(watchers)))
}
