package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"parley/actors/entityactor"
	"parley/actors/shardactor"
	"parley/cluster/journal"
	"parley/cluster/replica"
	"parley/demo/history"
	"parley/engine/entities"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/node"
	"parley/node/listen"
)

// WriteHistory writes the demo's centre and its simulated past to a data folder that is not configured yet. It runs a
// node of its own and stops it again, so the demo's node reads the history from the log like any other past. It does
// not use the listeners in o.
func WriteHistory(ctx context.Context, o node.Options) (err error) {
	o.Ops, o.Middleware = nil, nil
	if o.Clients, err = listen.TCP(o.Config.Bind, 0, "--port", false); err != nil {
		return err
	}
	n, err := node.Start(ctx, o)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, n.Stop()) }()
	h, err := history.Make(history.Options{Until: o.Now(), Shards: n.Replicas().Shards(), Derive: n.Core().Actors.Derive})
	if err != nil {
		return err
	}
	if err := write(n.Replicas(), h); err != nil {
		return fmt.Errorf("write the history: %w", err)
	}
	return nil
}

// write stores the configuration last, so that a demo that was killed earlier comes here again. It then keeps the part
// of the past that it has, because that of the new start has other conversations with the same numbers.
func write(log *replica.Host, h history.History) error {
	w := &writer{log: log, results: make(chan journal.Result, inFlight)}
	if w.lacks(h.Logs[0]) {
		w.reserve(h.Numbers)
		w.store(h.Logs...)
	}
	for _, l := range h.Setup {
		if w.lacks(l) {
			w.store(l)
		}
	}
	return w.err
}

// inFlight bounds the batches that are being written.
const inFlight = 4096

// writer proposes batches without waiting for each. After an error it proposes nothing.
type writer struct {
	log     *replica.Host
	results chan journal.Result
	flying  int
	err     error
}

// lacks reports whether the entity of a log has no events yet.
func (w *writer) lacks(l *history.Log) bool {
	events, err := w.log.Events(id.ShardOf(l.Ref.Kind, l.Ref.ID, w.log.Shards()), l.Ref, 1, 1)
	w.err = cmp.Or(w.err, err)
	return len(events) == 0
}

// reserve makes new conversations take their numbers after those of the history.
func (w *writer) reserve(numbers uint64) {
	for shard := uint16(1); shard < w.log.Shards(); shard++ {
		rows := []journal.Row{shardactor.ReservedNumbers(numbers)}
		w.propose(shard, &journal.Batch{Entity: id.Ref{Kind: id.Shard}, Rows: rows})
	}
}

// store writes logs, and waits until all batches have a result.
func (w *writer) store(logs ...*history.Log) {
	types := map[id.Kind]*entity.Type{}
	for _, t := range entities.Types() {
		types[t.Kind] = &t
	}
	for _, l := range logs {
		batches, err := entityactor.Batches(l.Ref, types[l.Ref.Kind], l.Events)
		w.err = cmp.Or(w.err, err)
		for _, b := range batches {
			w.propose(id.ShardOf(l.Ref.Kind, l.Ref.ID, w.log.Shards()), b)
		}
	}
	for w.flying > 0 {
		w.await()
	}
}

func (w *writer) propose(shard uint16, b *journal.Batch) {
	b.Shard, b.Epoch = shard, w.log.Term(shard)
	if w.flying == inFlight {
		w.await()
	}
	for w.err == nil {
		switch err := w.log.Propose(journal.Proposal{Batch: b, Done: func(r journal.Result) { w.results <- r }}); {
		case err == nil:
			w.flying++
			return
		case errors.Is(err, journal.ErrBusy) && w.flying > 0:
			w.await()
		default:
			w.err = err
		}
	}
}

func (w *writer) await() {
	if r := <-w.results; r.Outcome != journal.Applied && w.err == nil {
		w.err = fmt.Errorf("a batch has the outcome %d", r.Outcome)
	}
	w.flying--
}
