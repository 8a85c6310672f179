package journal

import (
	"bytes"
	"errors"
	"fmt"
	"io"
)

// SnapshotSummary describes the contents of a snapshot that was read by CheckSnapshot.
type SnapshotSummary struct {
	Index, Term uint64
	Hash        uint64 // the rolling hash of the applied entries
	Rows        uint64
	Files       []FileRef // attachments that its rows reference, in key order
	Key         [32]byte  // the cluster's key, which is stored in shard 0; zero for other shards
}

// CheckSnapshot reads the complete output of Snapshot.WriteTo. It checks the checksum of every frame, the order of the rows, the
// checksum over all rows, the format number of each value, and that no data follows. It does not need a store.
//
// Errors: ErrBadSnapshot, ErrCorrupt for a value with another format, and the errors of r.
func CheckSnapshot(shard uint16, r io.Reader) (SnapshotSummary, error) {
	return ReadSnapshot(shard, r, func(_, _ []byte) error { return nil })
}

// ReadSnapshot is CheckSnapshot, and calls row for each row. The key is not empty; it and the value are valid during the call.
func ReadSnapshot(shard uint16, r io.Reader, row func(key, value []byte) error) (SnapshotSummary, error) {
	in := &Incoming{Shard: shard}
	var c SnapshotSummary
	f := newFrameReader(r)
	err := f.head(in)
	if err == nil {
		c.Index, c.Term, c.Hash = in.Index, in.Term, in.Hash
		var last []byte
		err = f.rows(func(rest, value []byte) error {
			if c.Rows++; bytes.Compare(rest, last) <= 0 {
				return fmt.Errorf("%w: rows out of order", ErrBadSnapshot)
			}
			last = append(last[:0], rest...)
			if err := c.row(shard, rest, value); err != nil {
				return err
			}
			return row(rest, value)
		})
	}
	if err == nil {
		if _, more := f.r.ReadByte(); !errors.Is(more, io.EOF) {
			err = fmt.Errorf("%w: data after its end", ErrBadSnapshot)
		}
	}
	if err != nil {
		return SnapshotSummary{}, fmt.Errorf("journal: snapshot of shard %d: %w", shard, err)
	}
	return c, nil
}

// WriteSnapshot writes a snapshot for RestoreShard from the position and the rows that ReadSnapshot has returned. Its head has no
// members. rows calls its argument for each row.
func WriteSnapshot(w io.Writer, shard uint16, at SnapshotSummary, rows func(row func(key, value []byte) error) error) error {
	f := newFrameWriter(w)
	if err := f.head(&Snapshot{Shard: shard, Index: at.Index, Term: at.Term, Hash: at.Hash}); err != nil {
		return err
	}
	if err := rows(f.row); err != nil {
		return err
	}
	return f.end()
}

// row checks one row. Each value starts with the number of its format.
func (c *SnapshotSummary) row(shard uint16, rest, value []byte) (err error) {
	if len(value) > 0 && value[0] != format {
		return corrupt("a row of shard %d has format %d, this program knows %d", shard, value[0], format)
	}
	switch {
	case Sub(rest[0]) == subFiles:
		if len(rest) != 1+refLen+32 {
			return corrupt("an attachment's row of shard %d", shard)
		}
		ref := FileRef{Conv: refOf(rest[1:]).ID}
		copy(ref.Hash[:], rest[1+refLen:])
		c.Files = append(c.Files, ref)
	case shard == 0 && Sub(rest[0]) == subCluster && string(rest[1:]) == nameKey:
		var key []byte
		if key, err = readPlain("cluster key", value); err == nil && copy(c.Key[:], key) != len(c.Key) {
			err = corrupt("cluster key")
		}
	}
	return err
}

// RestoreShard makes this node the only replica of a shard and installs the state of another cluster. r must have been accepted
// by CheckSnapshot. The members in the snapshot are omitted, so that replica 1 on this node decides alone. So are the objects of
// attachments, which belong to the other cluster. RestoreShard is used
// when a new cluster is created from a backup, before the groups run. The node must never have had a replica of the shard.
//
// Errors: ErrReplicaUsed, and those of Receive.
func (s *Store) RestoreShard(shard uint16, r io.Reader) error {
	if err := s.Join(shard, 1); err != nil {
		return err
	}
	in, err := s.receiveFrom(shard, r, func(rest []byte) bool {
		return Sub(rest[0]) == subConf || Sub(rest[0]) == subObjects || Sub(rest[0]) == subLoose
	})
	if err != nil {
		return err
	}
	in.Conf = nil
	return s.Put(in, 1, HardState{Term: in.Term})
}

// FolderNames returns the names of the files and folders of a closed store in the order in which they may be moved to another
// folder. The new folder is a valid store only after the last one was moved.
func FolderNames() []string { return []string{dbName, filesName, markerName} }
