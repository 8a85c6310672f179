package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
	"parley/cluster/journal"
	"parley/config"
	"parley/engine/id"
	"parley/node/admin"
	"parley/node/keystore"
)

// backupCreateCmd is `parley backup create`.
type backupCreateCmd struct {
	opsClient
	To     string  `help:"Folder in which to create the backup. Each backup is a new folder there." required:"" placeholder:"DIR"`
	Config string  `help:"Configuration file of the node; it says where the keys are." placeholder:"FILE" env:"PARLEY_CONFIG"`
	Data   *string `help:"Data folder of the node, which contains the keys." placeholder:"DIR"`
	Keys   *string `help:"Folder of the cluster's keys, if they are not in the data folder." placeholder:"DIR"`
	JSON   bool    `name:"json" help:"Print one JSON object."`

	show func(stage string, done, of int)
}

// tryFetch is how often a shard or an attachment is requested when its stream is interrupted.
const tryFetch = 3

func (c *backupCreateCmd) Run(ctx context.Context, s streams) error {
	keysDir, gossip, err := c.keys()
	if err != nil {
		return err
	}
	c.show = progressOn(s.Err)
	if c.show == nil || c.JSON {
		c.show = func(string, int, int) {}
	}
	began := wallClock().Truncate(time.Second)
	name, at, err := c.begin(ctx, gossip)
	if err != nil {
		return err
	}
	end := func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
		defer cancel()
		_ = c.call(ctx, http.MethodDelete, "/backup/"+name, nil, nil) // otherwise it ends by itself after ten minutes
	}
	defer end()
	w, err := backup.Create(privateFS{vfs.Default}, filepath.Clean(c.To), backupName(began, at.Cluster))
	if err != nil {
		return err
	}
	m := backup.Manifest{Began: began, Cluster: at.Cluster, Node: at.Node, NodeID: at.NodeID, Version: at.Version, Shards: at.Shards}
	if err := c.fill(ctx, w, name, keysDir, &m); err != nil {
		return errors.Join(err, w.Abort())
	}
	if !at.At.IsZero() { // otherwise the node has a version without erasures
		if err := c.reportBackup(ctx, w.Dir(), at.At); err != nil {
			fmt.Fprintf(s.Err, "The backup is whole, but receipts of erasures may not list it, and the list of erasures may be old: %v\n", err)
		}
	}
	return c.tell(s, w.Dir())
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

// backupName returns a name that sorts by time and contains the cluster.
func backupName(began time.Time, cluster string) string {
	return "parley-" + began.UTC().Format("20060102T150405Z") + "-" + cluster[:min(8, len(cluster))]
}

// keys finds the folder of the cluster's keys on this machine.
func (c *backupCreateCmd) keys() (dir string, gossip []byte, err error) {
	loaded, err := loadConfig(c.Config, config.Flags{Data: c.Data, Keys: c.Keys})
	if err != nil {
		return "", nil, err
	}
	own := filepath.Join(loaded.Config.Data, keystore.Folder)
	looked := []string{}
	for _, dir := range []string{own, loaded.Config.Peers.Keys} { // as the node itself does
		if dir == "" {
			continue
		}
		gossip, err := keystore.ReadGossip(dir)
		if err == nil || !errors.Is(err, fs.ErrNotExist) {
			return dir, gossip, err
		}
		looked = append(looked, dir)
	}
	return "", nil, fmt.Errorf("no %s in %s: a backup needs the cluster's keys. Give the node's data folder with --data, or the folder of the keys with --keys", keystore.GossipFile, strings.Join(looked, " and "))
}

// begin answers the node's challenge and starts the backup.
func (c *backupCreateCmd) begin(ctx context.Context, gossip []byte) (string, admin.BackupPoint, error) {
	var q admin.BackupChallenge
	var at admin.BackupPoint
	if err := c.call(ctx, http.MethodPost, "/backup", nil, &q); err != nil {
		return "", at, err
	}
	err := c.client().CallWithin(ctx, time.Minute, http.MethodPost, "/backup/"+q.Backup, admin.BackupProof{Proof: backup.Proof(gossip, q.Backup)}, &at)
	if err == nil && len(at.Shards) != id.Shards {
		err = fmt.Errorf("the node at %s reports %d shards: check that it has the same version of parley", c.Ops, len(at.Shards))
	}
	return q.Backup, at, err
}

