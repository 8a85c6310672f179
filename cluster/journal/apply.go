package journal

import (
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2"

	"parley/engine/id"
)

// applier collects the changes of several entries in one Pebble batch. The entries may belong to several shards.
type applier struct {
	s       *Store
	b       *pebble.Batch
	round   uint64
	touched []uint16
	key     []byte
	value   []byte
}

// shardState is the state of a shard while a batch is built. It becomes visible to readers when the batch is committed.
type shardState struct {
	applied
	conf    []byte
	named   []FileRef // attachments that events have started to reference
	moved   bool      // an entry was applied
	erased  bool      // text was erased
	changed bool      // the feed has changed, and its readers have to be informed
	wake    int64     // earliest wake-up that was set, ms
	stamp   int64     // earliest time of a client key or received effect, ms
}

func (s *Store) newApplier() *applier {
	return &applier{s: s, b: s.db.NewBatch(), round: s.batches.Add(1)}
}

// Apply applies committed entries to the state in the given order. The applied index, the hash and the members of each shard
// change in the same atomic step. Apply does not sync: after a crash, missing entries are applied again from the log. An entry
// that was already applied is skipped, and its outcome is 0. Several goroutines may call Apply for different shards, but not
// while Install, Join or Leave runs for a shard.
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
	a := s.newApplier()
	defer a.b.Close()
	outcomes := make([]Outcome, len(items))
	for n := range items {
		out, err := a.entry(&items[n])
		if err != nil {
			s.fatal(err)
			return nil, err
		}
		outcomes[n] = out
	}
	if err := a.commit(); err != nil {
		s.fatal(err)
		return nil, err
	}
	if s.dead.Load() != nil {
		return nil, ErrStopped
	}
	s.metrics.ended(items, outcomes)
	return outcomes, nil
}

// commit writes the collected changes and the applied index of each shard in one step, so that a crash cannot separate them.
func (a *applier) commit() error {
	for _, shard := range a.touched {
		st := &a.s.groups[shard].applying
		if !st.moved {
			continue
		}
		a.key = append(a.key[:0], rangeState, byte(shard>>8), byte(shard), byte(subApplied))
		a.value = append(a.value[:0], st.value()...)
		a.set()
	}
	if err := a.s.db.Apply(a.b, pebble.NoSync); err != nil {
		return fmt.Errorf("journal: apply: %w", err)
	}
	for _, shard := range a.touched {
		g := &a.s.groups[shard]
		st := &g.applying
		g.mu.Lock()
		a.s.cacheChanges(g)
		g.mu.state, g.mu.conf = st.applied, st.conf
		g.mu.checks.add(st.named)
		g.mu.Unlock()
		if len(st.named) > 0 {
			g.named.Store(st.index)
		}
		if st.erased {
			g.erased.Store(st.index)
		}
		if st.changed {
			g.changed.Store(st.index)
			a.s.changed(shard)
		}
		if st.wake != farFuture {
			g.wakes.lower(st.wake)
		}
		if st.stamp != farFuture {
			g.expiry.lower(st.stamp)
		}
		a.s.trim(g)
	}
	return nil
}

// state returns the working state of a shard. A new batch starts from the state after the previous one.
func (a *applier) state(shard uint16) *shardState {
	g := &a.s.groups[shard]
	if g.applying.round != a.round {
		g.mu.Lock()
		g.applying.shardState = shardState{applied: g.mu.state, conf: g.mu.conf, wake: farFuture, stamp: farFuture}
		g.mu.Unlock()
		g.applying.round = a.round
		a.touched = append(a.touched, shard)
	}
	return &g.applying.shardState
}

