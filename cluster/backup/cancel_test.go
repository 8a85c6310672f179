package backup_test

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
)

// Reading a backup, which can take hours, ends with the first Ctrl+C.
func TestReadingEndsWithItsContext(t *testing.T) {
	name := filepath.Join(t.TempDir(), "shard")
	must(t, os.WriteFile(name, make([]byte, 100), 0o600))
	ctx, cancel := context.WithCancel(t.Context())
	f, err := backup.WithContext(ctx, vfs.Default).Open(name)
	must(t, err)
	defer f.Close()
	if _, err := io.ReadFull(f, make([]byte, 50)); err != nil {
		t.Fatal(err)
	}
	cancel()
	if n, err := f.Read(make([]byte, 50)); n != 0 || !errors.Is(err, context.Canceled) {
		t.Errorf("%d bytes and %v after the end", n, err)
	}
}