// fill fetches all files of the backup.
func (c *backupCreateCmd) fill(ctx context.Context, w *backup.Writer, name, keysDir string, m *backup.Manifest) error {
	var named [id.Shards][]journal.FileRef
	files := 0
	for i, s := range m.Shards {
		path := fmt.Sprintf("/backup/%s/shards/%d", name, s.Shard)
		err := c.fetch(ctx, path, func(r io.Reader) error {
			seen, err := w.Shard(s.Shard, r)
			if err == nil && seen.Index != s.Index {
				err = fmt.Errorf("shard %d is at index %d, not %d", s.Shard, seen.Index, s.Index)
			}
			named[i] = seen.Files
			return err
		})
		if err != nil {
			return err
		}
		files += len(named[i])
		c.show("shards", i+1, len(m.Shards))
	}
	done := 0
	for i, all := range named {
		for _, ref := range all {
			if err := c.attachment(ctx, w, name, uint16(i), ref); err != nil {
				return err
			}
			done++
			c.show("attachments", done, files)
		}
	}
	if err := copyKeys(w, keysDir); err != nil {
		return err
	}
	m.Ended = wallClock().Truncate(time.Second)
	return w.Finish(*m)
}

func (c *backupCreateCmd) attachment(ctx context.Context, w *backup.Writer, name string, shard uint16, ref journal.FileRef) error {
	err := c.fetch(ctx, fmt.Sprintf("/backup/%s/files/%d/%s/%x", name, shard, ref.Conv, ref.Hash), func(r io.Reader) error {
		return w.Attachment(shard, ref, r)
	})
	switch {
	case errors.Is(err, errGone):
		w.Gone(shard, ref)
		return nil
	case errors.Is(err, errMissing), errors.Is(err, journal.ErrBadFile): // missing, or damaged on the node's disk
		w.Missing(shard, ref)
		return nil
	}
	return err
}

// Reasons why the node does not send an attachment.
var (
	errGone    = errors.New("erased")  // since the backup began
	errMissing = errors.New("missing") // no node has it
)

// fetch requests a page and passes the body to take. It tries again when the stream is interrupted.
func (c *backupCreateCmd) fetch(ctx context.Context, path string, take func(io.Reader) error) error {
	var err error
	for range tryFetch {
		if err = c.fetchOnce(ctx, path, take); err == nil || errors.Is(err, errGone) || ctx.Err() != nil || !errors.Is(err, errBroken) {
			return err
		}
	}
	return err
}

// errBroken reports a stream that was interrupted, or never started.
var errBroken = errors.New("the connection to the node ended before its answer was complete")

func (c *backupCreateCmd) fetchOnce(ctx context.Context, path string, take func(io.Reader) error) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, c.client().URL(path), nil)
	if err != nil {
		return err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return fmt.Errorf("%w: %w", errBroken, err)
	}
	defer resp.Body.Close()
	switch {
	case resp.StatusCode == http.StatusGone:
		return errGone
	case resp.StatusCode == admin.StatusMissing:
		return errMissing
	case resp.StatusCode != http.StatusOK:
		text, _ := io.ReadAll(io.LimitReader(resp.Body, 4<<10))
		return errors.New(strings.TrimSpace(string(text)))
	}
	err = take(resp.Body)
	if errors.Is(err, journal.ErrBadSnapshot) || errors.Is(err, journal.ErrBadFile) || errors.Is(err, io.ErrUnexpectedEOF) {
		err = fmt.Errorf("%w: %w", errBroken, err)
	}
	return err
}

// copyKeys copies the folder of keys to the backup. Without it the nodes of a restored cluster could not authenticate each
// other.
func copyKeys(w *backup.Writer, dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return fmt.Errorf("keys: %w", err)
	}
	for _, e := range entries {
		if !e.Type().IsRegular() {
			continue
		}
		text, err := os.ReadFile(filepath.Join(dir, e.Name()))
		if err != nil {
			return fmt.Errorf("keys: %w", err)
		}
		if err := w.Key(e.Name(), text); err != nil {
			return err
		}
	}
	return nil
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
	if err == nil && holdsAuthority(m) {
		_, err = fmt.Fprintln(s.Out, "The backup contains ca.key, which signs certificates of new nodes: keep it where only operators can read it.")
	}
	return err
}
