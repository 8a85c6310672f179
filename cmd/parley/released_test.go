package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/client"
	"parley/demo"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
)

// releasedProgram is one release. tools/released.sh has its commit, and records its fixtures.
type releasedProgram struct {
	name           string
	clusterVersion int
}

// releases are all releases, the oldest first.
var releases = []releasedProgram{{"0.1.0", 2}, {"0.2.0", 3}, {"0.3.0", 4}, {"0.4.0", 5}, {"0.5.0", 6}, {"0.6.0", 7}}

// file returns the path of one of the release's fixtures.
func (r releasedProgram) file(name string) string {
	return filepath.Join("testdata", "released", r.name, name)
}

// raiseVersion completes the upgrade of a node from the release to this build.
func (r releasedProgram) raiseVersion(t *testing.T, n *program) {
	if r.clusterVersion < entity.Version {
		runProgram(t, "parley", "cluster", "raise-version", "--ops", n.ops())
	}
}

// eachRelease runs a parallel subtest for each release, or for the newest under the race detector.
func eachRelease(t *testing.T, test func(*testing.T, releasedProgram)) {
	eachCentreSince(t, testlevel.RaceSize(releases[len(releases)-1].clusterVersion, 0), func(t *testing.T, r releasedProgram) {
		t.Parallel()
		test(t, r)
	})
}

// eachCentreSince is eachReleaseSince for tests that start a node. `make test` takes only the oldest
// and the newest of all releases, so that it does not become slower with each release.
func eachCentreSince(t *testing.T, clusterVersion int, test func(*testing.T, releasedProgram)) {
	eachReleaseSince(t, clusterVersion, func(t *testing.T, r releasedProgram) {
		if r != releases[0] && r != releases[len(releases)-1] {
			testlevel.CI(t)
		}
		test(t, r)
	})
}

// eachReleaseSince runs a subtest for each release from a cluster version on, one after the other.
func eachReleaseSince(t *testing.T, clusterVersion int, test func(*testing.T, releasedProgram)) {
	for _, r := range releases {
		if r.clusterVersion >= clusterVersion {
			t.Run(r.name, func(t *testing.T) { test(t, r) })
		}
	}
}

// The fixtures with a release's data. The data folder was packed after the program had been killed.
const (
	releasedFolder  = "folder.tar.gz"
	releasedBackup  = "backup.tar.gz"
	releasedAnswers = "answers.json"

	// Since cluster version 4:
	releasedChunks = "chunked.tar.gz" // a destination with two encrypted incremental backups
	releasedExport = "export.tar.gz"

	// Since cluster version 5:
	releasedContinuous = "continuous.tar.gz" // a destination with an encrypted backup and its log

	// Since cluster version 6:
	releasedTables = "tables.tar.gz" // a destination of parley tables
)

// releasedCentre has the answers of the released program about the contact centre in the fixtures.
type releasedCentre struct {
	Password  string              `json:"password"` // passwords of all agents
	Customers []*releasedCustomer `json:"customers"`
	Files     map[string][]byte   `json:"files"` // files by hash
	Config    map[string]any      `json:"config"`
	Reads     []*releasedRead     `json:"reads,omitempty"`

	// Since cluster version 4:
	Credentials map[string]protocol.Credentials `json:"credentials,omitempty"` // of webhook, bot, channel and key
	Backup      string                          `json:"backup,omitempty"`      // name of the newer chunked backup
	Identity    string                          `json:"identity,omitempty"`    // private key of the chunked backups

	// Since cluster version 5:
	Log     *releasedLog      `json:"log,omitempty"`
	Keys    *releasedKeys     `json:"keys,omitempty"`
	Tickets []*releasedTicket `json:"tickets,omitempty"`

	// Since cluster version 6:
	RecordedAt time.Time          `json:"recorded_at,omitzero"` // after the last write to the data folder
	Merges     []*releasedMerge   `json:"merges,omitempty"`     // in the order in which they were made
	ToolCalls  *releasedToolCalls `json:"tool_calls,omitempty"`

	Version7 *releasedVersion7 `json:"version_7,omitempty"`
}

