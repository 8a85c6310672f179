//go:build linux

package chatfaults_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"parley/client"
	"parley/cluster/rebalancer"
	"parley/demo"
	"parley/engine/id"
	"parley/internal/testlevel"
	"parley/internal/testport"
)

const repository = "../../../.."

// TestChatsGrowing goes from one node to three, six and back to three, with a rolling restart, behind HAProxy.
func TestChatsGrowing(t *testing.T) {
	roundsOr(t, 1)
	proxy := "127.0.0.1:" + testport.Reserve(t)
	env := []string{"PARLEY_PUBLIC_URL=http://" + proxy, "PARLEY_PEERS_REBALANCE_CLIENTS=true"}
	c := prepareNodes(t, 6, nil, func(int) []string { return env })
	c.startHAProxy(proxy)
	spare := c.startWithHistory()
	c.awaitReady("http://" + proxy)
	k := newCrowd(c, *talksFlag, *paceFlag)
	finishReading := c.readHistory(k.token)
	finishBrowsers := c.talkInChromium("http://" + proxy)
	began := time.Now()
	settled := func(what string) {
		c.untilCluster(c.all[0], what, c.indexed)
		c.untilCluster(c.all[0], what+", and the clients are spread", clientsSpread)
		k.lively(patience, time.Now())
	}

	c.join(spare[:2]...)
	settled("three nodes")
	for _, n := range c.all {
		n.stop()
		n.start()
		c.awaitReady("http://127.0.0.1:" + n.port)
		c.untilCluster(n, n.name+" is back", func(s *rebalancer.Status) bool { return s.Safe })
	}
	settled("restarted")
	c.join(spare[2:]...)
	settled("six nodes")
	for len(c.all) > 3 {
		c.decommissionLast()
	}
	settled("three nodes again")

	away := finishBrowsers()
	finishReading()
	for _, n := range k.befell(began, time.Now()) {
		if n.What == client.Resumed || n.What == client.Moved {
			away = append(away, n.Away)
		}
		if n.Away > time.Second/2 {
			t.Logf("%s: a client was away for %v", n.at.Format("15:04:05.000"), n.Away)
		}
	}
	slices.Sort(away)
	t.Logf("clients were away: %v", away)
	if *awayFlag > 0 && away.at(1) >= *awayFlag {
		t.Errorf("a client was away for %v", away.at(1))
	}
	k.finishWithoutFaults()
}

// TestChatsReplace gives one of three nodes an empty disk, and measures how long it needs.
func TestChatsReplace(t *testing.T) {
	roundsOr(t, 1)
	c := prepareNodes(t, 3, nil, func(int) []string { return nil })
	c.join(c.startWithHistory()...)
	c.untilCluster(c.all[0], "three nodes", c.indexed)
	k := newCrowd(c, *talksFlag, *paceFlag)
	lost := c.all[2]
	lost.kill()
	must(t, os.RemoveAll(filepath.Join(c.dir, lost.name)))
	c.untilCluster(c.all[0], "the others lead", func(s *rebalancer.Status) bool {
		return s.Led == s.Shards && s.Nodes[2].State == "gone"
	})
	finishReading := c.readHistory(k.token)
	began := time.Now()
	lost.start("--join", c.all[0].at.Gossip)
	c.awaitReady(lost.at.URL)
	t.Logf("%d conversations: the new node is ready after %.0f s", *historyFlag, time.Since(began).Seconds())
	c.untilCluster(c.all[0], "it has its indexes and leads", c.indexed)
	t.Logf("%d conversations: it is complete after %.0f s", *historyFlag, time.Since(began).Seconds())
	finishReading()
	k.finishWithoutFaults()
}

