package backup_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
	"parley/cluster/journal"
	"parley/engine/id"
)

// remake changes the content of the manifest and corrects its checksum, as an attacker could.
func remake(change func(m map[string]any)) func(t *testing.T, fs vfs.FS, dir string) {
	return func(t *testing.T, fs vfs.FS, dir string) {
		t.Helper()
		var m map[string]any
		must(t, json.Unmarshal(get(t, fs, dir+"/MANIFEST.json"), &m))
		change(m)
		text, err := json.Marshal(m)
		must(t, err)
		sum := sha256.Sum256(text)
		put(t, fs, dir+"/MANIFEST.json", text)
		put(t, fs, dir+"/MANIFEST.sha256", []byte(hex.EncodeToString(sum[:])+"\n"))
	}
}

// named sets a field of the file with this path in the manifest.
func named(path, field string, value any) func(m map[string]any) {
	return func(m map[string]any) {
		for _, f := range m["files"].([]any) {
			if f := f.(map[string]any); f["path"] == path {
				f[field] = value
			}
		}
	}
}

// missed reports attachments that were erased while the backup was being made.
func missed(paths ...string) func(m map[string]any) {
	return func(m map[string]any) { m["gone"] = paths }
}

func flip(file string) func(*testing.T, vfs.FS, string) {
	return func(t *testing.T, fs vfs.FS, dir string) {
		change(t, fs, dir+"/"+file, func(b []byte) []byte { b[len(b)/2] ^= 4; return b })
	}
}

func truncate(file string) func(*testing.T, vfs.FS, string) {
	return func(t *testing.T, fs vfs.FS, dir string) {
		change(t, fs, dir+"/"+file, func(b []byte) []byte { return b[:len(b)-1] })
	}
}

func gone(file string) func(*testing.T, vfs.FS, string) {
	return func(t *testing.T, fs vfs.FS, dir string) {
		must(t, fs.Remove(dir+"/"+file))
	}
}

