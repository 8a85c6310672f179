package node

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"github.com/prometheus/client_golang/prometheus"

	"parley/cluster/replica"
	"parley/node/configlease"
	"parley/service/backend"
)

// newConfigLease returns the lease without which this node of a cluster refuses callers.
func (n *Node) newConfigLease() *configlease.Lease {
	return configlease.New(configlease.Options{Confirm: n.confirmConfig, Changed: n.applyConfigLease, Now: n.opts.Now})
}

// leaseLapsed reports whether this node refuses callers because it cannot confirm its configuration.
func (p *peers) leaseLapsed() bool {
	lease := p.lease.Load()
	return lease != nil && lease.Lapsed()
}

// reportConfigLease shows a lapsed lease in the status and in the metrics. Both could look healthy otherwise, because
// the node keeps its state in the gossip, and goes on leading its shards.
func (n *Node) reportConfigLease(r prometheus.Registerer) {
	n.checks.Note("unconfirmed", func() string {
		if !n.peers.leaseLapsed() {
			return ""
		}
		return "callers are refused, because the leader of shard 0 does not confirm the configuration. " +
			"Start the nodes that are gone, or repair the network"
	})
	r.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "parley_node_unconfirmed",
		Help: "1 while this node refuses callers because the leader of shard 0 does not confirm its configuration.",
	}, func() float64 {
		if n.peers.leaseLapsed() {
			return 1
		}
		return 0
	}))
}

// confirmConfig waits until this node has every change of the configuration that was acknowledged before the call.
func (n *Node) confirmConfig(ctx context.Context) error {
	if n.decidesAlone() {
		return nil
	}
	if err := n.confirmLeadership(ctx); err != nil {
		return err
	}
	version, err := n.actors.LatestConfigVersion(ctx)
	if err != nil {
		return err
	}
	_, err = backend.AwaitConfig(ctx, n.actors, version)
	return err
}

// decidesAlone reports whether this node has the only vote in shard 0, so that nothing is revoked without it.
func (n *Node) decidesAlone() bool {
	members, err := n.replicas.Members(0)
	votesToo := func(m replica.Member) bool { return m.Node != n.peers.node && !m.Learner }
	return err == nil && len(members) > 0 && !slices.ContainsFunc(members, votesToo)
}

// confirmLeadership asks a quorum if this node would read the configuration from its own log. A leader that was
// suspended does not know yet that it has a successor.
func (n *Node) confirmLeadership(ctx context.Context) error {
	term, leads := n.actors.LocalShards().Leads(0)
	if !leads {
		return nil
	}
	result := make(chan error, 1)
	n.replicas.ConfirmTerm(0, term, func(err error) { result <- err })
	select {
	case err := <-result:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// applyConfigLease sends the clients away after the lease has lapsed for this cause, or accepts them again.
func (n *Node) applyConfigLease(cause error) {
	if cause != nil {
		n.log.Error("this node cannot confirm its configuration with the leader of shard 0, and refuses callers", "err", cause)
	} else {
		n.log.Info("this node has confirmed its configuration, and serves callers again")
	}
	n.peers.drain.Lock()
	defer n.peers.drain.Unlock()
	n.changeRefusal(func(d *drainState) { d.unconfirmed = cause != nil })
}

// configConfirmed reports whether the lease is valid. A node of a cluster has its lease before it serves clients.
func (n *Node) configConfirmed(ctx context.Context) bool {
	return n.peers == nil || n.peers.lease.Load().Valid(ctx)
}

// whileConfirmed refuses all requests but those for public pages while the lease is not valid.
func (n *Node) whileConfirmed(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !isPublicPage(r) {
			if err := n.app.CheckConfig(r.Context()); err != nil {
				n.app.Gateway.Refuse(w, err)
				return
			}
		}
		next.ServeHTTP(w, r)
	})
}

// isPublicPage reports whether a request can neither use a credential nor change anything. A console that is loaded
// from such pages goes on to another gateway by itself.
func isPublicPage(r *http.Request) bool {
	reads := r.Method == http.MethodGet || r.Method == http.MethodHead
	path := r.URL.Path
	return reads && r.Header.Get("Authorization") == "" && path != "/ws" && !strings.HasPrefix(path, "/api/")
}