func (k *customerLoad) finishWithoutFaults() {
	k.t.Helper()
	r := k.finish()
	if !r.OK() || r.Failed+r.Taken > 0 {
		k.t.Errorf("%d lost, %d doubled, %d out of order, %d failed, %d taken: %s",
			r.Lost, r.Duplicated, r.OutOfOrder, r.Failed, r.Taken, r.FirstFault)
	}
	k.t.Logf("%d lines acknowledged, %d conversations read again", r.Messages, r.Audited)
}

// clientsSpread reports whether each node has its share of the clients to within 20 %, or a few clients.
func clientsSpread(s *rebalancer.Status) bool {
	var counts []float64
	var all float64
	for _, n := range s.Nodes {
		if n.Load != nil {
			counts = append(counts, float64(n.Load.Clients))
			all += float64(n.Load.Clients)
		}
	}
	share := all / float64(len(counts))
	off := max(slices.Max(counts)-share, share-slices.Min(counts))
	return off <= max(share/5, float64(testlevel.RaceSize(10, 3)))
}

func (c *nodes) awaitReady(url string) {
	c.t.Helper()
	var err error
	c.until(settleLimit(), url+" is ready", func() bool {
		var answer *http.Response
		answer, err = operator.Get(url + "/readyz")
		return err == nil && answer.Body.Close() == nil && answer.StatusCode == http.StatusOK
	}, func() string { return fmt.Sprint(err) })
}

func (c *nodes) decommissionLast() {
	c.t.Helper()
	last := c.all[len(c.all)-1]
	c.t.Logf("%s", c.run("cluster", "decommission", last.name, "--ops", c.all[0].opsAddress()))
	last.kill()
	c.all = c.all[:len(c.all)-1]
}

// startHAProxy runs the configuration that the manual offers, without TLS and with all nodes.
func (c *nodes) startHAProxy(address string) {
	c.t.Helper()
	offered, err := os.ReadFile(filepath.Join(repository, "deploy/haproxy.cfg"))
	must(c.t, err)
	config, _, _ := strings.Cut(string(offered), "    server a ")
	config = strings.Replace(config, ":443 ssl crt /etc/ssl/chat.example.org.pem", address, 1)
	for _, n := range c.all {
		config += fmt.Sprintf("    server %s 127.0.0.1:%s\n", n.name, n.clientPort())
	}
	path := filepath.Join(c.dir, "haproxy.cfg")
	must(c.t, os.WriteFile(path, []byte(config), 0o600))
	proxy := exec.Command("haproxy", "-db", "-q", "-n", "4000", "-f", path)
	proxy.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	proxy.Stderr = os.Stderr
	must(c.t, proxy.Start())
	c.t.Cleanup(func() {
		_ = proxy.Process.Kill()
		_ = proxy.Wait()
	})
}

// talkInChromium lets an agent and a customer talk. The function ends that, and returns the times for which they were away.
func (c *nodes) talkInChromium(url string) (finish func() delays) {
	c.t.Helper()
	chat := url + "/chat/" + id.Format(id.Inbox, demo.ShopInbox)
	talk := exec.Command("node", filepath.Join(repository, "web/e2e/talk.mjs"), c.signInLink("marta"), chat)
	talk.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGTERM}
	talk.Stderr = os.Stderr
	in, err := talk.StdinPipe()
	must(c.t, err)
	out, err := talk.StdoutPipe()
	must(c.t, err)
	must(c.t, talk.Start())
	c.t.Cleanup(func() {
		_ = talk.Process.Signal(syscall.SIGTERM)
		_ = talk.Wait()
	})
	lines := json.NewDecoder(out)
	var result struct {
		Lines int
		Away  []int `json:"away_ms"`
	}
	must(c.t, lines.Decode(&result))
	return func() (away delays) {
		must(c.t, in.Close())
		must(c.t, lines.Decode(&result))
		c.t.Logf("%d lines in Chromium, whose pages were away for %v ms", result.Lines, result.Away)
		for _, ms := range result.Away {
			away = append(away, time.Duration(ms)*time.Millisecond)
		}
		return away
	}
}
