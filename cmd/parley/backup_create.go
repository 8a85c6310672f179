package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
	"parley/config"
	"parley/node/admin"
)

// backupCreateCmd is `parley backup create`.
type backupCreateCmd struct {
	opsClient
	To   string  `help:"Folder in which to create the backup. Each backup is a new folder there." required:"" placeholder:"DIR"`
	Data *string `help:"Data folder of the node, which contains the keys." placeholder:"DIR"`
	Keys *string `help:"Folder of the cluster's keys, if they are not in the data folder." placeholder:"DIR"`
	JSON bool    `name:"json" help:"Print one JSON object."`
}

func (c *backupCreateCmd) Run(ctx context.Context, s streams) error {
	loaded, err := loadConfig(c.Config, config.Flags{Data: c.Data, Keys: c.Keys})
	if err != nil {
		return err
	}
	o := admin.BackupOptions{Config: loaded.Config, FS: privateFS{vfs.Default}, To: filepath.Clean(c.To), Now: wallClock}
	if !c.JSON {
		o.Progress = progressOn(s.Err)
	}
	made, err := c.client().CreateBackup(ctx, o)
	if err != nil {
		return err
	}
	if made.RecordErr != nil {
		fmt.Fprintf(s.Err, "The backup is whole, but receipts of erasures may not list it, and the list of erasures may be old: %v\n", made.RecordErr)
	}
	return c.tell(s, made.Dir)
}

func (c *backupCreateCmd) tell(s streams, dir string) error {
	m, err := backup.Read(vfs.Default, dir)
	if err != nil {
		return err
	}
	if c.JSON {
		return writeJSON(s.Out, showBackup(dir, backup.Whole, "", m))
	}
	_, err = fmt.Fprintf(s.Out, "%s\n%d shards, %d attachments, %s; cluster %s as of %s\n", dir, len(m.Shards), m.Attachments(), sizeText(m.Size()), m.Cluster, m.Began.Format(time.RFC3339))
	if err == nil {
		err = tellMissing(s.Out, m)
	}
	if err == nil && m.HasAuthority() {
		_, err = fmt.Fprintln(s.Out, "The backup contains ca.key, which signs certificates of new nodes: keep it where only operators can read it.")
	}
	return err
}

// privateFS creates files that only their owner may read. The folder of a backup is closed to others, but files that are
// copied out of it, such as keys, keep their mode.
type privateFS struct{ vfs.FS }

// Create creates a file that only its owner may read.
func (o privateFS) Create(name string, category vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := o.FS.Create(name, category)
	if err != nil {
		return nil, err
	}
	if err := os.Chmod(name, 0o600); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}
