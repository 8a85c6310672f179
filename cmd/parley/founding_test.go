package main

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"parley/cmd/parley/internal/seaweedtest"
	"parley/internal/testlevel"
	"parley/internal/testport"
)

// siteHost is the address of the nodes of a backedUpSite.
const siteHost = "127.0.2.1"

// backedUpSite has nodes that start with the same arguments each time, as under a service manager.
type backedUpSite struct {
	t       *testing.T
	dir     string
	backups string // backup.to
	config  string // the file with further settings; empty: none
	keys    string
	nodes   []*siteNode
	asUnit  bool // the nodes get the variable by which systemd marks the main process of a unit
}

type siteNode struct {
	t          *testing.T
	name, data string
	ops, peer  string // ports
	clients    string // the port for clients
	log        string
	process    *exec.Cmd
}

func newBackedUpSite(t *testing.T, names ...string) *backedUpSite {
	testlevel.CI(t)
	if runtime.GOOS != "linux" {
		t.Skip("only Linux has many loopback addresses")
	}
	t.Parallel()
	s := &backedUpSite{t: t, dir: t.TempDir()}
	s.backups = filepath.Join(s.dir, "backups")
	for _, name := range names {
		n := &siteNode{t: t, name: name, data: filepath.Join(s.dir, name), peer: "0"}
		if len(names) > 1 {
			n.peer = testport.Reserve(t)
		}
		n.ops, n.clients = testport.Reserve(t), testport.Reserve(t)
		s.nodes = append(s.nodes, n)
	}
	s.makeKeys("keys")
	return s
}

// useS3 makes backup.to a bucket in place of a folder.
func (s *backedUpSite) useS3() {
	s.backups = "s3://backups/site/backups"
	s.config = configFile(s.t, fmt.Sprintf("backup: {recipients: none}\ns3: {endpoint: %q, access_key: %q, secret_key: %q}",
		startFakeS3(s.t), seaweedtest.AccessKey, seaweedtest.SecretKey))
}

func (s *backedUpSite) makeKeys(folder string) {
	s.keys = filepath.Join(s.dir, folder)
	args := []string{"cluster", "init-keys", "--dir", s.keys}
	for _, n := range s.nodes {
		args = append(args, "--name", n.name)
	}
	runProgram(s.t, "parley", args...)
}

// start starts a node, and does not wait for it.
func (s *backedUpSite) start(n *siteNode, more ...string) {
	args := []string{
		"serve", "--name", n.name, "--data", n.data, "--keys", s.keys, "--shards", "2",
		"--port", n.clients, "--link-port", "0", "--ops-port", n.ops, "--gossip-port", n.peer,
	}
	var seeds []string
	if len(s.nodes) > 1 {
		for _, other := range s.nodes {
			seeds = append(seeds, siteHost+":"+other.peer)
		}
	}
	args = append(args, "--expect", fmt.Sprint(len(seeds)))
	log, err := os.CreateTemp(s.dir, n.name+".*.log")
	do(s.t, err)
	defer log.Close()
	command := slices.Concat([]string{"parley"}, args, more)
	if s.asUnit {
		command = append([]string{"sh", "-c", `SYSTEMD_EXEC_PID=$$ exec "$@"`, "sh"}, command...)
	}
	process := exec.CommandContext(s.t.Context(), command[0], command[1:]...)
	process.Env = append(os.Environ(), "PARLEY_CONFIG="+s.config, "PARLEY_BACKUP_TO="+s.backups,
		"PARLEY_JOIN="+strings.Join(seeds, ","), // empty for a single node, as in the Debian package
		"PARLEY_BIND="+siteHost, "PARLEY_OPS_BIND="+siteHost, "PARLEY_PEERS_BIND="+siteHost)
	process.Stdout, process.Stderr = log, log
	do(s.t, process.Start())
	n.process, n.log = process, log.Name()
	s.t.Cleanup(func() {
		_ = process.Wait() // the end of the test has killed it
		if text, _ := os.ReadFile(log.Name()); s.t.Failed() {
			s.t.Logf("%s:\n%s", log.Name(), text)
		}
	})
}

