package admin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"parley/cluster/backup"
	"parley/cluster/journal"
	"parley/engine/id"
	"parley/engine/msg/era"
	"parley/node/config"
	"parley/node/keystore"
)

// BackupOptions configures CreateBackup. All fields but Progress are required.
type BackupOptions struct {
	Config   config.Config      // of a node on this machine; it says where the cluster's keys are
	To       backup.Destination // the backup is a new folder in it
	Now      func() time.Time
	Progress func(stage string, done, of int)
}

// CreatedBackup is a complete backup.
type CreatedBackup struct {
	Name      string
	RecordErr error // why it was not entered in the register of erasures, or the list of erasures beside it was not updated

	// The other fields are set for a chunked backup.
	Missing  []string // as in backup.Manifest
	Removed  []string // names of the backups that were pruned
	PruneErr error
	Warning  error // about the destination
}

// backupDownload is a backup that is being read from a node.
type backupDownload struct {
	Client
	BackupOptions
}

// backupWriter is a backup.Writer or a backup.ChunkWriter.
type backupWriter interface {
	Shard(shard uint16, r io.Reader) (journal.SnapshotSummary, error)
	Reuse(ref journal.FileRef) bool
	Attachment(shard uint16, ref journal.FileRef, r io.Reader) error
	Gone(shard uint16, ref journal.FileRef)
	Missing(shard uint16, ref journal.FileRef)
	Key(name string, text []byte) error
	Finish(m backup.Manifest) error
}

// CreateBackup backs up the cluster of the node as plain files. o.To must be a backup.Folder. After an error, no part of the backup
// remains.
func (c Client) CreateBackup(ctx context.Context, o BackupOptions) (made CreatedBackup, err error) {
	keysDir, gossip, err := keystore.FindGossip(o.Config)
	if err != nil {
		return made, err
	}
	d := &backupDownload{c, o}
	began := o.Now().Truncate(time.Second)
	name, at, err := d.begin(ctx, gossip)
	if err != nil {
		return made, err
	}
	defer d.end(ctx, name)
	made.Name = backup.Name(began, at.Cluster)
	to := o.To.(backup.Folder)
	w, err := backup.Create(to.FS, to.Dir, made.Name)
	if err != nil {
		return made, err
	}
	if err := d.fill(ctx, w, name, keysDir, at.manifest(began)); err != nil {
		return made, errors.Join(err, w.Abort())
	}
	if !at.At.IsZero() { // otherwise the node has a version without erasures
		made.RecordErr = errors.Join(c.SaveErasures(ctx, to, false), c.record(ctx, newRecord(to, made.Name, at.At)))
	}
	return made, nil
}

func (at backupPoint) manifest(began time.Time) *backup.Manifest {
	return &backup.Manifest{Began: began, Cluster: at.Cluster, Node: at.Node, NodeID: at.NodeID, Version: at.Version, Shards: at.Shards}
}

// tryFetch is how often a shard or an attachment is requested when its stream is interrupted.
const tryFetch = 3

// end releases the pins of a backup, also after ctx has ended.
func (d *backupDownload) end(ctx context.Context, name string) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
	defer cancel()
	_ = d.Call(ctx, http.MethodDelete, "/backup/"+name, nil, nil) // otherwise it ends by itself after ten minutes
}

// begin answers the node's challenge and starts the backup.
func (d *backupDownload) begin(ctx context.Context, gossip []byte) (string, backupPoint, error) {
	var q backupChallenge
	var at backupPoint
	if err := d.Call(ctx, http.MethodPost, "/backup", nil, &q); err != nil {
		return "", at, err
	}
	err := d.callWithin(ctx, time.Minute, http.MethodPost, "/backup/"+q.Backup, backupProof{Proof: backup.Proof(gossip, q.Backup)}, &at)
	if err == nil && (len(at.Shards) < id.MinShards || len(at.Shards) > id.MaxShards) {
		err = fmt.Errorf("the node at %s reports %d shards: check that it has the same version of parley", d.Addr, len(at.Shards))
	}
	return q.Backup, at, err
}

// fill fetches all files of the backup.
func (d *backupDownload) fill(ctx context.Context, w backupWriter, name, keysDir string, m *backup.Manifest) error {
	if d.Progress == nil {
		d.Progress = func(string, int, int) {}
	}
	var named [id.MaxShards][]journal.FileRef
	files := 0
	for i, s := range m.Shards {
		path := fmt.Sprintf("/backup/%s/shards/%d", name, s.Shard)
		err := d.fetch(ctx, path, func(r io.Reader) error {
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
		d.Progress("shards", i+1, len(m.Shards))
	}
	done := 0
	for i, all := range named {
		for _, ref := range all {
			if err := d.attachment(ctx, w, name, uint16(i), ref); err != nil {
				return err
			}
			done++
			d.Progress("attachments", done, files)
		}
	}
	// Without the keys, the nodes of a restored cluster could not authenticate each other.
	if err := keystore.Copy(keysDir, w.Key); err != nil {
		return err
	}
	m.Ended = d.Now().Truncate(time.Second)
	return w.Finish(*m)
}

func (d *backupDownload) attachment(ctx context.Context, w backupWriter, name string, shard uint16, ref journal.FileRef) error {
	if w.Reuse(ref) {
		return nil
	}
	err := d.fetch(ctx, fmt.Sprintf("/backup/%s/files/%d/%s/%x", name, shard, ref.Conv, ref.Hash), func(r io.Reader) error {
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
func (d *backupDownload) fetch(ctx context.Context, path string, take func(io.Reader) error) error {
	var err error
	for range tryFetch {
		if err = d.fetchOnce(ctx, path, take); err == nil || errors.Is(err, errGone) || ctx.Err() != nil || !errors.Is(err, errBroken) {
			return err
		}
	}
	return err
}

// errBroken reports a stream that was interrupted, or never started.
var errBroken = errors.New("the connection to the node ended before its answer was complete")

func (d *backupDownload) fetchOnce(ctx context.Context, path string, take func(io.Reader) error) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, d.url(path), nil)
	if err != nil {
		return err
	}
	resp, err := d.do(req)
	if err != nil {
		return fmt.Errorf("%w: %w", errBroken, err)
	}
	defer resp.Body.Close()
	switch {
	case resp.StatusCode == http.StatusGone:
		return errGone
	case resp.StatusCode == statusMissing:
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

// Erasures returns all erasures of the cluster.
func (c Client) Erasures(ctx context.Context) ([]*era.Erasure, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, c.url("/erasures"), nil)
	if err != nil {
		return nil, fmt.Errorf("--ops %s: %w", c.Addr, err)
	}
	resp, err := c.do(req)
	if err != nil {
		return nil, fmt.Errorf("no node answers at %s: give the operations address of a running node with --ops: %w", c.Addr, err)
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		if resp.StatusCode == http.StatusUnauthorized || resp.StatusCode == http.StatusForbidden {
			text, _ := io.ReadAll(resp.Body)
			return nil, errors.New(string(text))
		}
		return nil, fmt.Errorf("the node at %s does not send its erasures (%s): check the cluster with parley cluster status", c.Addr, resp.Status)
	}
	return backup.DecodeErasures(resp.Body)
}
