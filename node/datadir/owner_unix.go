//go:build unix

package datadir

import (
	"fmt"
	"io/fs"
	"os"
	"syscall"
)

// GiveToOwner gives the files that root has written in a data folder to the owner of the folder, so that the node can
// open them. It does nothing for another user than root. It reports whether root has done the work in a folder of its
// own, which no other user can then use.
func GiveToOwner(dir string) (onlyRoot bool, err error) {
	if os.Geteuid() != 0 {
		return false, nil
	}
	root, err := os.OpenRoot(dir) // no symbolic link leads out of it
	if err != nil {
		return false, err
	}
	defer root.Close()
	folder, err := root.Stat(".")
	if err != nil {
		return false, err
	}
	owner := folder.Sys().(*syscall.Stat_t)
	if owner.Uid == 0 {
		return true, nil
	}
	err = fs.WalkDir(root.FS(), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if name == "lost+found" && entry.IsDir() {
			return fs.SkipDir
		}
		info, err := entry.Info()
		if err != nil {
			return err
		}
		file := info.Sys().(*syscall.Stat_t)
		if file.Uid != 0 || !entry.IsDir() && file.Nlink > 1 { // a file with another name may belong elsewhere
			return nil
		}
		return root.Lchown(name, int(owner.Uid), int(owner.Gid))
	})
	if err != nil {
		return false, fmt.Errorf("%w. Before you start the node, run: chown -R %d:%d %s", err, owner.Uid, owner.Gid, dir)
	}
	return false, nil
}
