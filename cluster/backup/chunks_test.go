package backup_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"io/fs"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"filippo.io/age"
	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
	"parley/cluster/journal"
	"parley/internal/objectstore"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func keyPair(t *testing.T) (backup.Recipients, backup.Identities) {
	//lint:ignore SA1019 existing backups have this kind of key
	key, err := age.GenerateX25519Identity()
	must(t, err)
	r, err := backup.ParseRecipients(key.Recipient().String())
	must(t, err)
	return r, backup.Identities{key}
}

// centre is the content of a cluster, of which the tests make chunked backups, one a day.
type centre struct {
	known   func(name string) bool // as in Retention
	t       *testing.T
	cluster string
	shards  [][]byte
	opts    backup.ChunkOptions
	keys    backup.Identities
	day     int
	warning error // of the last backup
}

func newCentre(t *testing.T) *centre {
	s := origin(t)
	c := &centre{t: t, cluster: s.ClusterID().String(), opts: backup.ChunkOptions{Secret: []byte("gossip"), Incremental: true}}
	c.opts.Recipients, c.keys = keyPair(t)
	for shard := range s.Shards() {
		c.shards = append(c.shards, snapshot(t, s, shard))
	}
	return c
}

// fill gives shard 1 this many rows of 1 KB. text returns the beginning of a row's value; a row without one is left out.
func (c *centre) fill(rows int, text func(row int) string) {
	var b bytes.Buffer
	must(c.t, journal.WriteSnapshot(&b, 1, journal.SnapshotSummary{Index: 1, Term: 1}, func(row func(key, value []byte) error) error {
		for i := range rows {
			if text(i) != "" {
				value := append(append([]byte{1}, text(i)...), make([]byte, 1000)...)
				must(c.t, row(binary.BigEndian.AppendUint64([]byte{byte(journal.SubRows)}, uint64(i)), value))
			}
		}
		return nil
	}))
	c.shards[1] = b.Bytes()
}

// backUp makes a backup and prunes the destination, as node/admin does.
func (c *centre) backUp(d backup.Destination, keep int, forget func(string) error) (name string, err error) {
	ctx := c.t.Context()
	c.day++
	m := backup.Manifest{Began: made.AddDate(0, 0, c.day), Cluster: c.cluster}
	name = backup.Name(m.Began, m.Cluster)
	lock, err := backup.Acquire(ctx, d, time.Now, rand.Reader)
	if err != nil {
		return name, err
	}
	defer lock.Release()
	w, err := lock.NewWriter(ctx, c.opts)
	must(c.t, err)
	defer w.Close()
	c.warning = w.Warning()
	if err := w.Begin(m.Began, m.Cluster); err != nil {
		return name, err
	}
	for shard, stream := range c.shards {
		s, err := w.Shard(uint16(shard), bytes.NewReader(stream))
		if err == nil && len(s.Files) > 0 && !w.Reuse(ref) {
			err = w.Attachment(shard7, ref, strings.NewReader(picture))
		}
		if err != nil {
			return name, err
		}
		m.Shards = append(m.Shards, backup.Shard{Shard: uint16(shard), Index: s.Index, Term: s.Term})
	}
	must(c.t, w.Key("gossip.key", []byte("a secret key")))
	if err := w.Finish(m); err != nil {
		return name, err
	}
	_, err = lock.Prune(ctx, backup.Retention{Cluster: c.cluster, Keep: keep, Newest: name, Known: c.known, Forget: forget})
	return name, err
}

func (c *centre) mustBackUp(d backup.Destination, keep int) string {
	c.t.Helper()
	name, err := c.backUp(d, keep, func(string) error { return nil })
	must(c.t, err)
	return name
}

func (c *centre) verify(d backup.Destination, name string) (*backup.Verified, error) {
	b, err := backup.Open(c.t.Context(), d, name, c.keys)
	if err != nil {
		return nil, err
	}
	return b.Verify(c.t.Context(), nil)
}

func newFolder() backup.Folder { return backup.Folder{FS: vfs.NewMem(), Dir: parent} }

// stored returns the keys below a folder of a destination.
func stored(t *testing.T, d backup.Folder, folder string) (keys []string) {
	must(t, d.Walk(t.Context(), folder, func(o objectstore.Object) { keys = append(keys, o.Key) }))
	slices.Sort(keys)
	return keys
}

// holds reports whether the name or the content of any file has the text.
func holds(t *testing.T, d backup.Folder, text string) bool {
	return slices.ContainsFunc(stored(t, backup.Folder{FS: d.FS}, parent), func(key string) bool {
		return strings.Contains(key, text) || bytes.Contains(get(t, d.FS, key), []byte(text))
	})
}

