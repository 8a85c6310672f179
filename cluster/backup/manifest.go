package backup

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/engine/id"
)

// Format is the number of the backup format. A program reads its own and older ones. Format 2 adds missing attachments,
// format 3 fewer shards than id.MaxShards, and format 4 has chunks in place of plain files. A backup is written in the oldest format
// that can describe it, so that older programs can restore it.
const Format = 4

// Files in the folder of a backup. The manifest lists all others; its own checksum is in a file beside it.
const (
	manifestName = "MANIFEST.json"
	sumName      = "MANIFEST.sha256"
	shardsName   = "shards"
	filesName    = "files"
	keysName     = "keys"
)

// partSuffix is the end of the name of an unfinished backup.
const partSuffix = ".part"

// maxManifest bounds the size of a manifest: about 4 million attachments.
const maxManifest = 1 << 30

// Errors of reading a backup. Their text includes the remedy.
var (
	ErrDamaged = errors.New("backup: damaged")
	ErrNewer   = errors.New("backup: newer format")
	ErrForeign = errors.New("backup: not a backup")
	ErrPart    = errors.New("backup: incomplete")
)

// Manifest describes a backup and lists its files.
type Manifest struct {
	Format  int       `json:"format"`
	Began   time.Time `json:"began"` // everything acknowledged before this time is in it
	Ended   time.Time `json:"ended"`
	Cluster string    `json:"cluster"` // 32 hex digits
	Node    string    `json:"node"`    // name of the node that made it
	NodeID  string    `json:"node_id"`
	Version string    `json:"version"`           // of the program that made it
	Shards  []Shard   `json:"shards"`            // by number
	Files   []File    `json:"files"`             // by path
	Gone    []string  `json:"gone,omitempty"`    // paths of attachments that were erased while it was made
	Missing []string  `json:"missing,omitempty"` // paths of attachments that messages name and that no node had, or only damaged

	// Chunked is set in format 4. Files, Gone and Missing are then empty in the stored manifest.
	Chunked *Chunked `json:"chunked,omitempty"`
}

// Shard is the position of a shard, and the node on which it was read.
type Shard struct {
	Shard uint16 `json:"shard"`
	Index uint64 `json:"index"`
	Term  uint64 `json:"term"`
	Node  string `json:"node"`
}

// File is one file of a backup.
type File struct {
	Path string `json:"path"` // with slashes, below the backup's folder
	Size int64  `json:"size"`
	Hash string `json:"sha256"`
}

// Size returns the size of all files in bytes.
func (m *Manifest) Size() (n int64) {
	if m.Chunked != nil {
		return m.Chunked.Size
	}
	for _, f := range m.Files {
		n += f.Size
	}
	return n
}

// Attachments returns the number of attachments.
func (m *Manifest) Attachments() (n int) {
	if m.Chunked != nil {
		return m.Chunked.Attachments
	}
	for _, f := range m.Files {
		if strings.HasPrefix(f.Path, filesName+"/") {
			n++
		}
	}
	return n
}

// HasAuthority reports whether the backup contains the key that signs certificates of new nodes.
func (m *Manifest) HasAuthority() bool {
	if m.Chunked != nil {
		return m.Chunked.Authority
	}
	return slices.ContainsFunc(m.Files, func(f File) bool { return f.Path == "keys/ca.key" })
}

func shardPath(shard uint16) string { return fmt.Sprintf("%s/%03d", shardsName, shard) }

func filePath(shard uint16, conv id.ID, hash [32]byte) string {
	return fmt.Sprintf("%s/%d/%s/%s", filesName, shard, conv, hex.EncodeToString(hash[:]))
}

// Read reads and checks the manifest of a backup, and no other file.
//
// Errors: ErrPart, ErrForeign (not the folder of a backup), ErrNewer, ErrDamaged.
func Read(fs vfs.FS, dir string) (*Manifest, error) {
	return readManifest(dir, func(name string) ([]byte, error) { return readSmall(fs, fs.PathJoin(dir, name), maxManifest) })
}

// ReadIn is Read for a backup in a destination.
func ReadIn(ctx context.Context, d Destination, name string) (*Manifest, error) {
	return readManifest(Location(d, name), func(file string) ([]byte, error) { return d.Get(ctx, name+"/"+file) })
}

