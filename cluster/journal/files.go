package journal

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/engine/id"
)

// An upload that no event references within UploadLife must not be referenced any more, and is removed after SweepAge. The time
// between the two ensures that a batch that is in flight does not reference a file that is being removed.
const (
	UploadLife = time.Hour
	SweepAge   = 24 * time.Hour

	lowSweepAge = UploadLife + 15*time.Minute // while disk space is low
)

// Errors of attachments.
var (
	ErrFileTooLarge = errors.New("journal: attachment over the limit")
	ErrNoFile       = errors.New("journal: no such attachment")
)

func (s *Store) shardDir(shard uint16) string {
	return s.fs.PathJoin(s.opts.Dir, filesName, strconv.Itoa(int(shard)))
}

func (s *Store) fileDir(shard uint16, conv id.ID) string {
	return s.fs.PathJoin(s.shardDir(shard), conv.String())
}

// PutFile stores an attachment under the SHA-256 of its content. It returns when the content and the name are on disk. Storing
// the same content again renews the upload. limit is the maximum size in bytes; 0 = no limit.
//
// Errors: ErrFileTooLarge, ErrDiskFull, ErrStopped, and those of r. After an error nothing is stored.
func (s *Store) PutFile(shard uint16, conv id.ID, r io.Reader, limit int64) (hash [32]byte, size int64, err error) {
	if s.disk.low() {
		return hash, 0, ErrDiskFull
	}
	return s.store(shard, conv, r, limit, nil)
}

// store implements PutFile. If want is not nil, the content must have that hash.
func (s *Store) store(shard uint16, conv id.ID, r io.Reader, limit int64, want *[32]byte) (hash [32]byte, size int64, err error) {
	done, err := s.read()
	if err != nil {
		return hash, 0, err
	}
	defer done()
	if s.disk.full() {
		return hash, 0, ErrDiskFull
	}
	dir := s.fileDir(shard, conv)
	if err := makeDir(s.fs, dir); err != nil {
		return hash, 0, fmt.Errorf("journal: attachment: %w", err)
	}
	tmp, err := s.tempName(dir)
	if err != nil {
		return hash, 0, err
	}
	hash, size, err = s.receive(tmp, r, limit)
	if err == nil && want != nil && hash != *want {
		err = ErrBadFile
	}
	if err == nil {
		err = s.fs.Rename(tmp, s.fs.PathJoin(dir, hex.EncodeToString(hash[:])))
	}
	if err != nil {
		return [32]byte{}, 0, errors.Join(fmt.Errorf("journal: attachment: %w", err), removeIfThere(s.fs, tmp))
	}
	return hash, size, syncDir(s.fs, dir)
}

func removeIfThere(fs vfs.FS, name string) error {
	if err := fs.Remove(name); err != nil && !oserror.IsNotExist(err) {
		return err
	}
	return nil
}

func (s *Store) tempName(dir string) (string, error) {
	var b [8]byte
	s.rng.Lock()
	defer s.rng.Unlock()
	if _, err := io.ReadFull(s.rng.Reader, b[:]); err != nil {
		return "", fmt.Errorf("journal: random bytes: %w", err)
	}
	return s.fs.PathJoin(dir, hex.EncodeToString(b[:])+".tmp"), nil
}

// receive writes and syncs the content. It reads at most one byte more than the limit.
func (s *Store) receive(name string, r io.Reader, limit int64) (hash [32]byte, size int64, err error) {
	f, err := s.fs.Create(name, vfs.WriteCategoryUnspecified)
	if err != nil {
		return hash, 0, err
	}
	if limit > 0 {
		r = io.LimitReader(r, limit+1)
	}
	sum := sha256.New()
	size, err = io.Copy(f, io.TeeReader(r, sum))
	if err == nil && limit > 0 && size > limit {
		err = ErrFileTooLarge
	}
	if err == nil {
		err = f.Sync()
	}
	sum.Sum(hash[:0])
	return hash, size, errors.Join(err, f.Close())
}

// OpenFile opens an attachment for reading. Errors: ErrNoFile, ErrStopped.
func (s *Store) OpenFile(shard uint16, conv id.ID, hash [32]byte) (io.ReadSeekCloser, int64, error) {
	done, err := s.read()
	if err != nil {
		return nil, 0, err
	}
	defer done()
	return s.openPath(s.fs.PathJoin(s.fileDir(shard, conv), hex.EncodeToString(hash[:])))
}

func (s *Store) openPath(path string) (io.ReadSeekCloser, int64, error) {
	f, err := s.fs.Open(path)
	if oserror.IsNotExist(err) {
		return nil, 0, ErrNoFile
	}
	if err != nil {
		return nil, 0, fmt.Errorf("journal: attachment: %w", err)
	}
	st, err := f.Stat()
	if err != nil {
		return nil, 0, errors.Join(fmt.Errorf("journal: attachment: %w", err), f.Close())
	}
	return attachment{io.NewSectionReader(f, 0, st.Size()), f}, st.Size(), nil
}

type attachment struct {
	*io.SectionReader
	io.Closer
}

