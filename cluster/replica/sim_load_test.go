package replica

import (
	"encoding/binary"
	"fmt"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"

	"parley/cluster/journal"
	"parley/engine/id"
)

// load is the clients, who say everything again under the same key until it is acknowledged, and what they were told.
type load struct {
	w       *world
	ops     []*op
	leader  map[uint16]*node     // where a shard was last seen open
	led     map[[2]uint64]int    // who opened a shard in a term
	elected map[[2]uint64]int    // who led a shard in a term, open or not
	stream  map[[2]uint64]uint64 // what each index of a shard's apply stream brought
	open    map[*flight]bool     // proposals without an end
	reads   int
	byEnt   map[entKey][]*op
	history history
}

type entKey struct {
	shard uint16
	ref   id.Ref
}

// op is one thing a client wants written exactly once.
type op struct {
	n       uint64
	shard   uint16
	ref     id.Ref
	key     id.ID
	rogue   bool // of an actor gone wrong: nobody asks again
	acked   bool
	refused bool // certainly not applied, and nobody asks again
	attempt int

	asked, answered int64 // in the history's order
}

// flight is one proposal.
type flight struct {
	op   *op
	node *node
	life int
	ends int
}

const (
	simShards  = 3
	simClients = 6
	simEnts    = 3
	firstShard = 1
)

func (l *load) init(w *world) {
	*l = load{w: w, leader: map[uint16]*node{}, led: map[[2]uint64]int{}, elected: map[[2]uint64]int{}, stream: map[[2]uint64]uint64{}, history: history{reads: map[entKey][]porcupine.Operation{}}, open: map[*flight]bool{}, byEnt: map[entKey][]*op{}}
}

func (l *load) begin() {
	for c := range simClients {
		l.w.at(time.Duration(c)*time.Millisecond, func() { l.next() })
	}
	l.w.at(20*time.Millisecond, l.read)
}

func (l *load) newOp(shard uint16, ref id.Ref) *op {
	o := &op{n: uint64(len(l.ops) + 1), shard: shard, ref: ref, asked: l.history.tick()}
	binary.BigEndian.PutUint64(o.key[8:], o.n)
	l.ops = append(l.ops, o)
	k := entKey{shard, ref}
	l.byEnt[k] = append(l.byEnt[k], o)
	return o
}

func (l *load) someEntity() (uint16, id.Ref) {
	r := l.w.dice.load
	return uint16(firstShard + r.IntN(simShards)), id.Ref{Kind: id.Conversation, ID: id.ID{15: byte(1 + r.IntN(simEnts))}}
}

// next has a client begin something new, until the faults are over. Now and then it says again what it knows to be done.
func (l *load) next() {
	if l.w.ended {
		return
	}
	if len(l.ops) > 0 && chance(l.w.dice.load, 8) {
		if o := l.ops[l.w.dice.load.IntN(len(l.ops))]; o.acked && !o.rogue {
			l.w.saw("said again after its answer")
			l.send(o, func() {})
		}
	}
	shard, ref := l.someEntity()
	l.send(l.newOp(shard, ref), func() {
		l.w.at(between(l.w.dice.load, time.Millisecond, 30*time.Millisecond+l.w.plan.lull), l.next)
	})
}

// send asks the node that seems to lead, or any, and goes on asking until there is an answer; then answered is called.
func (l *load) send(o *op, answered func()) {
	o.attempt++
	mine, done := o.attempt, false
	again := func(d time.Duration) {
		l.w.at(d, func() {
			if !done && o.attempt == mine {
				done = true
				l.send(o, answered)
			}
		})
	}
	n := l.leader[o.shard]
	if n == nil || chance(l.w.dice.load, 20) {
		n = l.w.nodes[l.w.dice.load.IntN(len(l.w.nodes))]
	}
	again(time.Second)
	life := n.life
	l.w.at(between(l.w.dice.load, 100*time.Microsecond, 2*time.Millisecond), func() {
		n.alive(life, func() {
			a := n.actors[o.shard]
			if a == nil {
				l.leader[o.shard] = nil
				again(20 * time.Millisecond)
				return
			}
			if n.isQuiet(o.shard) {
				l.w.saw("command to a quiet group")
			}
			a.handle(o, func(ok bool) {
				if !ok {
					again(between(l.w.dice.load, 5*time.Millisecond, 40*time.Millisecond))
					return
				}
				l.ack(o)
				if !done && o.attempt == mine {
					done = true
					answered()
				}
			})
			n.pump()
		})
	})
}

