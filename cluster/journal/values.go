package journal

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"

	"parley/engine/id"
)

// format is the first byte of every stored value. If the layout of a value changes, it gets another number, and readers support
// both.
const format = 1

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

const entryHead = 1 + 8 + 1 + 4 // format, term, type, crc32c

// entrySum returns the checksum of an entry. It includes the shard and the index, so an entry that is stored under a wrong key is
// detected.
func entrySum(shard uint16, e LogEntry) uint32 { return new(sumBuffer).entry(shard, e) }

// sumBuffer holds the input of entrySum. Arguments of hash/crc32 escape to the heap, so the writer and the appliers each keep one.
type sumBuffer [2 + 8 + 8 + 1 + 4]byte

func (b *sumBuffer) entry(shard uint16, e LogEntry) uint32 {
	binary.BigEndian.PutUint16(b[0:], shard)
	binary.BigEndian.PutUint64(b[2:], e.Index)
	binary.BigEndian.PutUint64(b[10:], e.Term)
	b[18] = byte(e.Type)
	binary.BigEndian.PutUint32(b[19:], crc32.Checksum(e.Payload, castagnoli))
	return crc32.Checksum(b[:], castagnoli)
}

// putEntry writes an entry of entryHead+len(Payload) bytes.
func putEntry(b []byte, e LogEntry, sum uint32) {
	b[0] = format
	binary.BigEndian.PutUint64(b[1:], e.Term)
	b[9] = byte(e.Type)
	binary.BigEndian.PutUint32(b[10:], sum)
	copy(b[entryHead:], e.Payload)
}

// readEntry verifies a stored entry, and returns it with its checksum. The payload shares memory with v.
func readEntry(shard uint16, index uint64, v []byte) (LogEntry, uint32, error) {
	if len(v) < entryHead || v[0] != format || v[9] > byte(Change) {
		return LogEntry{}, 0, corrupt("log entry %d of shard %d has no format this program knows", index, shard)
	}
	e := LogEntry{Index: index, Term: binary.BigEndian.Uint64(v[1:]), Type: EntryType(v[9]), Payload: v[entryHead:]}
	sum := binary.BigEndian.Uint32(v[10:])
	if entrySum(shard, e) != sum {
		return LogEntry{}, 0, corrupt("log entry %d of shard %d", index, shard)
	}
	return e, sum, nil
}

// corrupt returns an error that describes the damage and the remedy.
func corrupt(what string, args ...any) error {
	return fmt.Errorf("%w: %s. If this node has peers, move its data folder away and start it as a new node: it copies the data from them. Otherwise restore the latest backup with parley restore", ErrCorrupt, fmt.Sprintf(what, args...))
}

// hardState is the hard state of Raft. vote is 0 while a shard has only one replica.
type hardState struct{ term, vote, commit uint64 }

func (h hardState) value() []byte { return words(h.term, h.vote, h.commit) }

// applied is the position of a shard's state, with a hash of all entries that have led to it. The hash is equal on all replicas
// at the same index.
type applied struct {
	index, term, hash uint64
	feed              uint64 // floor of the feed; 0 = it has not started; stored in a separate row
}

func (a applied) value() []byte { return words(a.index, a.term, a.hash) }

// entryPosition is the index and the term of a log entry. The log is truncated up to such a position.
type entryPosition struct{ index, term uint64 }

func (p entryPosition) value() []byte { return words(p.index, p.term) }

func words(v ...uint64) []byte {
	b := append(make([]byte, 0, 1+8*len(v)), format)
	for _, w := range v {
		b = binary.BigEndian.AppendUint64(b, w)
	}
	return b
}

func readWords(what string, b []byte, into ...*uint64) error {
	if len(b) != 1+8*len(into) || b[0] != format {
		return corrupt("%s is %d bytes long", what, len(b))
	}
	for i, w := range into {
		*w = binary.BigEndian.Uint64(b[1+8*i:])
	}
	return nil
}

// meta is the data about an entity that apply needs. Its row is written only when a field other than the version has changed. The
// version is the higher one of the version in the row and the seq of the last event.
type meta struct {
	version   uint64
	effectSeq uint64
	gap       uint64 // 1 + the difference between seq and pub at the last public event; 0 = no event was public yet
	wake      int64  // ms; 0 = none
}

