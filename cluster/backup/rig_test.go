package backup_test

import (
	"bytes"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/engine/id"
)

// The folder of the test's backup, and its only attachment.
const (
	parent  = "backups"
	name    = "one"
	picture = "a picture"
	shard7  = 7
)

var (
	conv = id.Ref{Kind: id.Conversation, ID: id.ID{15: 1}}
	hash = sha256.Sum256([]byte(picture))
	ref  = journal.FileRef{Conv: conv.ID, Hash: hash}
	made = time.Date(2026, 11, 24, 20, 0, 0, 0, time.UTC)
)

// origin is a node with a conversation of three messages and an attachment.
func origin(t *testing.T) *journal.Store {
	t.Helper()
	return originWith(t, id.DefaultShards)
}

func originWith(t *testing.T, shards uint16) *journal.Store {
	t.Helper()
	o := journaltest.Options(vfs.NewMem())
	o.Shards = shards
	s, err := journal.OpenStore(o)
	must(t, err)
	t.Cleanup(func() { s.Close() })
	if _, _, err := s.PutFile(shard7, conv.ID, bytes.NewReader([]byte(picture)), 0); err != nil {
		t.Fatal(err)
	}
	var entries []journal.LogEntry
	var items []journal.Committed
	for n := range uint64(3) {
		b := &journal.Batch{Shard: shard7, Entity: conv, Epoch: 5, Version: n,
			Events: []journal.Event{{Seq: n + 1, Pub: n + 1, Data: fmt.Appendf(nil, "message %d", n)}}}
		if n == 1 {
			b.Files = []journal.FileMark{{Hash: hash}}
		}
		payload, err := journal.EncodeBatch(b)
		must(t, err)
		e := journal.LogEntry{Index: 11 + n, Term: 5, Payload: payload}
		entries, items = append(entries, e), append(items, journal.Committed{Shard: shard7, Entry: e})
	}
	must(t, s.Write([]journal.LogWrite{{Shard: shard7, Entries: entries}}, true))
	if _, err := s.Apply(items); err != nil {
		t.Fatal(err)
	}
	return s
}

// write writes a backup of the store, without the last step, Finish.
func write(t *testing.T, fs vfs.FS, s *journal.Store) (*backup.Writer, backup.Manifest) {
	t.Helper()
	w, err := backup.Create(fs, parent, name)
	must(t, err)
	m := backup.Manifest{Began: made, Ended: made, Cluster: s.ClusterID().String(), Node: "a", NodeID: s.NodeID().String(), Version: "test"}
	for shard := range s.Shards() {
		c, err := w.Shard(shard, bytes.NewReader(snapshot(t, s, shard)))
		must(t, err)
		m.Shards = append(m.Shards, backup.Shard{Shard: shard, Index: c.Index, Term: c.Term, Node: "a"})
		for _, f := range c.Files {
			r, _, err := s.OpenFile(shard, f.Conv, f.Hash)
			if errors.Is(err, journal.ErrNoFile) {
				w.Missing(shard, f)
				continue
			}
			must(t, err)
			must(t, errors.Join(w.Attachment(shard, f, r), r.Close()))
		}
	}
	must(t, w.Key("gossip.key", []byte("thirty-two bytes of a secret key")))
	return w, m
}

func snapshot(t *testing.T, s *journal.Store, shard uint16) []byte {
	t.Helper()
	p, err := s.Snapshot(shard)
	must(t, err)
	var b bytes.Buffer
	if _, err := p.WriteTo(&b); err != nil {
		t.Fatal(err)
	}
	must(t, p.Close())
	return b.Bytes()
}

// whole makes a complete backup and returns its folder.
func whole(t *testing.T, fs vfs.FS) (dir string, s *journal.Store) {
	t.Helper()
	s = origin(t)
	w, m := write(t, fs, s)
	must(t, w.Finish(m))
	return w.Dir(), s
}

// One file of each kind in the backup.
var (
	shardFile = "shards/007"
	firstFile = "shards/000"
	attached  = "files/7/" + conv.ID.String() + "/" + hex.EncodeToString(hash[:])
	keyFile   = "keys/gossip.key"
	elsewhere = "files/8/" + conv.ID.String() + "/" + hex.EncodeToString(hash[:]) // not part of the backup
)

// change changes the content of a file.
func change(t *testing.T, fs vfs.FS, name string, with func([]byte) []byte) {
	t.Helper()
	put(t, fs, name, with(get(t, fs, name)))
}

func get(t *testing.T, fs vfs.FS, name string) []byte {
	t.Helper()
	f, err := fs.Open(name)
	must(t, err)
	b, err := io.ReadAll(f)
	must(t, errors.Join(err, f.Close()))
	return b
}

func put(t *testing.T, fs vfs.FS, name string, b []byte) {
	t.Helper()
	must(t, fs.MkdirAll(fs.PathDir(name), 0o700))
	f, err := fs.Create(name, vfs.WriteCategoryUnspecified)
	must(t, err)
	_, err = f.Write(bytes.Clone(b)) // the callback may change its argument
	must(t, errors.Join(err, f.Close()))
}

func target(fs vfs.FS) backup.Target {
	return backup.Target{FS: fs, Dir: "data", Now: func() time.Time { return made }, Rand: rand.Reader}
}

func restore(t *testing.T, fs vfs.FS, dir string, to backup.Target) (*backup.Restored, error) {
	b, err := backup.Open(t.Context(), backup.Folder{FS: fs, Dir: fs.PathDir(dir)}, fs.PathBase(dir), nil)
	if err != nil {
		return nil, err
	}
	return b.Restore(t.Context(), to)
}
