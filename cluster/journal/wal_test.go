package journal

import (
	"bytes"
	"errors"
	"io"
	"log/slog"
	"slices"
	"strings"
	"syscall"
	"testing"
	"unsafe"

	"github.com/cockroachdb/pebble/v2/vfs"
	"pgregory.net/rapid"
)

// memDirect simulates a file that is open for direct writes.
type memDirect struct {
	vfs.File
	align int
}

func (f memDirect) WriteAt(p []byte, off int64) (int, error) {
	if len(p)%f.align != 0 || int(off)%f.align != 0 || int(uintptr(unsafe.Pointer(&p[0])))%f.align != 0 {
		return 0, syscall.EINVAL
	}
	return f.File.WriteAt(p, off)
}

func directOn(fs vfs.FS, align int) vfs.FS {
	return &walFS{fs, func(name string) (directFile, error) {
		f, err := fs.OpenReadWrite(name, walCategory)
		return memDirect{f, align}, err
	}, func() {}}
}

// WithDirectWAL simulates the direct writes of the write-ahead log on another file system.
func WithDirectWAL(fs vfs.FS) vfs.FS { return directOn(fs, directAlign) }

// After each sync the file has what was written, followed only by zeros.
func TestWALFileHasWhatWasSynced(t *testing.T) {
	dir := t.TempDir()
	rapid.Check(t, func(t *rapid.T) {
		mem, name := vfs.NewCrashableMem(), "wal"
		fs, durable := directOn(mem, directAlign), func() vfs.FS { return mem.CrashClone(vfs.CrashCloneCfg{}) }
		kind := rapid.SampledFrom([]string{"direct", "refused", "disk"}).Draw(t, "kind")
		switch kind {
		case "refused":
			fs = directOn(mem, 16*directAlign)
		case "disk":
			fs, durable, name = withDirectWAL(vfs.Default, slog.New(slog.DiscardHandler)), func() vfs.FS { return vfs.Default }, dir+"/wal"
		}
		f, err := fs.Create(name, walCategory)
		if err != nil || syncDir(mem, "/") != nil {
			t.Fatal(err)
		}
		defer f.Close()
		var want []byte
		for n := range rapid.IntRange(1, 12).Draw(t, "writes") {
			size := rapid.SampledFrom([]int{1, 700, directAlign - 1, directAlign, 32 << 10, directBuffer + 1}).Draw(t, "size")
			data := bytes.Repeat([]byte{byte(n + 1)}, size)
			want = append(want, data...)
			if n, err := f.Write(data); err != nil || n != size {
				t.Fatal(n, err)
			}
			if rapid.Bool().Draw(t, "more") {
				continue
			}
			if err := f.SyncData(); err != nil {
				t.Fatal(err)
			}
			r, err := durable().Open(name)
			if err != nil {
				t.Fatal(err)
			}
			got, err := io.ReadAll(r)
			if r.Close(); err != nil || !bytes.Equal(bytes.TrimRight(got, "\x00"), want) {
				t.Fatalf("the file has %d bytes that differ from the %d written: %v", len(got), len(want), err)
			}
		}
		if kind == "direct" && f.(*walFile).refused {
			t.Fatal("a write was not aligned")
		}
	})
}

// A write-ahead log that ends in zeros and has no keys does not keep the folder from opening, also not after another crash.
func TestCrashesWithAnEmptyWAL(t *testing.T) {
	for name, write := range map[string]func(*Store, vfs.FS) error{
		"only a sync": func(s *Store, _ vfs.FS) error { return Sync(s) },
		"only zeros": func(s *Store, fs vfs.FS) error {
			names, err := fs.List("/data/db")
			if err != nil {
				return err
			}
			logs := slices.DeleteFunc(names, func(name string) bool { return !strings.HasSuffix(name, ".log") })
			f, err := fs.OpenReadWrite("/data/db/"+slices.Max(logs), walCategory)
			if err != nil {
				return err
			}
			_, err = f.WriteAt(make([]byte, zeroAhead), 0)
			return errors.Join(err, f.Sync(), f.Close())
		},
	} {
		t.Run(name, func(t *testing.T) {
			fs := vfs.NewCrashableMem()
			for life := range 4 {
				s, err := OpenStore(Options{Dir: "/data", FS: WithDirectWAL(fs), MemTableBytes: 1 << 20})
				if err != nil {
					t.Fatalf("start %d: %v", life, err)
				}
				if err := write(s, fs); err != nil {
					t.Fatal(err)
				}
				fs = fs.CrashClone(vfs.CrashCloneCfg{})
				s.Close()
			}
		})
	}
}
