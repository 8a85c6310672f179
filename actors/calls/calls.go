// Package calls sends requests of this node's actors to the shards that other nodes lead, over the command lane of the links, and
// answers the requests of other nodes.
package calls

import (
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"parley/actors"
	"parley/cluster/link"
	"parley/engine/id"
)

// Intervals and timeouts.
const (
	unknownAfter = 2 * time.Second        // silence of a peer after which the outcome of a call to it is unknown
	deposedAfter = 200 * time.Millisecond // the same for a peer that has stopped leading the shard; then the new leader is asked
	pingAfter    = time.Second            // age at which the peer is asked about a call, and the minimum interval between pings
	lookOften    = 10 * time.Millisecond  // interval between checks while a call waits or is in doubt
	lookSeldom   = 50 * time.Millisecond  // interval between checks while calls only wait for answers
	waitFirst    = 10 * time.Millisecond  // first delay before a request to a shard is repeated; it doubles each time
	waitLast     = 100 * time.Millisecond // longest delay; each delay is reduced by up to a half at random
	busyFor      = 100 * time.Millisecond // delay that a caller is asked for on overload
)

// maxBody is the maximum size of a request's body. It is larger than any batch of the log, and smaller than the largest message
// of the links.
const maxBody = 1 << 20

// Links sends messages to other nodes. It is implemented by cluster/link and by memnet.
type Links interface {
	Send(to id.ID, lane link.Lane, msg []byte) bool
}

// Server executes the requests of other nodes. It is implemented by actornode.Node.
type Server interface{ Serve(r actors.Request) }

// Calls sends requests to the shards that other nodes lead. It implements actors.PeerRequests. Its methods are safe for
// concurrent use and do not block.
type Calls struct {
	opts      Options
	run       uint64
	metrics   *metrics
	directory directory
	server    Server
	links     Links
	used      atomic.Bool
	flooded   rate.Sometimes // limits how often an overload is logged

	queues [id.MaxShards]shardQueue
	waits  [id.MaxShards]atomic.Int32 // number of requests in each queue

	mu struct {
		sync.Mutex
		dice    *rand.Rand
		asks    map[uint64]*pendingRequest // unanswered requests by the number of the attempt
		peers   map[id.ID]*peer
		attempt uint64
		order   uint64
		waiting int
		doubts  bool
		timer   *time.Timer
		armed   bool
		closed  bool
	}
}

// New returns a Calls without links. Errors: all errors of the options.
func New(o Options) (*Calls, error) {
	if err := o.Validate(); err != nil {
		return nil, err
	}
	o.EnsureDefaults()
	run, dice, err := o.draw()
	if err != nil {
		return nil, err
	}
	c := &Calls{opts: o, run: run, metrics: newMetrics(o.Registerer), flooded: rate.Sometimes{Interval: time.Minute}}
	c.mu.dice, c.mu.asks, c.mu.peers = dice, map[uint64]*pendingRequest{}, map[id.ID]*peer{}
	return c, nil
}

// Use sets the server for requests of other nodes, the links, and the function that returns the leaders known to this node's
// replicas (nil: none). They are set after New, because the actors need the Calls first, and the links need its handler. Before
// Use is called, no shard has a known leader.
func (c *Calls) Use(s Server, l Links, local Leader) {
	c.server, c.links, c.directory.local = s, l, local
	c.used.Store(true)
}

// Claim records the leader of a shard in a term. The claim with the newest term is valid.
func (c *Calls) Claim(shard uint16, term uint64, node id.ID) { c.directory.claim(shard, term, node) }

// Leader implements actors.PeerRequests.
func (c *Calls) Leader(shard uint16) (id.ID, uint64) {
	if !c.used.Load() {
		return id.ID{}, 0
	}
	return c.directory.leader(shard)
}

// Led implements actors.PeerRequests. It does not count this node as a leader, because the node's actors know whether they have
// started the shard.
func (c *Calls) Led(shard uint16) bool {
	node, _ := c.Leader(shard)
	return !node.IsZero() && node != c.opts.Node
}

// Waits implements actors.PeerRequests.
func (c *Calls) Waits(shard uint16) bool { return c.waits[shard].Load() > 0 }

// Call implements actors.PeerRequests.
func (c *Calls) Call(r actors.Request) {
	now := c.opts.Now()
	a := &pendingRequest{request: r, due: now.Add(r.Within), size: len(r.Body) + overhead, doubt: r.Doubt}
	c.mu.Lock()
	var then func()
	switch {
	case r.Done == nil:
		c.post(&r)
	case r.Within <= 0 || c.mu.closed && r.Doubt:
		then = func() { r.Done(a.expired()) }
	case c.mu.closed:
		then = func() { r.Done(actors.Response{Err: actors.ErrStopped}) }
	case len(r.Body) > maxBody:
		then = func() { r.Done(tooLarge) }
	default:
		c.mu.order++
		a.order = c.mu.order
		then = c.begin(a, now)
	}
	c.mu.Unlock()
	if then != nil {
		then()
	}
}

var tooLarge = actors.Response{Code: "too_large", Detail: "more than fits in one entry of the log"}

// post sends a request that has no answer, if the leader of the shard is reachable. It is sent only once.
func (c *Calls) post(r *actors.Request) {
	if node, _ := c.Leader(r.Shard); !node.IsZero() && node != c.opts.Node && !c.mu.closed {
		c.links.Send(node, link.Command, c.encode(r, 0, r.Within)) // a lost request is repeated by its sender
	}
}

// Close ends all requests. The links may be closed after it.
func (c *Calls) Close() {
	c.mu.Lock()
	c.mu.closed = true
	if c.mu.timer != nil {
		c.mu.timer.Stop()
	}
	var then []func()
	for _, a := range c.mu.asks {
		then = append(then, c.end(a, actors.Response{Err: actors.ErrUnknown}))
	}
	for s := range c.queues {
		for _, a := range c.takeAll(uint16(s)) {
			r := a.expired()
			if !a.doubt {
				r.Err = actors.ErrStopped
			}
			then = append(then, c.end(a, r))
		}
	}
	c.mu.Unlock()
	for _, f := range then {
		f()
	}
}
