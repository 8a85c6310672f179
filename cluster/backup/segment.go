package backup

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"time"

	"github.com/klauspost/compress/s2"

	"parley/cluster/journal"
)

// segmentMagic begins a segment, and has the number of its format.
const segmentMagic = "parley log 1\n"

// segment is one object of a stored log. It has a head that anybody can read, a body that is compressed and encrypted, and the SHA-256 of both.
type segment struct {
	segmentHead
	cuts  []logCut
	files []logFile
}

// segmentHead is what a node needs to continue a log, which it does without a private key.
type segmentHead struct {
	epoch     [8]byte // see ShipperOptions.epoch
	encrypted bool
	end       []journal.Position // of the last cut, by shard
}

// logCut is a consistent state of all shards, given by the entries that lead to it from the cut before.
type logCut struct {
	since time.Time // the cut before stands for the times from since to at. It equals at if that cut is too old for them
	at    time.Time // the cut has nothing that was acknowledged later
	runs  []journal.Run
}

// logFile is an attachment that the entries of a segment begin to reference.
type logFile struct {
	shard uint16
	ref   journal.FileRef
	name  chunkID // random; zero if the attachment could not be read

	// These fields are not stored.
	index       uint64    // the shard has the reference from this entry on, at the latest
	unreadSince time.Time // when a segment was written without the attachment; zero: never
}

// errSegment is wrapped by the errors of a segment that cannot be decoded.
var errSegment = errors.New("not a whole segment")

func (s *segment) encode(to Recipients) ([]byte, error) {
	var body writer
	body.uint(uint64(len(s.cuts)))
	for _, c := range s.cuts {
		body.uint(uint64(c.since.UnixMilli()), uint64(c.at.UnixMilli()))
		body.runs(c.runs)
	}
	body.uint(uint64(len(s.files)))
	for _, f := range s.files {
		body.uint(uint64(f.shard))
		body = append(append(append(body, f.ref.Conv[:]...), f.ref.Hash[:]...), f.name[:]...)
	}
	//lint:ignore SA1019 S2 is the format of stored logs
	sealed, err := to.encrypt(s2.EncodeBetter(nil, body))
	if err != nil {
		return nil, fmt.Errorf("backup: %w", err)
	}
	w := append(writer(segmentMagic), s.epoch[:]...)
	w.uint(uint64(min(len(to.keys), 1)), uint64(len(s.end)))
	for _, p := range s.end {
		w.uint(p.Index, p.Term)
	}
	w = append(w, sealed...)
	sum := sha256.Sum256(w)
	return append(w, sum[:]...), nil
}

// decodeHead checks a segment, and returns its head and its body as stored. Errors: ErrNewer, errSegment.
func decodeHead(data []byte) (h segmentHead, body []byte, err error) {
	n := len(data) - sha256.Size
	if n < 0 || sha256.Sum256(data[:n]) != [sha256.Size]byte(data[n:]) {
		return h, nil, fmt.Errorf("%w: its checksum does not match", errSegment)
	}
	rest, ok := bytes.CutPrefix(data[:n], []byte(segmentMagic))
	if !ok {
		return h, nil, fmt.Errorf("%w: use the newer parley that wrote the log", ErrNewer)
	}
	r := reader{data: rest}
	copy(h.epoch[:], r.take(uint64(len(h.epoch))))
	h.encrypted = r.uint() == 1
	h.end = make([]journal.Position, r.count())
	for i := range h.end {
		h.end[i] = journal.Position{Index: r.uint(), Term: r.uint()}
	}
	return h, r.data, r.err
}

// decodeSegment is the inverse of encode. Errors: ErrNewer, ErrNoKey, ErrWrongKey, errSegment.
func decodeSegment(data []byte, keys Identities) (*segment, error) {
	head, body, err := decodeHead(data)
	switch {
	case err != nil:
		return nil, err
	case head.encrypted && len(keys) == 0:
		return nil, ErrNoKey
	case head.encrypted:
		if body, err = keys.decrypt(body); errors.Is(err, ErrWrongKey) {
			return nil, err
		}
	}
	if err == nil {
		body, err = s2.Decode(nil, body)
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errSegment, err)
	}
	r := reader{data: body}
	s := &segment{segmentHead: head, cuts: make([]logCut, r.count())}
	for i := range s.cuts {
		s.cuts[i] = logCut{since: r.time(), at: r.time(), runs: r.runs()}
	}
	s.files = make([]logFile, r.count())
	for i := range s.files {
		f := &s.files[i]
		f.shard = uint16(r.uint())
		for _, field := range [][]byte{f.ref.Conv[:], f.ref.Hash[:], f.name[:]} {
			copy(field, r.take(uint64(len(field))))
		}
	}
	return s, r.err
}

// writer appends integers as uvarints.
type writer []byte

func (w *writer) uint(values ...uint64) {
	for _, v := range values {
		*w = binary.AppendUvarint(*w, v)
	}
}

// runs appends runs, none of which is empty.
func (w *writer) runs(all []journal.Run) {
	w.uint(uint64(len(all)))
	for _, run := range all {
		w.uint(uint64(run.Shard), run.Hash, run.Entries[0].Index, uint64(len(run.Entries)))
		for _, e := range run.Entries {
			w.uint(e.Term, uint64(e.Type), uint64(len(e.Payload)))
			*w = append(*w, e.Payload...)
		}
	}
}

// reader reads what a writer has written. After the first error all results are zero.
type reader struct {
	data []byte
	err  error
}

func (r *reader) fail() { r.data, r.err = nil, fmt.Errorf("%w: it ends too early", errSegment) }

func (r *reader) uint() uint64 {
	v, n := binary.Uvarint(r.data)
	if n <= 0 {
		r.fail()
		return 0
	}
	r.data = r.data[n:]
	return v
}

func (r *reader) time() time.Time { return time.UnixMilli(int64(r.uint())).UTC() }

// count reads a number of elements. Each has at least one byte, so a wrong number allocates little.
func (r *reader) count() uint64 {
	n := r.uint()
	if n > uint64(len(r.data)) {
		r.fail()
		return 0
	}
	return n
}

func (r *reader) take(n uint64) []byte {
	if n > uint64(len(r.data)) {
		r.fail()
		return nil
	}
	b := r.data[:n:n]
	r.data = r.data[n:]
	return b
}

func (r *reader) runs() []journal.Run {
	all := make([]journal.Run, r.count())
	for i := range all {
		run := &all[i]
		run.Shard, run.Hash = uint16(r.uint()), r.uint()
		first := r.uint()
		if run.Entries = make([]journal.LogEntry, r.count()); len(run.Entries) == 0 {
			r.fail()
			return nil
		}
		for n := range run.Entries {
			run.Entries[n] = journal.LogEntry{Index: first + uint64(n), Term: r.uint(), Type: journal.EntryType(r.uint()), Payload: r.take(r.uint())}
		}
	}
	return all
}
