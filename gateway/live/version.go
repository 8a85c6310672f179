package live

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"hash/crc32"
	"slices"
)

// A version is a coarse outline of a value. The client keeps it, so any node can make a patch for a client that
// returns, and no node keeps old values. It is base64url of the outline and a checksum.
const (
	versionFormat     = 1 // the seed of the checksum, so that another format is an unknown version
	maxVersionChars   = 2048
	runsPerVersion    = 32   // about as many runs are in all arrays of a large value
	minRunBytes       = 1024 // of JSON
	maxVersionMembers = 32   // a larger object is a map, and has only its hash
)

// versionOf returns the version of an outline, in which each run stands for about runBytes of JSON.
func versionOf(o *outline, runBytes int) string {
	data := appendOutline(nil, o, runBytes)
	data = binary.BigEndian.AppendUint32(data, versionChecksum(data))
	if base64.RawURLEncoding.EncodedLen(len(data)) > maxVersionChars {
		return versionOf(&outline{hash: o.hash, kind: unknown}, runBytes)
	}
	return base64.RawURLEncoding.EncodeToString(data)
}

func versionChecksum(data []byte) uint32 { return crc32.Update(versionFormat, crc32.IEEETable, data) }

func appendOutline(out []byte, o *outline, runBytes int) []byte {
	out = binary.BigEndian.AppendUint64(out, o.hash)
	if len(o.members) > maxVersionMembers {
		return append(out, byte(unknown))
	}
	out = append(out, byte(o.kind))
	switch o.kind {
	case object:
		out = binary.AppendUvarint(out, uint64(len(o.members)))
		for _, m := range o.members {
			out = append(binary.AppendUvarint(out, uint64(len(m.name))), m.name...)
			out = appendOutline(out, &m.outline, runBytes)
		}
	case array:
		runLength := max(1, o.length/max(1, len(o.json)/runBytes))
		out = binary.AppendUvarint(out, uint64(o.length))
		out = binary.AppendUvarint(out, uint64(runLength))
		for run := range slices.Chunk(o.runs, runLength) {
			out = binary.BigEndian.AppendUint64(out, runHash(run))
		}
	}
	return out
}

// parseVersion returns the outline in a client's version, or nil if it is no result of versionOf.
func parseVersion(version string) *outline {
	if len(version) > maxVersionChars {
		return nil
	}
	data, err := base64.RawURLEncoding.DecodeString(version)
	end := len(data) - crc32.Size
	if err != nil || end < 0 || binary.BigEndian.Uint32(data[end:]) != versionChecksum(data[:end]) {
		return nil
	}
	r := versionReader{Buffer: bytes.NewBuffer(data[:end])}
	o := r.outline()
	if r.failed || r.Len() > 0 {
		return nil
	}
	return &o
}

// versionReader decodes outlines. Anybody can compute the checksum, so it trusts nothing.
type versionReader struct {
	*bytes.Buffer
	failed bool
}

func (r *versionReader) outline() outline {
	o := outline{hash: r.hash()}
	o.kind = outlineKind(r.number(0, int(array)))
	switch o.kind {
	case object:
		for n := r.number(0, maxVersionMembers); n > 0 && !r.failed; n-- {
			name := r.name()
			o.members = append(o.members, member{name, r.outline()})
		}
	case array:
		const maxLength = 1 << 24
		o.length = r.number(0, maxLength)
		o.runLength = r.number(1, maxLength)
		for n := 0; n < o.length && !r.failed; n += o.runLength {
			o.runs = append(o.runs, r.hash())
		}
	}
	return o
}

// name accepts only ASCII without escapes, because a patch repeats the names of members that have gone.
func (r *versionReader) name() string {
	name := r.Next(r.number(0, r.Len()))
	needsCare := func(c byte) bool { return c < ' ' || c > '~' || c == '"' || c == '\\' }
	r.failed = r.failed || slices.ContainsFunc(name, needsCare)
	return string(name)
}

func (r *versionReader) number(least, most int) int {
	n, err := binary.ReadUvarint(r)
	if err != nil || n < uint64(least) || n > uint64(most) {
		r.failed = true
		return least
	}
	return int(n)
}

func (r *versionReader) hash() uint64 {
	if r.Len() < 8 {
		r.failed = true
		return 0
	}
	return binary.BigEndian.Uint64(r.Next(8))
}
