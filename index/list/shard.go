package list

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"sync"

	"parley/cluster/journal"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/index/store"
)

// The keys of the store: one of these bytes, the shard, and all but the cursor an id.
const (
	keyCursor = 1 // log index up to which the shard is written
	keyOpen   = 2 // record of a conversation that is not closed
	keyClosed = 3 // record of one that is
	keyEntry  = 4 // its entry: all entries are read when the index is opened, no records of closed conversations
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
		at      uint64 // log index that the state in memory has reached, 0 = none
		dirty   bool   // the store is behind
		tracked map[id.ID]*tracked
		changed map[id.ID]bool // of those tracked, since the store was written
		closed  closedSet

		dueVersion uint64 // of the configuration at the last query by the time left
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
	s.mu.known, s.mu.at = at > 0, at
	return at, nil
}

func (s *shard) clear() {
	s.mu.known, s.mu.at, s.mu.dirty, s.mu.closed = false, 0, false, closedSet{}
	s.mu.tracked, s.mu.changed = map[id.ID]*tracked{}, map[id.ID]bool{}
}

func (s *shard) read() (uint64, error) {
	stored := s.index.store
	cursor, err := stored.Get(key(keyCursor, s.number))
	if err != nil || len(cursor) != 8 {
		return 0, err
	}
	for e, err := range stored.Prefix(key(keyOpen, s.number)) {
		if err != nil {
			return 0, err
		}
		t, err := readRecord(e.Value)
		if err != nil {
			return 0, err
		}
		s.mu.tracked[id.FromBytes(e.Key[3:])] = t
	}
	for e, err := range stored.Prefix(key(keyEntry, s.number)) {
		if err != nil {
			return 0, err
		}
		c, text, err := s.index.readEntry(id.FromBytes(e.Key[3:]), e.Value)
		if err != nil {
			return 0, err
		}
		s.mu.closed.add(c, text)
	}
	return binary.BigEndian.Uint64(cursor), nil
}

// drop removes the shard from memory and from the store.
func (s *shard) drop() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.clear()
	return s.index.forget(s.number)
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
	for _, raw := range events {
		e, err := event.Decode(raw.Data, func() event.Message { return &conv.Event{} })
		if err != nil {
			s.index.broken(c, raw, err)
			continue
		}
		t.apply(&e)
		s.index.erased = s.index.erased || e.Erased != ""
	}
	if !s.mu.changed[c] {
		s.index.changed++
		s.mu.changed[c], s.mu.dirty = true, true
	}
	return nil
}

// errUnknown causes the shard to be read again, because its cursor is deleted.
var errUnknown = errors.New("conversations: event of a conversation that is not in the index")

// find returns a conversation. With begins it may be new. A closed conversation that was written is tracked again. Its first
// event may appear a second time, without its text.
func (s *shard) find(c id.ID, begins bool) (*tracked, error) {
	if t := s.mu.tracked[c]; t != nil {
		return t, nil
	}
	data, err := s.index.store.Get(key(keyClosed, s.number, c))
	if err != nil {
		return nil, err
	}
	if data == nil && begins {
		t := &tracked{state: conversation.New(), stale: true}
		s.mu.tracked[c] = t
		return t, nil
	}
	if data == nil {
		s.clear() // else a write for another shard would store the cursor again
		return nil, errors.Join(fmt.Errorf("%s in shard %d: %w", c, s.number, errUnknown), s.index.forget(s.number))
	}
	t, err := readRecord(data)
	if err != nil {
		return nil, err
	}
	t.written = true
	s.mu.closed.remove(c)
	s.mu.tracked[c] = t
	return t, nil
}

// setIndex records the log index up to which the shard is applied in memory.
func (s *shard) setIndex(at uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.known, s.mu.at, s.mu.dirty = true, at, true
}

// seqs returns the last event of each known conversation. Before the shard was read, none is known.
func (s *shard) seqs() map[id.ID]uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.known = s.mu.at > 0
	all := make(map[id.ID]uint64, len(s.mu.tracked))
	for c, t := range s.mu.tracked {
		all[c] = t.seq
	}
	for _, b := range &s.mu.closed {
		for _, e := range b.entries {
			all[e.id] = uint64(e.seq)
		}
	}
	return all
}

// save adds what has changed to a batch.
func (s *shard) save(b *store.Batch) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.mu.dirty {
		return
	}
	for c := range s.mu.changed {
		t := s.mu.tracked[c]
		if t.ended(s.index, c) {
			b.Delete(key(keyOpen, s.number, c))
			b.Set(key(keyClosed, s.number, c), t.record())
			b.Set(key(keyEntry, s.number, c), s.index.entryValue(&t.entry, t.text))
		} else {
			b.Set(key(keyOpen, s.number, c), t.record())
			if t.written {
				b.Delete(key(keyClosed, s.number, c))
				b.Delete(key(keyEntry, s.number, c))
			}
		}
	}
	if s.mu.at > 0 {
		b.Set(key(keyCursor, s.number), binary.BigEndian.AppendUint64(nil, s.mu.at))
	}
}

