package list

import (
	"encoding/binary"
	"errors"
	"slices"

	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

var errRecord = errors.New("conversations: a record of the index cannot be read")

// record encodes a conversation for the store: the agents, the first wait, whether it has missed a target, the entry if it has postings, and the head row of the state.
// The entry is there so that exactly the postings that were written are removed when the conversation changes.
func (t *tracked) record(posted *entry) []byte {
	t.state.Dirty() // rows of sessions, which lists do not show
	b := append(t.wait.appendTo(appendSets(nil, t.agents)), bit(t.missed), bit(posted != nil))
	if posted != nil {
		b = posted.appendTo(binary.BigEndian.AppendUint64(appendIDs(b, posted.contact), uint64(posted.times.Active)))
	}
	return append(b, t.state.Head()...)
}

func readRecord(c id.ID, data []byte) (*tracked, error) {
	r := reader{data}
	t := &tracked{id: c, state: conversation.New(), agents: r.set()}
	t.wait.read(&r)
	if t.missed = r.take(1)[0] != 0; r.take(1)[0] != 0 {
		t.posted = &entry{id: c, contact: r.ids(1)[0]}
		t.posted.read(&r, int64(r.uint64()))
	}
	if r.rest == nil {
		return nil, errRecord
	}
	if err := t.state.LoadHead(r.rest); err != nil {
		return nil, errors.Join(errRecord, err)
	}
	t.seq = t.state.View().Seq
	return t, nil
}

// appendTo encodes the entry of a conversation that has ended, without the id, the contact and the time of the last activity.
func (e *entry) appendTo(b []byte) []byte {
	flags := bit(e.abandoned) | bit(e.ticket)<<1 | bit(e.merged)<<2 | bit(e.missed)<<3 | bit(e.commented)<<4
	b = append(b, flags, e.score, e.style, byte(e.status), e.channel, e.priority)
	b = binary.AppendUvarint(b, uint64(e.times.Active-e.times.Started))
	for _, n := range [...]uint32{e.seq, e.rated, e.lasted, e.deleted, e.unsent, e.queue, e.owner, e.inbox} {
		b = binary.AppendUvarint(b, uint64(n))
	}
	for _, set := range append([][]uint32{e.agents, e.labels}, e.counted[:]...) {
		b = binary.AppendUvarint(b, uint64(len(set)))
		for _, n := range set {
			b = binary.AppendUvarint(b, uint64(n))
		}
	}
	return b
}

// read decodes what appendTo has encoded. It reuses the slices of the entry.
func (e *entry) read(r *reader, active int64) {
	head := r.take(6)
	e.status, e.abandoned, e.ticket, e.merged, e.score, e.style = conv.Status(head[3]), head[0]&1 != 0, head[0]&2 != 0, head[0]&4 != 0, head[1], head[2]
	e.missed, e.commented, e.channel, e.priority = head[0]&8 != 0, head[0]&16 != 0, head[4], head[5]
	e.times.Active, e.times.Started = active, active-int64(r.uvarint())
	e.seq, e.rated, e.lasted, e.deleted, e.unsent = r.number(), r.number(), r.number(), r.number(), r.number()
	e.queue, e.owner, e.inbox = r.number(), r.number(), r.number()
	e.agents, e.labels = r.numbers(e.agents), r.numbers(e.labels)
	for n := range e.counted {
		e.counted[n] = r.numbers(e.counted[n])
	}
}

func bit(set bool) byte {
	if set {
		return 1
	}
	return 0
}

func appendText(b, text []byte) []byte {
	return append(binary.AppendUvarint(b, uint64(len(text))), text...)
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

// reader reads a record or an entry. rest is nil if the value was too short.
type reader struct{ rest []byte }

func (r *reader) take(n int) []byte {
	if len(r.rest) < n {
		r.rest = nil
		return make([]byte, n)
	}
	b := r.rest[:n]
	r.rest = r.rest[n:]
	return b
}

func (r *reader) uint64() uint64 { return binary.BigEndian.Uint64(r.take(8)) }
func (r *reader) set() []id.ID   { return r.ids(int(binary.BigEndian.Uint16(r.take(2)))) }

func (r *reader) number() uint32 {
	if b := r.rest; len(b) > 0 && b[0] < 0x80 { // most are small, and a query can read millions
		r.rest = b[1:]
		return uint32(b[0])
	}
	return uint32(r.uvarint())
}

// text reads what appendText has encoded.
func (r *reader) text() []byte { return r.take(int(r.number())) }

func (r *reader) uvarint() uint64 {
	n, length := binary.Uvarint(r.rest)
	if length <= 0 {
		r.rest = nil
		return 0
	}
	r.rest = r.rest[length:]
	return n
}

func (r *reader) numbers(reuse []uint32) []uint32 {
	all := reuse[:0]
	for n := r.number(); n > 0 && r.rest != nil; n-- {
		all = append(all, r.number())
	}
	return all
}

func (r *reader) ids(n int) []id.ID {
	all := make([]id.ID, 0, n)
	for i := range slices.Chunk(r.take(n*16), 16) {
		all = append(all, id.FromBytes(i))
	}
	return all
}
