// Package pushes informs the gateways of one node of changes to entities that other nodes lead. It sends subscriptions, volatile
// messages, marks and lists of connected sessions over the push lane of the links.
package pushes

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors"
	"parley/cluster/link"
	"parley/engine/event"
	"parley/engine/id"
)

// Links sends messages to other nodes. It is implemented by cluster/link and by memnet. Send returns false if the message is
// lost.
type Links interface {
	Send(to id.ID, lane link.Lane, msg []byte) bool
}

// Directory returns the leaders of shards, but may be out of date. It is implemented by calls.Calls.
type Directory interface {
	// Leader returns the known leader of a shard and the term. The ID is zero if no leader is known.
	Leader(shard uint16) (node id.ID, term uint64)
	// Claim records that a node claims to lead a shard in a term.
	Claim(shard uint16, term uint64, node id.ID)
}

// LocalShards are the shards that this node leads. It is implemented by actornode.LocalShards.
type LocalShards interface {
	Shard(r id.Ref) (uint16, error)
	Leads(shard uint16) (term uint64, ok bool)
	Listen(target id.Ref, after uint64, to actors.Listener) (cancel func())
	Volatile(conv id.ID, v actors.Volatile)
	Mark(conv id.ID, v actors.Volatile)
	Beat(shard uint16, live []actors.SessionPair)
	NodeLost()
	DecodeEvents(k id.Kind, data [][]byte) (actors.EventBatch, error)
	View(k id.Kind, data []byte) (event.Message, error)
}

// Options configures Pushes. Self, Now, Rand and Directory have no default.
type Options struct {
	Self       id.ID // this node
	Now        func() time.Time
	Rand       io.Reader // 8 bytes are read to distinguish the sessions of this run from those of other runs
	Directory  Directory
	Logger     *slog.Logger          // nil: messages are discarded
	Registerer prometheus.Registerer // nil: metrics are collected but not published
}

// Intervals and timeouts.
const (
	beatEvery   = time.Second
	silentAfter = 3 * time.Second  // silence of a leader after which a follower subscribes again
	goneAfter   = 10 * time.Second // silence of a follower after which a leader ends its subscriptions
	retryFirst  = 50 * time.Millisecond
	retryLast   = 500 * time.Millisecond
	answerWait  = 2 * time.Second // time to wait for the answer to a subscription before it is requested again
	claimWait   = 20 * time.Millisecond
)

// Pushes sends the events of local shards to other nodes, and receives the events of other shards. It implements actors.Pushes.
// New and Start must be called before the node and its links are started.
type Pushes struct {
	opts        Options
	metrics     *metrics
	localShards LocalShards
	links       Links
	begun       atomic.Bool
	seen        claims
	news        attacher
	stop        chan struct{}
	done        sync.WaitGroup
	nextSub     atomic.Uint64
	marks       marks
	beats       pendingHeartbeats

	run      uint64 // random; the upper bits of each session
	sessions atomic.Uint64

	mu struct {
		sync.RWMutex
		peers map[id.ID]*peer // all nodes that are or were reachable
	}
}

var _ actors.Pushes = (*Pushes)(nil)

