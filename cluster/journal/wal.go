package journal

import (
	"errors"
	"io"
	"log/slog"
	"sync"
	"syscall"
	"unsafe"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Appending to a file and calling fdatasync copies the data to the page cache, writes it back, and commits the file's new size and blocks.
// After a direct write to blocks that were written before, fdatasync only has to flush the disk's cache. So the write-ahead log is written
// that way where the file system supports it. Pebble reads zeros after the last record as the end of the newest log; older logs end with
// its trailer.

const (
	directAlign  = 4 << 10   // of the address, the offset and the length of a direct write
	directBuffer = 256 << 10 // data that is collected at most before it is written
	zeroAhead    = 128 << 10 // zeros that are added to a write that extends the file
	smallWrite   = 16 << 10  // after a larger write the zeros would serve too few writes to be worth their cost

	walCategory vfs.DiskWriteCategory = "pebble-wal"
)

// directFile is a file that is open for direct writes.
type directFile interface {
	io.WriterAt
	io.Closer
}

// walFS creates Pebble's write-ahead logs as walFiles. It is used as a pointer, because Pebble compares file systems.
type walFS struct {
	vfs.FS
	openDirect func(name string) (directFile, error) // opens an existing file
	onRefusal  func()                                // called when a log gets ordinary writes
}

// withDirectWAL returns a file system that uses direct writes if fs is the one of the machine.
func withDirectWAL(fs vfs.FS, log *slog.Logger) vfs.FS {
	if fs != vfs.Default {
		return fs
	}
	return &walFS{fs, openDirect, sync.OnceFunc(func() {
		log.Info("the data folder does not support direct writes, so each sync takes more CPU time")
	})}
}

// Unwrap returns the underlying file system, for Pebble.
func (fs *walFS) Unwrap() vfs.FS { return fs.FS }

func (fs *walFS) Create(name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := fs.FS.Create(name, c)
	if err != nil || c != walCategory {
		return f, err
	}
	direct, err := fs.openDirect(name)
	if err != nil {
		fs.onRefusal()
		return f, nil
	}
	buf := make([]byte, directBuffer+directAlign)
	skip := -uintptr(unsafe.Pointer(&buf[0])) % directAlign
	return &walFile{File: f, fs: fs, direct: direct, buf: buf[skip:]}, nil
}

// walFile collects what is appended to a write-ahead log, and writes it in whole blocks when it is synced. The last block is written again
// by the next sync, as the page cache would do. It must be used by one goroutine at a time.
type walFile struct {
	vfs.File
	fs      *walFS
	direct  directFile
	refused bool // a direct write was refused, and File is used instead

	buf     []byte // the file from start on; zeros after used
	start   int64  // a multiple of directAlign
	used    int
	written int   // bytes of buf that are in the file
	size    int64 // of the file, including the zeros at its end
}

func (f *walFile) Write(p []byte) (n int, err error) {
	for err == nil && n < len(p) {
		copied := copy(f.buf[f.used:directBuffer], p[n:])
		if n, f.used = n+copied, f.used+copied; f.used == directBuffer {
			err = f.flush()
		}
	}
	return n, err
}

// flush writes the buffer to the file, and keeps the last block if it is not full.
func (f *walFile) flush() error {
	if f.used == f.written {
		return nil
	}
	n := (f.used + directAlign - 1) &^ (directAlign - 1)
	if f.start+int64(n) > f.size && n <= smallWrite {
		n += zeroAhead
	}
	if err := f.writeBlocks(f.buf[:n]); err != nil {
		return err
	}
	f.size = max(f.size, f.start+int64(n))
	if full := f.used &^ (directAlign - 1); full > 0 {
		rest := copy(f.buf, f.buf[full:f.used])
		clear(f.buf[rest:f.used])
		f.start, f.used = f.start+int64(full), rest
	}
	f.written = f.used
	return nil
}

// writeBlocks writes blocks at start. Some file systems open a file for direct writes, but refuse these because they need a larger alignment.
func (f *walFile) writeBlocks(blocks []byte) (err error) {
	if !f.refused {
		_, err = f.direct.WriteAt(blocks, f.start)
		f.refused = errors.Is(err, syscall.EINVAL)
	}
	if f.refused {
		f.fs.onRefusal()
		_, err = f.File.WriteAt(blocks, f.start)
	}
	return err
}

func (f *walFile) SyncData() error {
	if err := f.flush(); err != nil {
		return err
	}
	return f.File.SyncData()
}

func (f *walFile) Sync() error { return f.SyncData() }

func (f *walFile) SyncTo(int64) (fullSync bool, err error) { return true, f.SyncData() }

func (f *walFile) Close() error { return errors.Join(f.flush(), f.direct.Close(), f.File.Close()) }