// startAll starts the nodes, and waits until /readyz of each matches.
func (s *backedUpSite) startAll(readiness string, more ...string) {
	s.t.Helper()
	for _, n := range s.nodes {
		s.start(n, more...)
	}
	for _, n := range s.nodes {
		n.await("/readyz?verbose", readiness)
	}
}

// found starts the nodes, creates the centre on the last one, and waits until /readyz of each matches.
func (s *backedUpSite) found(readiness string, more ...string) {
	s.t.Helper()
	for _, n := range s.nodes {
		s.start(n)
	}
	link := runProgram(s.t, "parley", append([]string{"init", "--data", s.nodes[len(s.nodes)-1].data}, more...)...)
	if !strings.Contains(string(link), "/login#link=") {
		s.t.Errorf("parley init prints %q", link)
	}
	for _, n := range s.nodes {
		n.await("/readyz?verbose", readiness)
	}
}

// refusesInit checks that parley init fails with a text.
func (n *siteNode) refusesInit(text string, more ...string) {
	n.t.Helper()
	command := exec.CommandContext(n.t.Context(), "parley", append([]string{"init", "--data", n.data}, more...)...)
	out, err := command.CombinedOutput()
	if command.ProcessState.ExitCode() != 1 || !strings.Contains(string(out), text) {
		n.t.Errorf("parley init on %s ends with %v: %s", n.name, err, out)
	}
}

// lose waits for a backup, and then takes the processes and disks of all nodes.
func (s *backedUpSite) lose() {
	s.nodes[0].await("/metrics", `^parley_backup_last_success_timestamp_seconds [1-9]`)
	for _, n := range s.nodes {
		n.lose()
	}
	lost := time.Now().Unix()
	eventually(s.t, "the times of the backups are past", func() bool { return time.Now().Unix() > lost })
}

// restore restores the first node with the command that a waiting node names, and without a pause.
func (s *backedUpSite) restore() {
	first := s.nodes[0]
	runProgram(s.t, "parley", "restore", s.backups, "--until", "latest", "--config", s.config,
		"--data", first.data, "--name", first.name, "--keys", s.keys, "--resume")
}

func (n *siteNode) lose() {
	do(n.t, n.process.Process.Kill())
	_ = n.process.Wait() // it was killed
	do(n.t, os.RemoveAll(n.data))
}

func (n *siteNode) stop() {
	n.t.Helper()
	do(n.t, n.process.Process.Signal(syscall.SIGTERM))
	do(n.t, n.process.Wait())
}

// await waits until a line of a page of the operations port matches.
func (n *siteNode) await(path, pattern string) {
	n.t.Helper()
	want := regexp.MustCompile("(?m)" + pattern)
	eventually(n.t, fmt.Sprintf("%s of %s matches %s", path, n.name, pattern), func() bool {
		answer, err := http.Get("http://" + siteHost + ":" + n.ops + path)
		if err != nil {
			return false
		}
		defer answer.Body.Close()
		text, _ := io.ReadAll(answer.Body)
		return want.Match(text)
	})
}

// expectUnreadyForClients checks that the port for clients fails its probe, and gives no reason.
func (n *siteNode) expectUnreadyForClients() {
	n.t.Helper()
	answer, err := http.Get("http://" + siteHost + ":" + n.clients + "/readyz?verbose")
	do(n.t, err)
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	if err != nil || answer.StatusCode != http.StatusServiceUnavailable || string(text) != "not ready\n" {
		n.t.Errorf("%s answers clients with %s: %q, %v", n.name, answer.Status, text, err)
	}
}

