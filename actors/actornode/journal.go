package actornode

import (
	"io"

	"parley/actors/shardactor"
	"parley/cluster/journal"
	"parley/engine/id"
)

// Journal is the part of the log that a node uses. It is implemented by replica.Host. Reads may wait for the disk, so they must
// be made by workers and never by an actor.
type Journal interface {
	shardactor.Journal
	Rows(shard uint16, ref id.Ref) ([]journal.Row, error)
	EventsByPub(shard uint16, ref id.Ref, fromPub uint64, limit int) ([]journal.Event, error)
	EventsBeforeByPub(shard uint16, ref id.Ref, beforePub uint64, limit int) ([]journal.Event, error)

	// Number returns the entity with the given number in the shard (a row of SubNumbers).
	Number(shard uint16, rest []byte) (id.Ref, []byte, bool)

	Shards() uint16
	ClusterKey() [32]byte
	// PutLocalFile returns when a majority of the shard's replicas have the file on disk. PutFile uses the object store instead, if there
	// is one. OpenFile opens the file wherever it is. FileFresh reports whether an event may reference it. All may wait for other nodes.
	PutLocalFile(shard uint16, conv id.ID, r io.Reader, limit int64) (hash [32]byte, size int64, err error)
	PutFile(shard uint16, conv id.ID, r io.Reader, limit int64) (hash [32]byte, size int64, err error)
	OpenFile(shard uint16, conv id.ID, hash [32]byte) (io.ReadSeekCloser, int64, error)
	FileFresh(shard uint16, conv id.ID, hash [32]byte) bool
	// ExpireUploads precedes an erasure with journal.UploadsGone. It may wait for other nodes.
	ExpireUploads(shard uint16, conv id.ID) error
}
