package main

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"io"
	"log/slog"
	"net"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors/actornode"
	"parley/actors/calls"
	"parley/actors/pushes"
	"parley/cluster/detour"
	"parley/cluster/feed"
	"parley/cluster/link"
	"parley/cluster/member"
	"parley/cluster/placement"
	"parley/cluster/replica"
	"parley/cluster/steward"
	"parley/config"
	"parley/engine/id"
)

// joinWithin is how long a new node looks for its cluster and the cluster's key.
const joinWithin = 30 * time.Second

// peers connects a node to the others of its cluster: keys, links, membership, and requests. It is created before the log is
// open, because a joining node has none yet; bind adds the log.
type peers struct {
	keys      nodeKeys
	node      id.ID
	dir       string // data folder
	log       *slog.Logger
	links     *link.Links
	relays    *detour.Relays                 // of commands and pushes
	members   atomic.Pointer[member.Cluster] // nil before it has joined the gossip
	requests  *member.PeerRequests
	calls     *calls.Calls
	pushes    *pushes.Pushes
	transport replica.LinkTransport
	steward   *steward.Steward
	host      atomic.Pointer[link.Handler] // of the replicas, nil before bind
	stop      []context.CancelFunc
}

// discovery is how a node finds the others.
type discovery struct {
	conf     config.Config
	listener net.Listener // of the links
	seeds    []string     // addresses of --join and of the nodes known before
	must     bool         // a node that joins for the first time must find another one
	named    bool         // the seeds come from --join
	client   string       // URL of its gateway
	version  int          // the cluster's version in this node's log; 0: unknown
}

// openPeers listens for the other nodes and looks for them. secret is zero for a node without a log.
func openPeers(ctx context.Context, m discovery, k nodeKeys, node id.ID, secret member.Secret, log *slog.Logger, registry prometheus.Registerer) (_ *peers, err error) {
	p := &peers{keys: k, node: node, dir: m.conf.Data, log: log, requests: member.NewPeerRequests(log)}
	defer func() {
		if err != nil {
			err = errors.Join(err, p.close())
		}
	}()
	if p.calls, err = calls.New(calls.Options{Node: node, Now: wallClock, Rand: rand.Reader, Logger: log, Registerer: registry}); err != nil {
		return p, err
	}
	if p.pushes, err = pushes.New(pushes.Options{Self: node, Now: wallClock, Rand: rand.Reader, Directory: p.calls, Logger: log, Registerer: registry}); err != nil {
		return p, err
	}
	if p.relays, err = detour.New(detour.Options{Node: node, Now: wallClock, Message: p.message, Up: p.up, Down: p.down, Logger: log, Registerer: registry}); err != nil {
		return p, err
	}
	p.links, err = link.New(link.Options{
		Node: node, Keys: k.identity, Now: wallClock, Rand: rand.Reader, Listener: m.listener, Handler: p.handler(),
		Lanes: []link.Lane{link.Raft, link.Command, link.Push, link.Detour}, Admit: p.admit, Logger: log, Registerer: registry,
	})
	if err != nil {
		return p, err
	}
	p.relays.Use(p.links)
	p.transport.Use(p.links)
	p.requests.Use(p.links)
	return p, p.join(ctx, m, secret)
}

// join joins the gossip and follows the membership.
func (p *peers) join(ctx context.Context, m discovery, secret member.Secret) error {
	var run [8]byte
	if _, err := io.ReadFull(rand.Reader, run[:]); err != nil {
		return err
	}
	state, birth := member.Serving, secret.Fingerprint()
	if secret == (member.Secret{}) {
		state, birth = member.Joining, 0
	}
	joining, cancel := context.WithTimeout(ctx, joinWithin)
	defer cancel()
	members, err := member.Join(joining, member.Options{
		Self: member.Info{
			ID: p.node, Name: p.keys.identity.Name(), Link: m.listener.Addr().String(), Client: m.client, Oldest: oldestVersion, Newest: newestVersion, Version: m.version,
			Run: binary.BigEndian.Uint64(run[:]) | 1, Birth: birth, State: state, Recovered: secret.Recovered,
		},
		Cluster: p.keys.identity.Cluster(), Key: p.keys.gossip, Bind: m.conf.Peers.Bind, Port: m.conf.Peers.GossipPort,
		Seeds: m.seeds, Must: m.must, Named: m.named, Older: p.tooOld, Now: wallClock, Logger: p.log, Abandoned: p.abandoned,
	})
	if err != nil {
		return err
	}
	p.members.Store(members)
	following, stop := context.WithCancel(context.Background())
	p.stop = append(p.stop, stop)
	go members.Follow(following, p.relays, p.links.Recheck)
	return nil
}

