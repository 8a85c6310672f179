package runner

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"filippo.io/age"
	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/bench/history"
	"parley/bench/measure"
	"parley/cluster/backup"
	"parley/internal/backoff"
	"parley/node"
	"parley/node/config"
)

// RestoreTarget is the longest time from the start of a restore until the node serves and lists all conversations.
const RestoreTarget = 5 * time.Minute

// maxLogged bounds the conversations that are written after the backup. They are written at once, and must not overrun the log's memory.
const maxLogged = 10_000

// RestoreReport is the result of the scenario restore. Its times are seconds since the restore began.
type RestoreReport struct {
	Scenario      string    `json:"scenario"`
	Conversations int       `json:"conversations"`
	Logged        int       `json:"logged"` // those of them that are in the log and not in the backup
	BackupBytes   int64     `json:"backup_bytes"`
	Segments      int       `json:"segments"`
	Restored      float64   `json:"restored_seconds"`
	Ready         float64   `json:"ready_seconds"`  // the node accepts clients
	List          float64   `json:"list_seconds"`   // the list has all conversations
	Search        float64   `json:"search_seconds"` // the search has all that have ended
	CPU           float64   `json:"cpu_seconds"`    // until then
	Commit        string    `json:"commit"`
	Started       time.Time `json:"started"`
	measure.Profile
}

// OK reports whether the target was met.
func (r RestoreReport) OK() bool { return r.List <= RestoreTarget.Seconds() }

// Write prints the report for people.
func (r RestoreReport) Write(w io.Writer) {
	fmt.Fprintf(w, "restore: %d conversations, an encrypted backup of %.0f MB in a folder, and %d of them in %d segments of its log, commit %s\n",
		r.Conversations, float64(r.BackupBytes)/1e6, r.Logged, r.Segments, r.Commit)
	fmt.Fprintf(w, "  restored after %.1f s, served after %.1f s, all in the list after %.1f s, all in the search after %.1f s (CPU %.1f s)\n",
		r.Restored, r.Ready, r.List, r.Search, r.CPU)
	r.Profile.Write(w)
}

// Restore writes past conversations to a node with a continuous backup, removes its data folder, and measures the restore and the first
// start. It works in h.Dir.
func (r Runner) Restore(ctx context.Context, run history.Scenario, h HistoryOptions) (report RestoreReport, err error) {
	//lint:ignore SA1019 existing backups have this kind of key
	key, err := age.GenerateX25519Identity()
	if err != nil {
		return report, err
	}
	report = RestoreReport{Scenario: "restore", Conversations: run.Conversations, Logged: min(run.Conversations/100, maxLogged), Commit: run.Commit}
	from := backup.Folder{FS: vfs.Default, Dir: filepath.Join(h.Dir, "backups")}
	if err := h.backUpPast(ctx, run, report.Logged, from, key.Recipient().String()); err != nil {
		return report, err
	}
	restore := func() error {
		report.Started = time.Now()
		cpu, dir := measure.OwnCPU(), filepath.Join(h.Dir, "restored")
		elapsed := func() float64 { return time.Since(report.Started).Seconds() }
		made, err := backup.Moment{From: from, Keys: backup.Identities{key}}.Restore(ctx, backup.Target{FS: vfs.Default, Dir: dir, Now: time.Now, Rand: rand.Reader, Progress: run.Progress})
		if err != nil {
			return err
		}
		if len(made.Warnings) > 0 {
			return errors.New(made.Warnings[0])
		}
		report.Restored, report.BackupBytes, report.Segments = elapsed(), made.Manifest.Size(), made.Segments
		_, err = h.clustered(func(*config.Backup) {}).serve(ctx, dir, false, run, func(_ *node.Node, run history.Scenario) error {
			report.Ready = elapsed()
			if err := run.AwaitList(ctx); err != nil {
				return err
			}
			report.List = elapsed()
			err := run.AwaitIndexes(ctx)
			report.Search, report.CPU = elapsed(), (measure.OwnCPU() - cpu).Seconds()
			return err
		})
		return err
	}
	if r.Profile == "" {
		err = restore()
	} else {
		report.Profile, err = measure.ProfileSelf(r.Profile, restore)
	}
	return report, err
}

// backUpPast leaves the conversations in a backup, and the newest of them in its log.
func (h HistoryOptions) backUpPast(ctx context.Context, run history.Scenario, logged int, to backup.Folder, recipient string) error {
	dir := filepath.Join(h.Dir, "original")
	var past *history.Past
	if _, err := h.clustered(func(*config.Backup) {}).serve(ctx, dir, true, run, func(n *node.Node, run history.Scenario) error {
		past = pastOf(n, run)
		return writeConversations(ctx, n, past, past.Count-logged, run.Progress)
	}); err != nil {
		return err
	}
	continuous := h.clustered(func(b *config.Backup) { b.To, b.Recipients, b.Continuous = to.Dir, recipient, true })
	if _, err := continuous.serve(ctx, dir, false, run, func(n *node.Node, run history.Scenario) error {
		run.Progress("making the backup", 0, 0)
		if err := awaitBackup(ctx, to); err != nil {
			return err
		}
		if err := writeConversations(ctx, n, past, logged, run.Progress); err != nil {
			return err
		}
		backoff.Sleep(ctx, 5*time.Second) // the time within which the log has them
		return ctx.Err()
	}); err != nil {
		return err
	}
	return os.RemoveAll(dir)
}

// clustered returns options for a node like that of parley serve, which alone makes backups.
func (h HistoryOptions) clustered(change func(*config.Backup)) HistoryOptions {
	plain := h.NodeOptions
	h.NodeOptions = func(conf config.Config) (node.Options, error) {
		conf.Name, conf.Peers.GossipPort, conf.Peers.LinkPort = "a", 0, 0
		change(&conf.Backup)
		o, err := plain(conf)
		o.Clustered = true
		return o, err
	}
	return h
}

func awaitBackup(ctx context.Context, in backup.Folder) error {
	for backoff.Sleep(ctx, 200*time.Millisecond) {
		names, _ := in.Folders(ctx, "") // the folder is created with its first file
		for _, name := range names {
			if _, err := backup.ReadIn(ctx, in, name); err == nil {
				return nil
			}
		}
	}
	return ctx.Err()
}