func readManifest(dir string, get func(name string) ([]byte, error)) (*Manifest, error) {
	text, err := get(manifestName)
	if oserror.IsNotExist(err) {
		if _, err := get(startedName); err == nil {
			return nil, fmt.Errorf("%w: %s is being written or removed, or was interrupted. The next backup of its cluster removes it", ErrPart, dir)
		}
	}
	switch {
	case oserror.IsNotExist(err) && strings.HasSuffix(dir, partSuffix):
		return nil, fmt.Errorf("%w: %s. Remove it and create another one", ErrPart, dir)
	case oserror.IsNotExist(err):
		return nil, fmt.Errorf("%w: %s does not contain %s. Give a folder that parley backup create has made; parley backup list shows them", ErrForeign, dir, manifestName)
	case err != nil:
		return nil, fmt.Errorf("%s: %w", dir, err)
	}
	sum, err := get(sumName)
	if oserror.IsNotExist(err) {
		return nil, damaged(dir, sumName+" is missing")
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", dir, err)
	}
	if string(sum) != checksum(text)+"\n" {
		return nil, damaged(dir, manifestName+" is not what "+sumName+" says")
	}
	var format struct {
		Format int `json:"format"`
	}
	if err := json.Unmarshal(text, &format); err != nil || format.Format < 1 {
		return nil, damaged(dir, manifestName+" cannot be read")
	}
	if format.Format > Format {
		return nil, fmt.Errorf("%w: %s has format %d, but this program knows only %d. Use the newer parley that made it", ErrNewer, dir, format.Format, Format)
	}
	m := &Manifest{}
	d := json.NewDecoder(bytes.NewReader(text))
	d.DisallowUnknownFields()
	if err := d.Decode(m); err != nil {
		return nil, damaged(dir, manifestName+": "+err.Error())
	}
	if err := m.check(); err != nil {
		return nil, damaged(dir, manifestName+": "+err.Error())
	}
	if strings.HasSuffix(dir, partSuffix) {
		return nil, fmt.Errorf("%w: %s. Remove it and create another one", ErrPart, dir)
	}
	return m, nil
}

func damaged(dir, what string) error {
	return fmt.Errorf("%w: %s: %s. Use another backup, and check this disk", ErrDamaged, dir, what)
}

// encode checks the manifest and returns its text.
func (m *Manifest) encode() ([]byte, error) {
	if err := m.check(); err != nil {
		return nil, fmt.Errorf("backup: %w", err)
	}
	return json.MarshalIndent(m, "", " ")
}

// check checks the contents of the manifest. A path outside of the folder, or a repeated one, is an error.
func (m *Manifest) check() error {
	if n := len(m.Shards); n < id.MinShards || n > id.MaxShards || m.Format < 3 && n != id.MaxShards {
		return fmt.Errorf("%d shards in format %d", n, m.Format)
	}
	for i, s := range m.Shards {
		if int(s.Shard) != i {
			return fmt.Errorf("shard %d in place of shard %d", s.Shard, i)
		}
	}
	if c, err := hex.DecodeString(m.Cluster); err != nil || len(c) != len(id.ID{}) {
		return fmt.Errorf("cluster %q", m.Cluster)
	}
	if (m.Chunked != nil) != (m.Format == chunkedFormat) {
		return fmt.Errorf("the contents do not match format %d", m.Format)
	}
	if m.Chunked != nil {
		return nil
	}
	seen := map[string]bool{}
	for _, f := range m.Files {
		if !ownPath(f.Path) || seen[f.Path] {
			return fmt.Errorf("path %q", f.Path)
		}
		if h, err := hex.DecodeString(f.Hash); err != nil || len(h) != sha256.Size || f.Size < 0 {
			return fmt.Errorf("%s: sum or size", f.Path)
		}
		seen[f.Path] = true
	}
	for _, p := range slices.Concat(m.Gone, m.Missing) {
		if !ownPath(p) || !strings.HasPrefix(p, filesName+"/") || seen[p] {
			return fmt.Errorf("gone path %q", p)
		}
		seen[p] = true
	}
	for s := range uint16(id.MaxShards) {
		switch listed := int(s) < len(m.Shards); {
		case listed && !seen[shardPath(s)]:
			return fmt.Errorf("no %s", shardPath(s))
		case !listed && seen[shardPath(s)]:
			return fmt.Errorf("%s beside %d shards", shardPath(s), len(m.Shards))
		}
	}
	return nil
}

// ownPath reports whether a file of a backup may have this path.
func ownPath(p string) bool {
	if path.Clean(p) != p || strings.ContainsAny(p, "\\:\x00") {
		return false
	}
	steps := strings.Split(p, "/")
	if slices.Contains(steps, "..") || slices.Contains(steps, ".") {
		return false
	}
	return len(steps) == 2 && (steps[0] == shardsName || steps[0] == keysName) || len(steps) == 4 && steps[0] == filesName
}

// readSmall reads a whole file. A file that is larger than the bound is an error.
func readSmall(fs vfs.FS, name string, bound int64) ([]byte, error) {
	f, err := fs.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	b, err := io.ReadAll(io.LimitReader(f, bound+1))
	if err == nil && int64(len(b)) > bound {
		err = fmt.Errorf("%s is larger than %d bytes", name, bound)
	}
	return b, err
}
