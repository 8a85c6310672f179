package link

import (
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"math/rand/v2"
	"sync"
	"time"

	"google.golang.org/grpc"

	"parley/engine/id"
	"parley/internal/backoff"
)

// Links connects this node with its peers. It dials each peer and accepts connections from them, so two nodes have one connection
// in each direction. Its methods are safe for concurrent use.
type Links struct {
	opts    Options
	self    hello
	metrics *metrics
	server  *grpc.Server
	slots   chan struct{} // one element for each stream that is being received
	guests  laneRegistry

	ctx    context.Context // ends when Close is called
	cancel context.CancelFunc
	done   sync.WaitGroup // all goroutines except those of the server

	mu struct {
		sync.RWMutex
		stopped bool
		peers   map[id.ID]*peer
		removed map[id.ID]chan struct{} // closed after the last Down of a removed peer
	}
	rng struct {
		sync.Mutex
		*rand.Rand
	}
}

// New immediately starts to listen. Peers are dialled when they are added. Errors: those of Validate, and ErrCertificate if the
// certificate of this node has expired.
func New(opts Options) (*Links, error) { return newLinks(opts, oldestFormat, newestFormat) }

func newLinks(opts Options, oldest, newest int) (*Links, error) {
	if err := opts.Validate(); err != nil {
		return nil, err
	}
	opts.EnsureDefaults()
	if ends := opts.Keys.Ends(); !opts.Now().Before(ends) {
		return nil, fmt.Errorf("link: the certificate of %s expired on %s: create a new one with parley cluster init-keys: %w",
			opts.Keys.Name(), ends.Format("2006-01-02"), ErrCertificate)
	}
	var seed [24]byte
	if _, err := io.ReadFull(opts.Rand, seed[:]); err != nil {
		return nil, fmt.Errorf("link: randomness: %w", err)
	}
	l := &Links{
		opts:  opts,
		self:  hello{newest, oldest, opts.Node, binary.BigEndian.Uint64(seed[16:])},
		slots: make(chan struct{}, opts.Streams),
	}
	l.rng.Rand = rand.New(rand.NewPCG(binary.BigEndian.Uint64(seed[:]), binary.BigEndian.Uint64(seed[8:])))
	l.ctx, l.cancel = context.WithCancel(context.Background())
	l.mu.peers, l.mu.removed = map[id.ID]*peer{}, map[id.ID]chan struct{}{}
	l.guests.init()
	l.metrics = newMetrics(l)
	l.server = l.newServer()
	l.done.Go(func() {
		if err := l.server.Serve(opts.Listener); err != nil && l.ctx.Err() == nil {
			opts.Logger.Error("link: no longer listening", "err", err)
		}
	})
	return l, nil
}

// AddPeer maintains a connection to the node at addr (host:port) until RemovePeer is called. A new address replaces the old one.
// This node itself is ignored.
func (l *Links) AddPeer(node id.ID, addr string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	old := l.mu.peers[node]
	if l.mu.stopped || node == l.opts.Node || old != nil && old.addr == addr {
		return
	}
	p := newPeer(l, node, addr)
	p.before = l.mu.removed[node]
	delete(l.mu.removed, node)
	if old != nil {
		old.cancel()
		p.before = old.ended
	}
	l.mu.peers[node] = p
	l.done.Add(1)
	go p.run()
}

// RemovePeer ends the connection to a node. Down is called if the node was reachable. Messages from the node are still accepted,
// because Admit decides whether it belongs to the cluster; see Recheck.
func (l *Links) RemovePeer(node id.ID) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if p := l.mu.peers[node]; p != nil {
		p.cancel()
		delete(l.mu.peers, node)
		l.mu.removed[node] = p.ended
	}
}

// Recheck calls Admit again for every connected node, and ends the connections of those that it refuses. It has to be called
// after a member was removed or replaced. Admit must not call Links.
func (l *Links) Recheck() { l.guests.recheck(l.opts.Admit) }

// Send queues a message and returns immediately. msg must not be changed after the call. It returns false if the message is lost,
// because the peer is unknown, unreachable or does not support the lane, its queue is full, or the message is longer than
// MaxMessage.
//
// A queued message may still be lost if the connection is broken. Messages arrive at most once, and in order within the lane,
// even after a reconnection.
func (l *Links) Send(to id.ID, lane Lane, msg []byte) bool {
	if len(msg) > MaxMessage {
		l.metrics.refused.WithLabelValues(lane.String(), "too_large").Inc()
		return false
	}
	p := l.peer(to)
	if p == nil {
		l.metrics.refused.WithLabelValues(lane.String(), "unknown").Inc()
		return false
	}
	ok, full := false, false
	if q := p.queues[lane]; q != nil {
		ok, full = q.put(msg)
	}
	switch {
	case full:
		l.metrics.refused.WithLabelValues(lane.String(), "full").Inc()
	case !ok:
		l.metrics.refused.WithLabelValues(lane.String(), "down").Inc()
	}
	return ok
}

func (l *Links) peer(node id.ID) *peer {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.mu.peers[node]
}

// Addr returns the address on which this node listens.
func (l *Links) Addr() string { return l.opts.Listener.Addr().String() }

// Close ends all connections and streams, and waits for all goroutines. A second call returns ErrStopped.
func (l *Links) Close() error {
	l.mu.Lock()
	stopped := l.mu.stopped
	l.mu.stopped = true
	l.mu.Unlock()
	if stopped {
		return ErrStopped
	}
	l.cancel()
	l.server.Stop()
	l.done.Wait()
	l.metrics.unregister()
	return nil
}

func (l *Links) reconnectDelay(retries int) time.Duration {
	l.rng.Lock()
	defer l.rng.Unlock()
	return backoff.Jitter(backoff.Delay(l.opts.BackoffMin, l.opts.BackoffMax, retries), l.rng.Int64N)
}
