package list

import (
	"encoding/binary"
	"errors"
	"fmt"
	"sync"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/index/store"
)

// The keys of the store begin with one of these bytes. Except for keyNumber, the shard follows.
const (
	keyCursor  = 1 // log index up to which the shard is written
	keyOpen    = 2 // by its id, the record of a conversation that has not ended
	keyEnded   = 3 // likewise, of one that has
	keyPosting = 4 // see postings.go
	keySize    = 5 // by a term, its size
	keyNumber  = 6 // by a number of the dictionary, its id
	keyFormer  = 7 // see formerKey
)

func key(kind byte, shard uint16, i ...id.ID) []byte {
	k := binary.BigEndian.AppendUint16([]byte{kind}, shard)
	for _, i := range i {
		k = append(k, i[:]...)
	}
	return k
}

// shard is the part of the index that follows one shard's log.
type shard struct {
	index  *Index
	number uint16

	mu struct {
		sync.Mutex
		known   bool   // false until the shard is read
		partial bool   // it is being rebuilt: queries get what is there, and do not report it as covered
		at      uint64 // log index that the state in memory has reached, 0 = none
		dirty   bool   // the store is behind
		tracked map[id.ID]*tracked
		changed map[id.ID]*tracked // since the store was written
		stale   map[id.ID]*tracked // changed since their entries were made
		groups  groups
		sizes   sizes
		scans   uint64 // of the groups so far

		dueVersion uint64 // of the configuration at the last query that needed the times of targets
	}
}

// load reads the shard from the store and returns its cursor.
func (s *shard) load() (uint64, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.clear()
	at, err := s.read()
	if err != nil {
		s.clear()
		return 0, fmt.Errorf("conversations: read shard %d: %w", s.number, err)
	}
	if at != feed.Partial {
		s.mu.known, s.mu.at = at > 0, at
	}
	return at, nil
}

func (s *shard) clear() {
	s.mu.partial = false
	s.mu.known, s.mu.at, s.mu.dirty, s.mu.sizes, s.mu.groups = false, 0, false, sizes{}, groups{}
	s.mu.tracked, s.mu.changed, s.mu.stale = map[id.ID]*tracked{}, map[id.ID]*tracked{}, map[id.ID]*tracked{}
}

func (s *shard) read() (uint64, error) {
	stored := s.index.store
	cursor, err := stored.Get(key(keyCursor, s.number))
	if err != nil || len(cursor) != 8 {
		return 0, err
	}
	if binary.BigEndian.Uint64(cursor) == feed.Partial {
		return feed.Partial, nil
	}
	for e, err := range stored.Prefix(key(keyOpen, s.number)) {
		if err != nil {
			return 0, err
		}
		t, err := readRecord(id.FromBytes(e.Key[3:]), e.Value)
		if err != nil {
			return 0, err
		}
		s.mu.tracked[t.id], s.mu.stale[t.id] = t, t
	}
	for e, err := range stored.Prefix(key(keySize, s.number)) {
		if err != nil {
			return 0, err
		}
		s.setSize(term{termKind(e.Key[3]), id.FromBytes(e.Key[4:])}, decodeSize(e.Value))
	}
	return binary.BigEndian.Uint64(cursor), nil
}

func (s *shard) setSize(t term, to size) {
	if s.mu.sizes.set(t, to); t.kind == byScope {
		s.index.scopes.add(t.of)
	}
}

// drop removes the shard from memory and from the store.
func (s *shard) drop() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.clear()
	return s.index.forget(s.number)
}

// beginRebuild empties the shard.
func (s *shard) beginRebuild() error {
	if err := s.drop(); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.known, s.mu.partial = true, true
	return nil
}

// endRebuild marks the shard as complete up to a log index, or up to the changes that were applied meanwhile.
func (s *shard) endRebuild(at uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.at, s.mu.partial, s.mu.dirty = max(s.mu.at, at), false, true
}