// entry applies an entry, or refuses it if its epoch or version does not match. All replicas come to the same result.
func (a *applier) entry(i *Committed) (Outcome, error) {
	st := a.state(i.Shard)
	if i.Entry.Index <= st.index {
		return 0, nil
	}
	if i.Entry.Index != st.index+1 {
		return 0, corrupt("shard %d: entry %d follows %d", i.Shard, i.Entry.Index, st.index)
	}
	out := Applied
	t, err := i.batch()
	if err != nil {
		return 0, err
	}
	if t != nil {
		if out, err = a.batch(i.Entry, t); err != nil {
			return 0, err
		}
	}
	if i.Conf != nil {
		st.conf = i.Conf
		a.key = append(a.key[:0], rangeState, byte(i.Shard>>8), byte(i.Shard), byte(subConf))
		a.value = appendPlain(a.value[:0], i.Conf)
		a.set()
	}
	st.changed = st.changed || i.Entry.Term != st.term
	st.applied = applied{index: i.Entry.Index, term: i.Entry.Term, hash: chain(st.hash, entrySum(i.Shard, i.Entry), out), feed: st.feed}
	st.moved = true
	return out, nil
}

// batch returns the batch in the entry, or nil if it contains none.
func (i *Committed) batch() (*Batch, error) {
	if i.Entry.Type != Normal || len(i.Entry.Payload) == 0 {
		return nil, nil
	}
	if i.Batch != nil {
		return i.Batch, nil
	}
	t, err := decodeBatch(i.Shard, i.Entry.Payload)
	if err != nil {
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
		if err := a.s.created(t.Shard, t.Entity); err != nil {
			return 0, err
		}
	}
	was := m
	a.events(t, &m)
	a.erase(t, m.version)
	a.files(t)
	a.feed(t, at.Index)
	if len(t.Erased) > 0 {
		a.receipt(t, at.Index, a.state(t.Shard).conf)
	}
	a.rows(t)
	m.effectSeq = a.effects(t, m.effectSeq)
	a.answers(t)
	m.wake = a.wake(t, m.wake)
	if was.version = m.version; !known || m != was { // the version need not be stored, because it is the seq of the last event
		a.key = appendRef(append(a.key[:0], rangeState, byte(t.Shard>>8), byte(t.Shard), byte(subMeta)), t.Entity)
		a.value = m.append(a.value[:0])
		a.set()
	}
	a.s.remember(t.Shard, t.Entity, m)
	return Applied, nil
}

// set adds the key and the value to the Pebble batch, which copies both. An error can only be a programming error.
func (a *applier) set() {
	if err := a.b.Set(a.key, a.value, nil); err != nil {
		panic(fmt.Sprintf("journal: set in a batch: %v", err))
	}
}

func (a *applier) del(key []byte) {
	if err := a.b.Delete(key, nil); err != nil {
		panic(fmt.Sprintf("journal: delete in a batch: %v", err))
	}
}

// events writes events. A row for the public number is needed only where the difference between seq and public number changes, so
// a conversation without notes has only one such row.
func (a *applier) events(t *Batch, m *meta) {
	for _, e := range t.Events {
		if bend := a.s.opts.Faults.Bend; bend != nil {
			e.Data = bend(t.Shard, e.Seq, e.Data)
		}
		a.key = a.seqKey(t.Shard, subEvents, t.Entity, e.Seq)
		a.value = appendEvent(a.value[:0], e)
		a.set()
		m.version = max(m.version, e.Seq)
		gap := e.Seq - e.Pub + 1
		if e.Pub == 0 || gap == m.gap {
			continue
		}
		m.gap = gap
		a.key = a.seqKey(t.Shard, subPubs, t.Entity, e.Pub)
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
		a.key = a.seqKey(t.Shard, subEvents, t.Entity, e.Seq)
		a.value = appendEvent(a.value[:0], e)
		a.set()
	}
}

func (a *applier) files(t *Batch) {
	for _, f := range t.Files {
		a.key = fileKey(a.key[:0], t.Shard, FileRef{t.Entity.ID, f.Hash})
		if f.Gone {
			a.del(a.key)
			continue
		}
		a.value = append(a.value[:0], format)
		a.set()
		st := a.state(t.Shard)
		st.named = append(st.named, FileRef{t.Entity.ID, f.Hash})
	}
}