// FileFresh reports whether an event may reference an attachment. This requires that this node has the attachment or knows its
// object, and that it is younger than UploadLife or already referenced.
func (s *Store) FileFresh(shard uint16, conv id.ID, hash [32]byte) bool {
	done, err := s.read()
	if err != nil {
		return false
	}
	defer done()
	st, err := s.fs.Stat(s.fs.PathJoin(s.fileDir(shard, conv), hex.EncodeToString(hash[:])))
	if err == nil && s.opts.Now().Sub(st.ModTime()) < UploadLife {
		return true
	}
	o, stored, _ := s.ObjectOf(shard, FileRef{conv, hash})
	if err != nil && !stored {
		return false
	}
	if stored && s.opts.Now().Sub(o.At) < UploadLife {
		return true
	}
	named, err := s.FileNamed(shard, FileRef{conv, hash})
	return err == nil && named
}

// SweepFiles removes uploads that are older than SweepAge and not referenced by an event, and the remains of interrupted uploads.
// While there is little disk space (DiskLow), it removes them soon after UploadLife. It returns the number of removed files. It
// calls named for each old file; named may read the journal.
func (s *Store) SweepFiles(now time.Time, named func(shard uint16, conv id.ID, hash [32]byte) bool) (int, error) {
	done, err := s.read()
	if err != nil {
		return 0, err
	}
	defer done()
	before := now.Add(-SweepAge)
	if s.disk.low() {
		before = now.Add(-lowSweepAge)
	}
	root := s.fs.PathJoin(s.opts.Dir, filesName)
	var removed int
	err = s.eachDir(root, func(shardDir, name string) error {
		shard, err := strconv.ParseUint(name, 10, 16)
		if err != nil {
			return nil // not created by the journal
		}
		return s.eachDir(shardDir, func(dir, conv string) error {
			raw, err := hex.DecodeString(conv)
			if err != nil {
				return nil
			}
			n, err := s.sweepDir(dir, before, func(hash [32]byte) bool { return named(uint16(shard), id.FromBytes(raw), hash) })
			removed += n
			return err
		})
	})
	return removed, err
}

func (s *Store) eachDir(dir string, fn func(path, name string) error) error {
	names, err := s.fs.List(dir)
	if oserror.IsNotExist(err) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("journal: list %s: %w", dir, err)
	}
	for _, n := range names {
		if err := fn(s.fs.PathJoin(dir, n), n); err != nil {
			return err
		}
	}
	return nil
}

func (s *Store) sweepDir(dir string, before time.Time, named func([32]byte) bool) (removed int, err error) {
	err = s.eachDir(dir, func(path, name string) error {
		st, err := s.fs.Stat(path)
		if err != nil || st.ModTime().After(before) {
			return nil // removed in the meantime, or too young
		}
		var hash [32]byte
		if !strings.HasSuffix(name, ".tmp") {
			raw, err := hex.DecodeString(name)
			if err != nil || copy(hash[:], raw) != len(hash) || named(hash) {
				return nil
			}
		}
		if err := removeIfThere(s.fs, path); err != nil {
			return fmt.Errorf("journal: sweep: %w", err)
		}
		removed++
		return nil
	})
	return removed, err
}

// removeFiles removes every attachment of a shard.
func (s *Store) removeFiles(shard uint16) error {
	dir := s.shardDir(shard)
	if err := s.fs.RemoveAll(dir); err != nil && !oserror.IsNotExist(err) {
		return fmt.Errorf("journal: remove attachments of shard %d: %w", shard, err)
	}
	return nil
}

// RemoveFile removes an attachment whose event was erased. It is not an error if the attachment does not exist.
func (s *Store) RemoveFile(shard uint16, conv id.ID, hash [32]byte) error {
	done, err := s.read()
	if err != nil {
		return err
	}
	defer done()
	dir := s.fileDir(shard, conv)
	if err := removeIfThere(s.fs, s.fs.PathJoin(dir, hex.EncodeToString(hash[:]))); err != nil {
		return fmt.Errorf("journal: remove attachment: %w", err)
	}
	if _, err := s.fs.Stat(dir); oserror.IsNotExist(err) {
		return nil
	}
	return syncDir(s.fs, dir)
}

// RemoveUnreferenced removes a file of an Erasure unless an event references it. For
// FileRef.Uploads it removes all such files of the conversation.
func (s *Store) RemoveUnreferenced(shard uint16, f FileRef) error {
	if f == f.Uploads() {
		return s.removeUploads(shard, f.Conv)
	}
	named, err := s.FileNamed(shard, f)
	if err != nil || named {
		return err
	}
	return s.RemoveFile(shard, f.Conv, f.Hash)
}

func (s *Store) removeUploads(shard uint16, conv id.ID) error {
	done, err := s.read()
	if err != nil {
		return err
	}
	defer done()
	var unread error
	dir := s.fileDir(shard, conv)
	anyAge := s.opts.Now().Add(SweepAge) // also after the clock was set back
	removed, err := s.sweepDir(dir, anyAge, func(hash [32]byte) bool {
		named, err := s.FileNamed(shard, FileRef{conv, hash})
		unread = errors.Join(unread, err)
		return named || err != nil
	})
	if removed > 0 {
		err = errors.Join(err, syncDir(s.fs, dir))
	}
	return errors.Join(err, unread)
}
