package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"text/tabwriter"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
	"parley/engine/msg/era"
	"parley/node/admin"
)

// backupErasuresCmd is `parley backup erasures`.
type backupErasuresCmd struct {
	opsClient
	To string `help:"Folder that contains the backups." required:"" placeholder:"DIR"`
}

func (c *backupErasuresCmd) Run(ctx context.Context, s streams) error {
	dir := filepath.Clean(c.To)
	all, err := c.erasures(ctx)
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

// erasures returns all erasures of the cluster.
func (a opsClient) erasures(ctx context.Context) ([]*era.Erasure, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, a.client().URL("/erasures"), nil)
	if err != nil {
		return nil, fmt.Errorf("--ops %s: %w", a.Ops, err)
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return nil, fmt.Errorf("no node answers at %s: give the operations address of a running node with --ops: %w", a.Ops, err)
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("the node at %s does not send its erasures (%s): check the cluster with parley cluster status", a.Ops, resp.Status)
	}
	return backup.DecodeErasures(resp.Body)
}

// reportBackup enters a backup in the register, so that receipts of erasures name it, and saves the list of erasures beside it. Until something
// is erased there is no such file, because scripts may expect only backups in that folder.
func (a opsClient) reportBackup(ctx context.Context, dir string, at time.Time) error {
	host, _ := os.Hostname()
	path, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	all, err := a.erasures(ctx)
	if err == nil && len(all) > 0 {
		_, err = backup.AddErasures(privateFS{vfs.Default}, filepath.Dir(dir), all)
	}
	return errors.Join(err, a.call(ctx, http.MethodPost, "/backups", admin.BackupRecord{Name: filepath.Base(dir), At: at, Path: host + ":" + path}, nil))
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
