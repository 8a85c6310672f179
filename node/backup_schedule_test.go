package node

import (
	"crypto/rand"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"

	"parley/cluster/backup"
	"parley/internal/objectstore"
	"parley/internal/testlevel"
	"parley/node/admin"
	"parley/node/config"
	"parley/node/listen"
)

// backupRig is a single node whose clock and schedule of backups the test drives.
type backupRig struct {
	*Node
	t        *testing.T
	ahead    atomic.Int64 // of the node's clock, in nanoseconds
	schedule *backupSchedule
	disk     *smallDisk
}

// smallDisk is the machine's file system with the free space that a test sets.
type smallDisk struct {
	vfs.FS
	free     atomic.Uint64
	fullWith string // the disk is full while this file exists
}

func (d *smallDisk) GetDiskUsage(string) (vfs.DiskUsage, error) {
	if _, err := os.Stat(d.fullWith); err == nil {
		return vfs.DiskUsage{}, nil
	}
	return vfs.DiskUsage{AvailBytes: d.free.Load()}, nil
}

// startBackupRig starts the node, whose own schedule still runs.
func startBackupRig(t *testing.T, change func(*config.Config)) *backupRig {
	testlevel.Slow(t)
	t.Parallel()
	r := &backupRig{t: t, disk: &smallDisk{FS: vfs.Default}}
	r.disk.free.Store(100 << 30)
	conf := config.Default()
	conf.Data, conf.Name, conf.Shards, conf.Limits.DiskReserve = filepath.Join(t.TempDir(), "data"), "a", 2, 0
	conf.Peers.Advertise, conf.Peers.GossipPort, conf.Peers.LinkPort = "127.0.0.1", 0, 0
	change(&conf)
	clients, operators, err := listen.Both("127.0.0.1", 0, "127.0.0.1", 0, false, false)
	r.must(err)
	r.Node, err = Start(t.Context(), Options{
		Config: conf, Clustered: true, Clients: clients, Ops: operators, Rand: rand.Reader,
		Now:    func() time.Time { return time.Now().Add(time.Duration(r.ahead.Load())) },
		Logger: slog.New(slog.DiscardHandler),
	})
	r.must(err)
	t.Cleanup(func() { r.must(r.Stop()) })
	return r
}

func newBackupRig(t *testing.T, change func(*config.Config)) *backupRig {
	r := startBackupRig(t, change)
	r.stopBackups()
	var err error
	r.schedule, err = r.newBackupSchedule(admin.Client{Addr: r.Addresses().OpsURL})
	r.must(err)
	t.Cleanup(r.schedule.opts.To.Close)
	if folder, ok := r.schedule.opts.To.(backup.Folder); ok {
		folder.FS = r.disk
		r.schedule.opts.To = folder
	}
	return r
}

