package journal

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"hash"
	"hash/crc32"
	"io"
)

// A snapshot is sent as a stream of frames {length 4, crc32c 4, body}, big-endian. The first body is the head: snapshotFormat,
// shard (2 bytes), index, term and hash (8 bytes each), and the members, preceded by their length. It is followed by bodies with
// rows: the key after the shard's prefix and the value, each preceded by its length. The last body contains no rows but frameEnd,
// the number of rows, and a SHA-256 over all of them. The hash is the same as that of Scrub, so that a row that was lost by the
// sender or the receiver is noticed.
const (
	snapshotFormat = 1
	frameHead      = 0x48
	frameRows      = 0x52
	frameEnd       = 0x45
	frameSize      = 64 << 10 // size up to which rows are collected in one frame
	maxFrame       = 64 << 20
)

// ErrBadSnapshot is returned if a received snapshot differs from what was sent. It can be requested again.
var ErrBadSnapshot = errors.New("journal: the snapshot is damaged or has an unknown format")

// rangeSum is a SHA-256 checksum of the rows of a shard, including their lengths.
type rangeSum struct {
	hash.Hash
	head []byte
	rows uint64
}

func newRangeSum() *rangeSum { return &rangeSum{Hash: sha256.New()} }

func (r *rangeSum) row(rest, value []byte) {
	r.rows++
	r.head = binary.AppendUvarint(r.head[:0], uint64(len(rest)))
	r.head = append(r.head, rest...)
	r.head = binary.AppendUvarint(r.head, uint64(len(value)))
	r.Write(r.head)
	r.Write(value)
}

type frameWriter struct {
	w       *bufio.Writer
	written int64
	sum     *rangeSum
	body    encoder
}

func newFrameWriter(w io.Writer) *frameWriter {
	return &frameWriter{w: bufio.NewWriterSize(w, frameSize), sum: newRangeSum()}
}

func (f *frameWriter) head(p *Snapshot) error {
	f.body.b = append(f.body.b[:0], frameHead, snapshotFormat, byte(p.Shard>>8), byte(p.Shard))
	for _, v := range [...]uint64{p.Index, p.Term, p.Hash} {
		f.body.b = binary.BigEndian.AppendUint64(f.body.b, v)
	}
	f.body.bytes(p.Conf)
	return f.flush()
}

func (f *frameWriter) row(rest, value []byte) error {
	f.sum.row(rest, value)
	if len(f.body.b) == 0 {
		f.body.b = append(f.body.b, frameRows)
	}
	f.body.bytes(rest)
	f.body.bytes(value)
	if len(f.body.b) < frameSize {
		return nil
	}
	return f.flush()
}

func (f *frameWriter) end() error {
	if err := f.flush(); err != nil {
		return err
	}
	f.body.b = binary.BigEndian.AppendUint64(append(f.body.b, frameEnd), f.sum.rows)
	f.body.b = f.sum.Sum(f.body.b)
	if err := f.flush(); err != nil {
		return err
	}
	return f.w.Flush()
}

// flush writes the body as one frame, unless the body is empty.
func (f *frameWriter) flush() error {
	if len(f.body.b) == 0 {
		return nil
	}
	var h [8]byte
	binary.BigEndian.PutUint32(h[:], uint32(len(f.body.b)))
	binary.BigEndian.PutUint32(h[4:], crc32.Checksum(f.body.b, castagnoli))
	for _, b := range [...][]byte{h[:], f.body.b} {
		n, err := f.w.Write(b)
		f.written += int64(n)
		if err != nil {
			return err
		}
	}
	f.body.b = f.body.b[:0]
	return nil
}

type frameReader struct {
	r    *bufio.Reader
	sum  *rangeSum
	body []byte
}

func newFrameReader(r io.Reader) *frameReader {
	return &frameReader{r: bufio.NewReaderSize(r, frameSize), sum: newRangeSum()}
}

// next reads one frame and returns its kind and its body, which is valid until the next call.
func (f *frameReader) next() (byte, *decoder, error) {
	var h [8]byte
	if _, err := io.ReadFull(f.r, h[:]); err != nil {
		return 0, nil, cutShort(err)
	}
	n := int(binary.BigEndian.Uint32(h[:]))
	if n == 0 || n > maxFrame {
		return 0, nil, fmt.Errorf("%w: a frame of %d bytes", ErrBadSnapshot, n)
	}
	if cap(f.body) < n {
		f.body = make([]byte, n)
	}
	f.body = f.body[:n]
	if _, err := io.ReadFull(f.r, f.body); err != nil {
		return 0, nil, cutShort(err)
	}
	if crc32.Checksum(f.body, castagnoli) != binary.BigEndian.Uint32(h[4:]) {
		return 0, nil, fmt.Errorf("%w: checksum of a frame", ErrBadSnapshot)
	}
	return f.body[0], &decoder{b: f.body[1:]}, nil
}

func cutShort(err error) error {
	if err == io.EOF || err == io.ErrUnexpectedEOF {
		return fmt.Errorf("%w: cut short", ErrBadSnapshot)
	}
	return err
}

func (f *frameReader) head(in *Incoming) error {
	kind, d, err := f.next()
	if err != nil {
		return err
	}
	if v := d.byte(); kind != frameHead || v != snapshotFormat {
		return fmt.Errorf("%w: format %d", ErrBadSnapshot, v)
	}
	if b := d.take(2); b == nil || binary.BigEndian.Uint16(b) != in.Shard {
		return fmt.Errorf("%w: of another shard than %d", ErrBadSnapshot, in.Shard)
	}
	in.Index, in.Term, in.Hash, in.Conf = d.hash(), d.hash(), d.hash(), bytes.Clone(d.bytes())
	if d.fail || len(d.b) != 0 {
		return fmt.Errorf("%w: its head", ErrBadSnapshot)
	}
	return nil
}

// rows calls fn for each row in the order in which they were sent, and then verifies the checksum.
func (f *frameReader) rows(fn func(rest, value []byte) error) error {
	for {
		kind, d, err := f.next()
		if err != nil {
			return err
		}
		if kind == frameEnd {
			if rows := d.hash(); rows != f.sum.rows || string(d.b) != string(f.sum.Sum(nil)) {
				return fmt.Errorf("%w: %d rows of %d, or the sum over them", ErrBadSnapshot, f.sum.rows, rows)
			}
			return nil
		}
		for kind == frameRows && len(d.b) > 0 && !d.fail {
			rest, value := d.part(), d.part()
			if d.fail {
				break
			}
			f.sum.row(rest, value)
			if err := fn(rest, value); err != nil {
				return err
			}
		}
		if kind != frameRows || d.fail {
			return fmt.Errorf("%w: a frame of rows", ErrBadSnapshot)
		}
	}
}
