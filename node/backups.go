package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus"

	"parley/cluster/backup"
	"parley/engine/erasures"
	"parley/engine/msg/era"
	"parley/internal/backoff"
	"parley/node/admin"
	"parley/node/config"
	"parley/node/keystore"
	"parley/node/status"
)

// polling is how often the schedule looks for work.
type polling struct{ interval, longestRetry time.Duration }

var (
	backupPoll   = polling{5 * time.Second, 10 * time.Minute}
	erasuresPoll = polling{15 * time.Second, 30 * time.Second} // a restore brings back what the list lacks
	presencePoll = polling{15 * time.Second, time.Minute}

	// With a continuous backup, a gap is soon followed by a full backup, and the list of erasures is as current as the log.
	continuousBackupPoll   = polling{time.Second, time.Minute}
	continuousErasuresPoll = polling{2 * time.Second, 4 * time.Second}
)

const backupFailure = "the scheduled backup has failed"

// backupSchedule makes the backups that the settings backup.* ask for, as a client of the node's own operations port. It runs on
// every node, and acts on the one that leads shard 0. See cluster/backup/DESIGN.md.
type backupSchedule struct {
	node     *Node
	client   admin.Client
	opts     admin.ChunkedOptions
	shipper  *backup.Shipper // nil without backup.continuous
	done     time.Time       // the latest due time that has its backup
	savedSeq uint64          // of the register when the list of erasures was last saved
	counted  string          // the backup whose missing attachments the status shows
	checked  atomic.Bool     // the destination has passed Recipients.Check
	failures sync.Map        // the error of each step that fails at present, by the step's message

	begun struct { // the last call of beginLog
		sync.Mutex
		log   backup.LogName
		since time.Time
	}
}

// startBackups starts the schedule, if there is one.
func (n *Node) startBackups(r prometheus.Registerer) error {
	conf := n.conf.Backup
	if n.peers == nil || n.opts.Ops == nil {
		if conf.Destination() != "" {
			n.log.Warn("backup.to has no effect: only the nodes of parley serve make backups")
		}
		return nil
	}
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	n.stopBackups = func() {
		cancel()
		running.Wait()
	}
	client := admin.Client{Addr: n.Addresses().OpsURL, Token: n.conf.OpsToken}
	running.Go(func() { n.closeLogs(ctx, client) })
	running.Go(func() { n.watchOldBackups(ctx) })
	if conf.To == config.None {
		return nil
	}
	s, err := n.newBackupSchedule(client)
	if err != nil {
		return err
	}
	n.noteBackupSettings(s.opts)
	n.checks.Note("schedule", s.note)
	backups, lists, stopShipper := backupPoll, erasuresPoll, func() {}
	if conf.Continuous {
		backups, lists, stopShipper = continuousBackupPoll, continuousErasuresPoll, s.startShipper(r)
		running.Go(func() { s.repeat(ctx, backupPoll, s.keepLogOpen, "the stored log cannot be recorded for receipts") })
	}
	running.Go(func() { s.repeat(ctx, backups, s.backUp, backupFailure) })
	running.Go(func() { s.repeat(ctx, backups, s.countMissing, "the newest backup cannot be read") })
	running.Go(func() { s.repeat(ctx, presencePoll, s.checkPresent, "recent backups cannot be found") })
	running.Go(func() {
		s.repeat(ctx, lists, s.saveErasures, "the list of erasures beside the backups cannot be updated")
	})
	n.stopShipper = func() {
		stopShipper()
		s.saveLastErasures()
		s.opts.To.Close()
	}
	return nil
}

// newBackupSchedule returns the schedule for backup.to, or for the local backups if that setting is empty.
func (n *Node) newBackupSchedule(client admin.Client) (*backupSchedule, error) {
	conf := n.conf.Backup
	recipients, err := backup.ParseRecipients(conf.Recipients)
	if err != nil {
		return nil, fmt.Errorf("backup.recipients: %w", err)
	}
	s := &backupSchedule{node: n, client: client, opts: admin.ChunkedOptions{
		BackupOptions: admin.BackupOptions{Config: n.conf, Now: n.opts.Now},
		Rand:          n.opts.Rand, Recipients: recipients, Incremental: conf.Incremental, Keep: conf.Keep,
		Scheduled: true,
	}}
	disk := cmp.Or[vfs.FS](n.opts.FS, keystore.PrivateFS{FS: vfs.Default})
	if conf.To == "" {
		n.keepLocally(&s.opts, disk)
		return s, nil
	}
	if s.opts.To, err = admin.OpenDestination(conf.To, n.conf.S3, n.opts.Network, disk); err != nil {
		return nil, fmt.Errorf("backup.to: %w", err)
	}
	return s, nil
}

