package journal

import (
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2"

	"parley/engine/id"
)

// applier applies the entries of one shard. It is used by one goroutine at a time, which holds the lock of the shard's pending changes.
type applier struct {
	s     *Store
	g     *group
	shard uint16
	metas map[id.Ref]meta // rows that were used recently, including those of all entities with pending changes

	cachedAbove id.ID // metas has all conversations with a higher id, unless group.newest is nil

	staged    feedStage
	retaining retained
	progress

	// Buffers that are reused for each entry.
	key, value []byte
	decoded    Batch
	sums       sumBuffer
}

// progress is the result of the entries that one call of run has applied. publish makes it visible.
type progress struct {
	state   applied
	conf    []byte
	named   []FileRef // attachments that events have started to reference
	erased  bool      // text was erased
	changed bool      // the feed has changed, and its readers have to be informed
	urgent  bool      // the pending changes have to be written after this entry
	soonest int64     // earliest wake-up that was set, ms
	oldest  int64     // earliest time of a client key or received effect, ms
}

// Apply applies committed entries to the state in the given order. The applied index, the hash and the members of each shard
// change in the same atomic step. Readers see the changes at once, but they are written later (pending.go): after a crash, missing
// entries are applied again from the log. An entry that was already applied is skipped, and its outcome is 0. Several goroutines
// may call Apply for different shards, but not while Install, Join or Leave runs for a shard.
//
// Errors: ErrNotHeld, ErrStopped. Any other error ends the store through Options.Fatal.
func (s *Store) Apply(items []Committed) ([]Outcome, error) {
	if len(items) == 0 {
		return nil, nil
	}
	if s.dead.Load() != nil {
		return nil, ErrStopped
	}
	for i := range items {
		if i > 0 && items[i-1].Shard == items[i].Shard {
			continue
		}
		if _, err := s.held(items[i].Shard); err != nil {
			return nil, err
		}
	}
	outcomes := make([]Outcome, len(items))
	for first, end := 0, 0; first < len(items); first = end {
		for end < len(items) && items[end].Shard == items[first].Shard {
			end++
		}
		a := &s.groups[items[first].Shard].applying
		if err := a.run(items[first:end], outcomes[first:end]); err != nil {
			return nil, s.failed(err)
		}
		a.publish()
	}
	if s.dead.Load() != nil {
		return nil, ErrStopped
	}
	s.flushLater()
	s.metrics.ended(items, outcomes)
	return outcomes, nil
}

// run applies entries of the shard and stores their outcomes.
func (a *applier) run(items []Committed, outcomes []Outcome) (err error) {
	p := &a.g.pending
	p.Lock()
	defer p.Unlock()
	if p.empty() {
		a.trim()
	}
	a.progress = progress{state: p.state, soonest: farFuture, oldest: farFuture}
	for n := range items {
		if outcomes[n], err = a.entry(&items[n]); err != nil {
			return a.s.stop(err) // the entry may be applied in part, and nobody may read or write that
		}
		if p.state = a.state; a.urgent || p.full() {
			if err := a.s.flush(a.shard); err != nil {
				return err
			}
			a.urgent = false
			a.trim()
		}
	}
	return nil
}

func (a *applier) publish() {
	g, index := a.g, a.state.index
	g.mu.Lock()
	a.s.cacheChanges(g)
	a.s.retain(g)
	g.mu.state = a.state
	if a.conf != nil {
		g.mu.conf = a.conf
	}
	g.mu.checks.add(a.named)
	g.mu.Unlock()
	if len(a.named) > 0 {
		g.named.Store(index)
	}
	if a.erased {
		g.erased.Store(index)
	}
	if a.changed {
		g.changed.Store(index)
		a.s.changed(a.shard)
	}
	if a.soonest != farFuture {
		g.wakes.lower(a.soonest)
	}
	if a.oldest != farFuture {
		g.expiry.lower(a.oldest)
	}
}

// members returns the group's members after the entries that were applied so far.
func (a *applier) members() []byte {
	if a.conf != nil {
		return a.conf
	}
	return a.s.Group(a.shard).Conf
}