func (r *backupRig) must(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

// after sets the clock ahead, and lets the schedule make the backup that is due.
func (r *backupRig) after(d time.Duration) error {
	r.ahead.Add(int64(d))
	return r.schedule.backUp(r.t.Context())
}

// backups returns the names of the backups in the destination, which must all be whole.
func (r *backupRig) backups() (names []string) {
	r.t.Helper()
	all, err := backup.List(r.t.Context(), r.schedule.opts.To)
	r.must(err)
	for _, e := range all {
		if e.State != backup.Whole {
			r.t.Fatalf("%s is %s: %s", e.Name, e.State, e.Why)
		}
		b, err := backup.Open(r.t.Context(), r.schedule.opts.To, e.Name, nil)
		r.must(err)
		_, err = b.Verify(r.t.Context(), func(int64) {})
		r.must(err)
		names = append(names, e.Name)
	}
	return names
}

const day = 24 * time.Hour

func TestASingleNodeMakesABackupWithoutBeingAsked(t *testing.T) {
	testlevel.CI(t)
	r := startBackupRig(t, func(*config.Config) {})
	r.ahead.Store(int64(localBackupsAfter))
	for tick, late := time.Tick(100*time.Millisecond), time.After(2*time.Minute); ; {
		last, _ := r.lastFullBackup(t.Context())
		if !last.IsZero() || strings.Contains(r.checks.Warnings()["schedule"], backup.ErrNoRoom.Error()) {
			return // the schedule has run; the free space is that of the real disk
		}
		select {
		case <-tick:
		case <-late:
			t.Fatalf("there is no backup, and the warnings are %q", r.checks.Warnings())
		}
	}
}

func TestASingleNodeKeepsSevenBackupsOfItsOwn(t *testing.T) {
	r := newBackupRig(t, func(*config.Config) {})
	r.must(r.after(0))
	if _, err := os.Stat(r.conf.Data + "-backups"); !errors.Is(err, os.ErrNotExist) {
		t.Fatalf("a node that has just started has written a backup: %v", err)
	}
	r.must(r.after(localBackupsAfter))
	first := r.backups()
	if len(first) != 1 {
		t.Fatalf("the first day has the backups %q", first)
	}
	if all, err := backup.ErasuresIn(t.Context(), r.schedule.opts.To); err != nil || len(all) > 0 {
		t.Errorf("a centre that has erased nothing lists %v, %v", all, err)
	}
	r.ahead.Add(int64(time.Minute))
	byHand, err := r.schedule.client.CreateBackup(t.Context(), r.schedule.opts.BackupOptions)
	r.must(err)
	for range localBackupsKept {
		r.must(r.after(day))
	}
	left := r.backups()
	if len(left) != localBackupsKept+1 || !slices.Contains(left, byHand.Name) || slices.Contains(left, first[0]) {
		t.Errorf("the folder has %q; the first backup was %s, and %s was made by hand", left, first[0], byHand.Name)
	}
	if s := r.status(t.Context()).Backup; s.LocalFolder != r.conf.Data+"-backups" || s.IntervalSeconds != 86400 {
		t.Errorf("the status has %+v", s)
	}
}

func TestBackupsThatDisappearAreNoticed(t *testing.T) {
	to := filepath.Join(t.TempDir(), "share")
	r := newBackupRig(t, func(c *config.Config) { c.Backup.To, c.Backup.Keep = to, 1 })
	r.must(r.schedule.checkPresent(t.Context()))
	r.must(r.after(0))
	r.must(r.after(day)) // removes the first backup
	r.must(r.schedule.checkPresent(t.Context()))

	lost := r.backups()[0]
	wantLost := func(when string) {
		t.Helper()
		if err := r.schedule.checkPresent(t.Context()); err == nil || !strings.Contains(err.Error(), lost) {
			t.Errorf("%s: %v", when, err)
		}
	}
	r.must(os.RemoveAll(to))
	wantLost("without the destination")
	r.must(r.after(day))
	wantLost("after a backup into the empty destination")
	r.must(r.schedule.client.Forget(t.Context(), lost))
	r.must(r.schedule.checkPresent(t.Context()))
}

func TestBackupsOfAPredecessorAreNotMissed(t *testing.T) {
	r := newBackupRig(t, func(c *config.Config) { c.Backup.To = t.TempDir() })
	name := backup.Name(time.Now(), "0123abcd")
	record := admin.BackupRecord{Name: name, At: time.Now(), Path: "a:" + backup.Location(r.schedule.opts.To, name)}
	r.must(r.schedule.client.Call(t.Context(), http.MethodPost, "/backups", record, nil))
	if known := r.schedule.newestBackups(t.Context(), 2); !slices.Equal(known, []string{name}) {
		t.Fatalf("the cluster knows %q", known)
	}
	r.must(r.schedule.checkPresent(t.Context()))
}

func TestALocalBackupDoesNotFillTheDisk(t *testing.T) {
	r := newBackupRig(t, func(*config.Config) {})
	r.must(r.after(localBackupsAfter))
	before := r.backups()
	r.disk.free.Store(localBackupsLeave + r.replicas.Store.Stats().LogBytes/2)
	if err := r.after(day); !errors.Is(err, backup.ErrNoRoom) {
		t.Fatalf("without room: %v", err)
	}
	if left := r.backups(); !slices.Equal(left, before) {
		t.Errorf("the folder has %q, and had %q", left, before)
	}
	r.disk.free.Store(100 << 30)
	r.must(r.after(noRoomRetry))
	if left := r.backups(); len(left) != 2 {
		t.Errorf("with room again, the folder has %q", left)
	}
}

func TestOlderLocalBackupsGiveWayOnAFullDisk(t *testing.T) {
	r := newBackupRig(t, func(*config.Config) {})
	byHand, err := r.schedule.client.CreateBackup(t.Context(), r.schedule.opts.BackupOptions)
	r.must(err)
	if _, err := backup.ErasuresIn(t.Context(), r.schedule.opts.To); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("a backup by hand leaves an empty list of erasures, which nobody updates: %v", err)
	}
	for range 3 {
		r.must(r.after(day))
	}
	before := r.backups()
	r.disk.fullWith = filepath.Join(r.conf.LocalBackups(), before[1])
	r.must(r.after(day))
	if left := r.backups(); len(left) != 3 || left[0] != byHand.Name || left[1] != before[3] {
		t.Errorf("the folder has %q, and had %q", left, before)
	}
}

