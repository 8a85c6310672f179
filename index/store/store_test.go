package store_test

import (
	"bytes"
	"io"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/index/store"
)

func open(t *testing.T, fs vfs.FS, stamp string) *store.Store {
	t.Helper()
	s, err := store.Open(store.Options{Dir: "index", FS: fs, Stamp: stamp})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func write(t *testing.T, s *store.Store, change func(*store.Batch)) {
	t.Helper()
	b := s.Batch()
	change(b)
	if err := b.Commit(); err != nil {
		t.Fatal(err)
	}
}

func keys(t *testing.T, s *store.Store, prefix string) (all string) {
	t.Helper()
	for e, err := range s.Prefix([]byte(prefix)) {
		if err != nil {
			t.Fatal(err)
		}
		all += string(e.Key) + "=" + string(e.Value) + " "
	}
	return all
}

func TestPrefixes(t *testing.T) {
	s := open(t, vfs.NewMem(), "1")
	defer s.Close()
	write(t, s, func(b *store.Batch) {
		for _, k := range []string{"a", "a\xff", "a\xff\xff1", "b1", "b2", "c"} {
			b.Set([]byte(k), []byte("1"))
		}
	})
	if got := keys(t, s, "a\xff"); got != "a\xff=1 a\xff\xff1=1 " {
		t.Errorf("behind a prefix that ends in 0xff: %q", got)
	}
	write(t, s, func(b *store.Batch) { b.DeletePrefix([]byte("b")); b.Delete([]byte("c")) })
	if got := keys(t, s, "b") + keys(t, s, "c"); got != "" {
		t.Errorf("left after a delete: %q", got)
	}
}

// The content of an index survives a restart. It is dropped if it belongs to another log or is damaged.
func TestBuiltAnew(t *testing.T) {
	fs := vfs.NewMem()
	s := open(t, fs, "1")
	write(t, s, func(b *store.Batch) { b.Set([]byte("a"), []byte("1")) })
	reopened := func(stamp string) string {
		t.Helper()
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
		s = open(t, fs, stamp)
		return keys(t, s, "a")
	}
	if got := reopened("1"); got != "a=1 " {
		t.Errorf("after a restart: %q", got)
	}
	if got := reopened("2"); got != "" {
		t.Errorf("of another log: %q", got)
	}
	write(t, s, func(b *store.Batch) { b.Set([]byte("a"), []byte("2")) })
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	spoil(t, fs)
	s = open(t, fs, "2")
	defer s.Close()
	if got := keys(t, s, "a"); got != "" {
		t.Errorf("after damage: %q", got)
	}
}

// spoil overwrites the beginning of every file of the store.
func spoil(t *testing.T, fs vfs.FS) {
	t.Helper()
	names, err := fs.List("index")
	if err != nil {
		t.Fatal(err)
	}
	for _, n := range names {
		f, err := fs.OpenReadWrite(fs.PathJoin("index", n), vfs.WriteCategoryUnspecified)
		if err != nil {
			continue
		}
		if _, err := io.WriteString(f, "this is no database"); err != nil {
			t.Fatal(err)
		}
		if err := f.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

// What a batch has asked to erase leaves the files, also if the purge comes after a restart.
func TestEraseSurvivesARestart(t *testing.T) {
	const text = "q8#Vz!0kPw@7rLxY"
	fs := vfs.NewMem()
	s := open(t, fs, "1")
	write(t, s, func(b *store.Batch) { b.Set([]byte("a"), []byte(text)) })
	for _, prefix := range []string{"a", "b"} { // the second mark must not replace the first
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
		s = open(t, fs, "1")
		write(t, s, func(b *store.Batch) { b.Delete([]byte(prefix)); b.Erase([]byte(prefix)) })
	}
	defer s.Close()
	if !s.Erasing() {
		t.Error("nothing is to be erased")
	}
	if err := s.Purge(t.Context()); err != nil || s.Erasing() {
		t.Fatalf("still erasing: %v", err)
	}
	names, _ := fs.List("index")
	for _, name := range names {
		if f, err := fs.Open(fs.PathJoin("index", name)); err == nil {
			if data, _ := io.ReadAll(f); bytes.Contains(data, []byte(text)) {
				t.Errorf("%s has the text", name)
			}
			_ = f.Close()
		}
	}
}
