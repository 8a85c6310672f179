package node

import (
	"context"
	"encoding/binary"
	"errors"
	"io"
	"log/slog"
	"net"
	"slices"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors/calls"
	"parley/cluster/health"
	"parley/cluster/link"
	"parley/cluster/member"
	"parley/cluster/placement"
	"parley/cluster/rebalancer"
	"parley/cluster/replica"
	"parley/engine/id"
	"parley/node/configlease"
	"parley/node/core"
	"parley/node/datadir"
	"parley/node/keystore"
	"parley/node/listen"
)

// joinWithin is how long a new node looks for its cluster and the cluster's key.
const joinWithin = 30 * time.Second

// peers connects a node to the others of its cluster: keys, links, membership, and requests. It is created before the log is
// open, because a joining node has none yet; bind adds the log.
type peers struct {
	*core.Transport
	opts       *Options
	keys       keystore.Keys
	node       id.ID
	log        *slog.Logger
	links      *link.Links
	members    atomic.Pointer[member.Cluster] // nil before it has joined the gossip
	requests   *member.PeerRequests
	rebalancer *rebalancer.Rebalancer
	health     *health.Monitor
	stopHealth func()
	watched    atomic.Bool // health is set, and so is the gateway of the node
	drain      drainState
	lease      atomic.Pointer[configlease.Lease] // nil while the node starts
	host       atomic.Pointer[replica.Host]      // nil before bind
	stop       []context.CancelFunc
}

// discovery is how a node finds the others.
type discovery struct {
	listener net.Listener // of the links
	seeds    []string     // addresses of --join and of the nodes known before
	must     bool         // a node that joins for the first time must find another one
	named    bool         // the seeds come from --join
	known    bool         // the data folder has the addresses of other nodes
	client   string       // URL of its gateway
	version  int          // the cluster's version in this node's log; 0: unknown
}

// listenForPeers opens the listener for the other nodes, and collects the addresses at which they are looked for.
func (n *Node) listenForPeers() (*discovery, error) {
	// The gossip opens its port when the data folder is created. Check the port here, because a taken port must not change
	// the folder.
	c := n.conf.Peers
	if err := listen.Try(c.Bind, c.GossipPort, "tcp", "udp"); err != nil {
		return nil, listen.Explain(err, c.Bind, c.GossipPort, "--gossip-port")
	}
	l, err := listen.TCP(c.Bind, c.LinkPort, "--link-port", false)
	if err != nil {
		return nil, err
	}
	known, err := datadir.KnownNodes(n.conf.Data)
	if err != nil {
		return nil, errors.Join(err, l.Close())
	}
	joins := len(n.opts.Join) > 0
	return &discovery{listener: l, client: n.url(), seeds: slices.Concat(n.opts.Join, known), must: joins, named: joins, known: len(known) > 0}, nil
}

// openPeers accepts the other nodes and looks for them. secret is zero for a node without a log.
func openPeers(ctx context.Context, o *Options, m discovery, k keystore.Keys, node id.ID, secret member.Secret, registry prometheus.Registerer) (*peers, error) {
	t, err := core.NewTransport(calls.Options{Node: node, Now: o.Now, Rand: o.Rand, Logger: o.Logger, Registerer: registry})
	if err != nil {
		return nil, err
	}
	p := &peers{Transport: t, opts: o, keys: k, node: node, log: o.Logger, requests: member.NewPeerRequests(o.Logger)}
	if note := k.RotationNote(); note != "" {
		o.Logger.Warn("the keys of this node need attention", "keys", k.Dir, "note", note)
	}
	p.links, err = link.New(link.Options{
		Node: node, Keys: k.Identity, Now: o.Now, Rand: o.Rand, Listener: m.listener, Handler: p.requests.Handle(p.Handler()),
		Lanes: core.Lanes, Admit: p.admit, Logger: o.Logger, Registerer: registry,
	})
	if err == nil {
		p.Use(p.links)
		p.requests.Use(p.links)
		err = p.join(ctx, m, secret)
	}
	if err != nil {
		return nil, errors.Join(err, p.close())
	}
	registry.MustRegister(roundTripMetric{p})
	return p, nil
}

