package report

import (
	"encoding/binary"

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
	x      *Index
	shard  uint16
	events eventReader

	progress  map[id.ID]*progress              // by conversation
	contacts  map[id.ID]*report.ContactHistory // those that have changed, by contact
	workloads map[id.ID]*report.Workload       // the same by agent
	facts     map[day][]report.Fact
	purges    bool // a conversation with attributes was erased

	lastOrdinal uint32  // in the store; read when the first new one is needed
	numbered    []id.ID // those that get the next ordinals
}

// eventReader reads at most limit events of an entity of the shard.
type eventReader func(e id.Ref, fromSeq uint64, limit int) ([]journal.Event, error)

func (x *Index) writer(shard uint16, events eventReader) *writer {
	return &writer{
		x: x, shard: shard, events: events,
		facts: map[day][]report.Fact{}, progress: map[id.ID]*progress{},
		contacts:  map[id.ID]*report.ContactHistory{},
		workloads: map[id.ID]*report.Workload{},
	}
}

// follow measures events of an entity.
func (w *writer) follow(entity id.Ref, events []journal.Event) error {
	switch entity.Kind {
	case id.Articles:
		return w.withoutConversation(entity.ID, events)
	case id.Agent:
		return w.worked(entity.ID, events)
	case id.Contact:
		return w.applyContact(entity.ID, events)
	}
	return w.apply(entity.ID, events)
}

// catchUp measures the events of an entity that the index lacks, and returns their number.
func (w *writer) catchUp(entity id.Ref, at feed.Pinned) (int, error) {
	known, err := w.lastSeq(entity)
	if err != nil {
		return 0, err
	}
	events, err := at.Events(entity, known+1, 0)
	if err != nil {
		return 0, err
	}
	return len(events), w.follow(entity, events)
}

// lastSeq returns the seq of the last event of an entity that has mattered to the index.
func (w *writer) lastSeq(entity id.Ref) (uint64, error) {
	switch entity.Kind {
	case id.Agent:
		load, err := w.workload(entity.ID)
		return load.Seq, err
	case id.Contact:
		history, err := w.history(entity.ID)
		return history.Seq, err
	}
	p, err := w.find(entity.ID)
	return p.Seq, err
}

// find returns what is known of a conversation, which is nothing for a new one.
func (w *writer) find(conversation id.ID) (*progress, error) {
	if w.progress[conversation] != nil {
		return w.progress[conversation], nil
	}
	p := &progress{}
	data, err := w.x.rows.get(w.x.store, rowKey{keyProgress, w.shard, conversation})
	if len(data) > 0 {
		err = p.decode(data)
	}
	w.progress[conversation] = p
	return p, err
}

// touch notes that the progress of a conversation has to be written, with an ordinal.
func (w *writer) touch(conversation id.ID, p *progress) (err error) {
	p.changed = true
	if p.ordinal == 0 {
		p.ordinal, err = w.number(conversation)
	}
	return err
}

// number gives a conversation the next ordinal of the shard.
func (w *writer) number(conversation id.ID) (uint32, error) {
	if len(w.numbered) == 0 {
		data, err := w.x.store.Get(store.Key(keyLastOrdinal, w.shard))
		if err != nil {
			return 0, err
		}
		if data != nil {
			w.lastOrdinal = binary.BigEndian.Uint32(data)
		}
	}
	w.numbered = append(w.numbered, conversation)
	return w.lastOrdinal + uint32(len(w.numbered)), nil
}

func (w *writer) add(ordinal uint32, m *report.Measurement) {
	d := dayOf(m.Kind, m.At)
	w.facts[d] = append(w.facts[d], w.x.dictionary.Fact(ordinal, m))
}

var postedKind = feed.EventKinds(&conv.Event{}, "posted")[0]

// apply measures events of a conversation.
func (w *writer) apply(conversation id.ID, events []journal.Event) error {
	for _, raw := range events {
		h := feed.HeaderOf(raw)
		if h.Kind == postedKind && !h.By.IsStaff() {
			continue
		}
		p, err := w.find(conversation)
		if err != nil {
			return err
		}
		mayBeToolStep := !h.Public && p.CountsNote(h.By)
		if h.Kind == postedKind && !p.CountsMessage(h.By) && !mayBeToolStep {
			continue
		}
		e, err := event.Decode(raw.Data, func() event.Message { return &conv.Event{} })
		if err != nil {
			w.x.opts.Logger.Warn("an event cannot be decoded, and the reports ignore it", "conversation", conversation.String(), "seq", raw.Seq, "err", err)
			continue
		}
		if err := w.measure(conversation, p, &e); err != nil {
			return err
		}
	}
	return nil
}