// releasedCustomer is a customer with one conversation.
type releasedCustomer struct {
	Name   string         `json:"name"`
	Inbox  string         `json:"inbox"`
	Secret string         `json:"secret"`
	Conv   string         `json:"conv"`
	Late   bool           `json:"late,omitempty"` // came after the backup; the program was killed while effects were in flight
	Row    map[string]any `json:"row"`
	Agents []any          `json:"agents"` // the history for agents
	Public []any          `json:"public"` // and for the customer
}

func (c *releasedCustomer) auth() string {
	return client.Visitor(c.Inbox, c.Secret)
}

func readReleased(t *testing.T, r releasedProgram) *releasedCentre {
	t.Helper()
	var c releasedCentre
	readJSON(t, r.file(releasedAnswers), &c)
	return &c
}

// A build without linker flags has a version of its own, which comes after that of the newest release.
func TestVersionFollowsTheReleases(t *testing.T) {
	numbers := func(text string) []int {
		n := make([]int, 3)
		_, err := fmt.Sscanf(text, "%d.%d.%d", &n[0], &n[1], &n[2])
		do(t, err)
		return n
	}
	if newest := releases[len(releases)-1].name; slices.Compare(numbers(version), numbers(newest)) <= 0 {
		t.Errorf("this build is %s, but %s is released", version, newest)
	}
}

// A data folder of a released program opens with all data, people continue their conversations, and it can be backed up. It stays
// at the version of the released program until the operator raises it, which brings what is new.
func TestReleasedFolderGoesOn(t *testing.T) { eachRelease(t, folderGoesOn) }

func folderGoesOn(t *testing.T, r releasedProgram) {
	c, dir := readReleased(t, r), filepath.Join(t.TempDir(), "centre")
	unpack(t, r.file(releasedFolder), dir)
	database := filepath.Join(dir, "db")
	format := oneOf(t, database, "marker.format-version.*")
	started := time.Now().Truncate(time.Second)
	n := startProgram(t, "parley", dir)
	c.compare(t, n.at.URL)
	if c.Keys != nil {
		holds(t, "the cluster's keys", c.Keys.Cluster, clusterKeys(t, "parley", n))
	}
	occupancy := c.occupancy(t, n.at.URL, started)
	c.goOn(t, n.at.URL)
	if r.clusterVersion >= 3 {
		c.useVersion3(t, n.at.URL, "ida")
	}
	if v := clusterVersion(t, "parley", n); v != r.clusterVersion {
		t.Errorf("the cluster is at version %d, was at %d", v, r.clusterVersion)
	}
	if r.clusterVersion < entity.Version {
		runProgram(t, "parley", "cluster", "raise-version", "--ops", n.ops())
		c.useVersion3(t, n.at.URL, "frida")
	}
	backups := t.TempDir()
	runProgram(t, "parley", "backup", "create", "--ops", n.ops(), "--data", dir, "--to", backups)
	runProgram(t, "parley", "backup", "verify", onlyEntry(t, backups))
	n.stop(t)
	if now := oneOf(t, database, "marker.format-version.*"); now != format {
		t.Errorf("the database has %s, had %s: the released program cannot open it again", filepath.Base(now), filepath.Base(format))
	}
	var recounted struct{ Figures []protocol.ReportOK }
	do(t, json.Unmarshal(runProgram(t, "parley", "recount", "--data", dir, "--json", "--metric", "occupancy", "--by", "agent", "--until", started.Format(time.RFC3339)), &recounted))
	if want := recounted.Figures[0].Rows; len(want) == 0 || !reflect.DeepEqual(occupancy, want) {
		t.Errorf("occupancy is %+v, and the recount says %+v", occupancy, want)
	}
}

