//go:build unix

package keystore_test

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"parley/cluster/link/keys"
	"parley/node/keystore"
)

// A node must still be able to read its keys after root has replaced them.
func TestRotationKeepsOwnerAndMode(t *testing.T) {
	dir := t.TempDir()
	if _, _, err := keystore.OpenAuthority(dir, time.Now()); err != nil {
		t.Fatal(err)
	}
	owner, gossip := os.Geteuid(), filepath.Join(dir, keys.GossipFile)
	if owner == 0 && os.Chown(gossip, 65532, -1) == nil {
		owner = 65532
	}
	if err := errors.Join(os.Chmod(gossip, 0o640), os.Remove(filepath.Join(dir, "ca.key"))); err != nil {
		t.Fatal(err)
	}
	if _, err := keystore.Rotation(dir, time.Now(), 0).Enter(keys.Trust); err != nil {
		t.Fatal(err)
	}
	for name, mode := range map[string]fs.FileMode{keys.GossipFile: 0o640, "ca.key": 0o600} {
		info, err := os.Stat(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		if uid := int(info.Sys().(*syscall.Stat_t).Uid); info.Mode() != mode || uid != owner {
			t.Errorf("%s has mode %v and owner %d, want %v and %d", name, info.Mode(), uid, mode, owner)
		}
	}
}
