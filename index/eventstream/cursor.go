package eventstream

import (
	"encoding/base64"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"slices"

	"parley/engine/id"
)

// Cursor is a position in the feed of each shard.
type Cursor struct {
	origin uint64
	at     []position // by shard; shard 0 has no events for programs
}

// position is as stm.Position.
type position struct{ index, seq uint64 }

// ErrNoCursor is returned for a text that Cursor.String has not made.
var ErrNoCursor = errors.New("eventstream: not a cursor")

const cursorFormat = 1

func (c Cursor) clone() Cursor { return Cursor{c.origin, slices.Clone(c.at)} }

// String returns the form that programs keep. It has a checksum, because a damaged cursor could skip events.
func (c Cursor) String() string {
	b := binary.AppendUvarint([]byte{cursorFormat}, c.origin)
	for _, p := range c.at {
		b = binary.AppendUvarint(binary.AppendUvarint(b, p.index), p.seq)
	}
	return base64.RawURLEncoding.EncodeToString(binary.BigEndian.AppendUint32(b, crc32.ChecksumIEEE(b)))
}

// ParseCursor reads the result of Cursor.String. Errors: ErrNoCursor.
func ParseCursor(text string) (Cursor, error) {
	b, err := base64.RawURLEncoding.DecodeString(text)
	end := len(b) - crc32.Size
	if err != nil || end < 1 || b[0] != cursorFormat || crc32.ChecksumIEEE(b[:end]) != binary.BigEndian.Uint32(b[end:]) {
		return Cursor{}, ErrNoCursor
	}
	var numbers []uint64
	for b = b[1:end]; len(b) > 0; {
		n, size := binary.Uvarint(b)
		if size <= 0 || len(numbers) > 2*id.MaxShards {
			return Cursor{}, ErrNoCursor
		}
		numbers, b = append(numbers, n), b[size:]
	}
	if len(numbers)%2 == 0 {
		return Cursor{}, ErrNoCursor
	}
	c := Cursor{origin: numbers[0]}
	for pair := range slices.Chunk(numbers[1:], 2) {
		c.at = append(c.at, position{pair[0], pair[1]})
	}
	return c, nil
}
