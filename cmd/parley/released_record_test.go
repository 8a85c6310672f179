package main

import (
	"archive/tar"
	"compress/gzip"
	"encoding/json"
	"flag"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"filippo.io/age"

	"parley/bench/fixture"
	"parley/client"
	"parley/cluster/journal"
	"parley/demo"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/internal/testlevel"
)

var recordWith = flag.String("record", "", "absolute path of a released program that records its fixtures anew; tools/released.sh builds it")

// TestRecordReleased creates the fixtures for the other tests of released programs. The released program writes all data and
// answers; this test only plays the people. -run selects the release of the program: TestRecordReleased/0.2.0.
func TestRecordReleased(t *testing.T) {
	if *recordWith == "" {
		testlevel.Elsewhere(t, "tools/released.sh")
	}
	eachReleaseSince(t, 0, func(t *testing.T, r releasedProgram) {
		n := startProgram(t, *recordWith, filepath.Join(t.TempDir(), "centre"), "--join", "")
		if v := awaitVersion(t, n); v != r.clusterVersion {
			t.Fatalf("the program has cluster version %d, so it is not release %s", v, r.name)
		}
		n.kill(t)
		do(t, os.MkdirAll(r.file(""), 0o755))
		t.Run("centre", func(t *testing.T) { recordCentre(t, r) })
		recordRuns(t, r)
		t.Run("interface", func(t *testing.T) { recordInterface(t, r) })
	})
}

// awaitVersion returns the version of a new cluster. Release 0.1.0 records it some seconds after the start.
func awaitVersion(t *testing.T, n *program) int {
	for tick := time.Tick(time.Second); ; <-tick {
		if v := clusterVersion(t, *recordWith, n); v != 0 {
			return v
		}
	}
}

// certificatesLast outlasts the tests, because a program may refuse a node with an expired certificate.
const certificatesLast = "876000h"

// recordCentre records a data folder, backups, an export, and the answers about them.
func recordCentre(t *testing.T, r releasedProgram) {
	dir, destination := filepath.Join(t.TempDir(), "centre"), t.TempDir()
	c := &releasedCentre{Password: "a long enough password", Files: map[string][]byte{}}
	if r.clusterVersion >= 4 {
		allowLoopback(t)
	}
	if r.clusterVersion >= 5 {
		c.Log = newReleasedLog(t)
		t.Setenv("PARLEY_CONFIG", c.Log.config(t, destination))
	}
	keys := filepath.Join(dir, "keys")
	runProgram(t, *recordWith, "cluster", "init-keys", "--dir", keys, "--name", "a", "--lasts", certificatesLast)
	n := startProgram(t, *recordWith, dir, "--join", "", "--demo")
	awaitVersion(t, n)
	populate := func() {
		c.setPasswords(t, n)
		if r.clusterVersion >= 5 {
			c.awaitLog(t, *recordWith, n, destination) // the full backup has nothing of what follows
			rotateSecretKey(t, dir)
		}
		c.populate(t, n, r)
	}
	if r.clusterVersion >= 4 {
		c.recordChunkedBackups(t, n, dir, r, populate)
		packFolder(t, exportWith(t, *recordWith, n.at.URL, c.Credentials["key"].Token), r.file(releasedExport))
	} else {
		populate()
	}
	if r.clusterVersion >= 6 {
		tables := t.TempDir()
		c.writeTables(t, *recordWith, n.at.URL, tables)
		packFolder(t, tables, r.file(releasedTables))
	}
	backups := t.TempDir()
	runProgram(t, *recordWith, "backup", "create", "--ops", n.ops(), "--data", dir, "--to", backups)
	packFolder(t, onlyEntry(t, backups), r.file(releasedBackup))
	if r.clusterVersion >= 5 {
		c.Log.Moment = c.awaitLog(t, *recordWith, n, destination)
		c.Log.Later = c.logArticle(t, *recordWith, n, destination)
	}
	if r.clusterVersion >= 3 { // an orderly stop puts the indexes on the disk
		n.stop(t)
		if r.clusterVersion >= 5 {
			rotateClusterKeys(t, dir)
		}
		n = startProgram(t, *recordWith, dir)
	}
	if r.clusterVersion >= 5 {
		c.Keys.Cluster = clusterKeys(t, *recordWith, n)
	}
	c.cutPower(t, n, dir)
	if r.clusterVersion >= 6 {
		c.RecordedAt = time.Now().UTC()
	}
	packFolder(t, dir, r.file(releasedFolder))
	if r.clusterVersion >= 5 {
		packFolder(t, destination, r.file(releasedContinuous))
		t.Setenv("PARLEY_CONFIG", "")
	}

	// The released program completes the effects that were in flight on a copy.
	again := filepath.Join(t.TempDir(), "again")
	unpack(t, r.file(releasedFolder), again)
	base := startProgram(t, *recordWith, again).at.URL
	c.note(t, base)
	c.noteReads(t, base)
	text, err := json.MarshalIndent(c, "", " ")
	if err == nil {
		err = os.WriteFile(r.file(releasedAnswers), append(text, '\n'), 0o644)
	}
	do(t, err)
}