func (n *siteNode) awaitLog(text string) {
	n.t.Helper()
	eventually(n.t, fmt.Sprintf("%s logs %q", n.name, text), func() bool {
		log, _ := os.ReadFile(n.log)
		return strings.Contains(string(log), text)
	})
}

// What /readyz?verbose says.
const (
	saysReady   = `^ok$`
	saysHeld    = `^\[-\] start: .*creates no empty centre.* parley restore \S+backups --until latest --data .*--new-centre`
	saysNoInit  = `^\[-\] start: .*creates a centre only when it is told to.* parley init`
	saysForeign = `^\[!\] backups: backup.to has backups of another centre, such as parley-`
)

// No arguments that a service keeps create a centre, at the first start or after the loss of the disk.
func TestAServiceCreatesNoCentre(t *testing.T) {
	s := newBackedUpSite(t, "a")
	s.backups = ""
	a := s.nodes[0]
	a.refusesInit("no node runs on", "--within", "1ms")
	s.found(saysReady)
	a.refusesInit("the node belongs to a centre")
	a.lose()

	do(t, os.MkdirAll(filepath.Join(a.data, "lost+found"), 0o700))
	s.startAll(saysNoInit)
	a.awaitLog("run parley init")
	a.expectUnreadyForClients()
	a.lose()

	s.startAll(saysNoInit, "--new-centre")
	a.lose()

	s.asUnit = true
	s.startAll(saysNoInit, "--join", "")
	a.stop()
	if left, err := os.ReadDir(a.data); err != nil || len(left) > 0 {
		t.Errorf("a node that has only waited leaves %v, %v", left, err)
	}
}

func TestALostNodeWaitsForItsRestore(t *testing.T) {
	s := newBackedUpSite(t, "a")
	a := s.nodes[0]
	s.found(saysReady)
	do(t, a.process.Process.Signal(syscall.SIGHUP))
	a.awaitLog("SIGHUP is ignored")
	a.awaitLog("the scheduled backup is complete")
	runProgram(t, "parley", "backup", "create", "--incremental",
		"--to", s.backups, "--ops", siteHost+":"+a.ops, "--data", a.data, "--keys", s.keys)
	s.lose()

	s.startAll(saysHeld)
	a.awaitLog("parley restore " + s.backups)
	a.await("/readyz", saysHeld)
	a.await("/livez", saysReady)
	a.refusesInit("parley restore " + s.backups)
	a.expectUnreadyForClients()

	s.makeKeys("new-keys")
	s.restore()
	a.await("/readyz?verbose", "filled meanwhile: restart this node")
	a.stop()

	// The restored centre passes over the backups of its own past, and reports one that is older.
	older := filepath.Join(s.backups, "parley-20200101T000000Z-0badc0de")
	do(t, os.Mkdir(older, 0o700))
	do(t, os.WriteFile(filepath.Join(older, "MANIFEST.json"), nil, 0o600))
	s.startAll(saysForeign + "20200101")
	a.await("/readyz", saysReady)
}

func TestALostSiteWaitsForItsRestoreFromS3(t *testing.T) {
	s := newBackedUpSite(t, "a", "b", "c")
	s.useS3()
	a := s.nodes[0]
	s.found(saysReady)
	a.await("/metrics", `^parley_backup_last_success_timestamp_seconds [1-9]`)
	settled := func() bool {
		var status struct{ Safe bool }
		text := runProgram(t, "parley", "cluster", "status", "--json", "--ops", siteHost+":"+s.nodes[1].ops)
		do(t, json.Unmarshal(text, &status))
		return status.Safe
	}
	eventually(t, "a node can be lost", settled)

	// A node whose cluster runs on is not held.
	a.lose()
	s.start(a)
	a.await("/readyz", saysReady)

	s.lose()
	s.startAll(saysHeld)
	for _, n := range s.nodes {
		n.awaitLog("parley restore " + s.backups)
		n.stop()
	}
	s.makeKeys("new-keys")
	s.restore()
	s.startAll(saysReady)
}

