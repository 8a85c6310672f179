//go:build linux

package chatfaults_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"filippo.io/age"

	"parley/bench/fixture"
	"parley/client"
	"parley/cmd/parley/internal/seaweedtest"
	"parley/gateway/protocol"
	"parley/internal/objectstore"
	"parley/internal/testlevel"
)

// lossLimit is how much acknowledged work a continuous backup may lack.
const lossLimit = 5 * time.Second

const (
	erasedText = "g7hq2zk9xw4vj"
	ageMetric  = "parley_backup_restorable_age_seconds"
)

// site is a cluster with a continuous backup.
type site struct {
	*nodes
	store    *seaweedtest.Server
	folder   string // in the store's bucket
	identity string // file of the private key
	admin    string
	stage    fixture.Prepared
	ledger   *ledger
	erased   *record

	stopAgents func()
}

// TestChatsRestore loses a whole site while people chat, and restores it from the continuous backup in SeaweedFS.
func TestChatsRestore(t *testing.T) {
	testlevel.Proof(t)
	if testlevel.Race { // the nodes would be too slow for the limit
		testlevel.Elsewhere(t, "make proofs PARTS=chats")
	}
	store, dice := seaweedtest.Start(t), rand.New(rand.NewPCG(*seedFlag, 8))
	t.Run("three nodes", func(t *testing.T) {
		s := newSite(t, store, 3)
		s.checkIdle()
		s.startCustomers()
		t.Logf("under load, the age of the newest restorable moment was at most %v", s.highestAge(lossLimit))

		before := s.backups()
		logs := s.logs() // two leaders of a new cluster may each have begun one
		s.restart(s.leaderOf(0), (*node).stop)
		earlier := time.Now().Add(time.Second)
		wait(3 * time.Second)
		s.restart(s.leaderOf(0), (*node).kill)
		s.restart(s.all[dice.IntN(len(s.all))], (*node).kill)
		s.checkNoGap(before)
		s.freezeStore() // shard 0 may get another leader meanwhile, and then a full backup follows
		s.thawStore()
		if !slices.Equal(s.logs(), logs) {
			t.Errorf("the log has not gone on: the logs were %v, and are %v", logs, s.logs())
		}

		lostAt := s.lose(dice)
		s.checkEncrypted()
		s.checkRestore("latest", lostAt)
		s.checkRestore(earlier.UTC().Format(time.RFC3339Nano), earlier)
	})
	t.Run("restart without the store", func(t *testing.T) {
		s := newSite(t, store, 3)
		s.startCustomers()
		s.awaitBackup(nil)
		before := s.backups()
		s.restartLeaderWithoutStore()
		s.awaitBackup(before)
		s.ledger.stop()
	})
	t.Run("one node", func(t *testing.T) {
		s := newSite(t, store, 1)
		s.startCustomers()
		s.awaitBackup(nil)
		before := s.backups()
		s.restart(s.all[0], (*node).kill)
		wait(3 * time.Second)
		s.checkNoGap(before)

		s.freezeStore() // the erasure truncates the log, so its entries are only in the node's memory
		inGap := time.Now()
		s.all[0].kill()
		must(t, store.Process.Signal(syscall.SIGCONT))
		s.all[0].start()
		s.awaitBackup(before)

		lostAt := s.lose(dice)
		s.checkRestore("latest", lostAt)
		if _, out, err := s.restore(inGap.UTC().Format(time.RFC3339Nano)); err == nil || !strings.Contains(out, "gap") {
			t.Errorf("a restore to a time in the gap: %v\n%s", err, out)
		}
	})
}

// newSite starts a cluster whose agents are signed in.
func newSite(t *testing.T, store *seaweedtest.Server, count int) *site {
	//lint:ignore SA1019 existing backups have this kind of key
	key, err := age.GenerateX25519Identity()
	must(t, err)
	s := &site{store: store, folder: path.Base(t.Name()), identity: filepath.Join(t.TempDir(), "backup.key")}
	must(t, os.WriteFile(s.identity, []byte(key.String()), 0o600))
	s.nodes = newNodes(t, count, nil, append(seaweedtest.Env(store.Endpoint),
		"PARLEY_BACKUP_TO=s3://backups/"+s.folder, "PARLEY_BACKUP_CONTINUOUS=true", "PARLEY_BACKUP_RECIPIENTS="+key.Recipient().String())...)
	s.admin = s.token()
	s.stage, err = fixture.Prepare(t.Context(), s.all[0].at.URL, s.admin, 6, 2)
	must(t, err)
	s.stopAgents = s.seatAgents(s.nodes)
	return s
}