func (a *applier) seqKey(s uint16, sub Sub, e id.Ref, seq uint64) []byte {
	k := appendRef(append(a.key[:0], rangeState, byte(s>>8), byte(s), byte(sub)), e)
	return binary.BigEndian.AppendUint64(k, seq)
}

func (a *applier) rows(t *Batch) {
	for _, r := range t.Rows {
		a.key = rowKey(t.Shard, t.Entity, r.Sub, r.Rest)
		if r.Delete {
			a.del(a.key)
			continue
		}
		a.value = append(a.value[:0], format)
		if r.Sub == SubNumbers {
			a.value = appendRef(a.value, t.Entity)
		}
		a.value = append(a.value, r.Value...)
		a.set()
	}
}

func (a *applier) effects(t *Batch, seq uint64) uint64 {
	for _, e := range t.Effects {
		a.key = a.seqKey(t.Shard, subEffects, t.Entity, e.Seq)
		a.value = appendPlain(a.value[:0], e.Data)
		a.set()
		seq = max(seq, e.Seq)
	}
	for _, f := range t.Finished {
		a.del(seqKey(t.Shard, subEffects, f.Entity, f.Seq))
	}
	return seq
}

func (a *applier) answers(t *Batch) {
	for _, k := range t.Keys {
		a.key = clientKey(t.Shard, t.Entity, k.Sender, k.Key)
		a.value = appendClientKey(a.value[:0], k)
		a.set()
		a.stamp(t.Shard, millis(k.At))
	}
	for _, r := range t.Received {
		a.key = receivedKey(t.Shard, t.Entity, r.Source, r.Seq)
		a.value = appendReceived(a.value[:0], r)
		a.set()
		a.stamp(t.Shard, millis(r.At))
	}
	for _, x := range t.Expire {
		if x.Received {
			a.del(receivedKey(t.Shard, x.Entity, x.Source, x.Seq))
			continue
		}
		a.del(clientKey(t.Shard, x.Entity, x.Sender, x.Key))
	}
}

func (a *applier) stamp(shard uint16, at int64) {
	st := a.state(shard)
	st.stamp = min(st.stamp, at)
}

func (a *applier) wake(t *Batch, old int64) int64 {
	due := millis(t.Wake.Due)
	if !t.Wake.Set || due == old {
		return old
	}
	if old != 0 {
		a.del(wakeKey(t.Shard, old, t.Entity))
	}
	if due == 0 {
		return 0
	}
	a.key = wakeKey(t.Shard, due, t.Entity)
	a.value = append(a.value[:0], format)
	a.set()
	st := a.state(t.Shard)
	st.wake = min(st.wake, due)
	return due
}

// meta returns the data about an entity that apply needs, or false and the zero value if the entity does not exist.
func (s *Store) meta(shard uint16, e id.Ref) (meta, bool, error) {
	g := &s.groups[shard]
	if m, ok := g.applying.metas[e]; ok || g.isNew(e) {
		return m, ok, nil
	}
	v, closer, err := s.db.Get(entityKey(shard, subMeta, e))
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
	it, err := s.db.NewIter(&pebble.IterOptions{LowerBound: prefix, UpperBound: after(prefix)})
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
// with more than maxShardMetas rows drops some of them after each batch. Dropped rows are read again when they are needed.
const (
	maxMetas      = 1 << 16
	maxShardMetas = 512
)

func (s *Store) remember(shard uint16, e id.Ref, m meta) {
	g := &s.groups[shard]
	if _, known := g.applying.metas[e]; !known {
		s.metas.Add(1)
	}
	g.applying.metas[e] = m
}

func (s *Store) trim(g *group) {
	for e := range g.applying.metas {
		if len(g.applying.metas) <= maxShardMetas || s.metas.Load() <= maxMetas {
			return
		}
		delete(g.applying.metas, e)
		s.metas.Add(-1)
	}
}