func TestANewCentreBesideOlderBackupsWarns(t *testing.T) {
	s := newBackedUpSite(t, "a")
	a := s.nodes[0]
	s.found(saysReady)
	s.lose()
	older, err := filepath.Glob(filepath.Join(s.backups, "parley-*"))
	do(t, err)

	// With the old keys. The warning outlasts a restart, and the option is then reported too.
	s.found(saysForeign, "--new-centre")
	a.await("/metrics", `^parley_backup_foreign 1`)
	a.stop()
	s.startAll(saysForeign, "--new-centre")
	a.await("/readyz?verbose", `^\[!\] new-centre: remove --new-centre`)
	for _, backup := range older {
		do(t, os.RemoveAll(backup))
	}
	a.await("/metrics", `^parley_backup_foreign 0`)
	s.lose()

	// With the old keys, and a destination that cannot be read at first.
	away := s.backups + ".away"
	do(t, os.Rename(s.backups, away))
	do(t, os.WriteFile(s.backups, nil, 0o600))
	s.startAll(saysNoInit)
	out, err := exec.CommandContext(t.Context(), "parley", "init", "--data", a.data).CombinedOutput()
	if err != nil || !strings.Contains(string(out), "Warning: "+s.backups+" cannot be read") {
		t.Errorf("parley init ends with %v: %s", err, out)
	}
	a.await("/readyz?verbose", `^\[!\] backups: backup.to cannot be read`)
	a.await("/metrics", `^parley_backup_foreign 1`)
	do(t, os.Remove(s.backups))
	do(t, os.Rename(away, s.backups))
	a.await("/readyz?verbose", saysForeign)
	a.lose()

	// With the keys of another cluster.
	s.makeKeys("other-keys")
	s.startAll(saysHeld)
	a.refusesInit("parley restore " + s.backups)
	a.stop()
	s.found(saysForeign, "--new-centre")
	a.await("/readyz", saysReady)
}

// The keys of a single node are in its data folder, and its backups are beside the folder.
func TestLocalBackupsHoldANodeThatHasLostItsKeys(t *testing.T) {
	s := newBackedUpSite(t, "a")
	a := s.nodes[0]
	s.keys, s.backups = "", ""
	s.found(saysReady)
	local := a.data + "-backups"
	runProgram(t, "parley", "backup", "create", "--incremental", "--to", local, "--ops", siteHost+":"+a.ops, "--data", a.data)
	a.lose()

	restore := []string{"restore", local, "--until", "latest", "--data", a.data, "--name", a.name}
	for _, s.backups = range []string{"", filepath.Join(s.dir, "new-destination")} {
		s.startAll(saysHeld)
		a.refusesInit("parley " + strings.Join(restore, " ") + " (see")
		a.stop()
	}
	runProgram(t, "parley", restore...)
	s.startAll(saysReady)
}

// A script or a service manager that parley does not know repeats --join "" after the loss of the disk.
func TestAnEmptyJoinCreatesOneCentre(t *testing.T) {
	s := newBackedUpSite(t, "a")
	s.backups = ""
	a := s.nodes[0]
	s.startAll(saysReady, "--join", "")
	a.awaitLog("parley serves")
	a.lose()
	s.startAll(saysNoInit, "--join", "")
	a.awaitLog("has had a centre before")
	a.expectUnreadyForClients()
	a.stop()

	// A centre that has no mark, as one of an earlier release, gets it at its next start.
	s.startAll(saysReady, "--join", "", "--new-centre")
	a.awaitLog("parley serves")
	a.stop()
	do(t, os.Remove(a.data+"-created"))
	s.startAll(saysReady, "--join", "")
	a.awaitLog("parley serves")
	a.lose()
	s.startAll(saysNoInit, "--join", "")
	runProgram(t, "parley", "init", "--data", a.data)
	a.await("/readyz", saysReady)
}
