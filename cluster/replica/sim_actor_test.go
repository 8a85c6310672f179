package replica

import (
	"encoding/binary"
	"errors"
	"time"

	"parley/cluster/journal"
	"parley/engine/id"
)

// actor stands for all entities of one shard while its node leads it: it decides ahead of the log, remembers keys, and
// starts an entity anew from its rows when a batch was refused or lost.
type actor struct {
	n     *node
	shard uint16
	term  uint64
	life  int
	ents  map[id.Ref]*ent
}

type ent struct {
	loaded  bool
	broken  bool // to be loaded again once nothing is in flight
	version uint64
	keys    map[id.ID]bool
	flying  int
	settled []func()
}

// handle decides one op and answers, once: true when it is done, false when it has to be asked again.
func (a *actor) handle(o *op, answer func(bool)) {
	e := a.ents[o.ref]
	if e == nil {
		e = &ent{}
		a.ents[o.ref] = e
	}
	if e.broken && e.flying > 0 || !a.load(o.ref, e) {
		answer(false)
		return
	}
	if e.keys[o.key] {
		a.n.w.saw("duplicate answered from its key")
		a.ground(e, answer)
		return
	}
	if !a.propose(o, e, a.term, e.version, answer) {
		return
	}
	e.version++
	e.keys[o.key] = true
	if o.n%10 == 0 {
		a.raiseFloor(o.n % 40)
	}
	w := a.n.w
	switch {
	case w.ended:
	case chance(w.dice.load, 3):
		// An actor that decided on what is not the entity's last version.
		rogue := w.load.newOp(a.shard, o.ref)
		rogue.rogue = true
		w.saw("batch of an old version")
		a.propose(rogue, e, a.term, e.version-1, func(bool) {})
	case chance(w.dice.load, 3):
		// One of an earlier term that does not know it was deposed. What it decides is right but for that.
		ghost := w.load.newOp(a.shard, o.ref)
		ghost.rogue = true
		w.saw("batch of an old term")
		a.propose(ghost, e, a.term-1, e.version, func(bool) {})
	}
}

// raiseFloor begins the shard's feed, or deletes from it all but the last entries.
func (a *actor) raiseFloor(keep uint64) {
	applied := a.n.store.Group(a.shard).Applied
	b := &journal.Batch{Shard: a.shard, Entity: id.Ref{Kind: id.Shard}, Epoch: a.term, FeedFloor: applied - min(applied-1, keep)}
	if err := a.n.host.Propose(journal.Proposal{Batch: b}); err == nil {
		a.n.w.saw("feed trimmed")
	}
}

func (a *actor) load(ref id.Ref, e *ent) bool {
	if e.loaded && !e.broken {
		return true
	}
	l, err := a.n.store.Load(a.shard, ref, func([]journal.Row) uint64 { return 0 })
	if err != nil {
		a.n.w.bad("load at node %d: %v", a.n.n, err)
		return false
	}
	*e = ent{loaded: true, version: l.Version, keys: map[id.ID]bool{}}
	for _, k := range l.Keys {
		e.keys[k.Key] = true
	}
	return true
}

// ground answers a duplicate once what it rests on is certain: what is in flight has ended, or a quorum says that this
// node still leads.
func (a *actor) ground(e *ent, answer func(bool)) {
	if e.flying > 0 {
		e.settled = append(e.settled, func() { answer(!e.broken) })
		return
	}
	a.n.host.ReadIndex(a.shard, a.term, func(err error) {
		a.n.w.at(0, func() { a.n.alive(a.life, func() { answer(err == nil) }) })
	})
}

func (a *actor) propose(o *op, e *ent, epoch, version uint64, answer func(bool)) bool {
	n, w := a.n, a.n.w
	data := make([]byte, 8+w.dice.load.IntN(80))
	binary.BigEndian.PutUint64(data, o.n)
	b := &journal.Batch{Shard: a.shard, Entity: o.ref, Epoch: epoch, Version: version,
		Events: []journal.Event{{Seq: version + 1, Pub: version + 1, Data: data}},
		Keys:   []journal.ClientKey{{Sender: id.ID{1}, Key: o.key, Hash: o.n, At: w.now}}}
	f := &flight{op: o, node: n, life: n.life}
	err := n.host.Propose(journal.Proposal{Batch: b, Done: func(r journal.Result) { a.ended(f, e, r, answer) }})
	if err != nil {
		switch {
		case errors.Is(err, journal.ErrDiskFull) && w.now.Before(n.fullUntil.Add(time.Second)): // the store measures once a second
			w.saw("full disk")
		case errors.Is(err, journal.ErrBusy) && n.host.budget.shardBatches == 1:
			w.saw("overload")
		case !errors.Is(err, journal.ErrNotLeader):
			w.bad("propose at node %d: %v", n.n, err)
		}
		o.refused = o.rogue
		answer(false)
		return false
	}
	e.flying++
	w.load.open[f] = true
	return true
}

// ended is a proposal's Done: it checks what was promised of it and enqueues the rest.
func (a *actor) ended(f *flight, e *ent, r journal.Result, answer func(bool)) {
	n, w := a.n, a.n.w
	w.note("end %d %d %d", f.op.n, r.Outcome, r.Index)
	delete(w.load.open, f)
	if f.ends++; f.ends > 1 {
		w.bad("%v was ended %d times", f.op, f.ends)
	}
	k := [2]uint64{uint64(a.shard), r.Term}
	switch r.Outcome {
	case journal.Applied, journal.Refused:
		if r.Index <= n.lastEnd[a.shard] {
			w.bad("%v ends at %d after %d", f.op, r.Index, n.lastEnd[a.shard])
		}
		if n.starved[k] {
			w.bad("%v ends at %d after an Unknown of its term", f.op, r.Index)
		}
		n.lastEnd[a.shard] = r.Index
	case journal.Unknown:
		w.saw("unknown")
		n.starved[k] = true
	case journal.Dropped:
		w.saw("dropped")
	}
	if r.Outcome == journal.Applied {
		w.load.ack(f.op)
	}
	f.op.refused = f.op.rogue && (r.Outcome == journal.Refused || r.Outcome == journal.Dropped)
	w.at(0, func() { n.alive(a.life, func() { a.settle(f, e, r, answer) }) })
}

func (a *actor) settle(f *flight, e *ent, r journal.Result, answer func(bool)) {
	e.flying--
	if r.Outcome != journal.Applied && !f.op.rogue {
		e.broken = true
	}
	if r.Outcome == journal.Refused {
		a.n.w.saw("refused")
	}
	if f.op.rogue && r.Outcome == journal.Applied {
		e.broken = true // a planted fault let it through
	}
	if e.flying == 0 {
		for _, do := range e.settled {
			do()
		}
		e.settled = nil
	}
	if r.Outcome == journal.Unknown {
		return // the client waits, and asks again under its key
	}
	answer(r.Outcome == journal.Applied)
	a.n.pump()
}

// simPause is how long a node is away at most.
const simPause = 2500 * time.Millisecond