// occupancy returns the report by agent up to a time, as soon as the index has read the old log.
func (c *releasedCentre) occupancy(t *testing.T, base string, until time.Time) []protocol.ReportRow {
	t.Helper()
	admin, deadline := c.token(t, base, "lindiwe"), time.Now().Add(30*time.Second)
	for tick := time.Tick(100 * time.Millisecond); ; <-tick {
		var ok protocol.ReportOK
		do(t, client.REST(t.Context(), base, admin, "report", protocol.Report{Metric: "occupancy", By: "agent", Until: until.UnixMilli()}, &ok))
		if !ok.Partial || time.Now().After(deadline) {
			return ok.Rows
		}
	}
}

// A backup of a released program can be restored.
func TestReleasedBackupIsRestored(t *testing.T) { eachRelease(t, backupIsRestored) }

func backupIsRestored(t *testing.T, r releasedProgram) {
	c, dir := readReleased(t, r), t.TempDir()
	unpack(t, r.file(releasedBackup), filepath.Join(dir, "backup"))
	c.restore(t, filepath.Join(dir, "backup"))
}

// So can an encrypted backup that shares its chunks with an earlier one.
func TestReleasedChunkedBackupIsRestored(t *testing.T) {
	t.Parallel()
	eachCentreSince(t, 4, func(t *testing.T, r releasedProgram) {
		c, dir, identity := readReleased(t, r), t.TempDir(), filepath.Join(t.TempDir(), "identity")
		unpack(t, r.file(releasedChunks), dir)
		do(t, os.WriteFile(identity, []byte(c.Identity), 0o600))
		c.restore(t, filepath.Join(dir, c.Backup), "--identity", identity)
	})
}

// restore restores a backup, and compares the result with the recorded centre.
func (c *releasedCentre) restore(t *testing.T, backup string, flags ...string) {
	dir := filepath.Join(t.TempDir(), "new")
	runProgram(t, "parley", append([]string{"restore", backup, "--data", dir, "--name", "new"}, flags...)...)
	n := startProgram(t, "parley", dir)
	c.Customers = slices.DeleteFunc(c.Customers, func(v *releasedCustomer) bool { return v.Late })
	c.compare(t, n.at.URL)
	n.stop(t)
}

// A folder that lacks a part, as after an interrupted copy, is refused with the reason.
func TestTruncatedFolderIsRefused(t *testing.T) {
	for name, lose := range map[string]func(t *testing.T, db string){
		"the manifest": func(t *testing.T, db string) { do(t, os.Truncate(oneOf(t, db, "MANIFEST-*"), 20)) },
		"a table":      func(t *testing.T, db string) { do(t, os.Remove(oneOf(t, db, "*.sst"))) },
		"the database": func(t *testing.T, db string) { do(t, os.RemoveAll(db)) },
	} {
		t.Run(name, func(t *testing.T) {
			dir := filepath.Join(t.TempDir(), "centre")
			unpack(t, releases[0].file(releasedFolder), dir)
			lose(t, filepath.Join(dir, "db"))
			_, err := exec.CommandContext(t.Context(), "parley", "serve", "--data", dir, "--name", "a", "--port", "0", "--ops-port", "0", "--gossip-port", "0", "--link-port", "0").Output()
			var failed *exec.ExitError
			if !errors.As(err, &failed) {
				t.Fatalf("it ended with %v", err)
			}
			if said := string(failed.Stderr); !strings.Contains(said, dir) || !strings.Contains(said, "backup") {
				t.Errorf("neither the folder nor the remedy is in %q", said)
			}
		})
	}
}

