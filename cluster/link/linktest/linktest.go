// Package linktest contains the tests that every implementation of links between nodes must pass: the one over gRPC, and the
// in-memory network, both with goroutines and in single steps.
package linktest

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"slices"
	"sync"
	"testing"
	"time"

	"parley/cluster/link"
	"parley/engine/id"
)

// Links contains the methods of a node that are tested.
type Links interface {
	Send(to id.ID, lane link.Lane, msg []byte) bool
	Open(ctx context.Context, to id.ID, kind string, header []byte) (io.WriteCloser, error)
	Request(ctx context.Context, to id.ID, kind string, body []byte) ([]byte, error)
	AddPeer(node id.ID, addr string)
	RemovePeer(node id.ID)
	Addr() string
	Close() error
}

// Options configures a node.
type Options struct {
	Addr       string // "": any address
	Handler    link.Handler
	Lanes      []link.Lane
	QueueBytes int
	Streams    int
}

// Net is a network in which nodes can be started.
type Net struct {
	// Join starts a node. Close stops it like a killed process.
	Join func(t *testing.T, node id.ID, o Options) Links
	// Step performs one action that is due, and reports whether there was one. nil: actions are performed automatically.
	Step func() bool
}

// patience is how long a test waits for an event. It is long because the machine may be busy.
const patience = 20 * time.Second

// lane2 is a second lane in addition to Raft.
const lane2 = link.Command

var both = []link.Lane{link.Raft, lane2}

// Play runs one test in a new network, either in a synctest bubble or directly.
type Play func(t *testing.T, test func(t *testing.T, net Net))

type namedTest struct {
	name string
	test func(*suite)
}

// Run runs the tests of messages and streams.
func Run(t *testing.T, play Play) {
	run(t, play, []namedTest{
		{"order", order},
		{"up and down", upAndDown},
		{"nobody there yet", nobodyThereYet},
		{"bounds", bounds},
		{"one lane stands still", laneStandsStill},
		{"unknown peer", unknownPeer},
		{"unknown lane", unknownLane},
		{"removed", removed},
		{"restart with words on their way", restart},
		{"another node at the address", anotherNode},
		{"closed", closed},
		{"streams", streams},
		{"stream refused", streamRefused},
		{"stream broken off", streamBrokenOff},
		{"receiver of a stream dies", streamReceiverDies},
		{"a stream delays no message", streamDelaysNothing},
	})
}

// RunRequests runs the tests of requests. A request waits for its answer, so the network must not need Net.Step.
func RunRequests(t *testing.T, play Play) {
	run(t, play, []namedTest{{"requests", requests}, {"requests that hang", requestsHang}})
}

func run(t *testing.T, play Play, tests []namedTest) {
	for _, c := range tests {
		t.Run(c.name, func(t *testing.T) {
			play(t, func(t *testing.T, net Net) {
				c.test(&suite{T: t, net: net, changed: make(chan struct{}, 1)})
			})
		})
	}
}

type suite struct {
	*testing.T
	net     Net
	changed chan struct{} // signals that something was recorded
}

// node is a node of a test that records what it receives.
type node struct {
	Links
	s  *suite
	id id.ID

	mu struct {
		sync.Mutex
		got    map[link.Lane][][]byte
		from   []id.ID
		events []string // "up <n>", "down <n>"
		hold   chan struct{}
	}
}

func name(n byte) id.ID { return id.ID{n, 15: n} }

// join starts the node with number n.
func (s *suite) join(n byte, o Options) *node {
	s.Helper()
	d := &node{s: s, id: name(n)}
	d.mu.got = map[link.Lane][][]byte{}
	if o.Lanes == nil {
		o.Lanes = both
	}
	o.Handler.Message = d.message
	o.Handler.Up = func(peer id.ID) { d.event("up", peer) }
	o.Handler.Down = func(peer id.ID) { d.event("down", peer) }
	d.Links = s.net.Join(s.T, d.id, o)
	s.Cleanup(func() {
		d.release()
		_ = d.Close() // many tests have already closed it
	})
	return d
}

// pair starts two nodes that know each other, and waits until both are reachable.
func (s *suite) pair(o Options) (a, b *node) {
	s.Helper()
	a, b = s.join(1, Options{}), s.join(2, o)
	a.AddPeer(b.id, b.Addr())
	b.AddPeer(a.id, a.Addr())
	a.until("b is up", func() bool { return a.is("up", b) })
	b.until("a is up", func() bool { return b.is("up", a) })
	return a, b
}

func (d *node) message(from id.ID, lane link.Lane, msg []byte) {
	d.mu.Lock()
	hold := d.mu.hold
	d.mu.Unlock()
	if hold != nil && lane == link.Raft {
		<-hold
	}
	d.mu.Lock()
	d.mu.got[lane] = append(d.mu.got[lane], msg)
	d.mu.from = append(d.mu.from, from)
	d.mu.Unlock()
	d.s.signal()
}

func (d *node) event(what string, peer id.ID) {
	d.mu.Lock()
	d.mu.events = append(d.mu.events, fmt.Sprintf("%s %d", what, peer[0]))
	d.mu.Unlock()
	d.s.signal()
}

func (s *suite) signal() {
	select {
	case s.changed <- struct{}{}:
	default:
	}
}

// stand blocks the Raft lane of this node until release is called. If the network is run in steps, this is not necessary.
func (d *node) stand() {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.s.net.Step == nil {
		d.mu.hold = make(chan struct{})
	}
}

func (d *node) release() {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.mu.hold != nil {
		close(d.mu.hold)
		d.mu.hold = nil
	}
}

// is reports whether the last event about a peer was what.
func (d *node) is(what string, peer *node) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, e := range slices.Backward(d.mu.events) {
		if e == fmt.Sprintf("up %d", peer.id[0]) || e == fmt.Sprintf("down %d", peer.id[0]) {
			return e == fmt.Sprintf("%s %d", what, peer.id[0])
		}
	}
	return false
}

func (d *node) told() []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Clone(d.mu.events)
}

func (d *node) got(lane link.Lane) [][]byte {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Clone(d.mu.got[lane])
}

// until waits until a condition of the node is true.
func (d *node) until(what string, done func() bool) {
	d.s.Helper()
	d.s.until(what, done)
}

func (s *suite) until(what string, done func() bool) {
	s.Helper()
	late := time.NewTimer(patience)
	defer late.Stop()
	for !done() {
		if s.net.Step != nil {
			if !s.net.Step() {
				s.Fatalf("%s: nothing more happens", what)
			}
			continue
		}
		select {
		case <-s.changed:
		case <-late.C:
			if !done() {
				s.Fatalf("%s: not within %s", what, patience)
			}
		}
	}
}

// say sends n numbered messages, and fails if one of them is refused.
func (s *suite) say(a, b *node, lane link.Lane, word string, n int) {
	s.Helper()
	for i := range n {
		if !a.Send(b.id, lane, fmt.Appendf(nil, "%s %d", word, i)) {
			s.Fatalf("%s %d of lane %s was refused", word, i, lane)
		}
	}
}

// hear waits for exactly these messages in order.
func (s *suite) hear(b *node, lane link.Lane, word string, n int) {
	s.Helper()
	b.until(fmt.Sprintf("%d x %q", n, word), func() bool { return len(b.got(lane)) >= n })
	for i, msg := range b.got(lane) {
		if want := fmt.Sprintf("%s %d", word, i); !bytes.Equal(msg, []byte(want)) {
			s.Fatalf("lane %s: message %d is %.40q, want %q", lane, i, msg, want)
		}
	}
}