// entry applies an entry, or refuses it if its epoch or version does not match. All replicas come to the same result.
func (a *applier) entry(i *Committed) (Outcome, error) {
	if i.Entry.Index <= a.state.index {
		return 0, nil
	}
	if i.Entry.Index != a.state.index+1 {
		return 0, corrupt("shard %d: entry %d follows %d", i.Shard, i.Entry.Index, a.state.index)
	}
	out := Applied
	t, err := i.batch(&a.decoded)
	if err != nil {
		return 0, err
	}
	if t != nil {
		if out, err = a.batch(i.Entry, t); err != nil {
			return 0, err
		}
	}
	if i.Conf != nil {
		a.conf, a.urgent = i.Conf, true
		a.key = appendSub(a.key[:0], a.shard, subConf)
		a.value = appendPlain(a.value[:0], i.Conf)
		a.set()
	}
	a.changed = a.changed || i.Entry.Term != a.state.term
	a.state.index, a.state.term = i.Entry.Index, i.Entry.Term
	a.state.hash = chain(a.state.hash, a.sums.entry(a.shard, i.Entry), out)
	if a.s.opts.RetainBytes > 0 {
		a.retaining = append(a.retaining, retainedEntry{i.Entry, a.state.hash})
	}
	return out, nil
}

// batch returns the batch in the entry, or nil if it contains none. If the batch has to be decoded, it is decoded into t.
func (i *Committed) batch(t *Batch) (*Batch, error) {
	if i.Entry.Type != Normal || len(i.Entry.Payload) == 0 {
		return nil, nil
	}
	if i.Batch != nil {
		return i.Batch, nil
	}
	if err := t.decode(i.Shard, i.Entry.Payload); err != nil {
		return nil, corrupt("log entry %d of shard %d: %v", i.Entry.Index, i.Shard, err)
	}
	return t, nil
}

// chain returns the FNV-1a hash of the previous hash, the entry's checksum and its outcome.
func chain(hash uint64, entry uint32, out Outcome) uint64 {
	for _, b := range [...]byte{byte(entry >> 24), byte(entry >> 16), byte(entry >> 8), byte(entry), byte(out)} {
		hash = (hash ^ uint64(b)) * 1099511628211
	}
	return hash
}

func (a *applier) batch(at LogEntry, t *Batch) (Outcome, error) {
	m, known, err := a.s.meta(t.Shard, t.Entity)
	if err != nil {
		return 0, err
	}
	faults := a.s.opts.Faults
	if t.Epoch != at.Term && !faults.NoEpochFence {
		return Refused, nil
	}
	if t.Version != m.version && t.Entity.Kind != id.Shard && !faults.NoVersionFence {
		return Refused, nil
	}
	if !known {
		if err := a.created(t.Entity); err != nil {
			return 0, err
		}
	}
	was := m
	a.events(t, &m)
	a.erase(t, m.version)
	a.files(t)
	if err := a.objects(t); err != nil {
		return 0, err
	}
	a.feed(t, at.Index)
	if len(t.Erased) > 0 {
		a.receipt(t, at.Index, a.members())
	}
	a.rows(t)
	m.effectSeq = a.effects(t, m.effectSeq)
	a.answers(t)
	m.wake = a.wake(t, m.wake)
	if was.version = m.version; !known || m != was { // the version need not be stored, because it is the seq of the last event
		a.key = appendRef(appendSub(a.key[:0], a.shard, subMeta), t.Entity)
		a.value = m.append(a.value[:0])
		a.set()
	}
	a.remember(t.Entity, m)
	return Applied, nil
}

// set records the key and the value in the buffers as a pending change.
func (a *applier) set() { a.g.pending.add(change{}, a.key, a.value) }

// insert is set for a key that does not exist.
func (a *applier) insert() { a.g.pending.add(change{inserts: true}, a.key, a.value) }

func (a *applier) del() { a.g.pending.add(change{deletes: true}, a.key, nil) }

