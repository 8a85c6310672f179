package journal

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"sort"
	"sync"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2"

	"parley/engine/id"
)

// group is the in-memory state of one shard. The writer and the goroutine that applies entries each have their own part. Readers
// use mu, which contains what was written and applied, and pending.
type group struct {
	mu struct {
		sync.Mutex
		replica replica
		log     logState
		state   applied
		conf    []byte
		checks  fileChecks
		feed    feedCache

		retained retained // only appended to or replaced, like the slices of logState
	}
	checking sync.Mutex // held by MissingFiles

	writing struct {
		logState
		stored hardState // in Pebble; its commit index may be older than that of logState
		size   logSize
		round  uint64 // last round that has written to this shard
	}
	applying applier
	pending  pending

	wakes   wakeMark
	expiry  expiryMark
	named   atomic.Uint64         // see NamedUpTo
	erased  atomic.Uint64         // see ErasedUpTo
	changed atomic.Uint64         // see Feed.Changed
	newest  atomic.Pointer[id.ID] // highest id of a conversation; nil from the start and from setReplica until one is created
}

// logState is the state of a shard's log. Its slices are only appended to or replaced, because a reader may still be using an
// older version.
type logState struct {
	hard   hardState
	cut    entryPosition // entries up to this position were truncated
	last   uint64
	bytes  int             // known size of the payloads
	terms  []entryPosition // start of each term since the log was opened; Raft often asks for recent ones
	recent []LogEntry      // the last entries, up to recentBytes, which are applied next and sent to replicas that are up to date
	held   int             // size of the payloads in recent
}

// recentBytes limits the size of a shard's entries that are kept in memory in addition to the last one.
const recentBytes = 64 << 10

// replica is the stored row about this node's replica of a shard. Folders that were created before replicas existed have no such
// row: there, a shard with a hard state counts as held by replica 1.
type replica struct {
	state      ReplicaState
	id         uint64 // in the state Gone, the highest id that was ever used on this node
	installing uint64 // index of a snapshot whose installation has started; 0 = none
}

func (r replica) value() []byte { return words(uint64(r.state), r.id, r.installing) }

// held returns the group of a shard that this node holds or for whose first snapshot it waits.
func (s *Store) held(shard uint16) (*group, error) {
	if int(shard) >= len(s.groups) {
		return nil, fmt.Errorf("shard %d: %w", shard, ErrNotHeld)
	}
	g := &s.groups[shard]
	g.mu.Lock()
	defer g.mu.Unlock()
	if st := g.mu.replica.state; st != Held && st != Waiting {
		return nil, fmt.Errorf("shard %d: %w", shard, ErrNotHeld)
	}
	return g, nil
}

// Group returns the state of this node's replica of the shard, or the zero Group if the shard does not exist.
func (s *Store) Group(shard uint16) Group {
	if int(shard) >= len(s.groups) {
		return Group{}
	}
	g := &s.groups[shard]
	g.mu.Lock()
	defer g.mu.Unlock()
	m := &g.mu
	return Group{
		State: m.replica.state, Replica: m.replica.id,
		Hard: HardState{Term: m.log.hard.term, Vote: m.log.hard.vote, Commit: m.log.hard.commit},
		Conf: m.conf, First: m.log.cut.index + 1, Last: m.log.last,
		Applied: m.state.index, AppliedTerm: m.state.term, Hash: m.state.hash,
		LogBytes: m.log.bytes,
	}
}

// openGroups reads the state of the log and of the rows of all shards with one iterator.
func (s *Store) openGroups() error {
	it, err := s.db.withoutPending().NewIter(nil)
	if err != nil {
		return openError(s.opts.Dir, err)
	}
	for shard := range s.shards {
		if err := s.openGroup(it, shard); err != nil {
			return errors.Join(err, it.Close())
		}
	}
	return it.Close()
}

func (s *Store) openGroup(it *pebble.Iterator, shard uint16) error {
	g := &s.groups[shard]
	g.applying = applier{s: s, g: g, shard: shard}
	r, err := s.readReplica(it, shard)
	if err != nil {
		return err
	}
	g.mu.replica = r
	if r.state != Held && r.state != Waiting {
		return nil
	}
	l, state := &g.mu.log, &g.mu.state
	for _, w := range []struct {
		what string
		key  []byte
		into []*uint64
	}{
		{"hard state", shardKey(rangeHard, shard), []*uint64{&l.hard.term, &l.hard.vote, &l.hard.commit}},
		{"truncation", shardKey(rangeTrunc, shard), []*uint64{&l.cut.index, &l.cut.term}},
		{"applied index", subKey(shard, subApplied), []*uint64{&state.index, &state.term, &state.hash}},
	} {
		v, err := s.mustGet(it, w.what, shard, w.key)
		if err != nil {
			return err
		}
		if err := readWords(fmt.Sprintf("%s of shard %d in %s", w.what, shard, s.opts.Dir), v, w.into...); err != nil {
			return err
		}
	}
	if g.mu.conf, err = s.readConf(it, shard); err != nil {
		return err
	}
	if state.feed, err = s.readFloor(shard); err != nil {
		return err
	}
	if r.installing != 0 {
		if err := s.repairInstall(shard); err != nil {
			return err
		}
	}
	return s.openLog(it, shard)
}