func (w *writer) measure(conversation id.ID, p *progress, e *event.Event) error {
	body, _ := e.Body.(*conv.Event)
	if body.GetAttributesSet() != nil {
		if err := w.x.keepGroupings(body.GetAttributesSet()); err != nil {
			return err
		}
	}
	wasMerged, takesBack := p.IsMerged(), p.TakesBackReopening(e)
	measured, changed := p.Apply(e)
	if !changed {
		return nil
	}
	if err := w.touch(conversation, p); err != nil {
		return err
	}
	if body.GetAttributesSet() != nil || body.GetLabelled() != nil || body.GetErased() != nil {
		p.retagged = true
		p.hadAttributes = p.hadAttributes || len(p.Attributes) > 0
	}
	if body.GetErased() != nil && p.hadAttributes {
		p.purged, w.purges = true, true
	}
	for _, m := range measured {
		w.add(p.ordinal, m)
	}
	if p.IsMerged() != wasMerged || takesBack {
		return w.replaceOutcomes(conversation, p)
	}
	return nil
}

// withoutConversation measures events of the knowledge base. Its entity has an ordinal, as a conversation has.
func (w *writer) withoutConversation(entity id.ID, events []journal.Event) error {
	p, err := w.find(entity)
	if err != nil {
		return err
	}
	for _, raw := range events {
		e, err := event.Decode(raw.Data, func() event.Message { return &art.Event{} })
		if err != nil {
			w.x.opts.Logger.Warn("an event of the knowledge base cannot be decoded, and the reports ignore it", "seq", raw.Seq, "err", err)
			continue
		}
		for _, one := range report.WithoutConversation(&e) {
			p.Seq = max(p.Seq, e.Seq)
			if err := w.touch(entity, p); err != nil {
				return err
			}
			w.add(p.ordinal, one.Measured[0])
		}
	}
	return nil
}

// commit writes everything in one step, with the log index that the shard has reached; 0 = it has not reached one yet.
func (w *writer) commit(upTo uint64) error {
	isCommitted := false
	defer func() { // the feed also continues after a panic
		if !isCommitted {
			w.x.rows.clear()
		}
	}()
	b := w.x.store.Batch()
	recent, err := w.putBlocks(b)
	b.Fail(err)
	b.Fail(w.putTags(b))
	w.putConversations(b)
	w.putContacts(b)
	w.putWorkloads(b)
	w.x.dictionary.put(b)
	if len(w.facts) > 0 {
		w.x.recent[w.shard].Store(nil)
	}
	err = w.x.store.CommitUpTo(b, w.shard, upTo)
	isCommitted = err == nil
	if isCommitted {
		w.x.dictionary.committed()
		w.x.recent[w.shard].Store(recent)
	}
	if w.purges {
		w.x.purger.Schedule()
	}
	return err
}

// putBlocks writes the facts, and returns the cache for the time after the commit.
func (w *writer) putBlocks(b *store.Batch) (*recentBlocks, error) {
	recent, err := w.x.recentOf(w.shard)
	if err != nil || len(w.facts) == 0 {
		return recent, err
	}
	recent = recent.clone()
	for d, facts := range w.facts {
		blocks := dayWriter{day: d, store: w.x.store, shard: w.shard, tail: w.x.tail[:0]}
		if err := blocks.read(recent); err != nil {
			return nil, err
		}
		if err := blocks.put(b, facts); err != nil {
			return nil, err
		}
		recent.set(d, new(blocks.stored))
	}
	return recent, nil
}

func (w *writer) putConversations(b *store.Batch) {
	for conversation, p := range w.progress {
		key := rowKey{keyProgress, w.shard, conversation}
		if p.changed {
			w.x.rows.set(b, key, p.encode())
		}
		if p.purged {
			b.Erase(key.bytes())
			b.Erase(numberedKey(keyTags, w.shard, p.ordinal/report.TagPageSize))
		}
	}
	last := w.lastOrdinal
	for _, conversation := range w.numbered {
		last++
		b.Set(numberedKey(keyOrdinal, w.shard, last), conversation[:])
	}
	if len(w.numbered) > 0 {
		b.Set(store.Key(keyLastOrdinal, w.shard), binary.BigEndian.AppendUint32(nil, last))
	}
}

// putTags writes the pages of the conversations whose labels or attributes have changed.
func (w *writer) putTags(b *store.Batch) error {
	pages := map[uint32]map[uint32]report.Tags{}
	for _, p := range w.progress {
		if !p.retagged {
			continue
		}
		n := p.ordinal / report.TagPageSize
		if pages[n] == nil {
			pages[n] = map[uint32]report.Tags{}
		}
		pages[n][p.ordinal] = report.TagsOf(id.ListFromBytes(p.Labels), p.Attributes)
	}
	for n, changed := range pages {
		key := numberedKey(keyTags, w.shard, n)
		page, err := w.x.store.Get(key)
		if err != nil {
			return err
		}
		b.Set(key, w.x.dictionary.SetTags(page, changed, w.x.isConfigured))
	}
	return nil
}
