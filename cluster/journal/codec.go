package journal

import (
	"encoding/binary"
	"errors"
	"time"

	"parley/engine/id"
)

// errShort is returned if an encoded batch ends too early or contains an impossible length. Because its checksum was correct,
// this means corruption.
var errShort = errors.New("journal: encoded batch is cut short")

// encoder encodes a batch. Integers are uvarints, and byte strings are preceded by their length.
type encoder struct{ b []byte }

func (e *encoder) uint(v uint64)    { e.b = binary.AppendUvarint(e.b, v) }
func (e *encoder) id(v id.ID)       { e.b = append(e.b, v[:]...) }
func (e *encoder) ref(v id.Ref)     { e.b = appendRef(e.b, v) }
func (e *encoder) time(t time.Time) { e.uint(uint64(millis(t))) }
func (e *encoder) bytes(v []byte)   { e.uint(uint64(len(v))); e.b = append(e.b, v...) }
func (e *encoder) flag(v bool)      { e.b = append(e.b, bit(v)) }

func bit(v bool) byte {
	if v {
		return 1
	}
	return 0
}

// millis returns the stored form of a time: Unix milliseconds, 0 for the zero time and for times before 1970.
func millis(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return max(t.UnixMilli(), 0)
}

func timeOf(ms int64) time.Time {
	if ms == 0 {
		return time.Time{}
	}
	return time.UnixMilli(ms).UTC()
}

// appendBatch appends the encoded batch to b. The shard is omitted, because it is part of the key.
func appendBatch(b []byte, t *Batch) []byte {
	e := encoder{b}
	e.ref(t.Entity)
	e.uint(t.Epoch)
	e.uint(t.Version)
	e.events(t.Events)
	e.uint(uint64(len(t.Rows)))
	for _, v := range t.Rows {
		e.b = append(e.b, byte(v.Sub))
		e.flag(v.Delete)
		e.bytes(v.Rest)
		e.bytes(v.Value)
	}
	e.effects(t)
	e.answers(t)
	e.flag(t.Wake.Set)
	e.time(t.Wake.Due)
	if len(t.Erased)+len(t.Files) > 0 || t.FeedFloor > 0 || t.Object != nil { // since folder format 2; a batch without these fields is encoded as in format 1
		e.events(t.Erased)
		e.files(t.Files)
	}
	if t.FeedFloor > 0 || t.Object != nil { // since cluster version 3
		e.uint(t.FeedFloor)
	}
	if t.Object != nil { // since cluster version 4
		e.b = t.Object.Append(e.b)
	}
	return e.b
}

func (e *encoder) files(list []FileMark) {
	e.uint(uint64(len(list)))
	for _, v := range list {
		e.b = append(e.b, v.Hash[:]...)
		e.flag(v.Gone)
	}
}

func (e *encoder) events(list []Event) {
	e.uint(uint64(len(list)))
	for _, v := range list {
		e.uint(v.Seq)
		e.uint(v.Pub)
		e.bytes(v.Data)
	}
}

func (e *encoder) effects(t *Batch) {
	e.uint(uint64(len(t.Effects)))
	for _, v := range t.Effects {
		e.uint(v.Seq)
		e.bytes(v.Data)
	}
	e.uint(uint64(len(t.Finished)))
	for _, v := range t.Finished {
		e.ref(v.Entity)
		e.uint(v.Seq)
	}
}

func (e *encoder) answers(t *Batch) {
	e.uint(uint64(len(t.Keys)))
	for _, v := range t.Keys {
		e.id(v.Sender)
		e.id(v.Key)
		e.b = binary.BigEndian.AppendUint64(e.b, v.Hash)
		e.bytes(v.Answer)
		e.time(v.At)
	}
	e.uint(uint64(len(t.Received)))
	for _, v := range t.Received {
		e.ref(v.Source)
		e.uint(v.Seq)
		e.bytes(v.Answer)
		e.time(v.At)
	}
	e.uint(uint64(len(t.Expire)))
	for _, v := range t.Expire {
		e.ref(v.Entity)
		e.flag(v.Received)
		if v.Received {
			e.ref(v.Source)
			e.uint(v.Seq)
			continue
		}
		e.id(v.Sender)
		e.id(v.Key)
	}
}

// decoder decodes the output of an encoder. After the first error all results are zero.
type decoder struct {
	b    []byte
	fail bool
}

func (d *decoder) uint() uint64 {
	v, n := binary.Uvarint(d.b)
	if n <= 0 {
		d.fail, d.b = true, nil
		return 0
	}
	d.b = d.b[n:]
	return v
}

func (d *decoder) take(n int) []byte {
	if n > len(d.b) {
		d.fail, d.b = true, nil
		return nil
	}
	v := d.b[:n:n]
	d.b = d.b[n:]
	return v
}

// part returns a byte string that shares memory with the input.
func (d *decoder) part() []byte {
	n := d.uint()
	if n > uint64(len(d.b)) {
		d.fail, d.b = true, nil
		return nil
	}
	return d.take(int(n))
}

// bytes is like part, but returns nil for an empty string.
func (d *decoder) bytes() []byte {
	if b := d.part(); len(b) > 0 {
		return b
	}
	return nil
}

// count reads the number of elements that follow. Each element has at least one byte, so a number that is larger than the
// remaining data is an error and allocates nothing.
func (d *decoder) count() int {
	n := d.uint()
	if n > uint64(len(d.b)) {
		d.fail, d.b = true, nil
		return 0
	}
	return int(n)
}

