package server

import (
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

// WriteHistory writes two weeks of simulated conversations to the data folder of a centre that is not configured yet. It runs a node of its
// own and stops it again, so the demo's node reads the history from the log like any other past. It does not use the listeners in o.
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
	first := h.Logs[0].Ref
	if events, err := n.Replicas().Events(id.ShardOf(first.Kind, first.ID, n.Replicas().Shards()), first, 1, 1); err != nil || len(events) > 0 {
		return err // an earlier demo was killed before it had configured the centre
	}
	if err := write(n.Replicas(), h); err != nil {
		return fmt.Errorf("write the history: %w", err)
	}
	return nil
}

func write(log *replica.Host, h history.History) error {
	w := &writer{log: log, results: make(chan journal.Result, inFlight)}
	for shard := uint16(1); shard < log.Shards(); shard++ {
		w.propose(shard, &journal.Batch{Entity: id.Ref{Kind: id.Shard}, Rows: []journal.Row{shardactor.ReservedNumbers(h.Numbers)}})
	}
	types := map[id.Kind]*entity.Type{}
	for _, t := range entities.Types() {
		types[t.Kind] = &t
	}
	for _, l := range h.Logs {
		batches, err := entityactor.Batches(l.Ref, types[l.Ref.Kind], l.Events)
		if err != nil {
			return err
		}
		for _, b := range batches {
			w.propose(id.ShardOf(l.Ref.Kind, l.Ref.ID, log.Shards()), b)
		}
	}
	for w.flying > 0 {
		w.await()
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