// ack is the moment from which on the op must never be lost.
func (l *load) ack(o *op) {
	if !o.acked {
		o.acked, o.answered = true, l.history.tick()
		l.w.note("ack %d", o.n)
	}
}

// read asks any node for an entity; whatever is answered must hold all that was acknowledged before the question.
func (l *load) read() {
	w := l.w
	if w.ended {
		return
	}
	w.at(between(w.dice.load, 5*time.Millisecond, 40*time.Millisecond+w.plan.lull/4), l.read)
	shard, ref := l.someEntity()
	n := w.nodes[w.dice.load.IntN(len(w.nodes))]
	life := n.life
	var must []uint64
	for _, o := range l.byEnt[entKey{shard, ref}] {
		if o.acked {
			must = append(must, o.n)
		}
	}
	asked := l.history.tick()
	n.alive(life, func() {
		if n.store.Group(shard).State != journal.Held {
			return
		}
		if n.isQuiet(shard) && n.host.Term(shard) != 0 {
			w.saw("read of a quiet group")
		}
		n.host.ReadIndex(shard, n.host.Term(shard), func(err error) {
			if err != nil {
				return
			}
			w.at(0, func() { n.alive(life, func() { n.checkRead(shard, ref, must, asked) }) })
		})
		n.pump()
	})
}

func (n *node) checkRead(shard uint16, ref id.Ref, must []uint64, asked int64) {
	l, err := n.store.Load(shard, ref, func([]journal.Row) uint64 { return 0 })
	if err != nil {
		n.w.bad("read at node %d: %v", n.n, err)
		return
	}
	n.w.load.reads++
	n.w.saw("read answered")
	n.w.load.history.read(entKey{shard, ref}, asked, l)
	for _, o := range must {
		if !slices.ContainsFunc(l.Events, func(e journal.Event) bool { return opOf(e) == o }) {
			n.w.bad("stale read at node %d: %d of shard %d was acknowledged before it was asked", n.n, o, shard)
			return
		}
	}
}

func opOf(e journal.Event) uint64 { return binary.BigEndian.Uint64(e.Data) }

// lost forgets what a crashed node was to end.
func (l *load) lost(n *node) {
	for f := range l.open {
		if f.node == n {
			delete(l.open, f)
		}
	}
}

// lead is the node's Watcher.Lead.
func (n *node) lead(e journal.Leadership) {
	w := n.w
	w.note("lead %d %d %d %v", n.n, e.Shard, e.Term, e.Open)
	if !e.Open {
		if a := n.actors[e.Shard]; a == nil || a.term != e.Term {
			w.bad("node %d closes shard %d in term %d, which is not open", n.n, e.Shard, e.Term)
		}
		delete(n.actors, e.Shard)
		return
	}
	w.saw("shard opened")
	k := [2]uint64{uint64(e.Shard), e.Term}
	if other, ok := w.load.led[k]; ok {
		w.bad("nodes %d and %d lead shard %d in term %d", other, n.n, e.Shard, e.Term)
	}
	w.load.led[k] = n.n
	w.load.leader[e.Shard] = n
	n.actors[e.Shard] = &actor{n: n, shard: e.Shard, term: e.Term, life: n.life, ents: map[id.Ref]*ent{}}
}

// applied is the node's Watcher.Applied.
func (n *node) applied(shard uint16, e journal.Entry) {
	w := n.w
	w.note("applied %d %d %d %d", n.n, shard, e.Index, e.Term)
	if e.Batch.Epoch != e.Term {
		w.bad("a batch decided in term %d took effect in term %d of shard %d", e.Batch.Epoch, e.Term, shard)
	}
	if a := n.actors[shard]; a == nil || a.term != e.Term {
		w.bad("node %d tells of entry %d of shard %d, term %d, which is not open", n.n, e.Index, shard, e.Term)
	}
	if e.Batch.Entity.Kind == id.Shard {
		return
	}
	k, o := [2]uint64{uint64(shard), e.Index}, opOf(e.Batch.Events[0])
	if old, ok := w.load.stream[k]; ok && old != o {
		w.bad("entry %d of shard %d is %d and %d", e.Index, shard, old, o)
	}
	w.load.stream[k] = o
}

func (o *op) String() string { return fmt.Sprintf("op %d of shard %d", o.n, o.shard) }