// startCustomers starts twice as many customers as the agents have slots, and the conversation that is to be erased.
func (s *site) startCustomers() {
	s.ledger = newLedger(s.nodes, s.stage.Inbox, 24)
	s.erased = &record{visitor: client.Visitor(s.stage.Inbox, client.NewSecret())}
	must(s.t, s.ledger.write(s.t.Context(), s.erased, "My card is "+erasedText, false))
	must(s.t, s.ledger.write(s.t.Context(), s.erased, "Once more: "+erasedText, true))
}

// seatAgents signs the agents in at a cluster. They accept every offer until stop is called.
func (s *site) seatAgents(c *nodes) (stop func()) {
	var running sync.WaitGroup
	var all []*acceptingAgent
	stopped := make(chan struct{})
	stop = sync.OnceFunc(func() {
		close(stopped)
		for _, a := range all {
			_ = a.Close()
		}
		running.Wait()
	})
	s.t.Cleanup(stop)
	for _, token := range s.stage.Tokens {
		a, err := seat(s.t, c, token)
		must(s.t, err)
		all = append(all, a)
		running.Go(func() {
			for {
				select {
				case o := <-a.offers:
					_ = a.Do(s.t.Context(), "accept", map[string]any{"conv": o.conv, "offer": o.id}, nil) // it may have ended meanwhile
				case <-stopped:
					return
				}
			}
		})
	}
	return stop
}

// checkIdle waits for a time in which the store gets nothing. It must come although agents are signed in, and the age must stay low.
func (s *site) checkIdle() {
	s.awaitBackup(nil)
	var before, after []objectstore.Object
	s.until(patience, "an idle centre writes nothing", func() bool {
		before = s.objects()
		highest := s.highestAge(lossLimit + time.Second)
		after = s.objects()
		return slices.Equal(before, after) && highest <= lossLimit
	}, func() string {
		return fmt.Sprintf("%d objects became %d; the age is %v", len(before), len(after), s.age())
	})
}

func (s *site) restart(n *node, end func(*node)) {
	end(n)
	wait(2 * time.Second)
	n.start()
	s.settle()
}

// freezeStore stops the store's process until the age has risen. Messages and an erasure must not wait for it.
func (s *site) freezeStore() {
	must(s.t, s.store.Process.Signal(syscall.SIGSTOP))
	s.t.Cleanup(func() { _ = s.store.Process.Signal(syscall.SIGCONT) }) // after a failure
	s.until(patience, "the age rises", func() bool { return s.age() > lossLimit+2*time.Second }, func() string { return s.age().String() })
	late := time.Now() // the request that waits at the store may still succeed, but it has nothing from now on
	s.call(s.all[0], "erase", map[string]any{"conv": s.erased.conv}, nil)
	s.awaitErasure(s.nodes)
	s.until(patience, "messages are acknowledged without the store", func() bool { return s.ledger.ackedSince(late) >= 50 }, func() string { return "" })
}

// restartLeaderWithoutStore loses the cuts that wait for the store, which leaves a gap in the times.
func (s *site) restartLeaderWithoutStore() {
	must(s.t, s.store.Process.Signal(syscall.SIGSTOP))
	s.until(patience, "the age rises", func() bool { return s.age() > 4*lossLimit }, func() string { return s.age().String() })
	s.restart(s.leaderOf(0), (*node).kill)
	must(s.t, s.store.Process.Signal(syscall.SIGCONT))
}

func (s *site) thawStore() {
	behind := s.age()
	must(s.t, s.store.Process.Signal(syscall.SIGCONT))
	thawedAt := time.Now()
	s.awaitAge()
	s.t.Logf("the log was %v behind when the store went on, and caught up in %v", behind, time.Since(thawedAt).Round(100*time.Millisecond))
}

// awaitBackup waits for a finished backup that is not among the earlier ones, and for the log that continues it. It also waits for the end
// of the backup's lock, because that of a killed node holds up the next backup for ten minutes.
func (s *site) awaitBackup(earlier []string) {
	s.until(patience, "a full backup is made", func() bool {
		return slices.ContainsFunc(s.backups(), func(name string) bool { return !slices.Contains(earlier, name) }) &&
			!slices.ContainsFunc(s.objects(), func(o objectstore.Object) bool { return path.Ext(o.Key) == ".lock" })
	}, func() string { return fmt.Sprint(s.backups()) })
	s.awaitAge()
}

// logs returns the names of the stored logs.
func (s *site) logs() []string {
	names, err := s.store.Backups.Folders(s.t.Context(), s.folder+"/log")
	must(s.t, err)
	return names
}

