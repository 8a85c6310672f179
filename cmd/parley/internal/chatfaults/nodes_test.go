//go:build linux

package chatfaults_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"parley/bench/fixture"
	"parley/cluster/rebalancer"
)

// nodes is a cluster.
type nodes struct {
	t   *testing.T
	dir string
	all []*node
	net *network // nil on loopback
}

// names are the names of the nodes in the order of their start.
var names = []string{"a", "b", "c", "d", "e", "f"}

// newNodes starts this many nodes with additional environment variables, and waits until every node has every shard.
func newNodes(t *testing.T, count int, network *network, env ...string) *nodes {
	t.Helper()
	c := startNodes(t, count, network, func(int) []string { return env })
	c.settle()
	return c
}

// startNodes starts this many nodes, each with its additional environment variables.
func startNodes(t *testing.T, count int, network *network, env func(i int) []string) *nodes {
	t.Helper()
	c := prepareNodes(t, count, network, env)
	for _, n := range c.all {
		n.start("--join", c.all[0].at.Gossip) // which is empty for the first one
	}
	return c
}

// prepareNodes returns nodes that have keys and are not started.
func prepareNodes(t *testing.T, count int, network *network, env func(i int) []string) *nodes {
	t.Helper()
	dir, err := os.MkdirTemp("", "parley-nodes")
	must(t, err)
	c := &nodes{t: t, dir: dir, net: network}
	t.Cleanup(c.close)
	args := []string{"cluster", "init-keys", "--dir", filepath.Join(dir, "keys")}
	for _, name := range names[:count] {
		args = append(args, "--name", name)
	}
	out, err := exec.Command(theProgram(t), args...).CombinedOutput()
	if err != nil {
		t.Fatalf("init-keys: %v\n%s", err, out)
	}
	for i, name := range names[:count] {
		n := &node{t: t, name: name, dir: dir, ip: "127.0.0.1", env: env(i), log: &tail{}}
		n.log.file, err = os.Create(filepath.Join(dir, name+".log"))
		must(t, err)
		if network != nil {
			n.space, n.ip = network.spaces[i], addressOf(i+1)
		}
		c.all = append(c.all, n)
	}
	return c
}

// close stops the remaining nodes. After a failure it keeps the folder.
func (c *nodes) close() {
	for _, n := range c.all {
		if n.process != nil && n.process.Process != nil {
			n.kill()
		}
		_ = n.log.file.Close()
	}
	if c.t.Failed() {
		c.t.Logf("logs and data of the nodes stay in %s", c.dir)
		return
	}
	_ = os.RemoveAll(c.dir)
}

// gateways returns the addresses of all nodes for clients.
func (c *nodes) gateways() (all []string) {
	for _, n := range c.all {
		all = append(all, n.at.URL)
	}
	return all
}

// token signs in the first administrator.
func (c *nodes) token() string {
	c.t.Helper()
	_, secret, _ := strings.Cut(c.all[0].at.Admin, "#link=")
	token, err := fixture.Redeem(c.t.Context(), c.all[0].at.URL, secret)
	must(c.t, err)
	return token
}

// settleWithin is how long replicas may take to be created or to catch up.
const settleWithin = 3 * time.Minute

// settleLimit is settleWithin for nodes that may have a history.
func settleLimit() time.Duration {
	return settleWithin + time.Duration(*historyFlag)*3*time.Millisecond
}

// settle waits until every node has every shard, no shard moves and every shard has a leader.
func (c *nodes) settle() {
	c.t.Helper()
	var last rebalancer.Status
	var err error
	c.until(settleWithin, "every node holds every shard", func() bool {
		last, err = c.status(c.all[0])
		full := 0
		for _, n := range last.Nodes {
			if n.State == "serving" && n.Held == last.Shards {
				full++
			}
		}
		return err == nil && full == len(c.all) && len(last.Moves) == 0 && last.Led == last.Shards && (last.Safe || len(c.all) < 3)
	}, func() string { return fmt.Sprintf("%+v %v", last, err) })
}

func (c *nodes) status(of *node) (s rebalancer.Status, err error) {
	return s, c.ask(of, http.MethodGet, "/cluster", nil, &s)
}

// leads returns the shards that a node leads.
func (c *nodes) leads(of *node) map[uint16]bool {
	var answer struct {
		Shards []uint16 `json:"shards"`
	}
	var err error
	c.until(patience, "a node says what it leads", func() bool {
		err = c.ask(of, http.MethodGet, "/cluster/entities", nil, &answer)
		return err == nil
	}, func() string { return fmt.Sprintf("%s: %v", of.name, err) })
	all := map[uint16]bool{}
	for _, s := range answer.Shards {
		all[s] = true
	}
	return all
}

var operator = http.Client{Timeout: 10 * time.Second}

func (c *nodes) ask(of *node, method, path string, body, into any) error {
	var r io.Reader
	if body != nil {
		data, err := json.Marshal(body)
		if err != nil {
			return err
		}
		r = bytes.NewReader(data)
	}
	req, err := http.NewRequest(method, of.at.Ops+path, r)
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("Authorization", "Bearer "+opsToken)
	resp, err := operator.Do(req)
	if err != nil {
		return err
	}
	defer func() { _ = resp.Body.Close() }()
	if resp.StatusCode >= 300 {
		return fmt.Errorf("%s: %s", path, resp.Status)
	}
	if into == nil {
		return nil
	}
	return json.NewDecoder(resp.Body).Decode(into)
}

// upright fails the test if a node has ended that was not stopped.
func (c *nodes) upright() {
	c.t.Helper()
	for _, n := range c.all {
		if !n.down && n.gone() {
			c.t.Fatalf("node %s ended by itself: %v\n%s", n.name, n.process.ProcessState, n.log)
		}
	}
}

// until repeats a check until it succeeds. said describes the last result.
func (c *nodes) until(within time.Duration, what string, so func() bool, said func() string) {
	c.t.Helper()
	late := time.Now().Add(within)
	for !so() {
		c.upright()
		if time.Now().After(late) {
			c.t.Fatalf("not within %v: %s; %s", within, what, said())
		}
		wait(100 * time.Millisecond)
	}
}

// wait lets real time pass, because these are real processes.
func wait(d time.Duration) {
	t := time.NewTimer(d)
	<-t.C
}