// noteBackupSettings warns of settings that expose the backups, or let them grow without limit.
func (n *Node) noteBackupSettings(o admin.ChunkedOptions) {
	warn := func(name, text string) {
		n.log.Warn(text)
		n.checks.Note(name, func() string { return text })
	}
	if _, folder := o.To.(backup.Folder); !folder && !o.Recipients.Chosen() {
		warn("encryption", "backup.to is in S3, but backup.recipients is empty. "+
			"Backups contain all conversations and keys: set a public key of age, or the word none")
	}
	if n.conf.Backup.Continuous && o.Keep == 0 {
		warn("retention", "the continuous backup grows without limit, and keeps erased data. Set backup.keep")
	}
}

// backupInterval returns the time between two scheduled backups, or 0 if none are due at present.
func (n *Node) backupInterval() time.Duration {
	if n.conf.Backup.Destination() == "" && !n.localBackupsDue() {
		return 0
	}
	return time.Duration(n.conf.Backup.Every)
}

// backupReport returns what the status needs to know about the backups of this node.
func (n *Node) backupReport() status.BackupReport {
	r := status.BackupReport{Interval: n.backupInterval(), NoDestination: n.conf.Backup.To == ""}
	if n.backsUpLocally() {
		r.LocalFolder = n.conf.LocalBackups()
	}
	if s := n.shipper.Load(); s != nil {
		r.Continuous = true
		r.Restorable = s.Restorable()
		r.Age = s.Age()
	}
	return r
}

// runsSchedules reports whether this node makes the scheduled backups and tables.
// A restored centre does nothing during its pause, because it may be a copy that has the settings
// of the original.
func (n *Node) runsSchedules() bool {
	leader, _ := n.replicas.Leader(0)
	return leader == n.replicas.NodeID() && !n.Paused()
}

