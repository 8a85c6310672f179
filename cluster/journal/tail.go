package journal

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"io"
	"strconv"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Format of Pebble's write-ahead log: blocks of 32 KB, which contain chunks of {masked crc32c 4, length 2, type 1, number of the
// log 4, offset up to which the log was synced when the chunk was written 8, payload}, little-endian. Types 9 to 12 contain that
// offset.
const (
	walBlock     = 32 << 10
	walHead      = 19
	walFirstType = 9
	walLastType  = 12
)

// checkTail refuses a database if a synced chunk of its newest write-ahead log is damaged. Pebble searches only later blocks for
// evidence that the chunk was synced, and often misses it there. It then mistakes the damage for a write that was interrupted by a
// power failure, and drops everything after it, including acknowledged data.
func checkTail(fs vfs.FS, dir string) error {
	names, err := fs.List(dir)
	if err != nil {
		return nil // no database yet
	}
	name, num := "", uint64(0)
	for _, n := range names {
		base, ok := strings.CutSuffix(n, ".log")
		if v, err := strconv.ParseUint(base, 10, 64); ok && err == nil && v >= num {
			name, num = n, v
		}
	}
	if name == "" {
		return nil
	}
	f, err := fs.Open(fs.PathJoin(dir, name))
	if err != nil {
		return fmt.Errorf("journal: open %s: %w", name, err)
	}
	defer f.Close()
	at, proof, err := badChunk(f, uint32(num))
	if err != nil {
		return fmt.Errorf("journal: read %s: %w", name, err)
	}
	if proof {
		return corrupt("byte %d of the write-ahead log %s, which was on disk, has changed", at, fs.PathJoin(dir, name))
	}
	return nil
}

// badChunk returns the offset of the first damaged chunk, and whether later chunks prove that it was synced. Behind the damage it
// searches for a valid chunk at every byte, because lengths are not reliable there.
func badChunk(r io.Reader, num uint32) (at uint64, proof bool, err error) {
	var later *laterChunks // nil until a damaged chunk is found
	block := make([]byte, walBlock)
	for start := uint64(0); ; start += walBlock {
		n, err := io.ReadFull(r, block)
		if err == io.EOF {
			return 0, false, nil
		}
		if err != nil && err != io.ErrUnexpectedEOF {
			return 0, false, err
		}
		for pos := 0; pos+walHead <= n; {
			size, upTo := chunk(block[pos:n], num)
			if size == 0 && later == nil {
				later = &laterChunks{damaged: start + uint64(pos)}
			}
			if size > 0 && later != nil && later.prove(upTo) {
				return later.damaged, true, nil
			}
			pos += max(size, 1)
		}
	}
}

// laterChunks collects the synced offsets of the chunks behind a damaged one.
type laterChunks struct {
	damaged uint64
	offsets []uint64 // ascending
}

// prove adds the offset of the next chunk, and reports whether the damaged chunk is now known to have been synced. Pebble leaves the
// rest of each full block out of this offset, so it can be far too low. But it only rises with a sync, and the second sync that
// ended after a later chunk was written has also begun after it.
func (l *laterChunks) prove(syncedUpTo uint64) bool {
	if len(l.offsets) == 0 || syncedUpTo > l.offsets[len(l.offsets)-1] {
		l.offsets = append(l.offsets, syncedUpTo)
	}
	return syncedUpTo > l.damaged || len(l.offsets) > 2
}

// chunk returns the size of the chunk at the start of b, or 0 if there is none, and the offset up to which the log was synced
// when the chunk was written.
func chunk(b []byte, num uint32) (size int, syncedUpTo uint64) {
	kind := b[6]
	size = walHead + int(binary.LittleEndian.Uint16(b[4:]))
	if kind < walFirstType || kind > walLastType || size > len(b) || binary.LittleEndian.Uint32(b[7:]) != num {
		return 0, 0
	}
	sum := crc32.Checksum(b[6:size], castagnoli)
	if masked := (sum>>15 | sum<<17) + 0xa282ead8; masked != binary.LittleEndian.Uint32(b) {
		return 0, 0
	}
	return size, binary.LittleEndian.Uint64(b[11:])
}