// admit asks the gossip whether a node may connect. Before it has joined, every certificate of the cluster is accepted.
func (p *peers) admit(node id.ID, name string) error {
	if m := p.members.Load(); m != nil {
		return m.Admit(node, name)
	}
	return nil
}

// aliveOthers returns the other nodes that are alive and may lead shards.
func (p *peers) aliveOthers() (all []member.Member) {
	view, _ := p.members.Load().View()
	for _, m := range view.Members {
		if m.ID != p.node && m.Alive && !m.Replaced && m.State != member.Joining {
			all = append(all, m)
		}
	}
	return all
}

// handler distributes what arrives over the links.
func (p *peers) handler() link.Handler {
	return link.Handler{
		Message: func(from id.ID, lane link.Lane, msg []byte) {
			switch lane {
			case link.Raft:
				if h := p.host.Load(); h != nil {
					h.Message(from, lane, msg)
				}
			case link.Detour:
				p.relays.Receive(from, msg)
			default:
				p.message(from, lane, msg)
			}
		},
		Stream: func(from id.ID, kind string, header []byte, r io.Reader) error {
			err := p.requests.Stream(from, kind, header, r)
			if h := p.host.Load(); h != nil && errors.Is(err, link.ErrUnknownKind) {
				return h.Stream(from, kind, header, r)
			}
			return err
		},
		Up: p.relays.LinkUp,
		Down: func(node id.ID) {
			if h := p.host.Load(); h != nil {
				h.Down(node)
			}
			p.relays.LinkDown(node)
		},
	}
}

// message handles commands and events, received directly or through a third node; up and down report changes of connections.
func (p *peers) message(from id.ID, lane link.Lane, msg []byte) {
	switch lane {
	case link.Command:
		p.calls.Receive(from, msg)
	case link.Push:
		p.pushes.Message(from, msg)
	}
}

func (p *peers) up(node id.ID)   { p.calls.Up(node); p.pushes.Up(node) }
func (p *peers) down(node id.ID) { p.calls.Down(node); p.pushes.Down(node) }

// holders returns a node that certainly holds a shard that is not held here: its leader.
func (p *peers) holders(shard uint16) []id.ID {
	if leader, _ := p.calls.Leader(shard); !leader.IsZero() {
		return []id.ID{leader}
	}
	return nil
}

// bind connects replicas and actors to the links. The replicas are started after it.
func (p *peers) bind(host *replica.Host, node *actornode.Node, consumers func() []feed.Consumer, replaceIn time.Duration) (err error) {
	p.steward, err = steward.New(steward.Options{
		Host: host, Members: p.members.Load(), Now: wallClock, Limits: placement.Limits{Gone: replaceIn}, Logger: p.log,
		Release: version, Newest: newestVersion, Unsupported: func() []steward.UnsupportedEntity { return unsupportedEntities(node) }, Older: p.tooOld, Detours: p.relays.Relayed,
		Consumers: consumers,
	})
	if err != nil {
		return err
	}
	p.steward.Answer(p.requests)
	h := host.Handler()
	p.host.Store(&h)
	p.calls.Use(node, p.relays, host.Leader)
	p.pushes.Start(node.LocalShards(), p.relays)
	p.requests.AnswerKey(secretOf(host))
	p.requests.AnswerClock(wallClock)
	return nil
}

// serving tells the others that this node has opened its log, and starts to move its shards to where they should be.
func (p *peers) serving(host *replica.Host) error {
	moving, stop := context.WithCancel(context.Background())
	p.stop = append(p.stop, stop)
	go p.steward.Run(moving)
	go p.leaveIfRefused(moving)
	go rememberNodes(moving, p.dir, p.members.Load(), p.log)
	go p.members.Load().WatchClock(moving, p.requests)
	return p.members.Load().Set(func(i *member.Info) {
		s := secretOf(host)
		i.Birth, i.Recovered, i.State = s.Fingerprint(), s.Recovered, member.Serving
	})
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
	if p.pushes != nil {
		p.pushes.Close()
	}
	if p.calls != nil {
		p.calls.Close()
	}
	if p.links != nil {
		errs = append(errs, p.links.Close())
		p.relays.Close()
	}
	return errors.Join(errs...)
}