// recordChunkedBackups records an incremental backup before a change, and one after it.
func (c *releasedCentre) recordChunkedBackups(t *testing.T, n *program, dir string, r releasedProgram, change func()) {
	//lint:ignore SA1019 existing backups have this kind of key
	key, err := age.GenerateX25519Identity()
	do(t, err)
	backups := t.TempDir()
	create := []string{"backup", "create", "--json", "--ops", n.ops(), "--data", dir, "--to", backups, "--incremental", "--recipient", key.Recipient().String()}
	runProgram(t, *recordWith, create...)
	change()
	var created struct{ Name string }
	do(t, json.Unmarshal(runProgram(t, *recordWith, create...), &created))
	c.Backup, c.Identity = filepath.Base(created.Name), key.String()
	packFolder(t, backups, r.file(releasedChunks))
}

// setPasswords gives all people of the demo the same password.
func (c *releasedCentre) setPasswords(t *testing.T, n *program) {
	admin := redeemed(t, n.at.URL, n.at.Demo.AdminURL)
	for _, p := range demo.People {
		body := map[string]any{"agent": id.Format(id.Agent, p.ID), "password": c.Password}
		restCaller(t, n.at.URL)(admin, "set_password", body)
	}
}

// populate creates a centre with conversations in every status: anna's is closed and has files and notes, bea's is open,
// carl's is resolved, and dora waits. Jonas is on a break.
func (c *releasedCentre) populate(t *testing.T, n *program, r releasedProgram) {
	ctx, base := t.Context(), n.at.URL
	admin := c.token(t, base, "lindiwe")
	// The conversations of this inbox close when they are resolved.
	advice := map[string]any{"id": id.Format(id.Inbox, demo.OpenInbox), "name": "Nordlicht advice", "style": "live", "queue": demoQueue(t, base, admin), "rating": true}
	do(t, client.REST(ctx, base, admin, "put_inbox", advice, nil))
	marta, jonas := c.signIn(t, base, "marta"), c.signIn(t, base, "jonas")
	do(t, marta.conn.Do(ctx, "presence", map[string]any{"state": "accepting"}, nil))

	anna := c.begin(t, base, demo.OpenInbox, "anna", "The second box is missing")
	marta.accept(t, anna.Conv)
	box := c.upload(t, base, anna.auth(), anna.Conv, "box.txt", "what was in the first box")
	sheet := c.upload(t, base, marta.token(), anna.Conv, "delivery note.txt", "two boxes")
	do(t, client.REST(ctx, base, anna.auth(), "send", map[string]any{"conv": anna.Conv, "text": "This is the first", "files": []any{box}}, nil))
	do(t, marta.conn.Do(ctx, "note", map[string]any{"conv": anna.Conv, "text": "The warehouse knows", "files": []any{sheet}}, nil))
	do(t, marta.conn.Do(ctx, "send", map[string]any{"conv": anna.Conv, "text": "It is on its way"}, nil))
	do(t, client.REST(ctx, base, anna.auth(), "end", map[string]any{"conv": anna.Conv}, nil))
	do(t, client.REST(ctx, base, anna.auth(), "rate", map[string]any{"conv": anna.Conv, "score": "good", "comment": "Quick"}, nil))

	bea := c.begin(t, base, demo.ShopInbox, "bea", "Is the Fjell 3 in stock?")
	marta.accept(t, bea.Conv)
	do(t, marta.conn.Do(ctx, "send", map[string]any{"conv": bea.Conv, "text": "I am looking"}, nil))

	carl := c.begin(t, base, demo.ShopInbox, "carl", "Do you repair zips?")
	marta.accept(t, carl.Conv)
	do(t, marta.conn.Do(ctx, "send", map[string]any{"conv": carl.Conv, "text": "We do"}, nil))
	do(t, marta.conn.Do(ctx, "resolve", map[string]any{"conv": carl.Conv}, nil))

	if r.clusterVersion >= 4 {
		c.populateVersion4(t, base)
	}
	if r.clusterVersion >= 5 {
		c.populateVersion5(t, base)
	}
	if r.clusterVersion >= 6 {
		c.populateVersion6(t, base)
	}
	if r.clusterVersion >= 7 {
		c.populateVersion7(t, base)
	}
	if r.clusterVersion >= 3 {
		c.populateVersion3(t, base, marta)
	}

	do(t, marta.conn.Do(ctx, "presence", map[string]any{"state": "not_accepting"}, nil))
	do(t, jonas.conn.Do(ctx, "presence", map[string]any{"state": "break", "reason": "Lunch"}, nil))
	c.begin(t, base, demo.ShopInbox, "dora", "Which tent for a family of five?")
}

