package backup

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/engine/id"
	"parley/internal/objectstore"
)

// second returns a time of these tests.
func second(n int) time.Time { return time.Date(2026, 11, 24, 20, 0, n, 0, time.UTC) }

var loggedConv = id.Ref{Kind: id.Conversation, ID: id.ID{15: 1}}

// loggedCentre is a store whose backups and segments a test writes by hand. Shards 1 and 2 have a conversation each.
type loggedCentre struct {
	t    *testing.T
	s    *journal.Store
	d    Folder
	to   Recipients
	keys Identities

	log     LogName
	seq     uint64 // of the last segment
	last    int    // the second of the last cut
	shipped []journal.Position
	files   map[logFile]string // for the next segment
	term    uint64
	version [3]uint64
}

func (c *loggedCentre) check(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

// newLoggedCentre begins a log at second 0. With a centre as like, it is that cluster after it has lost its data.
func newLoggedCentre(t *testing.T, like *loggedCentre) *loggedCentre {
	c := &loggedCentre{t: t, d: Folder{FS: vfs.NewMem(), Dir: "backups"}, term: 5, files: map[logFile]string{}}
	o := journaltest.Options(vfs.NewMem())
	o.Shards, o.RetainBytes = 3, 1<<20
	//lint:ignore SA1019 existing backups have this kind of key
	key, err := age.GenerateX25519Identity()
	c.check(err)
	c.keys = Identities{key}
	c.to, err = ParseRecipients(key.Recipient().String())
	c.check(err)
	if like != nil {
		o.Cluster, c.d, c.to, c.keys = like.s.ClusterID(), like.d, like.to, like.keys
	}
	c.s, err = journal.OpenStore(o)
	c.check(err)
	t.Cleanup(func() { c.s.Close() })
	c.beginLog(0)
	return c
}

func (c *loggedCentre) beginLog(at int) {
	origin := c.s.ClusterKey()
	c.log = LogName(fmt.Sprintf("%.8s-%x-%06d-0a0b", c.s.ClusterID(), origin[:4], c.log.number()+1))
	c.seq, c.shipped = 0, c.s.Positions()
	c.store(c.cutAfterPause(at))
}

func (c *loggedCentre) apply(b *journal.Batch, conf []byte) {
	c.t.Helper()
	b.Epoch = c.term
	payload, err := journal.EncodeBatch(b)
	c.check(err)
	e := journal.LogEntry{Index: c.s.Group(b.Shard).Last + 1, Term: c.term, Payload: payload}
	c.check(c.s.Write([]journal.LogWrite{{Shard: b.Shard, Entries: []journal.LogEntry{e}}}, false))
	_, err = c.s.Apply([]journal.Committed{{Shard: b.Shard, Entry: e, Conf: conf}})
	c.check(err)
}

// say adds a message to both conversations. Shard 1 gets the attachments.
func (c *loggedCentre) say(text string, attachments ...string) {
	for _, shard := range []uint16{1, 2} {
		b := &journal.Batch{Shard: shard, Entity: loggedConv, Version: c.version[shard], Events: []journal.Event{{Seq: c.version[shard] + 1, Data: []byte(text)}}}
		for _, content := range attachments {
			hash, _, err := c.s.PutFile(shard, loggedConv.ID, strings.NewReader(content), 0)
			c.check(err)
			b.Files = append(b.Files, journal.FileMark{Hash: hash})
			c.files[logFile{shard: shard, ref: journal.FileRef{Conv: loggedConv.ID, Hash: hash}, name: chunkID(hash[:16])}] = content
		}
		c.version[shard]++
		c.apply(b, nil)
		attachments = nil
	}
}

// erase erases a message of both conversations, and records that replica 1 has purged it.
func (c *loggedCentre) erase(seq uint64, attachment string) {
	for _, shard := range []uint16{1, 2} {
		c.apply(&journal.Batch{Shard: shard, Entity: loggedConv, Version: c.version[shard], Erased: []journal.Event{{Seq: seq, Data: []byte("-")}},
			Files: []journal.FileMark{{Hash: sha256.Sum256([]byte(attachment)), Gone: true}}}, nil)
		c.apply(journal.PurgedBatch(shard, c.term, 1, second(0), c.s.Group(shard).Applied), nil)
	}
}

func (c *loggedCentre) cut(at int) logCut {
	cut := logCut{since: second(c.last), at: second(at)}
	now := c.s.Positions()
	for shard, from := range c.shipped {
		if now[shard] != from {
			run, err := c.s.ReadRun(uint16(shard), from, now[shard].Index, 1<<20)
			c.check(err)
			cut.runs = append(cut.runs, run)
		}
	}
	c.last, c.shipped = at, now
	return cut
}

// cutAfterPause is a cut for which the one before is too old.
func (c *loggedCentre) cutAfterPause(at int) logCut {
	c.last = at
	return c.cut(at)
}

// store writes the next segment, and returns its key.
func (c *loggedCentre) store(cuts ...logCut) string {
	c.seq++
	s := &segment{end: c.shipped, cuts: cuts}
	for f, content := range c.files {
		data, err := c.to.encrypt([]byte(content))
		c.check(err)
		if content == "lost" {
			f.name = chunkID{}
		} else {
			c.check(c.d.Put(c.t.Context(), c.log.fileKey(c.seq, f.name), data))
		}
		s.files = append(s.files, f)
	}
	clear(c.files)
	data, err := s.encode(c.to)
	c.check(err)
	key := segmentName{c.seq, cuts[0].since, cuts[len(cuts)-1].at}.key(c.log)
	c.check(c.d.Put(c.t.Context(), key, data))
	return key
}

// talk writes a message and a segment for it.
func (c *loggedCentre) talk(text string, at int, attachments ...string) string {
	c.say(text, attachments...)
	return c.store(c.cut(at))
}

func (c *loggedCentre) backUp(at int, anchored bool) string {
	ctx := c.t.Context()
	lock, err := Acquire(ctx, c.d, time.Now, rand.Reader)
	c.check(err)
	defer lock.Release()
	w, err := lock.NewWriter(ctx, ChunkOptions{Secret: []byte("gossip"), Recipients: c.to})
	c.check(err)
	defer w.Close()
	m := Manifest{Began: second(at), Ended: second(at), Cluster: c.s.ClusterID().String(), NodeID: c.s.NodeID().String()}
	c.check(w.Begin(m.Began, m.Cluster))
	for shard := range c.s.Shards() {
		p, err := c.s.Snapshot(shard)
		c.check(err)
		var stream bytes.Buffer
		_, err = p.WriteTo(&stream)
		c.check(cmp.Or(err, p.Close()))
		summary, err := w.Shard(shard, &stream)
		c.check(err)
		m.Shards = append(m.Shards, Shard{Shard: shard, Index: summary.Index, Term: summary.Term})
		for _, f := range summary.Files {
			r, _, err := c.s.OpenFile(shard, f.Conv, f.Hash)
			c.check(err)
			c.check(cmp.Or(w.Attachment(shard, f, r), r.Close()))
		}
	}
	if anchored {
		c.check(w.Anchor(Anchor{c.log, c.seq + 1, second(at)}))
	}
	c.check(w.Finish(m))
	return w.name
}

func (c *loggedCentre) damage(key string) {
	data, err := c.d.Get(c.t.Context(), key)
	c.check(err)
	data[len(data)/2]++
	c.check(c.d.Put(c.t.Context(), key, data))
}

func (c *loggedCentre) remove(key string) { c.check(c.d.Remove(c.t.Context(), key)) }

// restoredCentre is the result of a restore.
type restoredCentre struct {
	*Restored
	fs       vfs.FS
	s        *journal.Store
	messages string // of the conversations, which are the same in both shards
}

func (c *loggedCentre) restore(backup string, until time.Time, change ...func(*Target)) (r restoredCentre, err error) {
	c.t.Helper()
	r.fs = vfs.NewMem()
	t := Target{FS: r.fs, Dir: journaltest.Dir, Now: func() time.Time { return second(10_000) }, Rand: rand.Reader}
	for _, f := range change {
		f(&t)
	}
	if r.Restored, err = (Moment{From: c.d, Backup: backup, Until: until, Keys: c.keys}).Restore(c.t.Context(), t); err != nil {
		if names, _ := r.fs.List(t.Dir); len(names) > 0 {
			c.t.Errorf("a failed restore has left %v", names)
		}
		return r, err
	}
	o := journaltest.Options(r.fs)
	o.RetainBytes = 1 << 20 // for the log of a successor
	r.s, err = journal.OpenStore(o)
	c.check(err)
	c.t.Cleanup(func() { r.s.Close() })
	var texts [3]string
	for _, shard := range []uint16{1, 2} {
		l, err := r.s.Load(shard, loggedConv, func([]journal.Row) uint64 { return 0 })
		c.check(err)
		for _, e := range l.Events {
			texts[shard] += string(e.Data)
		}
	}
	if r.messages = texts[1]; texts[1] != texts[2] {
		c.t.Errorf("the shards have %q and %q", texts[1], texts[2])
	}
	return r, nil
}

// expect restores a time, and checks the messages and the moment.
func (c *loggedCentre) expect(until time.Time, messages string, at int) restoredCentre {
	c.t.Helper()
	r, err := c.restore("", until)
	c.check(err)
	if r.messages != messages || !r.At.Equal(second(at)) {
		c.t.Errorf("until %s: %q as of %s, want %q as of second %d", TimeText(until), r.messages, TimeText(r.At), messages, at)
	}
	return r
}

// holders returns the restored files that contain a text.
func (r restoredCentre) holders(t *testing.T, text string) (keys []string) {
	d := Folder{FS: r.fs, Dir: "."}
	if err := d.Walk(t.Context(), journaltest.Dir, func(o objectstore.Object) {
		if data, _ := d.Get(t.Context(), o.Key); bytes.Contains(data, []byte(text)) {
			keys = append(keys, o.Key)
		}
	}); err != nil {
		t.Fatal(err)
	}
	return keys
}

func (r restoredCentre) hasAttachment(content string) bool {
	f, _, err := r.s.OpenFile(1, loggedConv.ID, sha256.Sum256([]byte(content)))
	if err != nil {
		return false
	}
	defer f.Close()
	data, _ := io.ReadAll(f)
	return string(data) == content
}