func TestLocalBackupsThatAreNotRemovedAreNamed(t *testing.T) {
	r := newBackupRig(t, func(*config.Config) {})
	check := func(n *Node, when string, want ...string) {
		t.Helper()
		got, err := n.oldBackupsWarning(t.Context())
		r.must(err)
		if (got == "") != (want == nil) || want != nil && !strings.HasSuffix(got, ": "+strings.Join(want, ", ")) {
			t.Errorf("%s: the warning is %q, want %q in it", when, got, want)
		}
	}
	check(r.Node, "without a folder")
	_, err := r.schedule.client.CreateBackup(t.Context(), r.schedule.opts.BackupOptions)
	r.must(err)
	r.must(r.after(day))
	r.must(r.after(day))
	automatic := r.backups()[1:]
	check(r.Node, "while the schedule removes them")
	r.must(r.schedule.client.Forget(t.Context(), automatic[1]))
	check(r.Node, "after a restore of the older one", automatic[1])

	declined := &Node{conf: r.conf}
	declined.conf.Backup.To = config.None
	check(declined, "with another backup.to", automatic...)
	for _, n := range []*Node{r.Node, declined} {
		n.withdrawEmptyErasures()
		_, err := backup.ErasuresIn(t.Context(), r.schedule.opts.To)
		if (err == nil) != (n == r.Node) {
			t.Errorf("with backup.to %q, the empty list of erasures has the error %v", n.conf.Backup.To, err)
		}
	}
	r.must(os.RemoveAll(r.conf.LocalBackups()))
	check(declined, "after the folder was removed")
}

func TestANewDestinationInS3NeedsRecipients(t *testing.T) {
	buckets := s3mem.New()
	if err := buckets.CreateBucket("backups"); err != nil {
		t.Fatal(err)
	}
	store := httptest.NewServer(gofakes3.New(buckets).Server())
	t.Cleanup(store.Close)
	r := newBackupRig(t, func(c *config.Config) {
		c.Backup.To, c.Backup.Continuous = "s3://backups/parley", true
		c.S3.Endpoint, c.S3.Region, c.S3.AccessKey, c.S3.SecretKey = store.URL, "us-east-1", "key", "secret"
	})
	if err := r.after(0); !errors.Is(err, backup.ErrNoRecipients) {
		t.Fatalf("the full backup: %v", err)
	}
	if err := r.schedule.beginLog(t.Context(), "log", time.Now()); !errors.Is(err, backup.ErrNoRecipients) {
		t.Fatalf("the continuous backup: %v", err)
	}
	r.must(r.schedule.opts.To.Walk(t.Context(), "log", func(o objectstore.Object) { t.Errorf("%s was written", o.Key) }))
	warnings := r.checks.Warnings()
	if !strings.Contains(warnings["encryption"], "backup.recipients") || warnings["retention"] == "" {
		t.Errorf("the warnings are %q", warnings)
	}

	declined := r.schedule.opts
	var err error
	declined.Recipients, err = backup.ParseRecipients("none")
	r.must(err)
	_, err = r.schedule.client.CreateChunkedBackup(t.Context(), declined)
	r.must(err)
	r.must(r.after(day)) // a schedule that has written unencrypted backups goes on
	if all := r.backups(); len(all) != 2 {
		t.Errorf("the bucket has %q", all)
	}
}