func states(t *testing.T, d backup.Destination) (all []backup.State) {
	listed, err := backup.List(t.Context(), d)
	must(t, err)
	for _, e := range listed {
		all = append(all, e.State)
	}
	return all
}

func TestEncryptedBackupShowsNothing(t *testing.T) {
	c, encrypted, plain := newCentre(t), newFolder(), newFolder()
	name := c.mustBackUp(encrypted, 0)
	c.opts.Recipients = backup.Recipients{}
	c.mustBackUp(plain, 0)
	for _, text := range []string{"message 2", picture, "gossip.key", string(hash[:])} {
		if holds(t, encrypted, text) || !holds(t, plain, text) {
			t.Errorf("%q must be readable only without encryption", text)
		}
	}
	if holds(t, encrypted, conv.ID.String()) || holds(t, encrypted, hex.EncodeToString(hash[:16])) {
		t.Error("a name shows the conversation or the hash of its attachment")
	}
	_, other := keyPair(t)
	for want, keys := range map[error]backup.Identities{backup.ErrNoKey: nil, backup.ErrWrongKey: other, nil: append(other, c.keys...)} {
		if _, err := backup.Open(t.Context(), encrypted, name, keys); !errors.Is(err, want) {
			t.Errorf("got %v, want %v", err, want)
		}
	}
}

func TestIncrementWritesWhatHasChanged(t *testing.T) {
	c, d := newCentre(t), newFolder()
	c.fill(20_000, func(int) string { return "old" })
	c.mustBackUp(d, 0)
	c.fill(20_100, func(row int) string { // an early row is erased, which moves all later ones in the stream
		if row == 7 {
			return ""
		}
		return "old"
	})
	v, err := c.verify(d, c.mustBackUp(d, 1))
	must(t, err)
	if v.Size() < 20e6 || v.Chunked.Written == 0 || v.Chunked.Written > v.Size()/4 || v.Attachments() != 1 {
		t.Errorf("%+v", v.Chunked)
	}
}

// archive is a destination whose lifecycle rule has archived some objects.
type archive struct {
	backup.Folder
	archived []string
	restored bool // they have readable copies, which a listing does not show
}

func (a archive) Get(ctx context.Context, key string) ([]byte, error) {
	if slices.Contains(a.archived, key) && !a.restored {
		return nil, objectstore.ErrArchived
	}
	return a.Folder.Get(ctx, key)
}

func (a archive) Walk(ctx context.Context, folder string, visit func(objectstore.Object)) error {
	return a.Folder.Walk(ctx, folder, func(o objectstore.Object) {
		o.Archived = slices.Contains(a.archived, o.Key)
		visit(o)
	})
}

func TestArchivedChunksAreNotReused(t *testing.T) {
	c, d := newCentre(t), archive{Folder: newFolder()}
	old := c.mustBackUp(d, 0)
	must(t, c.warning)
	d.archived = stored(t, d.Folder, "chunks")
	_, err := c.verify(d, c.mustBackUp(d, 0))
	must(t, err)
	if c.warning == nil {
		t.Error("the backup has no warning")
	}
	if got := states(t, d); !slices.Equal(got, []backup.State{backup.Damaged, backup.Whole}) {
		t.Errorf("the states are %v", got)
	}
	if _, err := c.verify(d, old); !errors.Is(err, objectstore.ErrArchived) {
		t.Errorf("the old backup: %v", err)
	}
	d.restored = true
	_, err = c.verify(d, old)
	must(t, err)

	c.mustBackUp(d, 1)
	if slices.Contains(stored(t, d.Folder, "chunks"), d.archived[0]) {
		t.Error("an archived chunk has outlasted its backup")
	}
}

// busyStore is a destination that asks to slow down the writing of chunks until a time.
type busyStore struct {
	backup.Folder
	until time.Time
}

func (b busyStore) Put(ctx context.Context, key string, data []byte) error {
	if strings.HasPrefix(key, "chunks/") && time.Now().Before(b.until) {
		return objectstore.ErrBusy
	}
	return b.Folder.Put(ctx, key, data)
}

func TestBackupWaitsAMinuteForABusyStore(t *testing.T) {
	c := newCentre(t)
	synctest.Test(t, func(t *testing.T) {
		c.t = t
		d := busyStore{newFolder(), time.Now().Add(50 * time.Second)}
		_, err := c.verify(d, c.mustBackUp(d, 0))
		must(t, err)
		if _, err := c.backUp(busyStore{newFolder(), time.Now().Add(2 * time.Minute)}, 0, nil); !errors.Is(err, objectstore.ErrBusy) {
			t.Errorf("a store that stays busy: %v", err)
		}
	})
}

