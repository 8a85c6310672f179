package actornode

import (
	"bytes"
	"errors"
	"io"

	"parley/actors"
	"parley/cluster/journal"
	"parley/engine/id"
)

// Files returns the store of attachments.
func (n *Node) Files() actors.Files { return files{n} }

type files struct{ node *Node }

// shard returns the shard of the entity whose events reference a file.
func (f files) shard(owner id.ID) uint16 {
	if owner.IsZero() {
		return id.ShardOf(id.Articles, owner, f.node.Shards())
	}
	return id.ShardOf(id.Conversation, owner, f.node.Shards())
}

// Put implements Files.
func (f files) Put(conv id.ID, r io.Reader, limit int64) (hash [32]byte, size int64, err error) {
	hash, size, err = f.node.journal.PutFile(f.shard(conv), conv, r, limit)
	return hash, size, putError(err)
}

// PutLocal implements Files.
func (f files) PutLocal(conv id.ID, content []byte) error {
	_, _, err := f.node.journal.PutLocalFile(f.shard(conv), conv, bytes.NewReader(content), 0)
	return putError(err)
}

func putError(err error) error {
	switch {
	case errors.Is(err, journal.ErrDiskFull):
		err = errors.Join(actors.ErrDiskFull, err)
	case errors.Is(err, journal.ErrBusy): // too few replicas were reachable
		err = errors.Join(actors.ErrBusy, err)
	}
	return err
}

// Open implements Files.
func (f files) Open(conv id.ID, hash [32]byte) (io.ReadSeekCloser, int64, error) {
	return f.node.journal.OpenFile(f.shard(conv), conv, hash)
}

// Nameable implements Files.
func (f files) Nameable(conv id.ID, hash [32]byte) bool {
	return f.node.journal.FileFresh(f.shard(conv), conv, hash)
}