// checkNoGap checks that no further full backup was needed, and that the log goes on.
func (s *site) checkNoGap(before []string) {
	s.awaitAge()
	if after := s.backups(); !slices.Equal(before, after) {
		s.t.Errorf("the log has a gap: the backups were %v, and are %v", before, after)
	}
}

// awaitErasure waits until the receipt says that the erased conversation has left the files of all nodes.
func (s *site) awaitErasure(c *nodes) {
	var ok protocol.ErasuresOK
	c.until(patience, "the erasure is done", func() bool {
		s.call(c.all[0], "erasures", map[string]any{"conv": s.erased.conv}, &ok)
		return len(ok.Erasures) == 1 && ok.Erasures[0].Done
	}, func() string { return fmt.Sprintf("%+v", ok) })
}

// lose kills all nodes at once, at a random time between two cuts, and deletes their folders and keys. It returns the time of the kill.
func (s *site) lose(dice *rand.Rand) time.Time {
	wait(time.Duration(dice.IntN(2000)) * time.Millisecond)
	at := time.Now()
	for _, n := range s.all {
		n.signal(syscall.SIGKILL)
	}
	s.ledger.stop()
	s.stopAgents()
	for _, n := range s.all {
		n.kill()
		must(s.t, os.RemoveAll(filepath.Join(s.dir, n.name)))
	}
	must(s.t, os.RemoveAll(filepath.Join(s.dir, "keys")))
	return at
}

func (s *site) checkEncrypted() {
	for _, o := range s.objects() {
		data, err := s.store.Backups.Get(s.t.Context(), o.Key)
		must(s.t, err)
		if bytes.Contains(data, []byte(fileText)) || bytes.Contains(data, []byte(erasedText)) {
			s.t.Errorf("%s is not encrypted", o.Key)
		}
	}
}

// checkRestore restores a node, and compares it with the ledger as of a time.
func (s *site) checkRestore(until string, at time.Time) {
	c, out, err := s.restore(until)
	if err != nil {
		s.t.Fatalf("restore until %s: %v\n%s", until, err, out)
	}
	n := c.all[0]
	n.start()
	s.awaitErasure(c)
	var loss time.Duration
	messages, conversations := 0, 0
	for _, r := range s.ledger.mu.all {
		found, err := r.found(s.t.Context(), n.at.URL)
		switch {
		case err != nil:
			s.t.Errorf("until %s: %s: %v", until, r.conv, err)
		case r == s.erased:
			if found > 0 {
				s.t.Errorf("until %s: the erased conversation has %d messages", until, found)
			}
			continue
		case found > 0 && r.lines[found-1].sent.After(at):
			s.t.Errorf("until %s: %s has a message that was sent %v later", until, r.conv, r.lines[found-1].sent.Sub(at))
		case found < len(r.lines) && !r.lines[found].acked.IsZero():
			loss = max(loss, at.Sub(r.lines[found].acked))
		}
		if messages += found; found > 0 {
			conversations++
		}
	}
	if loss > lossLimit || messages == 0 {
		s.t.Errorf("until %s: %d messages are there, and one is missing that was acknowledged %v earlier", until, messages, loss)
	}
	waiting := s.checkRouting(c)
	s.t.Logf("until %s: %d messages in %d conversations, of which %d waited; the oldest missing message was acknowledged %v earlier",
		until, messages, conversations, waiting, loss.Round(time.Millisecond))
	n.stop()
	must(s.t, filepath.WalkDir(filepath.Join(c.dir, n.name), func(name string, _ fs.DirEntry, err error) error {
		if data, _ := os.ReadFile(name); bytes.Contains(data, []byte(erasedText)) { // a folder has no data
			s.t.Errorf("until %s: %s has the erased text", until, name)
		}
		return err
	}))
}

// restore returns a new cluster whose only node is not started, and the output of the command.
func (s *site) restore(until string) (*nodes, string, error) {
	c := prepareNodes(s.t, 1, nil, func(int) []string { return nil })
	n := c.all[0]
	p := exec.Command(theProgram(s.t), "restore", "s3://backups/"+s.folder, "--until", until, "--identity", s.identity,
		"--data", filepath.Join(c.dir, n.name), "--name", n.name, "--keys", filepath.Join(c.dir, "keys"))
	p.Env = append(os.Environ(), seaweedtest.Env(s.store.Endpoint)...)
	out, err := p.CombinedOutput()
	return c, string(out), err
}

