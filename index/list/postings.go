package list

import (
	"cmp"
	"encoding/binary"
	"math"
	"slices"
	"time"

	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/index/store"
)

// A conversation that has ended has one posting under each of its terms. The key of a posting is keyPosting, the shard, the term, the class of its
// span, the time of its last activity (the newest first) and its id. The value is the entry, so a query reads nothing else until it has its page.
const (
	postingPrefixBytes = 3 + 1 + len(id.ID{}) + 1
	postingBytes       = postingPrefixBytes + 8 + len(id.ID{})
)

// termKind says what the conversations of a term have in common.
type termKind byte

const (
	// Every conversation has these two.
	byContact termKind = iota
	withText           // the value begins with the text

	// It also has exactly one of these three.
	listed
	deleted
	erasedOnly

	// Those that are listed have these too, if they apply.
	byScope
	byOwner
	byGuest // who took part and is not the owner
	byLabel
	byScore
	abandoned
	unsent
	byPriority // other than normal
	missedTarget
	merged

	// Only tracked conversations have these.
	byReturnsTo
	superseded // it also has postings

	termKinds
)

// term names a list of postings.
type term struct {
	kind termKind
	of   id.ID // a contact, a scope, or a number of the dictionary
}

func numbered(kind termKind, n uint32) term {
	t := term{kind: kind}
	binary.BigEndian.PutUint32(t.of[:], n)
	return t
}

// scopeOf packs the fields of an entry that few conversations differ in. Its queue decides who may read it.
func scopeOf(e *entry) (s id.ID) {
	binary.BigEndian.PutUint32(s[0:], e.queue)
	binary.BigEndian.PutUint32(s[4:], e.inbox)
	s[12], s[13], s[14], s[15] = e.style, e.channel, bit(e.ticket), byte(e.status)
	return s
}

// inScope returns an entry with the fields of a scope.
func inScope(s id.ID) entry {
	return entry{
		queue: binary.BigEndian.Uint32(s[0:]), inbox: binary.BigEndian.Uint32(s[4:]),
		style: s[12], channel: s[13], ticket: s[14] != 0, status: conv.Status(s[15]),
	}
}

func termsOf(e *entry) []term {
	all := append(make([]term, 0, 8), term{byContact, e.contact}, term{kind: withText})
	switch e.deleted {
	case 0:
	case erased:
		return append(all, term{kind: erasedOnly})
	default:
		return append(all, term{kind: deleted})
	}
	if e.missed { // those in memory have no such group, because they also breach a target without an event
		all = append(all, term{kind: missedTarget})
	}
	return appendListedTerms(append(all, term{kind: listed}), e)
}

func appendListedTerms(all []term, e *entry) []term {
	all = append(all, term{byScope, scopeOf(e)})
	if e.owner != 0 {
		all = append(all, numbered(byOwner, e.owner))
	}
	for _, a := range e.agents {
		if a != e.owner {
			all = append(all, numbered(byGuest, a))
		}
	}
	for _, l := range e.labels {
		all = append(all, numbered(byLabel, l))
	}
	if e.score != 0 {
		all = append(all, numbered(byScore, uint32(e.score)))
	}
	if e.priority != 0 {
		all = append(all, numbered(byPriority, uint32(e.priority)))
	}
	if e.abandoned {
		all = append(all, term{kind: abandoned})
	}
	if e.merged {
		all = append(all, term{kind: merged})
	}
	if e.unsent != 0 {
		all = append(all, term{kind: unsent})
	}
	return all
}

// endOfTime is later than any conversation, in unix milliseconds. Several times can be added to it without overflow.
const endOfTime = math.MaxInt64 / 8

// spans divides conversations into classes by the time from their start to their last message or rating, in milliseconds. Postings are sorted by
// activity only, and the class says how far the other times can be from it.
var spans = [...]int64{time.Hour.Milliseconds(), 32 * time.Hour.Milliseconds(), 1024 * time.Hour.Milliseconds(), endOfTime}

func classOf(e *entry) int {
	span := max(e.times.Active, (int64(e.rated)+1)*1000) - e.times.Started
	class, _ := slices.BinarySearch(spans[:len(spans)-1], span)
	return class
}

// appendPosting appends the key of a posting to a buffer.
func appendPosting(b []byte, shard uint16, t term, class int, active int64, c id.ID) []byte {
	b = append(binary.BigEndian.AppendUint16(append(b, keyPosting), shard), byte(t.kind))
	b = append(append(b, t.of[:]...), byte(class))
	return append(binary.BigEndian.AppendUint64(b, ^uint64(active)), c[:]...)
}

func activeOf(posting []byte) int64 {
	return int64(^binary.BigEndian.Uint64(posting[postingPrefixBytes:]))
}

func conversationOf(posting []byte) id.ID { return id.ID(posting[postingPrefixBytes+8:]) }

// size describes the postings of a term.
type size struct {
	postings int64
	newest   int64 // no posting was active later
	classes  uint8 // a bit for each class that has or had postings
}

const allClasses = 1<<len(spans) - 1

func (s size) plus(o size) size {
	return size{s.postings + o.postings, max(s.newest, o.newest), s.classes | o.classes}
}

func (s size) encode() []byte {
	return append(binary.AppendUvarint(binary.AppendUvarint(nil, uint64(s.postings)), uint64(s.newest)), s.classes)
}

// decodeSize also reads the sizes of 0.3.0, which have no classes.
func decodeSize(b []byte) size {
	r := reader{b}
	return size{int64(r.uvarint()), int64(r.uvarint()), cmp.Or(r.take(1)[0], allClasses)}
}

// sizes has the size of each term, except those of contacts. So it grows with the centre, and not with its history.
type sizes [termKinds]map[id.ID]size

func (s *sizes) of(t term) size { return s[t.kind][t.of] }

func (s *sizes) set(t term, to size) {
	switch {
	case to.postings == 0:
		delete(s[t.kind], t.of)
	case s[t.kind] == nil:
		s[t.kind] = map[id.ID]size{t.of: to}
	default:
		s[t.kind][t.of] = to
	}
}

// postings adds changes of a shard's postings to a batch, and notes how the terms grow.
type postings struct {
	batch  *store.Batch
	shard  uint16
	growth map[term]size
	key    []byte
}

func (p *postings) add(e *entry, text []byte) {
	value := e.appendTo(nil)
	p.each(e, 1, func(t term) {
		if t.kind == withText {
			p.batch.Set(p.key, append(appendText(nil, text), value...))
		} else {
			p.batch.Set(p.key, value)
		}
	})
}

// remove deletes the postings of an entry. next is the entry that replaces it.
func (p *postings) remove(e, next *entry) {
	moves := !next.ended() || next.times.Active != e.times.Active || classOf(next) != classOf(e)
	p.each(e, -1, func(t term) {
		if p.batch.Delete(p.key); moves && t.kind == withText {
			p.batch.Set(formerKey(p.shard, p.key), nil)
		}
	})
}

func (p *postings) each(e *entry, growth int64, write func(term)) {
	for _, t := range termsOf(e) {
		p.key = appendPosting(p.key[:0], p.shard, t, classOf(e), e.times.Active, e.id)
		if write(t); t.kind != byContact {
			p.growth[t] = p.growth[t].plus(size{growth, e.times.Active, 1 << classOf(e)})
		}
	}
}

func sizeKey(shard uint16, t term) []byte {
	return append(append(key(keySize, shard), byte(t.kind)), t.of[:]...)
}