// apply applies events to a conversation.
func (s *shard) apply(c id.ID, events []journal.Event) error {
	if len(events) == 0 {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	t, err := s.find(c, events[0].Seq == 1)
	if err != nil {
		return err
	}
	erased := false
	for _, raw := range events {
		e, err := event.Decode(raw.Data, func() event.Message { return &conv.Event{} })
		if err != nil {
			s.index.broken(c, raw, err)
			continue
		}
		t.apply(&e)
		erased = erased || e.Erased != ""
	}
	if erased {
		t.lostText = true
		keys, err := s.textKeys(t)
		if err != nil {
			return err
		}
		s.index.erased = append(s.index.erased, keys...)
	}
	if s.mu.stale[c] = t; s.mu.changed[c] == nil {
		s.index.changed++
		s.mu.changed[c], s.mu.dirty = t, true
	}
	return nil
}

// errUnknown causes the shard to be read again, because its cursor is deleted.
var errUnknown = errors.New("conversations: event of a conversation that is not in the index")

// find returns a conversation. With begins it may be new. One that has ended and was written is tracked again. Its first
// event may appear a second time, without its text.
func (s *shard) find(c id.ID, begins bool) (*tracked, error) {
	if t := s.mu.tracked[c]; t != nil {
		return t, nil
	}
	data, err := s.index.store.Get(key(keyEnded, s.number, c))
	if err != nil {
		return nil, err
	}
	if data == nil && begins {
		t := &tracked{id: c, state: conversation.New()}
		s.mu.tracked[c] = t
		return t, nil
	}
	if data == nil {
		s.clear() // else a write for another shard would store the cursor again
		return nil, errors.Join(fmt.Errorf("%s in shard %d: %w", c, s.number, errUnknown), s.index.forget(s.number))
	}
	t, err := readRecord(c, data)
	if err != nil {
		return nil, err
	}
	s.mu.tracked[c] = t
	return t, nil
}

// setIndex records the log index up to which the shard is applied in memory.
func (s *shard) setIndex(at uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.known, s.mu.at, s.mu.dirty = true, at, true
}

// seqs returns the last event of each conversation, nil before the shard was read.
func (s *shard) seqs() (map[id.ID]uint64, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.mu.known {
		return nil, nil
	}
	all := map[id.ID]uint64{}
	var e entry
	for posting, err := range s.index.store.Prefix(append(key(keyPosting, s.number), byte(byContact))) {
		if err != nil {
			return nil, err
		}
		e.read(&reader{posting.Value}, 0)
		all[conversationOf(posting.Key)] = uint64(e.seq)
	}
	for c, t := range s.mu.tracked {
		all[c] = t.seq
	}
	return all, nil
}

// refresh updates the entries of the shard. The time left depends on the configuration, which changes without an event of the conversation.
func (s *shard) refresh(needsDue bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if needsDue && s.index.opts.Config != nil {
		s.markOutdatedDue(s.index.opts.Config())
	}
	s.update()
}

// markOutdatedDue marks the conversations whose targets a new configuration may have moved. The caller holds the lock.
func (s *shard) markOutdatedDue(config *centre.Config) {
	if config.Version == s.mu.dueVersion {
		return
	}
	s.mu.dueVersion = config.Version
	for c, t := range s.mu.tracked {
		if t.dueBasis != listing.DueBasisOf(config, s.index.ids.id(t.entry.queue), t.policy) {
			s.mu.stale[c] = t
		}
	}
}

// update makes the entries of the conversations that have changed. The caller holds the lock.
func (s *shard) update() {
	if len(s.mu.stale) == 0 {
		return
	}
	for _, t := range s.mu.stale {
		before := t.entry
		t.refresh(s.index)
		s.recordConversation(t, &before)
		if s.mu.groups.file(t) {
			s.index.scopes.add(scopeOf(&t.entry))
		}
	}
	s.mu.stale = map[id.ID]*tracked{} // clear would keep its largest size, which each iteration pays for
}

// save adds what has changed to a batch, and returns by how much that changes the sizes of terms.
func (s *shard) save(b *store.Batch) (growth map[term]size) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.mu.dirty {
		return nil
	}
	p := postings{batch: b, shard: s.number, growth: map[term]size{}}
	s.update()
	for c, t := range s.mu.changed {
		if t.posted != nil {
			p.remove(t.posted, &t.entry)
			b.Delete(key(keyEnded, s.number, c))
		}
		if !t.entry.ended() {
			b.Set(key(keyOpen, s.number, c), t.record(nil))
			continue
		}
		b.Delete(key(keyOpen, s.number, c))
		b.Set(key(keyEnded, s.number, c), t.record(&t.entry))
		p.add(&t.entry, t.searchText())
	}
	for t, n := range p.growth {
		b.Set(sizeKey(s.number, t), n.plus(s.mu.sizes.of(t)).encode())
	}
	cursor := s.mu.at
	if s.mu.partial {
		cursor = feed.Partial
	}
	b.Set(key(keyCursor, s.number), binary.BigEndian.AppendUint64(nil, cursor))
	return p.growth
}

// written removes the conversations that have ended from memory after they were written to the store. growth is the result of save.
func (s *shard) written(growth map[term]size) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for c, t := range s.mu.changed {
		if t.posted = nil; t.entry.ended() {
			s.mu.groups.remove(t)
			delete(s.mu.tracked, c)
			delete(s.mu.stale, c)
		} else {
			s.mu.groups.file(t)
		}
	}
	for t, n := range growth {
		s.setSize(t, n.plus(s.mu.sizes.of(t)))
	}
	clear(s.mu.changed)
	s.mu.dirty = false
}

// view returns the present state of a conversation, nil if it was removed.
func (s *shard) view(c id.ID) (*conv.View, error) {
	s.mu.Lock()
	t := s.mu.tracked[c]
	if t != nil {
		defer s.mu.Unlock()
		if s.update(); t.row == nil {
			t.row = t.view()
		}
		return t.row, nil
	}
	s.mu.Unlock()
	data, err := s.index.store.Get(key(keyEnded, s.number, c))
	if err != nil || data == nil {
		return nil, err
	}
	if t, err = readRecord(c, data); err != nil {
		return nil, err
	}
	return t.view(), nil
}

// view returns the fields that lists show, because a page must fit into one response of a node.
func (t *tracked) view() *conv.View {
	v := t.state.View()
	v.Id, v.Page, v.Comment, v.Marks, v.Deleted, v.Transfers = t.id.Bytes(), "", conversation.Shorten(v.Comment), nil, nil, nil
	v.Sides, v.BlindCopied, v.RatingState = nil, nil, nil
	v.Rank = &conv.Rank{Priority: v.Rank.GetPriority()}
	if l := v.Last; l != nil && len(l.Attachments) > 1 {
		v.Last = &conv.Posted{Text: l.Text, Attachments: l.Attachments[:1], By: l.By}
	}
	return v
}
