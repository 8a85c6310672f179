package journal

import (
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/cockroachdb/errors/oserror"

	"parley/engine/id"
)

// FileRef identifies an attachment of a shard.
type FileRef struct {
	Conv id.ID
	Hash [32]byte
}

// Uploads returns the reference by which an Erasure lists UploadsGone for the entity of f.
func (f FileRef) Uploads() FileRef { return FileRef{Conv: f.Conv} }

// ErrBadFile is returned if the content that another node has sent has the wrong hash. The attachment can be requested again.
var ErrBadFile = errors.New("journal: not the requested attachment")

// NamedFiles returns the attachments that are referenced by the shard's state (FileMark), in key order. A replica is up to date
// only when it has all of them.
func (s *Store) NamedFiles(shard uint16) ([]FileRef, error) {
	var out []FileRef
	err := s.scanSub(shard, subFiles, func(e id.Ref, rest, _ []byte) bool {
		f := FileRef{Conv: e.ID}
		copy(f.Hash[:], rest)
		out = append(out, f)
		return true
	})
	return out, err
}

// fileChecks contains the attachments that the next call of MissingFiles checks: those that were referenced since the last call,
// and those that were missing then.
type fileChecks struct {
	all  bool // check all attachments that the state references
	refs []FileRef
}

// maxFileChecks is the maximum number of attachments that are remembered individually while MissingFiles is not called.
const maxFileChecks = 4096

func (c *fileChecks) add(refs []FileRef) {
	switch {
	case c.all:
	case len(c.refs)+len(refs) > maxFileChecks:
		*c = fileChecks{all: true}
	default:
		c.refs = append(c.refs, refs...)
	}
}

// MissingFiles returns the attachments that are referenced by the shard's state but missing on this node. It checks all
// attachments after the folder was opened, a snapshot was installed, or CheckFiles was called. Otherwise it checks only those
// that were referenced since the last call or missing then, so its cost does not grow with the number of attachments.
//
// An attachment that has an object is not missing, and its local copy is removed.
func (s *Store) MissingFiles(shard uint16) ([]FileRef, error) {
	g := &s.groups[shard]
	g.checking.Lock()
	defer g.checking.Unlock()
	g.mu.Lock()
	todo := g.mu.checks
	g.mu.checks = fileChecks{}
	g.mu.Unlock()

	missing, err := s.findMissing(shard, todo)
	left := fileChecks{refs: missing}
	if err != nil {
		left = todo
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if left.all || g.mu.checks.all {
		g.mu.checks = fileChecks{all: true}
	} else {
		g.mu.checks.refs = slices.Concat(left.refs, g.mu.checks.refs)
	}
	return missing, err
}

func (s *Store) findMissing(shard uint16, c fileChecks) ([]FileRef, error) {
	refs := c.refs
	if c.all {
		var err error
		if refs, err = s.NamedFiles(shard); err != nil {
			return nil, err
		}
	}
	var out []FileRef
	listed := map[FileRef]bool{}
	for _, f := range refs {
		here, err := s.HasFile(shard, f)
		if err != nil {
			return nil, err
		}
		_, stored, err := s.ObjectOf(shard, f)
		if err != nil {
			return nil, err
		}
		if here != stored || listed[f] {
			continue
		}
		named, err := s.FileNamed(shard, f) // the event may have been erased in the meantime
		if err != nil {
			return nil, err
		}
		switch {
		case !named:
		case stored:
			if err := s.RemoveFile(shard, f.Conv, f.Hash); err != nil {
				return nil, err
			}
		default:
			out, listed[f] = append(out, f), true
		}
	}
	return out, nil
}

// CheckFiles makes the next call of MissingFiles check all attachments of the shard, because some may have been lost on this
// disk.
func (s *Store) CheckFiles(shard uint16) {
	g := &s.groups[shard]
	g.mu.Lock()
	defer g.mu.Unlock()
	g.mu.checks = fileChecks{all: true}
}

// HasFile reports whether this node has an attachment.
func (s *Store) HasFile(shard uint16, f FileRef) (bool, error) {
	done, err := s.read()
	if err != nil {
		return false, err
	}
	defer done()
	switch _, err := s.fs.Stat(s.fs.PathJoin(s.fileDir(shard, f.Conv), hex.EncodeToString(f.Hash[:]))); {
	case oserror.IsNotExist(err):
		return false, nil
	case err != nil:
		return false, fmt.Errorf("journal: attachment: %w", err)
	}
	return true, nil
}

// FileNamed reports whether the shard's state references an attachment.
func (s *Store) FileNamed(shard uint16, f FileRef) (bool, error) {
	v, err := s.getState(shard, fileKey(nil, shard, f))
	return v != nil, err
}

// NamedUpTo returns the index of the last applied entry that may have referenced an attachment. If missing attachments were
// checked at that index or later, no further check is needed. The result may be too high, but never too low.
func (s *Store) NamedUpTo(shard uint16) uint64 { return s.groups[shard].named.Load() }

// fileKey returns the key of a FileMark. A file is known by the id of its entity alone, so the key has the same kind for all.
func fileKey(key []byte, shard uint16, f FileRef) []byte {
	e := id.Ref{Kind: id.Conversation, ID: f.Conv}
	return append(appendRef(appendSub(key, shard, subFiles), e), f.Hash[:]...)
}

// Files returns the attachments that this node has, including uploads that no event references.
func (s *Store) Files(shard uint16) ([]FileRef, error) {
	done, err := s.read()
	if err != nil {
		return nil, err
	}
	defer done()
	var out []FileRef
	err = s.eachDir(s.shardDir(shard), func(dir, conv string) error {
		raw, err := hex.DecodeString(conv)
		if err != nil {
			return nil // not created by the journal
		}
		return s.eachDir(dir, func(_, name string) error {
			f := FileRef{Conv: id.FromBytes(raw)}
			if hash, err := hex.DecodeString(name); err == nil && !strings.HasSuffix(name, ".tmp") && copy(f.Hash[:], hash) == len(f.Hash) {
				out = append(out, f)
			}
			return nil
		})
	})
	return out, err
}

// KeepFile stores an attachment from another node if its content has the expected hash. If this node already has the attachment,
// r is not read.
//
// Errors: ErrBadFile, ErrDiskFull, ErrStopped, and those of r. After an error nothing is stored.
func (s *Store) KeepFile(shard uint16, f FileRef, r io.Reader) error {
	if here, err := s.HasFile(shard, f); err != nil || here {
		return err
	}
	_, _, err := s.store(shard, f.Conv, r, 0, &f.Hash)
	return err
}

// TakeFile is like KeepFile for an upload. If this node already has the file, its age starts again. Errors: those of KeepFile.
func (s *Store) TakeFile(shard uint16, f FileRef, r io.Reader) error {
	if s.disk.low() {
		return ErrDiskFull
	}
	_, _, err := s.store(shard, f.Conv, r, 0, &f.Hash)
	return err
}