// checkRouting lets the agents work until all conversations are resolved. Each must get an agent, and no slot may stay in use. It returns the
// number of those that waited.
func (s *site) checkRouting(c *nodes) (waiting int) {
	n := c.all[0]
	var list protocol.ListOK
	listOpen := func() []protocol.ListRow {
		list = protocol.ListOK{}
		s.call(n, "list", map[string]any{"ended": false, "limit": 100}, &list)
		return list.Rows
	}
	c.until(patience, "conversations wait", func() bool {
		waiting = len(slices.DeleteFunc(listOpen(), func(r protocol.ListRow) bool { return r.Route == "assigned" }))
		return waiting > 0
	}, func() string { return "" })
	defer s.seatAgents(c)()
	c.until(2*patience, "every conversation is routed", func() bool {
		for _, row := range listOpen() {
			if row.Route == "assigned" {
				// The list may be behind, so the conversation may be resolved already.
				_ = client.REST(s.t.Context(), n.at.URL, s.admin, "resolve", map[string]any{"conv": row.Conv}, nil)
			}
		}
		return len(list.Rows) == 0
	}, func() string { return fmt.Sprintf("%+v", list.Rows) })
	for _, r := range s.ledger.mu.all {
		var ok protocol.RowOK
		err := client.REST(s.t.Context(), n.at.URL, s.admin, "view", map[string]any{"conv": r.conv}, &ok)
		if r != s.erased && !isUnknown(err) && (err != nil || ok.Row.EndedAt == 0 || ok.Row.Owner == nil && !r.ending) {
			s.t.Errorf("%s has not ended with an agent: %+v, %v", r.conv, ok.Row, err)
		}
	}
	var agents []protocol.AgentRow
	c.until(patience, "no slot is in use", func() bool {
		agents = s.agentRows(n)
		return len(agents) >= len(s.stage.Tokens) && !slices.ContainsFunc(agents, func(a protocol.AgentRow) bool { return a.Workload > 0 })
	}, func() string { return fmt.Sprintf("%+v", agents) })
	return waiting
}

// agentRows returns the states of all agents.
func (s *site) agentRows(n *node) []protocol.AgentRow {
	pushed := make(chan json.RawMessage, 1)
	conn, err := client.Dial(s.t.Context(), n.at.URL, map[string]any{"role": "agent", "token": s.admin}, nil, func(f client.Frame) {
		if f.Ev == "agents" && len(pushed) == 0 {
			pushed <- bytes.Clone(f.Body)
		}
	})
	must(s.t, err)
	defer conn.Close()
	must(s.t, conn.Do(s.t.Context(), "watch", map[string]any{"view": "agents"}, nil))
	var body struct{ Agents []protocol.AgentRow }
	select {
	case data := <-pushed:
		must(s.t, json.Unmarshal(data, &body))
	case <-time.After(patience):
	}
	return body.Agents
}

// call sends a command as the administrator.
func (s *site) call(n *node, cmd string, body, ok any) {
	s.t.Helper()
	must(s.t, insist(func() error { return client.REST(s.t.Context(), n.at.URL, s.admin, cmd, body, ok) }))
}

// metric returns the value of a series, whose name includes its labels.
func (n *node) metric(series string) float64 {
	text, err := request(n.t.Context(), http.MethodGet, n.at.Ops+"/metrics", http.Header{}, nil)
	must(n.t, err)
	m := regexp.MustCompile(`(?m)^` + regexp.QuoteMeta(series) + ` (\S+)$`).FindSubmatch(text)
	if m == nil {
		must(n.t, errors.New("no metric "+series))
	}
	value, err := strconv.ParseFloat(string(m[1]), 64)
	must(n.t, err)
	return value
}

// age returns the age of the newest restorable moment, by the metrics of the node that ships the log.
func (s *site) age() time.Duration {
	seconds := s.leaderOf(0).metric(ageMetric)
	return time.Duration(seconds * float64(time.Second)).Round(time.Millisecond)
}

// highestAge watches the age for some time.
func (s *site) highestAge(d time.Duration) (highest time.Duration) {
	for end := time.Now().Add(d); time.Now().Before(end); wait(250 * time.Millisecond) {
		highest = max(highest, s.age())
	}
	return highest
}

func (s *site) awaitAge() {
	s.t.Helper()
	s.until(patience, "the log is up to date", func() bool { return s.age() <= lossLimit }, func() string { return s.age().String() })
}

func (s *site) objects() (all []objectstore.Object) {
	must(s.t, s.store.Backups.Walk(s.t.Context(), s.folder, func(o objectstore.Object) { all = append(all, o) }))
	return all
}

// backups returns the finished full backups.
func (s *site) backups() (names []string) {
	for _, o := range s.objects() {
		if path.Base(o.Key) == "MANIFEST.sha256" {
			names = append(names, path.Dir(o.Key))
		}
	}
	return names
}