// written removes closed conversations from memory after they were written to the store.
func (s *shard) written() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for c := range s.mu.changed {
		if t := s.mu.tracked[c]; t.ended(s.index, c) {
			s.mu.closed.add(t.entry, t.text)
			delete(s.mu.tracked, c)
		}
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
		return t.view(c), nil
	}
	s.mu.Unlock()
	data, err := s.index.store.Get(key(keyClosed, s.number, c))
	if err != nil || data == nil {
		return nil, err
	}
	if t, err = readRecord(data); err != nil {
		return nil, err
	}
	return t.view(c), nil
}

// view returns the fields that lists show, because a page must fit into one response of a node.
func (t *tracked) view(c id.ID) *conv.View {
	v := t.state.View()
	v.Id, v.Page, v.Comment, v.Marks, v.Deleted, v.Transfers = c.Bytes(), "", conversation.Shorten(v.Comment), nil, nil, nil
	v.Rank = &conv.Rank{Priority: v.Rank.GetPriority()}
	if l := v.Last; l != nil && len(l.Attachments) > 1 {
		v.Last = &conv.Posted{Text: l.Text, Attachments: l.Attachments[:1], By: l.By}
	}
	return v
}

// entryValue encodes an entry without its id, which is in the key, and its text.
func (x *Index) entryValue(e *entry, text []byte) []byte {
	b := make([]byte, 0, 256+len(text))
	for _, ms := range [...]int64{e.times.Started, e.times.Active, e.times.Unanswered} {
		b = binary.BigEndian.AppendUint64(b, uint64(ms))
	}
	for _, n := range [...]uint32{e.seq, e.rated, e.lasted, e.deleted, e.unsent} {
		b = binary.BigEndian.AppendUint32(b, n)
	}
	b = append(b, byte(e.status), 0, e.score, e.style)
	if e.abandoned {
		b[len(b)-3] |= 1
	}
	if e.ticket {
		b[len(b)-3] |= 2
	}
	if e.queueByRule {
		b[len(b)-3] |= 4
	}
	b = appendIDs(b, e.contact, x.ids.id(e.queue), x.ids.id(e.owner), x.ids.id(e.inbox), x.ids.id(e.topic))
	b = appendSets(b, x.agents.members(e.agents), x.agents.members(e.present), x.labels.members(e.labels))
	for _, n := range e.counted {
		b = appendSets(b, x.queues.members(n))
	}
	return append(b, text...)
}

func appendSets(b []byte, all ...[]id.ID) []byte {
	for _, set := range all {
		b = appendIDs(binary.BigEndian.AppendUint16(b, uint16(len(set))), set...)
	}
	return b
}

func appendIDs(b []byte, all ...id.ID) []byte {
	for _, i := range all {
		b = append(b, i[:]...)
	}
	return b
}

func (x *Index) readEntry(c id.ID, b []byte) (e entry, text []byte, err error) {
	r := entryReader{b}
	e = entry{id: c, times: listing.Times{Started: int64(r.uint64()), Active: int64(r.uint64()), Unanswered: int64(r.uint64())}}
	e.seq, e.rated, e.lasted, e.deleted, e.unsent = r.uint32(), r.uint32(), r.uint32(), r.uint32(), r.uint32()
	flags := r.take(4)
	e.status, e.abandoned, e.ticket, e.score, e.style = conv.Status(flags[0]), flags[1]&1 != 0, flags[1]&2 != 0, flags[2], flags[3]
	own := r.ids(5)
	e.contact, e.queue, e.owner, e.inbox = own[0], x.ids.number(own[1]), x.ids.number(own[2]), x.ids.number(own[3])
	e.topic, e.queueByRule = x.ids.number(own[4]), flags[1]&4 != 0
	e.agents, e.present, e.labels = x.agents.number(r.set()), x.agents.number(r.set()), x.labels.number(r.set())
	for n := range e.counted {
		e.counted[n] = x.queues.number(r.set())
	}
	if r.rest == nil {
		return entry{}, nil, errRecord
	}
	return e, r.rest, nil
}

// entryReader reads a value of entryValue, or a record. rest is nil if the value was too short.
type entryReader struct{ rest []byte }

func (r *entryReader) take(n int) []byte {
	if len(r.rest) < n {
		r.rest = nil
		return make([]byte, n)
	}
	b := r.rest[:n]
	r.rest = r.rest[n:]
	return b
}

func (r *entryReader) uint64() uint64 { return binary.BigEndian.Uint64(r.take(8)) }
func (r *entryReader) uint32() uint32 { return binary.BigEndian.Uint32(r.take(4)) }
func (r *entryReader) set() []id.ID   { return r.ids(int(binary.BigEndian.Uint16(r.take(2)))) }

func (r *entryReader) ids(n int) []id.ID {
	all := make([]id.ID, 0, n)
	for i := range slices.Chunk(r.take(n*16), 16) {
		all = append(all, id.FromBytes(i))
	}
	return all
}
