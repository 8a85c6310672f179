//go:build unix

package keystore

import (
	"io/fs"
	"os"
	"syscall"
)

// copyOwner gives a file the owner and group of another one. Only root can do so; the files of other users stay their own.
func copyOwner(name string, like fs.FileInfo) error {
	s, ok := like.Sys().(*syscall.Stat_t)
	if !ok {
		return nil
	}
	if os.Geteuid() != 0 {
		_ = os.Chown(name, -1, int(s.Gid)) // it fails for a group of which the user is no member
		return nil
	}
	return os.Chown(name, int(s.Uid), int(s.Gid))
}