// goOn continues the conversations of the centre: a waiting and a new customer get an agent, and the customer of a closed
// conversation starts another one.
func (c *releasedCentre) goOn(t *testing.T, base string) {
	ctx := t.Context()
	jonas := c.signIn(t, base, "jonas")
	named := func(name string) *releasedCustomer {
		return c.Customers[slices.IndexFunc(c.Customers, func(v *releasedCustomer) bool { return v.Name == name })]
	}
	dora, eva, anna := named("dora"), named("eva"), named("anna")
	do(t, jonas.conn.Do(ctx, "presence", map[string]any{"state": "accepting"}, nil))
	do(t, client.REST(ctx, base, dora.auth(), "send", map[string]any{"conv": dora.Conv, "text": "I am still here"}, nil))
	jonas.accept(t, dora.Conv)
	do(t, jonas.conn.Do(ctx, "send", map[string]any{"conv": dora.Conv, "text": "The Fjell 5"}, nil))
	_, _, said := c.read(t, base, c.token(t, base, "ines"), dora)
	if text, _ := json.Marshal(said[len(said)-1]); !strings.Contains(string(text), "The Fjell 5") {
		t.Errorf("the newest event is %s", text)
	}
	do(t, jonas.conn.Do(ctx, "resolve", map[string]any{"conv": dora.Conv}, nil))
	jonas.accept(t, eva.Conv)
	do(t, jonas.conn.Do(ctx, "resolve", map[string]any{"conv": eva.Conv}, nil))

	var ok struct {
		Moved struct {
			Conv   string `json:"conv"`
			Number int    `json:"number"`
		} `json:"moved"`
	}
	do(t, client.REST(ctx, base, anna.auth(), "send", map[string]any{"conv": anna.Conv, "text": "One more thing"}, &ok))
	if ok.Moved.Conv == "" {
		t.Fatal("anna's conversation was not closed")
	}
	jonas.accept(t, ok.Moved.Conv)

	emil := c.begin(t, base, demo.ShopInbox, "emil", "Hello")
	jonas.accept(t, emil.Conv)
	numbers := map[any]string{float64(ok.Moved.Number): "anna's second"}
	for _, v := range c.Customers {
		row, _, _ := c.read(t, base, c.token(t, base, "ines"), v)
		if other, taken := numbers[row["number"]]; taken {
			t.Errorf("%s and %s have the same number", other, v.Name)
		}
		numbers[row["number"]] = v.Name
	}
}

// useVersion3 uses features of cluster version 3 with a new customer: it undoes a resolution, and deletes the conversation, which
// makes exactly one entry in the audit log.
func (c *releasedCentre) useVersion3(t *testing.T, base, customer string) {
	marta := c.signIn(t, base, "marta")
	do(t, marta.conn.Do(t.Context(), "presence", map[string]any{"state": "accepting"}, nil))
	since := time.Now().UnixMilli()
	v := c.begin(t, base, demo.OpenInbox, customer, "Hello")
	do(t, marta.conn.Do(t.Context(), "pick", map[string]any{"conv": v.Conv}, nil))
	do(t, marta.conn.Do(t.Context(), "resolve", map[string]any{"conv": v.Conv, "after_ms": 60_000}, nil))
	do(t, marta.conn.Do(t.Context(), "reopen", map[string]any{"conv": v.Conv}, nil))
	admin := c.token(t, base, "lindiwe")
	do(t, client.REST(t.Context(), base, admin, "delete", map[string]any{"conv": v.Conv}, nil))
	deletion := releasedRead{
		Cmd: "audit", Body: map[string]any{"kind": "removal", "who": id.Format(id.Agent, demo.People[3].ID), "since": since},
		OK: map[string]any{"entries": []any{map[string]any{"did": "deleted", "conv": v.Conv}}},
	}
	deletion.await(t, base, admin)
}

// clusterVersion asks a node for the version of its cluster, 0: not known yet.
func clusterVersion(t *testing.T, path string, n *program) int {
	t.Helper()
	var status struct {
		Version int `json:"version"`
	}
	do(t, json.Unmarshal(runProgram(t, path, "cluster", "status", "--json", "--ops", n.ops()), &status))
	return status.Version
}

// do ends the test if err is not nil.
func do(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
