package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
	"parley/engine/entity"
	"parley/engine/erasures"
	"parley/engine/msg/era"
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
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, a.url("/erasures"), nil)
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

// madeBackup is a backup as the register of erasures knows it.
type madeBackup struct {
	Name string    `json:"name"`
	At   time.Time `json:"at,omitzero"`
	Path string    `json:"path,omitempty"`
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
	return errors.Join(err, a.call(ctx, http.MethodPost, "/backups", madeBackup{Name: filepath.Base(dir), At: at, Path: host + ":" + path}, nil))
}

// backupForgetCmd is `parley backup forget`.
type backupForgetCmd struct {
	opsClient
	Names []string `arg:"" optional:"" name:"backup" help:"Names or folders of the backups. Without any, the backups that the cluster knows are listed."`
}

func (c *backupForgetCmd) Run(ctx context.Context, s streams) error {
	for _, name := range c.Names {
		name = filepath.Base(name)
		if err := c.call(ctx, http.MethodPost, "/backups/forget", madeBackup{Name: name}, nil); err != nil {
			return err
		}
		fmt.Fprintf(s.Out, "receipts of erasures do not list %s any more\n", name)
	}
	if len(c.Names) > 0 {
		return nil
	}
	var known []madeBackup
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

// maxBackupPath is how much of the end of a backup's path the register gets, in bytes.
const maxBackupPath = 300

// erasurePages adds the list of erasures, which has ids and no text, and the backups that receipts name.
func (n *node) erasurePages() map[string]http.HandlerFunc {
	return map[string]http.HandlerFunc{
		"GET /erasures": func(w http.ResponseWriter, r *http.Request) {
			all, err := n.listErasures(r.Context())
			if err != nil {
				refuseOrder(w, err)
				return
			}
			w.Header().Set("Content-Type", "application/x-ndjson")
			_, _ = w.Write(backup.EncodeErasures(all))
		},
		"GET /backups": func(w http.ResponseWriter, r *http.Request) {
			m, err := n.actors.View(r.Context(), erasures.Register)
			if err != nil {
				refuseOrder(w, err)
				return
			}
			known := []madeBackup{}
			for _, b := range m.(*era.View).Head.GetBackups() {
				known = append(known, madeBackup{Name: b.Name, At: time.UnixMilli(b.At).UTC(), Path: b.Path})
			}
			tell(w, known)
		},
		"POST /backups": n.backupOrder(func(b madeBackup) *era.Command {
			path := strings.ToValidUTF8(b.Path[max(0, len(b.Path)-maxBackupPath):], "")
			return &era.Command{Body: &era.Command_BackupMade{BackupMade: &era.Backup{Name: b.Name, At: b.At.UnixMilli(), Path: path}}}
		}),
		"POST /backups/forget": n.backupOrder(func(b madeBackup) *era.Command {
			return &era.Command{Body: &era.Command_BackupDestroyed{BackupDestroyed: &era.Backup{Name: b.Name}}}
		}),
	}
}

func (n *node) backupOrder(command func(madeBackup) *era.Command) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var b madeBackup
		if !order(w, r, &b) {
			return
		}
		switch err := n.actors.Do(r.Context(), erasures.Register, command(b)); {
		case errors.Is(err, entity.ErrUnknownEntity):
			http.Error(w, "the cluster knows no backup "+b.Name+": parley backup forget without a name lists them", http.StatusNotFound)
		case errors.Is(err, entity.ErrClusterVersion):
			http.Error(w, "backups are recorded after parley cluster raise-version", http.StatusConflict)
		case err != nil:
			refuseOrder(w, err)
		default:
			w.WriteHeader(http.StatusNoContent)
		}
	}
}