func TestNewRecipientsGetNewChunks(t *testing.T) {
	c, d := newCentre(t), newFolder()
	c.mustBackUp(d, 0)
	c.opts.Recipients, c.keys = keyPair(t)
	_, err := c.verify(d, c.mustBackUp(d, 0))
	must(t, err)
}

func TestFullBackupIsOneFolder(t *testing.T) {
	c, d := newCentre(t), newFolder()
	c.mustBackUp(d, 0)
	c.opts.Incremental = false
	name, elsewhere := c.mustBackUp(d, 0), newFolder()
	for _, key := range stored(t, d, name) {
		must(t, elsewhere.Put(t.Context(), key, get(t, d.FS, parent+"/"+key)))
	}
	_, err := c.verify(elsewhere, name)
	must(t, err)
}

func TestAnAbsentBackupDoesNotCountAsComplete(t *testing.T) {
	c, d := newCentre(t), newFolder()
	name := c.mustBackUp(d, 0)
	if missing, err := backup.CountMissing(t.Context(), d, name); missing != 0 || err != nil {
		t.Errorf("a whole backup lacks %d attachments: %v", missing, err)
	}
	unmounted := newFolder()
	if _, err := backup.CountMissing(t.Context(), unmounted, name); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("an empty mount point gives %v", err)
	}
}

func TestDamagedIncrement(t *testing.T) {
	c, d := newCentre(t), newFolder()
	first, second := c.mustBackUp(d, 0), c.mustBackUp(d, 0)
	chunks := stored(t, d, "chunks")
	for _, key := range append(stored(t, d, second), chunks...) {
		if strings.HasSuffix(key, "STARTED") {
			continue
		}
		flip(key)(t, d.FS, parent)
		if _, err := c.verify(d, second); !errors.Is(err, backup.ErrDamaged) {
			t.Errorf("a bit of %s: %v", key, err)
		}
		flip(key)(t, d.FS, parent)
	}
	must(t, d.Remove(t.Context(), chunks[0]))
	b, err := backup.Open(t.Context(), d, second, c.keys)
	must(t, err)
	if _, err := b.Restore(t.Context(), target(d.FS)); !errors.Is(err, backup.ErrDamaged) || !strings.Contains(err.Error(), "chunks that "+first+" wrote") {
		t.Errorf("a missing chunk: %v", err)
	}
	if _, err := d.FS.Stat("data"); err == nil {
		t.Error("the refused restore has created its folder")
	}
	c.mustBackUp(d, 0) // it writes the chunk again
	if got := states(t, d); !slices.Equal(got, []backup.State{backup.Damaged, backup.Damaged, backup.Whole}) {
		t.Errorf("listed as %v", got)
	}
}

// dying is a destination whose process ends after some changes. Its lock expires at once.
type dying struct {
	backup.Folder
	left *atomic.Int64
}

var errDied = errors.New("died")

func (d dying) alive(key string) bool { return strings.HasPrefix(key, "locks/") || d.left.Add(-1) >= 0 }

func (d dying) Put(ctx context.Context, key string, data []byte) error {
	if !d.alive(key) {
		return errDied
	}
	return d.Folder.Put(ctx, key, data)
}

func (d dying) Remove(ctx context.Context, key string) error {
	if !d.alive(key) {
		return errDied
	}
	return d.Folder.Remove(ctx, key)
}

// A run that ends at any step damages no backup, and reports none as destroyed whose data is still there. The next run cleans up.
func TestInterruptedAtEveryStep(t *testing.T) {
	c := newCentre(t)
	c.opts.Recipients = backup.Recipients{}
	for steps, finished := int64(0), false; !finished; steps++ {
		d := newFolder()
		texts := map[string]string{} // of the backups that were not reported as destroyed
		forget := func(name string) error {
			if text, ok := texts[name]; ok && holds(t, d, text) {
				t.Errorf("%d steps: %s is reported as destroyed too early", steps, text)
			}
			delete(texts, name)
			return nil
		}
		run := func(to backup.Destination, text string) (string, error) {
			c.fill(1, func(int) string { return text })
			name, err := c.backUp(to, 1, forget)
			if holds(t, d, text) {
				texts[name] = text
			}
			return name, err
		}
		_, err := run(d, "first text")
		must(t, err)
		left := &atomic.Int64{}
		left.Store(steps)
		_, err = run(dying{d, left}, "second text")
		if finished = err == nil; !finished && !errors.Is(err, errDied) {
			t.Fatal(err)
		}
		listed, err := backup.List(t.Context(), d)
		must(t, err)
		listed = slices.DeleteFunc(listed, func(e backup.Entry) bool { return e.State == backup.Part })
		for _, e := range listed {
			_, err := c.verify(d, e.Name)
			must(t, err)
		}
		last, err := run(d, "third text")
		must(t, err)
		_, err = c.verify(d, last)
		must(t, err)
		if len(listed) == 0 || len(texts) != 1 || len(states(t, d)) != 1 || holds(t, d, "first text") || holds(t, d, "second text") {
			t.Errorf("%d steps: %d backups were whole; afterwards %v are known, and %v listed", steps, len(listed), texts, states(t, d))
		}
	}
}

