package runner

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"

	"parley/bench/history"
	"parley/bench/measure"
	"parley/cluster/journal"
	"parley/cluster/replica"
	"parley/engine/agent"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/node"
)

func pastOf(n *node.Node, run history.Scenario) *history.Past {
	return &history.Past{
		Config: n.Core().Actors.Config(), Shards: n.Replicas().Shards(), Corpus: run.Corpus,
		Until: run.Until, Span: run.Span, Count: run.Conversations,
	}
}

// writePast writes all past conversations, and then the work of their agents, none of whom may have signed in.
func (h HistoryOptions) writePast(ctx context.Context, n *node.Node, past *history.Past, progress measure.Progress) error {
	if err := writeConversations(ctx, n, past, past.Count, progress); err != nil {
		return err
	}
	progress("writing the work of agents", 0, 0)
	w, kind := newPastWriter(n), agent.Type()
	for log, err := range past.Agents() {
		if err != nil {
			return err
		}
		batches, err := h.Batches(id.Ref{Kind: id.Agent, ID: log.Agent}, &kind, log.Events)
		if err != nil {
			return err
		}
		for _, b := range batches {
			if err := w.propose(ctx, b); err != nil {
				return err
			}
		}
	}
	return w.awaitAll(ctx)
}

// writeConversations writes the next past conversations to the log, one entry each. Actors load them only on request,
// so those that wait are not offered to agents.
func writeConversations(ctx context.Context, n *node.Node, past *history.Past, count int, progress measure.Progress) error {
	w, kind := newPastWriter(n), conversation.Type()
	for done := range count {
		c, err := past.Next()
		if err != nil {
			return err
		}
		b, err := entry(&kind, c)
		if err != nil {
			return err
		}
		if err := w.propose(ctx, b); err != nil {
			return err
		}
		if done%1000 == 999 || done == count-1 {
			progress("writing conversations", done+1, count)
		}
	}
	return w.awaitAll(ctx)
}

// entry encodes a conversation as one entry of its shard's log.
func entry(kind *entity.Type, c history.Conversation) (*journal.Batch, error) {
	b := &journal.Batch{
		Entity: id.Ref{Kind: id.Conversation, ID: c.ID},
		Rows:   []journal.Row{{Sub: journal.SubNumbers, Rest: binary.BigEndian.AppendUint64(nil, c.Number)}},
	}
	for i := range c.Events {
		e := &c.Events[i]
		data, err := kind.Encode(e, entity.Version)
		if err != nil {
			return nil, err
		}
		b.Events = append(b.Events, journal.Event{Seq: e.Seq, Pub: e.Pub, Data: data})
	}
	return b, nil
}

// pastInFlight bounds the batches that are being written.
const pastInFlight = 1024

// pastWriter proposes batches without waiting for each.
type pastWriter struct {
	log     *replica.Host
	results chan journal.Result
	flying  int
}

func newPastWriter(n *node.Node) *pastWriter {
	return &pastWriter{log: n.Replicas(), results: make(chan journal.Result, pastInFlight)}
}

func (w *pastWriter) propose(ctx context.Context, b *journal.Batch) error {
	b.Shard = id.ShardOf(b.Entity.Kind, b.Entity.ID, w.log.Shards())
	b.Epoch = w.log.Term(b.Shard)
	for {
		if w.flying < pastInFlight {
			err := w.log.Propose(journal.Proposal{Batch: b, Done: func(r journal.Result) { w.results <- r }})
			if err == nil {
				w.flying++
			}
			if !errors.Is(err, journal.ErrBusy) || w.flying == 0 {
				return err
			}
		}
		if err := w.await(ctx); err != nil {
			return err
		}
	}
}

func (w *pastWriter) await(ctx context.Context) error {
	select {
	case r := <-w.results:
		w.flying--
		if r.Outcome != journal.Applied {
			return fmt.Errorf("a part of the past was not written: outcome %d", r.Outcome)
		}
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (w *pastWriter) awaitAll(ctx context.Context) error {
	for w.flying > 0 {
		if err := w.await(ctx); err != nil {
			return err
		}
	}
	return nil
}