// openLog finds the end of the log and compares it with the applied and the committed index.
func (s *Store) openLog(it *pebble.Iterator, shard uint16) error {
	g := &s.groups[shard]
	l, state := &g.mu.log, g.mu.state
	prefix := shardKey(rangeLog, shard)
	l.last = l.cut.index
	if it.SeekLT(after(prefix)) && bytes.HasPrefix(it.Key(), prefix) && indexOf(it.Key()) > l.cut.index {
		l.last = indexOf(it.Key())
		v, err := it.ValueAndErr()
		if err != nil {
			return openError(s.opts.Dir, err)
		}
		e, _, err := readEntry(shard, l.last, v)
		if err != nil {
			return err
		}
		l.terms = []entryPosition{{l.last, e.Term}}
	}
	if err := it.Error(); err != nil {
		return openError(s.opts.Dir, err)
	}
	if l.last < state.index || state.index < l.cut.index {
		return corrupt("the log of shard %d holds %d to %d, its state is at %d", shard, l.cut.index+1, l.last, state.index)
	}
	// The commit index on disk may be older than the state, because most changes of it are not written.
	g.writing.stored = l.hard
	if !s.opts.Faults.NoCommitClamp {
		l.hard.commit = max(l.hard.commit, state.index)
	}
	if l.hard.commit > l.last {
		return corrupt("the log of shard %d ends at %d and is known to be committed up to %d", shard, l.last, l.hard.commit)
	}
	g.applying.reset(state)
	g.writing.logState = *l
	g.writing.size.reset(l.cut.index, l.last)
	g.mu.checks.all = true
	g.named.Store(state.index)
	g.erased.Store(state.index)
	g.changed.Store(state.index)
	return nil
}

// mustGet returns the value of a key. It is an error if the key does not exist.
func (s *Store) mustGet(it *pebble.Iterator, what string, shard uint16, key []byte) ([]byte, error) {
	v, err := s.get(it, key)
	if err == nil && v == nil {
		return nil, corrupt("%s of shard %d is missing in %s", what, shard, s.opts.Dir)
	}
	return v, err
}

// get returns the value of a key, or nil if the key does not exist. The value is valid until the iterator is moved.
func (s *Store) get(it *pebble.Iterator, key []byte) ([]byte, error) {
	if !it.SeekGE(key) || !bytes.Equal(it.Key(), key) {
		if err := it.Error(); err != nil {
			return nil, openError(s.opts.Dir, err)
		}
		return nil, nil
	}
	v, err := it.ValueAndErr()
	if err != nil {
		return nil, openError(s.opts.Dir, err)
	}
	return v, nil
}

func (s *Store) readReplica(it *pebble.Iterator, shard uint16) (replica, error) {
	v, err := s.get(it, shardKey(rangeRepl, shard))
	if err != nil {
		return replica{}, err
	}
	if v != nil {
		var r replica
		var state uint64
		err := readWords(fmt.Sprintf("replica of shard %d", shard), v, &state, &r.id, &r.installing)
		r.state = ReplicaState(state)
		if err == nil && (r.state < Held || r.state > Gone) {
			err = corrupt("replica of shard %d is in state %d", shard, state)
		}
		return r, err
	}
	if v, err = s.get(it, shardKey(rangeHard, shard)); err != nil || v == nil {
		return replica{}, err
	}
	return replica{state: Held, id: founder}, nil
}

func (s *Store) readConf(it *pebble.Iterator, shard uint16) ([]byte, error) {
	v, err := s.get(it, subKey(shard, subConf))
	if err != nil || v == nil {
		return nil, err
	}
	return readPlain(fmt.Sprintf("members of shard %d", shard), v)
}

// termOf returns the term of an entry, or false if its index is below the first one in terms.
func (l *logState) termOf(index uint64) (uint64, bool) {
	n := sort.Search(len(l.terms), func(i int) bool { return l.terms[i].index > index })
	if n == 0 {
		return 0, false
	}
	return l.terms[n-1].term, true
}

// note appends an entry.
func (l *logState) note(e LogEntry) {
	l.last = e.Index
	if n := len(l.terms); n == 0 || l.terms[n-1].term != e.Term {
		l.terms = append(l.terms, entryPosition{e.Index, e.Term})
	}
	l.recent = append(l.recent, e)
	l.held += len(e.Payload)
	n := 0
	for ; l.held > recentBytes && n < len(l.recent)-1; n++ {
		l.held -= len(l.recent[n].Payload)
	}
	l.recent = l.recent[n:]
}

// rewind removes the entries starting with index.
func (l *logState) rewind(index uint64) {
	n := sort.Search(len(l.terms), func(i int) bool { return l.terms[i].index >= index })
	l.terms = slices.Clone(l.terms[:n])
	n = sort.Search(len(l.recent), func(i int) bool { return l.recent[i].Index >= index })
	for _, e := range l.recent[n:] {
		l.held -= len(e.Payload)
	}
	l.recent = slices.Clone(l.recent[:n])
	l.last = index - 1
}

// cutTo removes the entries up to and including the position.
func (l *logState) cutTo(p entryPosition) {
	l.cut = p
	if n := sort.Search(len(l.terms), func(i int) bool { return l.terms[i].index > p.index }); n > 1 {
		l.terms = l.terms[n-1:]
	}
	n := sort.Search(len(l.recent), func(i int) bool { return l.recent[i].Index > p.index })
	for _, e := range l.recent[:n] {
		l.held -= len(e.Payload)
	}
	l.recent = l.recent[n:]
}

// recentEntries returns the entries from lo to hi if all of them are in memory.
func (l *logState) recentEntries(lo, hi uint64) []LogEntry {
	if len(l.recent) == 0 || lo < l.recent[0].Index {
		return nil
	}
	first := l.recent[0].Index
	return l.recent[lo-first : hi-first]
}