func (m meta) append(b []byte) []byte {
	b = append(b, format)
	b = binary.AppendUvarint(b, m.version)
	b = binary.AppendUvarint(b, m.effectSeq)
	b = binary.AppendUvarint(b, m.gap)
	return binary.AppendUvarint(b, uint64(m.wake))
}

func readMeta(e id.Ref, b []byte) (meta, error) {
	if len(b) == 0 || b[0] != format {
		return meta{}, corrupt("version of %s", e)
	}
	d := decoder{b: b[1:]}
	m := meta{version: d.uint(), effectSeq: d.uint(), gap: d.uint(), wake: int64(d.uint())}
	if d.fail {
		return meta{}, corrupt("version of %s", e)
	}
	return m, nil
}

// appendEvent appends the format, a crc32c over seq, pub and data, then pub and data.
func appendEvent(b []byte, e Event) []byte {
	n := len(b)
	b = appendEventNumbers(b, e) // overwritten below
	sum := crc32.Update(crc32.Checksum(b[n:], castagnoli), castagnoli, e.Data)
	b = binary.BigEndian.AppendUint32(append(b[:n], format), sum)
	b = binary.AppendUvarint(b, e.Pub)
	return append(b, e.Data...)
}

// appendEventNumbers appends the 16 bytes with which the input of an event's checksum begins.
func appendEventNumbers(b []byte, e Event) []byte {
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(b, e.Seq), e.Pub)
}

func readEvent(e id.Ref, seq uint64, b []byte) (Event, error) {
	if len(b) < 6 || b[0] != format {
		return Event{}, corrupt("event %d of %s", seq, e)
	}
	d := decoder{b: b[5:]}
	v := Event{Seq: seq, Pub: d.uint()}
	summed := append(appendEventNumbers(make([]byte, 0, 16+len(d.b)), v), d.b...)
	if d.fail || crc32.Checksum(summed, castagnoli) != binary.BigEndian.Uint32(b[1:]) {
		return Event{}, corrupt("event %d of %s", seq, e)
	}
	if len(d.b) > 0 {
		v.Data = summed[16:]
	}
	return v, nil
}

// appendPlain appends a plain value: one format byte, followed by the unchanged bytes.
func appendPlain(b, v []byte) []byte { return append(append(b, format), v...) }

func readPlain(what string, b []byte) ([]byte, error) {
	if len(b) == 0 || b[0] != format {
		return nil, corrupt("%s has no format this program knows", what)
	}
	return append([]byte(nil), b[1:]...), nil
}

// readPlainOf is readPlain for a value of an entity. It formats the entity's id only for an error.
func readPlainOf(what string, e id.Ref, b []byte) ([]byte, error) {
	if len(b) == 0 || b[0] != format {
		what += " of " + e.String()
	}
	return readPlain(what, b)
}

func appendClientKey(b []byte, k ClientKey) []byte {
	e := encoder{append(b, format)}
	e.time(k.At)
	e.b = binary.BigEndian.AppendUint64(e.b, k.Hash)
	e.b = append(e.b, k.Answer...)
	return e.b
}

func appendReceived(b []byte, r Received) []byte {
	e := encoder{append(b, format)}
	e.time(r.At)
	e.b = append(e.b, r.Answer...)
	return e.b
}

// readClientKey decodes the key and the value of a ClientKey.
func readClientKey(e id.Ref, rest, b []byte) (ClientKey, error) {
	if len(rest) != 32 || len(b) == 0 || b[0] != format {
		return ClientKey{}, corrupt("a client key of %s", e)
	}
	d := decoder{b: b[1:]}
	k := ClientKey{Sender: id.FromBytes(rest[:16]), Key: id.FromBytes(rest[16:]), At: d.time(), Hash: d.hash()}
	if d.fail {
		return ClientKey{}, corrupt("a client key of %s", e)
	}
	k.Answer = append([]byte(nil), d.b...)
	return k, nil
}

func readReceived(e id.Ref, rest, b []byte) (Received, error) {
	if len(rest) != refLen+8 || len(b) == 0 || b[0] != format {
		return Received{}, corrupt("a received effect of %s", e)
	}
	d := decoder{b: b[1:]}
	r := Received{Source: refOf(rest), Seq: binary.BigEndian.Uint64(rest[refLen:]), At: d.time()}
	if d.fail {
		return Received{}, corrupt("a received effect of %s", e)
	}
	r.Answer = append([]byte(nil), d.b...)
	return r, nil
}