// saveLastErasures updates the list of erasures when a single node stops, because no other node would.
func (s *backupSchedule) saveLastErasures() {
	if !s.node.runsSchedules() {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
	defer cancel()
	if err := s.saveErasures(ctx); err != nil {
		s.node.log.Warn("the list of erasures beside the backups may lack the last ones until the next start", "err", err)
	}
}

// repeat calls step while this node acts, until ctx ends.
func (s *backupSchedule) repeat(ctx context.Context, poll polling, step func(context.Context) error, failure string) {
	n := s.node
	for failures := 1; ; failures++ {
		var err error
		if s.node.runsSchedules() {
			err = step(ctx)
		}
		wait := backoff.Delay(poll.interval, poll.longestRetry, failures)
		switch {
		case err == nil || ctx.Err() != nil:
			wait, failures = poll.interval, 0
			s.failures.Delete(failure)
		case errors.Is(err, backup.ErrLocked):
			n.log.Info("the scheduled backup waits", "err", err, "retry_in", wait)
		default:
			if errors.Is(err, backup.ErrNoRoom) {
				wait = noRoomRetry
			}
			n.log.Error(failure, "err", err, "retry_in", wait)
			s.failures.Store(failure, err)
		}
		if !backoff.Sleep(ctx, wait) {
			return
		}
	}
}

// note is the warning about the steps that fail. It ends when another node takes over the schedule.
func (s *backupSchedule) note() string {
	if !s.node.runsSchedules() {
		return ""
	}
	var all []string
	for failure, err := range s.failures.Range {
		all = append(all, fmt.Sprintf("%s: %v", failure, err))
	}
	slices.Sort(all)
	// The summary of the status shows only the first failure.
	if i := slices.IndexFunc(all, func(text string) bool { return strings.HasPrefix(text, backupFailure) }); i > 0 {
		all[0], all[i] = all[i], all[0]
	}
	return strings.Join(all, "; ")
}

// needsBackup reports whether a continuous backup needs a full one.
func (s *backupSchedule) needsBackup(ctx context.Context) (bool, error) {
	if s.shipper == nil {
		return false, nil
	}
	return s.shipper.NeedsBackup(ctx)
}

// backUp makes a backup if the destination has got none since the last time that one was due, or if the log needs one.
func (s *backupSchedule) backUp(ctx context.Context) error {
	if s.node.backupInterval() == 0 {
		return nil
	}
	needed, err := s.needsBackup(ctx)
	if err != nil {
		return err
	}
	n, o := s.node, s.opts
	now := n.opts.Now()
	due := n.conf.Backup.LastDue(now)
	if due.Equal(s.done) && !needed {
		return nil
	}
	if n.clusterVersion() < 3 {
		return errors.New("the schedule needs the cluster's list of backups: run parley cluster raise-version")
	}
	o.Due = func(known []admin.BackupRecord) bool {
		return needed || !slices.ContainsFunc(known, func(b admin.BackupRecord) bool { // one from the future was made with a wrong clock
			return b.Finished() && b.In(o.To) && !b.At.Before(due) && b.At.Before(now.Add(time.Hour))
		})
	}
	if folder, ok := o.To.(backup.Folder); ok && o.Automatic {
		folder.KeepFree = n.roomForData()
		o.To = folder
	}
	made, err := s.client.CreateChunkedBackup(ctx, o)
	switch {
	case errors.Is(err, admin.ErrNotDue):
		n.log.Debug("the scheduled backup exists already", "due", due)
	case err != nil && o.Automatic:
		return fmt.Errorf("%w. Repair that, or set backup.to to another place or to none", err)
	case err != nil:
		return err
	default:
		n.log.Info("the scheduled backup is complete", "backup", backup.Location(o.To, made.Name), "removed", made.Removed)
		if err := errors.Join(made.RecordErr, made.PruneErr, made.Warning); err != nil {
			n.log.Warn("the scheduled backup needs attention", "err", err)
		}
	}
	if made.RecordErr == nil { // otherwise the next call records the backup
		s.done = due
	}
	return nil
}

func (s *backupSchedule) saveErasures(ctx context.Context) error {
	if s.opts.Automatic && !s.node.hasLocalBackups() {
		return nil
	}
	head, err := s.node.registerHead(ctx)
	if err != nil || head.GetSeq() == s.savedSeq {
		return nil // the register is unavailable only while its shard has no leader
	}
	if err := s.client.SaveErasures(ctx, s.opts.To, s.opts.Scheduled); err != nil {
		return err
	}
	s.savedSeq = head.GetSeq()
	return nil
}

// registerHead returns the head of the register of erasures, which lists the backups. It waits only briefly, so that the metrics
// of a node without a quorum can still be read.
func (n *Node) registerHead(ctx context.Context) (*era.Head, error) {
	ctx, cancel := context.WithTimeout(ctx, 500*time.Millisecond)
	defer cancel()
	view, err := n.actors.View(ctx, erasures.Register)
	if err != nil {
		return nil, err
	}
	return view.(*era.View).Head, nil
}

// registerBackupMetrics adds the time of the last good backup. It comes from the register, so it is the same on all nodes, includes
// backups made by hand, and survives restarts.
func (n *Node) registerBackupMetrics(r prometheus.Registerer) {
	var last atomic.Int64 // Unix milliseconds; it keeps its value while the register is unavailable
	r.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "parley_backup_last_success_timestamp_seconds", Help: "Time of the newest complete backup that the cluster knows, in Unix seconds; 0 if there is none.",
	}, func() float64 {
		if head, err := n.registerHead(context.Background()); err == nil {
			var newest int64
			for _, b := range head.GetBackups() {
				if !b.Log && (admin.BackupRecord{Name: b.Name}).Finished() {
					newest = max(newest, b.At)
				}
			}
			last.Store(newest)
		}
		return float64(last.Load() / 1000)
	}))
	r.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "parley_backup_interval_seconds", Help: "Time between two scheduled backups; 0 without a schedule.",
	}, func() float64 { return n.backupInterval().Seconds() }))
}