// Verify finds every change of a backup, and restore refuses such a backup before it writes anything.
func TestDamage(t *testing.T) {
	fs := vfs.NewMem()
	good, _ := whole(t, fs)
	for _, c := range []struct {
		name   string
		damage func(*testing.T, vfs.FS, string)
		want   error
		text   string
		state  backup.State
	}{
		{"a bit of a shard", flip(shardFile), backup.ErrDamaged, "shards/007 has changed", backup.Whole},
		{"a bit of shard 0", flip(firstFile), backup.ErrDamaged, "shards/000 has changed", backup.Whole},
		{"a bit of an attachment", flip(attached), backup.ErrDamaged, "has changed", backup.Whole},
		{"a bit of a key", flip(keyFile), backup.ErrDamaged, "keys/gossip.key has changed", backup.Whole},
		{"a bit of the manifest", flip("MANIFEST.json"), backup.ErrDamaged, "MANIFEST.json", backup.Damaged},
		{"a bit of its sum", flip("MANIFEST.sha256"), backup.ErrDamaged, "MANIFEST.sha256", backup.Damaged},
		{"a shard cut short", truncate(shardFile), backup.ErrDamaged, "bytes", backup.Damaged},
		{"an attachment cut short", truncate(attached), backup.ErrDamaged, "bytes", backup.Damaged},
		{"the manifest cut short", truncate("MANIFEST.json"), backup.ErrDamaged, "MANIFEST.json", backup.Damaged},
		{"no shard", gone(shardFile), backup.ErrDamaged, "shards/007", backup.Damaged},
		{"no attachment", gone(attached), backup.ErrDamaged, attached, backup.Damaged},
		{"no sum", gone("MANIFEST.sha256"), backup.ErrDamaged, "MANIFEST.sha256 is missing", backup.Damaged},
		{"no manifest", gone("MANIFEST.json"), backup.ErrForeign, "parley backup list", ""},
		{"a file too much", func(t *testing.T, fs vfs.FS, dir string) { put(t, fs, dir+"/shards/128", []byte("x")) }, backup.ErrDamaged, "shards/128 does not belong", backup.Whole},
		{"a newer format", remake(func(m map[string]any) { m["format"] = 5 }), backup.ErrNewer, "format 5, but this program knows only 4", backup.Newer},
		{"a field nobody knows", remake(func(m map[string]any) { m["extra"] = 1 }), backup.ErrDamaged, "extra", backup.Damaged},
		{"a path out of the folder", remake(named(keyFile, "path", "keys/../../../etc/passwd")), backup.ErrDamaged, "path", backup.Damaged},
		{"an absolute path", remake(named(keyFile, "path", "/etc/passwd")), backup.ErrDamaged, "path", backup.Damaged},
		{"a path with backslashes", remake(named(keyFile, "path", `keys/..\..\passwd`)), backup.ErrDamaged, "path", backup.Damaged},
		{"a folder of another kind", remake(named(keyFile, "path", "other/passwd")), backup.ErrDamaged, "path", backup.Damaged},
		{"a path twice", remake(named(keyFile, "path", attached)), backup.ErrDamaged, "path", backup.Damaged},
		{"a gone path out of the folder", remake(missed("files/../../../passwd")), backup.ErrDamaged, "gone path", backup.Damaged},
		{"a gone path of another folder", remake(missed("keys/other")), backup.ErrDamaged, "gone path", backup.Damaged},
		{"a gone path twice", remake(missed(elsewhere, elsewhere)), backup.ErrDamaged, "gone path", backup.Damaged},
		{"a gone path that is there", remake(missed(attached)), backup.ErrDamaged, "gone path", backup.Damaged},
		{"a negative size", remake(named(keyFile, "size", -1)), backup.ErrDamaged, "sum or size", backup.Damaged},
		{"another place of a shard", remake(func(m map[string]any) { m["shards"].([]any)[7].(map[string]any)["index"] = 12 }), backup.ErrDamaged, "stands at 13, not 12", backup.Whole},
		{"a shard too few", remake(func(m map[string]any) { m["shards"] = m["shards"].([]any)[1:] }), backup.ErrDamaged, "shard 1 in place of shard 0", backup.Damaged},
		{"the last shard left out", remake(func(m map[string]any) { m["shards"] = m["shards"].([]any)[:9] }), backup.ErrDamaged, "shards/009 beside 9 shards", backup.Damaged},
		{"few shards in an older format", remake(func(m map[string]any) { m["format"] = 1 }), backup.ErrDamaged, "10 shards in format 1", backup.Damaged},
		{"an attachment left out", func(t *testing.T, fs vfs.FS, dir string) {
			gone(attached)(t, fs, dir)
			remake(func(m map[string]any) {
				var left []any
				for _, f := range m["files"].([]any) {
					if f.(map[string]any)["path"] != attached {
						left = append(left, f)
					}
				}
				m["files"] = left
			})(t, fs, dir)
		}, backup.ErrDamaged, "named in shards/007 and not there", backup.Whole},
		{"two shards exchanged", func(t *testing.T, fs vfs.FS, dir string) {
			b := get(t, fs, dir+"/shards/008")
			put(t, fs, dir+"/shards/007", b)
			sum := sha256.Sum256(b)
			remake(named(shardFile, "sha256", hex.EncodeToString(sum[:])))(t, fs, dir)
			remake(named(shardFile, "size", len(b)))(t, fs, dir)
		}, backup.ErrDamaged, "another shard", backup.Whole},
	} {
		t.Run(c.name, func(t *testing.T) {
			mem := vfs.NewMem()
			if ok, err := vfs.Clone(fs, mem, good, good); err != nil || !ok {
				t.Fatal(ok, err)
			}
			c.damage(t, mem, good)
			if _, err := backup.Verify(mem, good, nil); !errors.Is(err, c.want) || !strings.Contains(err.Error(), c.text) {
				t.Errorf("verify: %v", err)
			}
			if _, err := restore(t, mem, good, target(mem)); !errors.Is(err, c.want) {
				t.Errorf("restore: %v", err)
			}
			if names, err := mem.List("data"); err == nil {
				t.Errorf("restore has written %v", names)
			}
			listed, err := backup.List(t.Context(), backup.Folder{FS: mem, Dir: parent})
			switch {
			case err != nil:
				t.Error(err)
			case c.state == "" && len(listed) != 0 || c.state != "" && (len(listed) != 1 || listed[0].State != c.state):
				t.Errorf("listed as %+v", listed)
			}
		})
	}
}

