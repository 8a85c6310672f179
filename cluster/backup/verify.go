package backup

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/engine/id"
)

// mostFaults bounds the faults that are listed for a backup.
const mostFaults = 20

// Verified is a backup that was read completely and has no faults.
type Verified struct {
	*Manifest
	Key   [32]byte                        // of the cluster, for derived identifiers
	Named [id.MaxShards][]journal.FileRef // the attachments in it, by shard

	// install reads a shard again into a store. It may be called for several shards at a time.
	install func(ctx context.Context, s *journal.Store, shard uint16, read func(int64)) error
	// copyFiles reads some of Named again, and passes them to keep, maybe from several goroutines.
	copyFiles func(ctx context.Context, shard uint16, files []journal.FileRef, keep keepFile) error
}

// Verify reads every byte of a backup of plain files. It checks that each file has the checksum in the manifest, that no file is missing or
// unknown, that each shard is a snapshot at the position in the manifest that this program can install, and that every
// attachment of a row has the right content or is listed in Manifest.Missing. read is called with the number of bytes read
// since the last call; nil: nothing is called.
//
// Errors: those of Read, and ErrDamaged with up to 20 faults.
func Verify(fs vfs.FS, dir string, read func(n int64)) (*Verified, error) {
	m, err := Read(fs, dir)
	if err != nil {
		return nil, err
	}
	if m.Chunked != nil {
		return nil, fmt.Errorf("backup: %s consists of chunks, which only Open reads", dir)
	}
	if read == nil {
		read = func(int64) {}
	}
	v := &verifier{
		Manifest: m, folder: Folder{FS: fs, Dir: dir}, read: read,
		known: map[string]File{}, gone: map[string]bool{}, named: map[string]bool{},
	}
	for _, p := range slices.Concat(m.Gone, m.Missing) {
		v.gone[p] = true
	}
	for _, f := range m.Files {
		v.known[f.Path] = f
	}
	if err := v.findUnknownFiles(""); err != nil {
		return nil, fmt.Errorf("backup: %s: %w", dir, err)
	}
	for s := range uint16(len(m.Shards)) {
		v.shard(s)
	}
	for _, f := range m.Files {
		if !strings.HasPrefix(f.Path, shardsName+"/") {
			v.file(f)
		}
	}
	if v.Key == [32]byte{} && len(v.faults) == 0 {
		v.fault("the cluster's key is missing in shard 0")
	}
	if len(v.faults) > 0 {
		return nil, damaged(dir, strings.Join(v.faults, "; "))
	}
	v.install, v.copyFiles = v.installShard, v.copyAttachments
	return &v.Verified, nil
}

type verifier struct {
	Verified
	folder Folder
	read   func(int64)
	known  map[string]File
	gone   map[string]bool // attachments that the manifest lists as not in the backup
	named  map[string]bool // attachments that a row names
	faults []string
}

func (v *verifier) fault(format string, args ...any) {
	switch n := len(v.faults); {
	case n < mostFaults:
		v.faults = append(v.faults, fmt.Sprintf(format, args...))
	case n == mostFaults:
		v.faults = append(v.faults, "and more")
	}
}

// findUnknownFiles returns the files that do not belong to the backup.
func (v *verifier) findUnknownFiles(below string) error {
	names, err := v.folder.FS.List(v.folder.path(below))
	if err != nil {
		return err
	}
	slices.Sort(names)
	for _, n := range names {
		p := strings.TrimPrefix(below+"/"+n, "/")
		if _, ok := v.known[p]; ok || p == manifestName || p == sumName {
			continue
		}
		info, err := v.folder.FS.Stat(v.folder.path(p))
		if err != nil {
			return err
		}
		if !info.IsDir() {
			v.fault("%s does not belong to it", p)
			continue
		}
		if err := v.findUnknownFiles(p); err != nil {
			return err
		}
	}
	return nil
}

// content reads one file; use gets its content too, unless it is nil.
func (v *verifier) content(f File, use func(io.Reader) error) bool {
	file, err := v.folder.FS.Open(v.folder.path(f.Path))
	if err != nil {
		v.fault("%s: %v", f.Path, err)
		return false
	}
	defer file.Close()
	sum, size := sha256.New(), counter(0)
	r := io.TeeReader(io.TeeReader(file, io.MultiWriter(sum, &size)), progress(v.read))
	var used error
	if use != nil {
		used = use(r)
	}
	if _, err := io.Copy(io.Discard, r); err != nil {
		v.fault("%s cannot be read: %v", f.Path, err)
		return false
	}
	switch {
	case int64(size) != f.Size:
		v.fault("%s has %d bytes, not %d", f.Path, size, f.Size)
	case hex.EncodeToString(sum.Sum(nil)) != f.Hash:
		v.fault("%s has changed", f.Path)
	case used != nil:
		v.fault("%s: %v", f.Path, used)
	default:
		return true
	}
	return false
}

// shard checks one shard, and that its attachments exist.
func (v *verifier) shard(s uint16) {
	var c journal.SnapshotSummary
	ok := v.content(v.known[shardPath(s)], func(r io.Reader) (err error) {
		c, err = journal.CheckSnapshot(s, r)
		return err
	})
	if !ok {
		return
	}
	if at := v.Shards[s]; at.Index != c.Index || at.Term != c.Term {
		v.fault("%s stands at %d, not %d", shardPath(s), c.Index, at.Index)
	}
	if s == 0 {
		v.Key = c.Key
	}
	for _, f := range c.Files {
		p := filePath(s, f.Conv, f.Hash)
		if _, ok := v.known[p]; ok {
			v.Named[s], v.named[p] = append(v.Named[s], f), true
		} else if !v.gone[p] {
			v.fault("%s is named in %s and not there", p, shardPath(s))
		}
	}
}

// file checks an attachment or a key.
func (v *verifier) file(f File) {
	if !v.content(f, nil) || !strings.HasPrefix(f.Path, filesName+"/") {
		return
	}
	steps := strings.Split(f.Path, "/")
	s, err := strconv.ParseUint(steps[1], 10, 16)
	if err != nil || s >= uint64(len(v.Shards)) || steps[3] != f.Hash {
		v.fault("%s is not what its name says", f.Path)
		return
	}
	if !v.named[f.Path] {
		v.fault("%s is named by nothing in %s", f.Path, shardPath(uint16(s)))
	}
}

// progress reports the bytes that are written to it.
type progress func(int64)

func (p progress) Write(b []byte) (int, error) {
	p(int64(len(b)))
	return len(b), nil
}