func (d *decoder) byte() byte {
	if b := d.take(1); b != nil {
		return b[0]
	}
	return 0
}

func (d *decoder) id() id.ID { return id.FromBytes(d.take(16)) }
func (d *decoder) ref() id.Ref {
	return id.Ref{Kind: id.Kind(d.byte()), ID: d.id()}
}
func (d *decoder) time() time.Time { return timeOf(int64(d.uint())) }

func (d *decoder) hash() uint64 {
	if b := d.take(8); b != nil {
		return binary.BigEndian.Uint64(b)
	}
	return 0
}

// resize returns a slice of n elements in the memory of old, if that is large enough. Nil stays nil if n is 0, so that a batch that is
// decoded into a new one equals the encoded one.
func resize[T any](old []T, n int) []T {
	if n > cap(old) {
		return make([]T, n)
	}
	return old[:n]
}

// Limits of a batch.
const (
	maxBatchBytes   = 256 << 10
	maxBatchEvents  = 256
	maxBatchEffects = 256
)

// EncodeBatch returns the payload of a log entry that contains the batch. Errors: ErrTooLarge.
func EncodeBatch(b *Batch) ([]byte, error) {
	if len(b.Events)+len(b.Erased) > maxBatchEvents || len(b.Effects) > maxBatchEffects {
		return nil, ErrTooLarge
	}
	payload := appendBatch(make([]byte, 0, sizeHint(b)), b)
	if len(payload) > maxBatchBytes {
		return nil, ErrTooLarge
	}
	return payload, nil
}

// sizeHint estimates the encoded size, so that most batches need only one allocation.
func sizeHint(b *Batch) int {
	n := 64
	for _, e := range b.Events {
		n += len(e.Data) + 16
	}
	for _, r := range b.Rows {
		n += len(r.Rest) + len(r.Value) + 12
	}
	for _, e := range b.Effects {
		n += len(e.Data) + 16
	}
	for _, k := range b.Keys {
		n += len(k.Answer) + 56
	}
	for _, r := range b.Received {
		n += len(r.Answer) + 40
	}
	return n + 32*len(b.Finished) + 56*len(b.Expire)
}

// decode replaces the batch by the output of EncodeBatch. It reuses the batch's slices, and the byte strings share memory with the payload.
func (t *Batch) decode(shard uint16, b []byte) error {
	d := decoder{b: b}
	t.Shard, t.Entity, t.Epoch, t.Version = shard, d.ref(), d.uint(), d.uint()
	t.Erased, t.Files, t.FeedFloor, t.Object = nil, nil, 0, nil
	t.Events = d.events(t.Events)
	t.Rows = resize(t.Rows, d.count())
	for i := range t.Rows {
		t.Rows[i] = Row{Sub: Sub(d.byte()), Delete: d.byte() == 1, Rest: d.bytes(), Value: d.bytes()}
	}
	d.effects(t)
	d.answers(t)
	t.Wake = Wake{Set: d.byte() == 1, Due: d.time()}
	if len(d.b) > 0 {
		t.Erased = d.events(nil)
		t.Files = d.files()
		more := len(d.b) > 0
		if more {
			t.FeedFloor = d.uint()
		}
		if t.Object = ReadObjectChange(d.b); t.Object != nil {
			d.b = nil
		}
		d.fail = d.fail || more && t.FeedFloor == 0 && t.Object == nil || !more && len(t.Erased)+len(t.Files) == 0
	}
	if d.fail || len(d.b) != 0 {
		return errShort
	}
	return nil
}

func (d *decoder) events(old []Event) []Event {
	list := resize(old, d.count())
	for i := range list {
		list[i] = Event{Seq: d.uint(), Pub: d.uint(), Data: d.bytes()}
	}
	return list
}

func (d *decoder) files() []FileMark {
	list := resize[FileMark](nil, d.count())
	for i := range list {
		copy(list[i].Hash[:], d.take(32))
		list[i].Gone = d.byte() == 1
	}
	return list
}

func (d *decoder) effects(t *Batch) {
	t.Effects = resize(t.Effects, d.count())
	for i := range t.Effects {
		t.Effects[i] = Effect{Seq: d.uint(), Data: d.bytes()}
	}
	t.Finished = resize(t.Finished, d.count())
	for i := range t.Finished {
		t.Finished[i] = EffectRef{Entity: d.ref(), Seq: d.uint()}
	}
}

func (d *decoder) answers(t *Batch) {
	t.Keys = resize(t.Keys, d.count())
	for i := range t.Keys {
		t.Keys[i] = ClientKey{Sender: d.id(), Key: d.id(), Hash: d.hash(), Answer: d.bytes(), At: d.time()}
	}
	t.Received = resize(t.Received, d.count())
	for i := range t.Received {
		t.Received[i] = Received{Source: d.ref(), Seq: d.uint(), Answer: d.bytes(), At: d.time()}
	}
	t.Expire = resize(t.Expire, d.count())
	for i := range t.Expire {
		x := ExpiredKey{Entity: d.ref(), Received: d.byte() == 1}
		if x.Received {
			x.Source, x.Seq = d.ref(), d.uint()
		} else {
			x.Sender, x.Key = d.id(), d.id()
		}
		t.Expire[i] = x
	}
}
