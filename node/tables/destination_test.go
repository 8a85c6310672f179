package tables

import (
	"path"
	"strings"
	"syscall"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"parley/cluster/backup"
)

// Spark and pandas read each file of a folder, unless its name begins with a dot or an underscore.
func TestReadersSkipTheFileOfAKilledRun(t *testing.T) {
	withRig(t, "parquet", func(r *rig) {
		disk := vfs.NewMem()
		killed := errorfs.Wrap(disk, errorfs.InjectorFunc(func(op errorfs.Op) error {
			endsFile := op.Kind == errorfs.OpRename || op.Kind == errorfs.OpRemove
			if endsFile && path.Base(path.Dir(op.Path)) == agentsTable {
				return syscall.EIO
			}
			return nil
		}))
		filesAfterRun := func(fs vfs.FS) ([]string, error) {
			r.options.To = backup.Folder{FS: fs, Dir: "tables"}
			_, err := Write(r.t.Context(), r.options)
			names, _ := disk.List("tables/" + agentsTable) // none if the folder is missing
			return names, err
		}
		names, err := filesAfterRun(killed)
		if err == nil || len(names) != 1 || !strings.HasPrefix(names[0], ".") {
			r.t.Fatalf("the killed run leaves %v: %v", names, err)
		}
		names, err = filesAfterRun(disk)
		if err != nil || len(names) != 1 || names[0] != "agents.parquet" {
			r.t.Errorf("the next run leaves %v: %v", names, err)
		}
	})
}