// join joins the gossip and follows the membership.
func (p *peers) join(ctx context.Context, m discovery, secret member.Secret) error {
	var run [8]byte
	if _, err := io.ReadFull(p.opts.Rand, run[:]); err != nil {
		return err
	}
	state, birth := p.opts.Drain.state(), secret.Fingerprint()
	if secret == (member.Secret{}) {
		state, birth = member.Joining, 0
	}
	conf := p.opts.Config.Peers
	_, port, err := net.SplitHostPort(m.listener.Addr().String())
	if err != nil {
		return err
	}
	joining, cancel := context.WithTimeout(ctx, joinWithin)
	defer cancel()
	members, err := member.Join(joining, member.Options{
		Self: member.Info{
			ID: p.node, Name: p.keys.Identity.Name(), Link: net.JoinHostPort(conf.Advertised(), port), Client: m.client, Zone: p.opts.Config.Zone, Oldest: oldestVersion, Newest: p.opts.NewestVersion, Version: m.version,
			Run: binary.BigEndian.Uint64(run[:]) | 1, Birth: birth, State: state, Recovered: secret.Recovered, Unindexed: member.AllShards(),
		},
		Cluster: p.keys.Identity.Cluster(), Key: p.keys.Gossip.Key(), Accepted: p.keys.Gossip.Accepted, Bind: conf.Bind, Port: conf.GossipPort, Advertise: conf.Advertise,
		Seeds: m.seeds, Must: m.must, Named: m.named, Older: p.leave, Now: p.opts.Now, Logger: p.log, Abandoned: p.abandoned,
	})
	if err != nil {
		return err
	}
	p.members.Store(members)
	following, stop := context.WithCancel(context.Background())
	p.stop = append(p.stop, stop)
	go members.Follow(following, p.Relays, p.links.Recheck)
	return nil
}

// admit asks the gossip whether a node may connect. Before it has joined, every certificate of the cluster is accepted.
func (p *peers) admit(node id.ID, name string) error {
	if m := p.members.Load(); m != nil {
		return m.Admit(node, name)
	}
	return nil
}

// holders returns a node that certainly holds a shard that is not held here: its leader.
func (p *peers) holders(shard uint16) []id.ID {
	if leader, _ := p.Calls.Leader(shard); !leader.IsZero() {
		return []id.ID{leader}
	}
	return nil
}

// indexed is replica.Options.Indexed. The replicas are created before the rebalancer, and started after it.
func (p *peers) indexed(shard uint16, node id.ID) bool { return p.rebalancer.Indexed(shard, node) }

// running is replica.Options.Running.
func (p *peers) running(node id.ID) bool {
	view, _ := p.members.Load().View()
	return slices.ContainsFunc(view.Members, func(m member.Member) bool { return m.ID == node && m.Alive && !m.Replaced })
}

// bind connects replicas and actors to the links. The replicas are started after it.
func (p *peers) bind(host *replica.Host, c *core.Core, load func() *rebalancer.Load) (err error) {
	p.rebalancer, err = rebalancer.New(rebalancer.Options{
		Host: host, Members: p.members.Load(), Now: p.opts.Now, Limits: placement.Limits{Gone: time.Duration(p.opts.Config.Peers.ReplaceIn)}, Logger: p.log,
		Release: p.opts.Version, Newest: p.opts.NewestVersion, Unsupported: func() []rebalancer.UnsupportedEntity { return unsupportedEntities(c.Actors) },
		Older: p.leave, Detours: p.Relays.Relayed, RoundTrips: p.Relays.RoundTrips, Consumers: c.Feed.Status, Keys: p.keys.Summary(),
		Indexed: c.Feed.Indexed, Load: load,
	})
	if err != nil {
		return err
	}
	p.host.Store(host)
	p.rebalancer.Answer(p.requests)
	p.Bind(host, c.Actors, p.Relays)
	p.requests.AnswerKey(secretOf(host))
	p.requests.AnswerClock(p.opts.Now)
	return nil
}

// serving tells the others that this node has opened its log, and starts to move its shards to where they should be.
func (p *peers) serving(host *replica.Host) error {
	moving, stop := context.WithCancel(context.Background())
	p.stop = append(p.stop, stop)
	go p.rebalancer.Run(moving)
	go p.leaveIfRefused(moving)
	go datadir.RememberNodes(moving, p.opts.Config.Data, p.members.Load(), p.log)
	go p.members.Load().WatchClock(moving, p.requests)
	return p.members.Load().Set(func(i *member.Info) {
		s := secretOf(host)
		i.Birth, i.Recovered, i.State = s.Fingerprint(), s.Recovered, p.opts.Drain.state()
	})
}

// leave ends the process of a node that can no longer take part in its cluster: it is refused, or too old to read what the others write.
func (p *peers) leave(err error) {
	p.log.Error("this node can no longer take part in the cluster, and the process ends", "err", err)
	p.opts.Exit()
}

// close closes everything in reverse order.
func (p *peers) close() error {
	var errs []error
	for _, stop := range p.stop {
		stop()
	}
	if m := p.members.Load(); m != nil {
		errs = append(errs, m.Leave(), m.Close())
	}
	p.Pushes.Close()
	p.Calls.Close()
	if p.links != nil {
		errs = append(errs, p.links.Close())
		p.Relays.Close()
	}
	return errors.Join(errs...)
}
