package report

import (
	"encoding/binary"
	"slices"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/engine/msg/conv"
	"parley/engine/report"
	"parley/index/store"
)

// writer collects what some events change in a shard.
type writer struct {
	x        *Index
	shard    uint16
	progress map[id.ID]*report.Progress
	changed  map[id.ID]bool
	labelled map[id.ID]bool // before
	measured []measurement

	workloads map[id.ID]*report.Workload // by agent
}

type measurement struct {
	conversation id.ID
	*report.Measurement
}

func (x *Index) writer(shard uint16) *writer {
	return &writer{x: x, shard: shard, progress: map[id.ID]*report.Progress{}, changed: map[id.ID]bool{}, labelled: map[id.ID]bool{},
		workloads: map[id.ID]*report.Workload{}}
}

// find returns what is known of a conversation, which is nothing for a new one.
func (w *writer) find(conversation id.ID) (*report.Progress, error) {
	if p := w.progress[conversation]; p != nil {
		return p, nil
	}
	p := &report.Progress{}
	data, err := w.x.store.Get(store.Key(keyProgress, w.shard, conversation[:]...))
	if err == nil {
		err = p.UnmarshalVT(data)
	}
	w.progress[conversation], w.labelled[conversation] = p, len(p.Labels) > 0
	return p, err
}

var postedKind = feed.EventKinds(&conv.Event{}, "posted")[0]

func (w *writer) apply(conversation id.ID, events []journal.Event) error {
	for _, raw := range events {
		h := feed.HeaderOf(raw)
		if h.Kind == postedKind && !h.By.IsStaff() {
			continue
		}
		if raw.Seq == 1 && !h.Erased && w.progress[conversation] == nil { // a new conversation is not in the store
			w.progress[conversation] = &report.Progress{}
		}
		p, err := w.find(conversation)
		if err != nil {
			return err
		}
		if h.Kind == postedKind && !p.CountsMessage(h.By) {
			continue
		}
		e, err := event.Decode(raw.Data, func() event.Message { return &conv.Event{} })
		if err != nil {
			w.x.opts.Logger.Warn("an event cannot be decoded, and the reports ignore it", "conversation", conversation.String(), "seq", raw.Seq, "err", err)
			continue
		}
		measured, changed := p.Apply(&e)
		if changed {
			w.changed[conversation] = true
		}
		for _, m := range measured {
			w.measured = append(w.measured, measurement{conversation, m})
		}
	}
	return nil
}

// withoutConversation measures events of the knowledge base.
func (w *writer) withoutConversation(events []journal.Event) {
	for _, raw := range events {
		e, err := event.Decode(raw.Data, func() event.Message { return &art.Event{} })
		if err != nil {
			w.x.opts.Logger.Warn("an event of the knowledge base cannot be decoded, and the reports ignore it", "seq", raw.Seq, "err", err)
			continue
		}
		for _, one := range report.WithoutConversation(&e) {
			w.measured = append(w.measured, measurement{one.Conversation, one.Measured[0]})
		}
	}
}

// commit writes everything in one step, with the log index that the shard has reached; 0 = it has not reached one yet.
func (w *writer) commit(upTo uint64) error {
	b := w.x.store.Batch()
	for _, m := range w.measured {
		at := append(timeKey(w.shard, m.Kind, m.At), m.conversation[:]...)
		value, _ := m.MarshalVT() // has no error
		b.Set(binary.BigEndian.AppendUint64(at, m.Seq), value)
	}
	for c := range w.changed {
		value, _ := w.progress[c].MarshalVT()
		b.Set(store.Key(keyProgress, w.shard, c[:]...), value)
		if labels := w.progress[c].Labels; len(labels) > 0 {
			b.Set(store.Key(keyLabels, w.shard, c[:]...), slices.Concat(labels...))
		} else if w.labelled[c] {
			b.Delete(store.Key(keyLabels, w.shard, c[:]...))
		}
	}
	w.putWorkloads(b)
	defer w.x.edges[w.shard].invalidate(w.measured)
	defer w.x.summaries.invalidate(w.measured)
	return w.x.store.CommitUpTo(b, w.shard, upTo)
}