func TestPruningSparesWhatItDoesNotKnow(t *testing.T) {
	c, other, d := newCentre(t), newCentre(t), newFolder()
	other.cluster = strings.Repeat("ab", 16)
	foreign := other.mustBackUp(d, 1)
	must(t, d.FS.Rename(parent+"/"+c.mustBackUp(d, 1), parent+"/end-of-year"))
	must(t, d.Put(t.Context(), "chunks/notes.txt", []byte("the operator's notes")))
	c.fill(1, func(int) string { return "new" })
	c.mustBackUp(d, 1)
	c.mustBackUp(d, 1)
	_, foreignErr := other.verify(d, foreign)
	_, renamedErr := c.verify(d, "end-of-year")
	if err := errors.Join(foreignErr, renamedErr); err != nil || len(states(t, d)) != 3 || !holds(t, d, "the operator's notes") {
		t.Fatalf("%v, %v", states(t, d), err)
	}

	flip("MANIFEST.json")(t, d.FS, parent+"/"+foreign)
	if _, err := c.backUp(d, 1, func(string) error { return errors.New("too early") }); err == nil || !strings.Contains(err.Error(), "until "+foreign+" is readable") {
		t.Errorf("with an unreadable manifest: %v", err)
	}
	flip("MANIFEST.json")(t, d.FS, parent+"/"+foreign)
	_, err := other.verify(d, foreign)
	must(t, err)
}

func TestAClusterThatHasLostItsDataKeepsTheEarlierBackups(t *testing.T) {
	c, d := newCentre(t), newFolder()
	earlier := c.mustBackUp(d, 1)
	c.known = func(name string) bool { return name != earlier }
	c.fill(1, func(int) string { return "empty" })
	c.mustBackUp(d, 1)
	c.mustBackUp(d, 1)
	if _, err := c.verify(d, earlier); err != nil || len(states(t, d)) != 2 {
		t.Errorf("%v, %v; want the earlier backup and the newest", states(t, d), err)
	}
}

func TestATruncatedChunkIsWrittenAgain(t *testing.T) {
	c, d := newCentre(t), newFolder()
	c.mustBackUp(d, 0)
	must(t, d.Put(t.Context(), stored(t, d, "chunks")[0], []byte("cut")))
	for range 2 {
		_, err := c.verify(d, c.mustBackUp(d, 0))
		must(t, err)
	}
}

func TestAttachmentMustMatchItsHash(t *testing.T) {
	lock, err := backup.Acquire(t.Context(), newFolder(), time.Now, rand.Reader)
	must(t, err)
	defer lock.Release()
	w, err := lock.NewWriter(t.Context(), backup.ChunkOptions{})
	must(t, err)
	defer w.Close()
	if err := w.Attachment(shard7, journal.FileRef{Hash: sha256.Sum256(nil)}, strings.NewReader(picture)); !errors.Is(err, journal.ErrBadFile) {
		t.Error(err)
	}
}

func TestLock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newFolder()
		acquire := func(want error) {
			t.Helper()
			l, err := backup.Acquire(t.Context(), d, time.Now, rand.Reader)
			if err == nil {
				l.Release()
			}
			if !errors.Is(err, want) {
				t.Fatalf("got %v, want %v", err, want)
			}
		}
		ctx, freeze := context.WithCancel(t.Context())
		first, err := backup.Acquire(ctx, d, time.Now, rand.Reader)
		must(t, err)
		defer first.Release()
		time.Sleep(time.Hour)
		acquire(backup.ErrLocked)

		freeze()
		time.Sleep(6 * time.Minute)
		acquire(backup.ErrLocked)
		w, err := first.NewWriter(t.Context(), backup.ChunkOptions{})
		must(t, err)
		defer w.Close()
		if err := w.Attachment(shard7, ref, strings.NewReader(picture)); !errors.Is(err, backup.ErrLockLost) {
			t.Errorf("a writer whose lock was not renewed: %v", err)
		}
		time.Sleep(5 * time.Minute)
		acquire(nil)
		acquire(nil)
	})
}
