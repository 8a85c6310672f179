package keystore

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/link/keys"
)

// Summary returns the fingerprints of the keys.
func (k Keys) Summary() *keys.Summary {
	s := keys.Summarize(k.Identity, k.Gossip)
	return &s
}

// RotationNote describes what remains to be done about a replacement of the keys, "" if there is nothing.
func (k Keys) RotationNote() string {
	switch s := k.Summary(); {
	case k.ignored != "":
		return fmt.Sprintf("the keys in %s are ignored, because %s has other ones: remove the folder that is outdated, and restart the node", k.ignored, k.Dir)
	case s.Authority.Phase() != s.Gossip.Phase():
		return fmt.Sprintf("the files in %s are from different phases of parley cluster rotate-keys: copy all files of this node again, and restart it", k.Dir)
	case s.Gossip.Phase() != keys.Drop:
		return fmt.Sprintf("the keys are in the phase %s of a rotation, so the old ones are still accepted: parley cluster status says when to continue", s.Gossip.Phase())
	}
	return ""
}

// Rotation returns the rotation of the keys in a folder. lasts is how long new certificates are valid; 0: keys.DefaultLasts.
func Rotation(dir string, now time.Time, lasts time.Duration) keys.Rotation {
	return keys.Rotation{Folder: os.DirFS(dir), Lasts: lasts, Now: now, Random: rand.Reader, Replace: func(name string, data []byte, private bool) error {
		if err := replace(dir, name, data, private); err != nil {
			return fmt.Errorf("write %s: %w", name, err)
		}
		return nil
	}}
}

// replace writes a file of a folder atomically. The file keeps its owner and mode, so that a node can still read what root has
// replaced. A new file gets the owner of the gossip key.
func replace(dir, name string, data []byte, private bool) error {
	const temporary = ".rotate-keys.tmp"
	next, final := filepath.Join(dir, temporary), filepath.Join(dir, name)
	if err := os.Remove(next); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := writerTo(dir)(temporary, data, private); err != nil {
		return err
	}
	like, err := os.Stat(final)
	if err == nil {
		err = os.Chmod(next, like.Mode().Perm())
	} else if errors.Is(err, fs.ErrNotExist) {
		like, err = os.Stat(filepath.Join(dir, keys.GossipFile))
	}
	if err == nil {
		err = copyOwner(next, like)
	}
	if err == nil {
		err = os.Rename(next, final)
	}
	if err != nil {
		return errors.Join(err, os.Remove(next))
	}
	folder, err := vfs.Default.OpenDir(dir)
	if err != nil {
		return err
	}
	return errors.Join(folder.Sync(), folder.Close())
}