// New returns a Pushes that is not connected yet. Errors: all errors of the options.
func New(o Options) (*Pushes, error) {
	if o.Self.IsZero() || o.Now == nil || o.Rand == nil || o.Directory == nil {
		return nil, errors.New("pushes: Self, Now, Rand and Directory are needed")
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	var run [8]byte
	if _, err := io.ReadFull(o.Rand, run[:]); err != nil {
		return nil, fmt.Errorf("pushes: no randomness: %w", err)
	}
	p := &Pushes{opts: o, metrics: newMetrics(o.Registerer), stop: make(chan struct{}), run: binary.BigEndian.Uint64(run[:]) << sessionBits}
	p.mu.peers = map[id.ID]*peer{}
	p.news.init()
	p.marks.init()
	p.beats.init()
	p.seen.of = map[uint16]claimed{}
	return p, nil
}

// Start sets the local shards and the links. Before Start is called, all other nodes count as unreachable, and no message must
// arrive.
func (p *Pushes) Start(here LocalShards, links Links) {
	p.localShards, p.links = here, links
	p.begun.Store(true)
	p.done.Go(p.runAttacher)
}

// leaderOf returns the other node that leads a shard. It returns false if none is known or if this node leads the shard.
func (p *Pushes) leaderOf(shard uint16) (id.ID, bool) {
	node, _ := p.opts.Directory.Leader(shard)
	return node, !node.IsZero() && node != p.opts.Self
}

// Close ends all subscriptions: those of this node with ErrStopped, and those of other nodes at this node.
func (p *Pushes) Close() {
	close(p.stop)
	p.done.Wait()
	for _, o := range p.all() {
		o.remote.end()
	}
}

// Up reports that a peer is reachable.
func (p *Pushes) Up(node id.ID) {
	o := p.peer(node)
	o.connected()
	p.news.retryNow(true) // the peer learns immediately whether its subscriptions have survived the interruption
}

// Down reports that a peer has become unreachable. Its subscriptions here end, and this node looks for other leaders of the
// entities that it follows there.
func (p *Pushes) Down(node id.ID) {
	o := p.peer(node)
	o.disconnected("down")
	o.remote.end()
	if p.begun.Load() {
		p.localShards.NodeLost()
	}
}

// peer returns the state of another node. It creates the state if necessary.
func (p *Pushes) peer(node id.ID) *peer {
	p.mu.RLock()
	o := p.mu.peers[node]
	p.mu.RUnlock()
	if o != nil {
		return o
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if o = p.mu.peers[node]; o == nil {
		o = newPeer(p, node)
		p.mu.peers[node] = o
	}
	return o
}

func (p *Pushes) all() []*peer {
	p.mu.RLock()
	defer p.mu.RUnlock()
	list := make([]*peer, 0, len(p.mu.peers))
	for _, o := range p.mu.peers {
		list = append(list, o)
	}
	return list
}

// session returns the id of a new session, which is never 0. The ids of one run increase, so that late messages of an earlier
// session can be recognised. They may occur because there may be several paths between two nodes.
func (p *Pushes) session() uint64 { return p.run | p.sessions.Add(1) }

// replaced reports whether session is an earlier session of the same run as by.
func replaced(session, by uint64) bool {
	return session>>sessionBits == by>>sessionBits && session < by
}

// sessionBits is the number of lower bits that count the sessions. The upper bits identify the run.
const sessionBits = 24

// Message handles a message in the push lane. It never blocks, and it handles invalid messages without failing.
func (p *Pushes) Message(from id.ID, data []byte) {
	if !p.begun.Load() {
		return
	}
	m, err := parse(data)
	if err != nil {
		why := "broken"
		if errors.Is(err, errUnknown) {
			why = "unknown"
		}
		p.metrics.refused.WithLabelValues(why).Inc()
		return
	}
	o := p.peer(from)
	if (m.kind == kindVolatile || m.kind == kindMark) && !o.quota.addReceived(len(data)) {
		p.metrics.refused.WithLabelValues("flood").Inc()
		return
	}
	switch m.kind {
	case kindSubscribe:
		o.remote.subscribe(m)
	case kindCancel:
		o.remote.cancel(m.head)
	case kindAck:
		o.remote.ack(m.head.session, m.bytes)
	case kindVolatile:
		p.localShards.Volatile(m.conv, m.volatile)
	case kindMark:
		p.localShards.Mark(m.conv, m.volatile)
	case kindSessions:
		p.localShards.Beat(m.head.shard, m.live)
	case kindBeat:
		o.beat(m.beat)
	default:
		o.take(&m, len(data))
	}
}

func (p *Pushes) send(to id.ID, w writer) bool {
	ok := p.links.Send(to, link.Push, w)
	if ok {
		p.metrics.sent.WithLabelValues(kindName(w[1])).Inc()
		p.metrics.bytes.Add(float64(len(w)))
	}
	return ok
}
