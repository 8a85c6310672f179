// Package memnet implements the interface of cluster/link in memory, over a simulated network that can be cut, slowed,
// frozen and interrupted from one seed. It either runs by itself (Run), for synctest bubbles, or is driven step by step
// without any goroutine (Step).
//
// gRPC over pipes would run in a bubble too, but a simulation could not drive it step by step, and
// the seed would not determine where a connection breaks.
package memnet

import (
	"cmp"
	"container/heap"
	"maps"
	"math/rand/v2"
	"sync"
	"time"

	"parley/engine/id"
)

// How long it takes until a broken connection ends, as over gRPC: when bytes are not acknowledged, and when the machine
// answers but the process does not.
const (
	DefaultBreakAfter  = 3 * time.Second
	DefaultFrozenAfter = 13 * time.Second
)

// Waits between two attempts to connect, as over gRPC.
const (
	backoffMin = 50 * time.Millisecond
	backoffMax = 2 * time.Second
)

// Options configures a Net. Now has no default.
type Options struct {
	Seed        uint64
	Now         func() time.Time
	Shape       Shape         // of every path without its own
	BreakAfter  time.Duration // 0: DefaultBreakAfter, negative: never
	FrozenAfter time.Duration // 0: DefaultFrozenAfter, negative: never
	// Trace is called with every event, in order: what happened, between which nodes, and the message if there is one. It
	// must not call back. nil: nothing is called.
	Trace func(what string, from, to id.ID, msg []byte)
}

// Net is a simulated network. Methods are safe for concurrent use. With Step everything happens on the caller's goroutine.
type Net struct {
	opts    Options
	stepped bool
	wake    chan struct{} // 1 slot: wakes the loop
	stop    chan struct{}
	ended   chan struct{}

	mu struct {
		sync.Mutex
		dice    *rand.Rand
		seq     uint64
		events  events
		nodes   map[string]*Node // alive, by address
		ways    map[path]*pathState
		streams map[*outStream]struct{}
		addrs   int
		counts  map[string]int
	}
}

// path is one direction between two nodes.
type path struct{ from, to id.ID }

// New returns a network that is driven by Step.
func New(opts Options) *Net {
	opts.BreakAfter = cmp.Or(opts.BreakAfter, DefaultBreakAfter)
	opts.FrozenAfter = cmp.Or(opts.FrozenAfter, DefaultFrozenAfter)
	if opts.Trace == nil {
		opts.Trace = func(string, id.ID, id.ID, []byte) {}
	}
	n := &Net{opts: opts, stepped: true, wake: make(chan struct{}, 1), stop: make(chan struct{}), ended: make(chan struct{})}
	n.mu.dice = rand.New(rand.NewPCG(opts.Seed, 0x6d656d6e6574))
	n.mu.nodes, n.mu.ways = map[string]*Node{}, map[path]*pathState{}
	n.mu.streams, n.mu.counts = map[*outStream]struct{}{}, map[string]int{}
	return n
}

// Run returns a network that runs by itself until Close.
func Run(opts Options) *Net {
	n := New(opts)
	n.stepped = false
	go n.loop()
	return n
}

// Close ends the loop of Run. Nodes must be closed before.
func (n *Net) Close() {
	if !n.stepped {
		close(n.stop)
		<-n.ended
	}
}

func (n *Net) loop() {
	defer close(n.ended)
	for {
		for n.Step() {
		}
		var due <-chan time.Time
		t := time.NewTimer(time.Hour)
		if at, ok := n.Next(); ok {
			t.Reset(max(0, at.Sub(n.opts.Now())))
			due = t.C
		}
		select {
		case <-due:
		case <-n.wake:
		case <-n.stop:
			t.Stop()
			return
		}
		t.Stop()
	}
}

// Next returns the time of the next event, and false when there is none.
func (n *Net) Next() (time.Time, bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if len(n.mu.events) == 0 {
		return time.Time{}, false
	}
	return n.mu.events[0].due, true
}

// Step performs one event that is due, and reports whether there was one.
func (n *Net) Step() bool {
	n.mu.Lock()
	if len(n.mu.events) == 0 || n.mu.events[0].due.After(n.opts.Now()) {
		n.mu.Unlock()
		return false
	}
	e := heap.Pop(&n.mu.events).(*event)
	if e.at != nil && e.at.frozen {
		e.at.held = append(e.at.held, e)
		n.mu.Unlock()
		return true
	}
	n.mu.Unlock()
	e.do()
	return true
}

// Counts returns how often each kind of event has happened. Faults that never happened prove nothing.
func (n *Net) Counts() map[string]int {
	n.mu.Lock()
	defer n.mu.Unlock()
	return maps.Clone(n.mu.counts)
}

// note counts and traces an event. The lock must be held.
func (n *Net) note(what string, from, to id.ID, msg []byte) {
	n.mu.counts[what]++
	n.opts.Trace(what, from, to, msg)
}

// later schedules an event at a node. A frozen node has no events until it thaws. The lock must be held.
func (n *Net) later(wait time.Duration, at *Node, do func()) time.Time {
	due := n.opts.Now().Add(wait)
	n.plan(due, at, do)
	return due
}

func (n *Net) plan(due time.Time, at *Node, do func()) {
	n.mu.seq++
	heap.Push(&n.mu.events, &event{due, n.mu.seq, at, do})
	select {
	case n.wake <- struct{}{}:
	default:
	}
}

// event is a scheduled event. Events of the same time happen in the order in which they were scheduled.
type event struct {
	due time.Time
	seq uint64
	at  *Node // nil: at no node
	do  func()
}

type events []*event

func (e events) Len() int { return len(e) }
func (e events) Less(i, j int) bool {
	if e[i].due.Equal(e[j].due) {
		return e[i].seq < e[j].seq
	}
	return e[i].due.Before(e[j].due)
}
func (e events) Swap(i, j int) { e[i], e[j] = e[j], e[i] }
func (e *events) Push(x any)   { *e = append(*e, x.(*event)) }
func (e *events) Pop() any {
	last := (*e)[len(*e)-1]
	(*e)[len(*e)-1] = nil
	*e = (*e)[:len(*e)-1]
	return last
}
