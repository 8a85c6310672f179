package backup

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/engine/id"
)

// ErrExists reports that a backup of that name exists.
var ErrExists = errors.New("backup: a backup with this name exists already")

// Writer writes one backup, under a name that ends in .part until Finish. It is not safe for concurrent use.
type Writer struct {
	fs    vfs.FS
	dir   string // the final folder
	part  string // the present folder
	files []File
	gone  []string
	lacks []string
	made  map[string]bool // folders that exist
}

// Create begins a backup in the folder parent, which is created when it is missing. Errors: ErrExists, those of the file
// system.
func Create(fs vfs.FS, parent, name string) (*Writer, error) {
	w := &Writer{fs: fs, dir: fs.PathJoin(parent, name), made: map[string]bool{}}
	w.part = w.dir + partSuffix
	for _, d := range []string{w.dir, w.part} {
		if _, err := fs.Stat(d); err == nil {
			return nil, fmt.Errorf("%w: %s", ErrExists, d)
		} else if !oserror.IsNotExist(err) {
			return nil, fmt.Errorf("backup: %w", err)
		}
	}
	if err := fs.MkdirAll(w.part, 0o700); err != nil {
		return nil, fmt.Errorf("backup: %w", err)
	}
	return w, syncDir(fs, parent)
}

// Dir returns the final folder of the backup.
func (w *Writer) Dir() string { return w.dir }

// Shard writes and checks the stream of Coordinator.WriteTo, and returns its contents. Errors: journal.ErrBadSnapshot, those
// of r and the file system. The file is then removed, and may be written again.
func (w *Writer) Shard(shard uint16, r io.Reader) (journal.SnapshotSummary, error) {
	var c journal.SnapshotSummary
	err := w.put(shardPath(shard), r, func(r io.Reader) (err error) {
		c, err = journal.CheckSnapshot(shard, r)
		return err
	})
	return c, err
}

// Attachment writes an attachment, whose content must match its name. Errors: journal.ErrBadFile, those of r and the file
// system.
func (w *Writer) Attachment(shard uint16, ref journal.FileRef, r io.Reader) error {
	return w.put(filePath(shard, ref.Conv, ref.Hash), r, func(r io.Reader) error {
		sum := sha256.New()
		if _, err := io.Copy(sum, r); err != nil {
			return err
		}
		if !bytes.Equal(sum.Sum(nil), ref.Hash[:]) {
			return journal.ErrBadFile
		}
		return nil
	})
}

// Reuse returns false, because a backup of plain files shares nothing with others.
func (w *Writer) Reuse(journal.FileRef) bool { return false }

// Gone records an attachment of a row that was erased before it could be read.
func (w *Writer) Gone(shard uint16, ref journal.FileRef) {
	w.gone = append(w.gone, filePath(shard, ref.Conv, ref.Hash))
}

// Missing records an attachment of a row that no node could send with its right content.
func (w *Writer) Missing(shard uint16, ref journal.FileRef) {
	w.lacks = append(w.lacks, filePath(shard, ref.Conv, ref.Hash))
}

// Key writes one file of a node's folder of keys.
func (w *Writer) Key(name string, text []byte) error {
	if p := keysName + "/" + name; !ownPath(p) {
		return fmt.Errorf("backup: %q is not a valid name of a key", name)
	}
	return w.put(keysName+"/"+name, bytes.NewReader(text), func(r io.Reader) error {
		_, err := io.Copy(io.Discard, r)
		return err
	})
}

// put writes and syncs one file; read copies and checks the content.
func (w *Writer) put(path string, r io.Reader, read func(io.Reader) error) error {
	name := w.fs.PathJoin(append([]string{w.part}, strings.Split(path, "/")...)...)
	if err := w.folder(w.fs.PathDir(name)); err != nil {
		return fmt.Errorf("backup: %w", err)
	}
	f, err := w.fs.Create(name, vfs.WriteCategoryUnspecified)
	if err != nil {
		return fmt.Errorf("backup: %w", err)
	}
	sum, size := sha256.New(), counter(0)
	err = read(io.TeeReader(r, io.MultiWriter(&copyingFile{w: f}, sum, &size)))
	if err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return errors.Join(fmt.Errorf("backup: %s: %w", path, err), w.fs.Remove(name))
	}
	w.files = append(w.files, File{path, int64(size), hex.EncodeToString(sum.Sum(nil))})
	return nil
}

func (w *Writer) folder(dir string) error {
	if w.made[dir] {
		return nil
	}
	w.made[dir] = true
	return w.fs.MkdirAll(dir, 0o700)
}

// Finish writes the manifest, syncs everything, and gives the backup its name. It overwrites the list of files in m. Errors:
// those of the file system; the backup is then still unfinished.
func (w *Writer) Finish(m Manifest) error {
	m.Format, m.Files, m.Gone, m.Missing = 1, w.files, w.gone, w.lacks
	if len(m.Missing) > 0 {
		m.Format = 2
	}
	if len(m.Shards) != id.MaxShards {
		m.Format = 3
	}
	slices.SortFunc(m.Files, func(a, b File) int { return strings.Compare(a.Path, b.Path) })
	slices.Sort(m.Gone)
	slices.Sort(m.Missing)
	text, err := m.encode()
	if err != nil {
		return err
	}
	if err := w.writeText(sumName, checksum(text)+"\n"); err != nil {
		return err
	}
	for dir := range w.made {
		for d := dir; len(d) > len(w.part); d = w.fs.PathDir(d) {
			if err := syncDir(w.fs, d); err != nil {
				return err
			}
		}
	}
	if err := w.writeText(manifestName, string(text)); err != nil {
		return err
	}
	if err := syncDir(w.fs, w.part); err != nil {
		return err
	}
	if err := w.fs.Rename(w.part, w.dir); err != nil {
		return fmt.Errorf("backup: %w", err)
	}
	return syncDir(w.fs, w.fs.PathDir(w.dir))
}

func (w *Writer) writeText(name, text string) error {
	f, err := w.fs.Create(w.fs.PathJoin(w.part, name), vfs.WriteCategoryUnspecified)
	if err != nil {
		return fmt.Errorf("backup: %w", err)
	}
	if _, err = io.WriteString(f, text); err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return fmt.Errorf("backup: %s: %w", name, err)
	}
	return nil
}

// Abort removes the files.
func (w *Writer) Abort() error { return w.fs.RemoveAll(w.part) }

// copyingFile writes a copy of the data, because a vfs.File may change it, and other readers use it too.
type copyingFile struct {
	w io.Writer
	b []byte
}

func (o *copyingFile) Write(b []byte) (int, error) {
	o.b = append(o.b[:0], b...)
	return o.w.Write(o.b)
}

// counter counts bytes.
type counter int64

func (c *counter) Write(b []byte) (int, error) {
	*c += counter(len(b))
	return len(b), nil
}

// syncDir syncs the names in a folder.
func syncDir(fs vfs.FS, dir string) error {
	d, err := fs.OpenDir(dir)
	if err == nil {
		err = errors.Join(d.Sync(), d.Close())
	}
	if err != nil {
		return fmt.Errorf("backup: sync folder %s: %w", dir, err)
	}
	return nil
}