// events writes events. A row for the public number is needed only where the difference between seq and public number changes, so
// a conversation without notes has only one such row.
func (a *applier) events(t *Batch, m *meta) {
	for _, e := range t.Events {
		if bend := a.s.opts.Faults.Bend; bend != nil {
			e.Data = bend(t.Shard, e.Seq, e.Data)
		}
		a.key = appendSeqKey(a.key[:0], t.Shard, subEvents, t.Entity, e.Seq)
		a.value = appendEvent(a.value[:0], e)
		a.set()
		m.version = max(m.version, e.Seq)
		gap := e.Seq - e.Pub + 1
		if e.Pub == 0 || gap == m.gap {
			continue
		}
		m.gap = gap
		a.key = appendSeqKey(a.key[:0], t.Shard, subPubs, t.Entity, e.Pub)
		a.value = binary.BigEndian.AppendUint64(append(a.value[:0], format), e.Seq)
		a.set()
	}
}

// erase replaces events by tombstones. Their numbers do not change, so no index changes.
func (a *applier) erase(t *Batch, version uint64) {
	for _, e := range t.Erased {
		if e.Seq == 0 || e.Seq > version {
			continue // there is no such event
		}
		a.key = appendSeqKey(a.key[:0], t.Shard, subEvents, t.Entity, e.Seq)
		a.value = appendEvent(a.value[:0], e)
		a.set()
	}
}

// files writes the references to attachments. They do not stay pending, because SweepFiles may run before lost entries are applied again.
func (a *applier) files(t *Batch) {
	for _, f := range t.Files {
		a.key, a.urgent = fileKey(a.key[:0], t.Shard, FileRef{t.Entity.ID, f.Hash}), true
		if f.Gone {
			a.del()
			continue
		}
		a.value = append(a.value[:0], format)
		a.set()
		a.named = append(a.named, FileRef{t.Entity.ID, f.Hash})
	}
}

func (a *applier) rows(t *Batch) {
	if t.Shard == 0 && t.Entity.Kind == id.Shard && len(t.Rows) > 0 {
		a.urgent = true // the records of the nodes are read from a folder before its log is applied again
	}
	for _, r := range t.Rows {
		a.key = appendRowKey(a.key[:0], t.Shard, t.Entity, r.Sub, r.Rest)
		if r.Delete {
			a.del()
			continue
		}
		a.value = append(a.value[:0], format)
		if r.Sub == SubNumbers {
			a.value = appendRef(a.value, t.Entity)
			if len(r.Rest) == 8 {
				a.s.highestNumber.Raise(binary.BigEndian.Uint64(r.Rest))
			}
		}
		a.value = append(a.value, r.Value...)
		a.set()
	}
}

func (a *applier) effects(t *Batch, seq uint64) uint64 {
	for _, e := range t.Effects {
		a.key = appendSeqKey(a.key[:0], t.Shard, subEffects, t.Entity, e.Seq)
		a.value = appendPlain(a.value[:0], e.Data)
		if e.Seq <= seq {
			a.set()
			continue
		}
		a.insert()
		seq = e.Seq
	}
	for _, f := range t.Finished {
		a.key = appendSeqKey(a.key[:0], t.Shard, subEffects, f.Entity, f.Seq)
		a.del()
	}
	return seq
}

func (a *applier) answers(t *Batch) {
	for _, k := range t.Keys {
		a.key = appendKeysKey(a.key[:0], t.Shard, t.Entity, k.Sender, k.Key)
		a.value = appendClientKey(a.value[:0], k)
		a.set()
		a.oldest = min(a.oldest, millis(k.At))
	}
	for _, r := range t.Received {
		a.key = appendReceivedKey(a.key[:0], t.Shard, t.Entity, r.Source, r.Seq)
		a.value = appendReceived(a.value[:0], r)
		a.set()
		a.oldest = min(a.oldest, millis(r.At))
	}
	for _, x := range t.Expire {
		if x.Received {
			a.key = appendReceivedKey(a.key[:0], t.Shard, x.Entity, x.Source, x.Seq)
		} else {
			a.key = appendKeysKey(a.key[:0], t.Shard, x.Entity, x.Sender, x.Key)
		}
		a.del()
	}
}

