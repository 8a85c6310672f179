package backup

import (
	"context"
	"fmt"

	"parley/cluster/journal"
)

// Backup is a backup of any format that can be verified and restored.
type Backup struct {
	*Manifest
	name   string
	verify func(ctx context.Context, read func(int64)) (*Verified, error)
	keys   map[string][]byte

	from       Destination
	identities Identities
	// install is Verified.install without a verification. Checksums still protect what it reads.
	install func(ctx context.Context, s *journal.Store, shard uint16, read func(int64)) error
}

// Open opens a backup in a destination. keys are needed only for an encrypted one.
//
// Errors: ErrNoKey, ErrWrongKey, those of Read, and those of the destination.
func Open(ctx context.Context, d Destination, name string, keys Identities) (*Backup, error) {
	m, err := ReadIn(ctx, d, name)
	if err != nil {
		return nil, err
	}
	b := &Backup{Manifest: m, name: name, from: d, identities: keys}
	if m.Chunked != nil {
		r, err := openChunked(ctx, d, name, m, keys)
		if err != nil {
			return nil, err
		}
		b.verify, b.install, b.keys = r.verify, r.installShard, r.contents.Keys
		return b, nil
	}
	f, ok := d.(Folder)
	if !ok {
		return nil, fmt.Errorf("backup: %s was made in a folder, and can be read only from one: download it first", Location(d, name))
	}
	b.verify = func(ctx context.Context, read func(int64)) (*Verified, error) {
		return Verify(WithContext(ctx, f.FS), f.path(name), read)
	}
	b.install = func(ctx context.Context, s *journal.Store, shard uint16, read func(int64)) error {
		files := verifier{folder: Folder{FS: WithContext(ctx, f.FS), Dir: f.path(name)}}
		return files.installShard(ctx, s, shard, read)
	}
	return b, nil
}

// Verify reads every byte of the backup, as the function Verify does.
func (b *Backup) Verify(ctx context.Context, read func(n int64)) (*Verified, error) {
	return b.verify(ctx, read)
}

// SaveKeys writes the keys of the cluster of a chunked backup to a destination.
func (b *Backup) SaveKeys(ctx context.Context, d Destination) error {
	if b.Chunked == nil {
		return fmt.Errorf("backup: the keys of this backup are plain files: copy its folder %s", keysName)
	}
	for name, text := range b.keys {
		if !ownPath(keysName + "/" + name) {
			return fmt.Errorf("backup: %q is not a valid name of a key", name)
		}
		if err := d.Put(ctx, name, text); err != nil {
			return err
		}
	}
	return nil
}
