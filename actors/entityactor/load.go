package entityactor

import (
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"parley/actors"
	"parley/cluster/journal"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

// loadDone is the result of reading an entity from its rows.
type loadDone struct {
	load         uint16
	machine      entity.Machine
	log          position
	headSeq      uint64
	grown        int32
	wake         int64
	keys         []journal.ClientKey
	received     []journal.Received
	newestSource id.ID
	err          error
	why          string // reason for a quarantine if the data or Evolve is the cause of err, so that reading again would not help
}

// IgnoreDeadLetterLogging prevents protoactor from logging the result.
func (*loadDone) IgnoreDeadLetterLogging() {}

// reload reads the entity after all batches that were proposed for it in this term have ended.
func (e *entityActor) reload() {
	e.phase, e.broken, e.lookup = loading, false, nil
	e.load++
	l, r, kind, pid, number := e.lease, e.ref, e.kind(), e.ctx.Self(), e.load
	l.Settled(r, func() {
		l.host.Loaders.Do(func() {
			d := l.load(r, kind)
			d.load = number
			l.host.System.Root.Send(pid, d)
		})
	})
}

func (l *Lease) load(r id.Ref, kind *entity.Type) (d *loadDone) {
	d = &loadDone{}
	defer func() {
		if p := recover(); p != nil {
			d.err = fmt.Errorf("panic: %v\n%s", p, debug.Stack())
			d.why = "its state cannot be made from its events: the log of the node tells more" // the text of a panic may contain text of the conversation
		}
	}()
	start := l.host.Clock()
	loaded, err := l.host.Journal.Load(l.Shard, r, HeadSeq)
	if err != nil {
		d.err = err
		return d
	}
	if err := d.build(loaded, kind, l.host.Newest); err != nil {
		d.err = err
		if unsupported := (*unsupportedError)(nil); !errors.As(err, &unsupported) {
			d.why = err.Error()
		}
	}
	l.host.Metrics.loads.Observe(l.host.Clock().Sub(start).Seconds())
	return d
}

// HeadSeq returns the last seq that is included in the head row among an entity's rows.
func HeadSeq(rows []journal.Row) uint64 {
	for _, r := range rows {
		if r.Sub == journal.SubRows && len(r.Rest) == 0 {
			p, _, err := decodeHead(r.Value)
			if err != nil {
				return 0
			}
			return p.seq
		}
	}
	return 0
}

// build creates the state from the head row, the other rows, and the events after the head row. newest is the cluster version of
// this build.
func (d *loadDone) build(l journal.Loaded, kind *entity.Type, newest uint32) error {
	m := kind.New()
	for _, r := range l.Rows {
		if r.Sub != journal.SubRows || len(r.Rest) > 0 {
			continue
		}
		p, head, err := decodeHead(r.Value)
		if err != nil {
			return err
		}
		if p.newest > newest {
			return &unsupportedError{what: fmt.Sprintf("a head row of cluster version %d", p.newest), version: p.newest}
		}
		d.log, d.headSeq = p, p.seq
		if err := m.LoadHead(head); err != nil {
			return fmt.Errorf("head row: %w", err)
		}
	}
	for _, r := range l.Rows {
		if r.Sub == journal.SubRows && len(r.Rest) == 0 {
			continue
		}
		if err := m.LoadRow(r.Rest, r.Value, r.Sub == journal.SubSessions); err != nil {
			return fmt.Errorf("row %x: %w", r.Rest, err)
		}
	}
	for _, raw := range l.Events {
		e, err := event.Decode(raw.Data, kind.Event)
		if err != nil {
			return err
		}
		if e.Version > newest || e.Erased == "" && kind.Since(e.Kind) == 0 {
			return &unsupportedError{what: fmt.Sprintf("event %d of kind %d of cluster version %d", e.Seq, e.Kind, e.Version), version: e.Version}
		}
		m.Evolve(&e)
		d.log.newest = max(d.log.newest, e.Version)
		d.log.seq, d.log.at, d.log.pub = e.Seq, e.At.UnixMilli(), max(d.log.pub, e.Pub)
		d.grown += int32(len(raw.Data))
	}
	m.Dirty() // the rows already contain the changes of the replay
	d.log.seq, d.log.effect = l.Version, l.EffectSeq
	d.machine, d.wake, d.keys, d.received, d.newestSource = m, millis(l.Wake), l.Keys, l.Received, l.NewestSource
	return nil
}

// Delays before an entity is read again: after a failed read, and if only a newer version can read it.
const (
	reloadIn = time.Second
	reopenIn = time.Minute
)

// loaded stores the state and decides the waiting calls, starting with those that were decided on a lost state.
func (e *entityActor) loaded(d *loadDone) {
	if d.load != e.load || e.phase != loading {
		return
	}
	h := e.lease.host
	var unsupported *unsupportedError
	if errors.As(d.err, &unsupported) {
		h.Unsupported.put(e.lease, e.ref, unsupported)
		e.phase = shut
		e.refuseQueued(false)
		e.runAfter(reopenIn, (*entityActor).reload)
		return
	}
	if d.err != nil {
		h.Log.Error("an entity cannot be read", "kind", e.ref.Kind, "entity", e.ref, "err", d.err)
		h.Metrics.loadFailures.Inc()
		if d.why != "" {
			h.Quarantine.put(e.lease, e.ref, d.why)
		}
		e.refuseQueued(d.why != "")
		e.runAfter(reloadIn, (*entityActor).reload)
		return
	}
	e.phase = open
	e.machine, e.log, e.wake, e.headSeq, e.grown = d.machine, d.log, d.wake, d.headSeq, d.grown
	e.keys = nil
	slices.SortFunc(d.keys, func(a, b journal.ClientKey) int { return a.At.Compare(b.At) })
	e.sources, e.owed = nil, nil
	if journal.ReceivesMany(e.ref.Kind) {
		e.sources = &sourceFilter{partial: true, floor: d.newestSource}
	}
	for _, k := range d.keys {
		m := &decidedCommand{key: keyRef{k.Sender, k.Key}, hash: k.Hash, at: k.At, answer: k.Answer, awaits: decodeAwait(k.Answer), loaded: true}
		e.keys.add(m)
		if m.awaits != 0 {
			e.awaitAnswer(m)
		}
	}
	for _, r := range d.received {
		m := storedEffect(r)
		e.receive(m.source)
		if m.awaits != 0 {
			e.awaitAnswer(m)
		}
	}
	e.usage.keys.Store(int32(len(d.keys)))
	e.updateDormant()
	e.again, e.loose = 0, false // marks that were lost with the state come with a reconnect, or with the next ones
	e.decideQueued()
}

// refuseQueued answers the waiting calls of an entity that cannot be read.
func (e *entityActor) refuseQueued(broken bool) {
	err := actors.ErrBusy
	if broken {
		err = actors.ErrQuarantined
	}
	for _, c := range e.queue {
		c.Fail(err)
	}
	e.queue, e.again = nil, 0
}

var _ actor.Actor = (*entityActor)(nil)

// Restore creates the state of an entity from what the journal has stored of it, for programs that read the folder of a stopped node.
func Restore(l journal.Loaded, kind *entity.Type) (entity.Machine, error) {
	d := &loadDone{}
	err := d.build(l, kind, entity.Version)
	return d.machine, err
}