// cutPower ends the program while effects are in flight, just after eva got an answer. A program that opens the folder finds
// these and parked effects.
func (c *releasedCentre) cutPower(t *testing.T, n *program, dir string) {
	for range 20 {
		c.Customers = slices.DeleteFunc(c.Customers, func(v *releasedCustomer) bool { return v.Late })
		eva := c.begin(t, n.at.URL, demo.ShopInbox, "eva", "Do you ship to Norway?")
		eva.Late = true
		n.kill(t)
		if undone(t, dir) > 0 {
			return
		}
		n = startProgram(t, *recordWith, dir)
		// Otherwise she would be offered before the eva of the next attempt.
		restCaller(t, n.at.URL)(eva.auth(), "end", map[string]any{"conv": eva.Conv})
	}
	t.Fatal("all effects were done, each time")
}

// undone counts the unfinished effects in a copy of the folder.
func undone(t *testing.T, dir string) (n int) {
	t.Helper()
	dir2 := filepath.Join(t.TempDir(), "copy")
	do(t, os.CopyFS(dir2, os.DirFS(dir)))
	store, err := journal.OpenStore(journal.Options{Dir: dir2, Now: wallClock, Newest: entity.Version})
	do(t, err)
	for shard := range store.Shards() {
		effects, err := store.Effects(shard)
		do(t, err)
		n += len(effects)
	}
	do(t, store.Close())
	return n
}

// note records the answers of the released program about all objects.
func (c *releasedCentre) note(t *testing.T, base string) {
	ines := c.token(t, base, "ines")
	for _, v := range c.Customers {
		v.Row, v.Agents, v.Public = c.read(t, base, ines, v)
	}
	do(t, client.REST(t.Context(), base, c.token(t, base, "lindiwe"), "config", map[string]any{}, &c.Config))
}

// demoQueue returns the id of the demo's first queue.
func demoQueue(t *testing.T, base, admin string) string {
	t.Helper()
	var ok struct {
		Queues []struct {
			ID string `json:"id"`
		} `json:"queues"`
	}
	do(t, client.REST(t.Context(), base, admin, "config", map[string]any{}, &ok))
	return ok.Queues[0].ID
}

func redeemed(t *testing.T, base, link string) string {
	t.Helper()
	token, err := fixture.Redeem(t.Context(), base, link[len(base+"/login#link="):])
	do(t, err)
	return token
}

// packFolder writes a folder into a compressed archive.
func packFolder(t *testing.T, dir, archive string) {
	t.Helper()
	f, err := os.Create(archive)
	do(t, err)
	z, err := gzip.NewWriterLevel(f, gzip.BestCompression)
	do(t, err)
	w := tar.NewWriter(z)
	do(t, w.AddFS(os.DirFS(dir)))
	do(t, w.Close())
	do(t, z.Close())
	do(t, f.Close())
}