// wake moves the row of the entity's wake-up. An entity has no such row besides the one that its meta names.
func (a *applier) wake(t *Batch, old int64) int64 {
	due := millis(t.Wake.Due)
	if !t.Wake.Set || due == old {
		return old
	}
	if old != 0 {
		a.key = appendWakeKey(a.key[:0], t.Shard, old, t.Entity)
		a.del()
	}
	if due == 0 {
		return 0
	}
	a.key = appendWakeKey(a.key[:0], t.Shard, due, t.Entity)
	a.value = append(a.value[:0], format)
	a.insert()
	a.soonest = min(a.soonest, due)
	return due
}

// meta returns the data about an entity that apply needs, or false and the zero value if the entity does not exist. An entity
// that is not cached has no pending change of its row or its events.
func (s *Store) meta(shard uint16, e id.Ref) (meta, bool, error) {
	g := &s.groups[shard]
	if m, ok := g.applying.metas[e]; ok || g.applying.wouldBeCached(e) {
		return m, ok, nil
	}
	v, closer, err := s.db.withoutPending().Get(entityKey(shard, subMeta, e))
	if errors.Is(err, pebble.ErrNotFound) {
		return meta{}, false, nil
	}
	if err != nil {
		return meta{}, false, fmt.Errorf("journal: version of %s: %w", e, err)
	}
	m, err := readMeta(e, v)
	if err = errors.Join(err, closer.Close()); err != nil {
		return meta{}, false, err
	}
	prefix := entityKey(shard, subEvents, e)
	it, err := s.db.withoutPending().NewIter(&pebble.IterOptions{LowerBound: prefix, UpperBound: after(prefix)})
	if err != nil {
		return meta{}, false, fmt.Errorf("journal: version of %s: %w", e, err)
	}
	m.version = max(m.version, lastSeq(it, prefix))
	if err := errors.Join(it.Error(), it.Close()); err != nil {
		return meta{}, false, fmt.Errorf("journal: version of %s: %w", e, err)
	}
	return m, true, nil
}

// lastSeq returns the seq of the last event within the iterator's bounds, or 0 if there is none or the iterator has failed.
func lastSeq(it *pebble.Iterator, prefix []byte) uint64 {
	if !it.Last() || len(it.Key()) != len(prefix)+8 {
		return 0
	}
	return binary.BigEndian.Uint64(it.Key()[len(prefix):])
}

// Limits for the cached rows of apply, about 100 bytes each. When the shards together have more than maxMetas rows, each shard
// with more than maxShardMetas rows drops some of them whenever it has no pending changes. Dropped rows are read again when needed.
const (
	maxMetas      = 1 << 16
	maxShardMetas = 512
)

func (a *applier) remember(e id.Ref, m meta) {
	n := len(a.metas)
	if a.metas[e] = m; len(a.metas) > n {
		a.s.metas.Add(1)
	}
}

// isCached reports whether the row of an entity is in memory, which proves that the entity exists. Any goroutine may call it.
func (a *applier) isCached(e id.Ref) bool {
	a.g.pending.Lock()
	defer a.g.pending.Unlock()
	_, cached := a.metas[e]
	return cached
}

// preload caches a row that Load has read at an applied index, because a batch of the entity usually follows. It does nothing if
// the state has changed since. Any goroutine may call it.
func (a *applier) preload(e id.Ref, m meta, index uint64) {
	p := &a.g.pending
	p.Lock()
	defer p.Unlock()
	if p.state.index == index && a.s.metas.Load() < maxMetas {
		a.remember(e, m)
	}
}

// reset drops the cached rows and the pending changes, after the state in Pebble was read or replaced.
func (a *applier) reset(state applied) {
	p := &a.g.pending
	p.Lock()
	defer p.Unlock()
	p.state, p.stored, p.ops, p.data = state, state.index, nil, nil
	a.s.metas.Add(-int64(len(a.metas)))
	a.metas = map[id.Ref]meta{}
	a.g.newest.Store(nil)
}

// trim drops cached rows. It may be called only while nothing is pending.
func (a *applier) trim() {
	tooMany := func() bool { return len(a.metas) > maxShardMetas && a.s.metas.Load() > maxMetas }
	if !tooMany() {
		return
	}
	for e := range a.metas {
		if a.wouldBeCached(e) {
			a.cachedAbove = e.ID
		}
		delete(a.metas, e)
		if a.s.metas.Add(-1); !tooMany() {
			return
		}
	}
}
