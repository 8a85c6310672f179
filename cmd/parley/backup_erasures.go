package main

import (
	"context"
	"fmt"
	"net/http"
	"path/filepath"
	"text/tabwriter"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
	"parley/node/admin"
)

// backupErasuresCmd is `parley backup erasures`.
type backupErasuresCmd struct {
	opsClient
	To string `help:"Folder that contains the backups." required:"" placeholder:"DIR"`
}

func (c *backupErasuresCmd) Run(ctx context.Context, s streams) error {
	dir := filepath.Clean(c.To)
	all, err := c.client().Erasures(ctx)
	if err != nil {
		return err
	}
	listed, err := backup.AddErasures(privateFS{vfs.Default}, dir, all)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(s.Out, "erasures in %s: %d\n", filepath.Join(dir, backup.ErasuresName), listed)
	return err
}

// backupForgetCmd is `parley backup forget`.
type backupForgetCmd struct {
	opsClient
	Names []string `arg:"" optional:"" name:"backup" help:"Names or folders of the backups. Without any, the backups that the cluster knows are listed."`
}

func (c *backupForgetCmd) Run(ctx context.Context, s streams) error {
	for _, name := range c.Names {
		name = filepath.Base(name)
		if err := c.call(ctx, http.MethodPost, "/backups/forget", admin.BackupRecord{Name: name}, nil); err != nil {
			return err
		}
		fmt.Fprintf(s.Out, "receipts of erasures do not list %s any more\n", name)
	}
	if len(c.Names) > 0 {
		return nil
	}
	var known []admin.BackupRecord
	if err := c.call(ctx, http.MethodGet, "/backups", nil, &known); err != nil {
		return err
	}
	w := tabwriter.NewWriter(s.Out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "NAME\tMADE\tWRITTEN TO")
	for _, b := range known {
		fmt.Fprintf(w, "%s\t%s\t%s\n", b.Name, b.At.Format(time.RFC3339), b.Path)
	}
	return w.Flush()
}