// An incomplete backup is never accepted as a backup, and a name is never used twice.
func TestPart(t *testing.T) {
	fs := vfs.NewMem()
	s := origin(t)
	w, m := write(t, fs, s)
	all, err := backup.List(t.Context(), backup.Folder{FS: fs, Dir: parent})
	if err != nil || len(all) != 1 || all[0].State != backup.Part {
		t.Errorf("%+v, %v", all, err)
	}
	part := w.Dir() + ".part"
	if _, err := backup.Verify(fs, part, nil); !errors.Is(err, backup.ErrPart) {
		t.Errorf("verify: %v", err)
	}
	if _, err := backup.Create(fs, parent, name); !errors.Is(err, backup.ErrExists) {
		t.Errorf("created twice: %v", err)
	}
	must(t, w.Finish(m))
	if _, err := backup.Create(fs, parent, name); !errors.Is(err, backup.ErrExists) {
		t.Errorf("created over another: %v", err)
	}
	must(t, fs.Rename(w.Dir(), part))
	if _, err := restore(t, fs, part, target(fs)); !errors.Is(err, backup.ErrPart) {
		t.Errorf("restored from a part: %v", err)
	}
}

// A file whose content differs from the expected one is not kept.
func TestWriterRefuses(t *testing.T) {
	fs := vfs.NewMem()
	s := origin(t)
	w, err := backup.Create(fs, parent, name)
	must(t, err)
	snap := snapshot(t, s, shard7)
	if _, err := w.Shard(shard7, bytes.NewReader(snap[:len(snap)-1])); !errors.Is(err, journal.ErrBadSnapshot) {
		t.Errorf("a stream that breaks off: %v", err)
	}
	if err := w.Attachment(shard7, ref, strings.NewReader("another picture")); !errors.Is(err, journal.ErrBadFile) {
		t.Errorf("an attachment of another content: %v", err)
	}
	for _, key := range []string{"../gossip.key", "a/b", "..", ""} {
		if err := w.Key(key, nil); err == nil {
			t.Errorf("a key named %q", key)
		}
	}
	if err := w.Finish(backup.Manifest{}); err == nil {
		t.Error("finished without shards")
	}
	if _, err := w.Shard(shard7, bytes.NewReader(snap)); err != nil {
		t.Errorf("again: %v", err)
	}
	must(t, w.Abort())
	if all, err := backup.List(t.Context(), backup.Folder{FS: fs, Dir: parent}); err != nil || len(all) != 0 {
		t.Errorf("left after Abort: %+v, %v", all, err)
	}
}

// A folder that is not empty is not changed, and keys of the old cluster are refused for the new one.
func TestRestoreRefuses(t *testing.T) {
	fs := vfs.NewMem()
	dir, s := whole(t, fs)
	to := target(fs)
	to.Cluster = s.ClusterID()
	if _, err := restore(t, fs, dir, to); !errors.Is(err, backup.ErrSameCluster) || !strings.Contains(err.Error(), "init-keys") {
		t.Errorf("as the same cluster: %v", err)
	}
	for _, left := range []string{"PARLEY", "db/x", "restoring/PARLEY"} {
		mem := vfs.NewMem()
		put(t, mem, "data/"+left, []byte("x"))
		if _, err := restore(t, fs, dir, target(mem)); !errors.Is(err, backup.ErrNotEmpty) {
			t.Errorf("over %s: %v", left, err)
		}
		if string(get(t, mem, "data/"+left)) != "x" {
			t.Errorf("%s was changed", left)
		}
	}
}

// A backup that lacks an attachment that no node had is complete. Verify, list and restore report the missing file, and the
// backup can be restored.
func TestMissingAttachments(t *testing.T) {
	fs := vfs.NewMem()
	s := originWith(t, id.MaxShards)
	must(t, s.RemoveFile(shard7, conv.ID, hash))
	w, m := write(t, fs, s)
	must(t, w.Finish(m))
	v, err := backup.Verify(fs, w.Dir(), nil)
	if err != nil || len(v.Missing) != 1 || v.Missing[0] != attached || v.Format != 2 {
		t.Fatalf("%v: %+v", err, v)
	}
	remake(func(m map[string]any) { delete(m, "missing") })(t, fs, w.Dir())
	if _, err := backup.Verify(fs, w.Dir(), nil); !errors.Is(err, backup.ErrDamaged) {
		t.Errorf("without the manifest's word for it: %v", err)
	}
}
