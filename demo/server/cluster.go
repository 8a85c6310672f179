package server

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"parley/cluster/rebalancer"
	"parley/demo"
	"parley/internal/freeport"
	"parley/node/admin"
	"parley/node/datadir"
	"parley/node/keystore"
)

// NodeNames are the nodes with which parley demo --nodes 3 begins.
var NodeNames = []string{"a", "b", "c"}

// startWithin bounds how long a node of the demo takes to serve.
const startWithin = time.Minute

// stopWithin is how long the nodes have to stop before they are killed.
const stopWithin = 20 * time.Second

// Cluster is the demo's cluster. This process starts, watches and kills those of the nodes.
type Cluster struct {
	dir      string
	logLevel string
	stderr   io.Writer
	slots    []*process // one for each of NodeNames and addedNames
	log      *slog.Logger
	crowd    *demo.Crowd
	adding   sync.Mutex // held while a node is added

	// Mail is the mail server of the nodes, or nil. It is set before Start.
	Mail *Mail
	// URL is the address of the listener for Serve. It is set before Start.
	URL string
	// Temporary reports that the folder is deleted at the end.
	Temporary bool
}

// NewCluster returns a cluster whose nodes have their data folders in dir, and write their logs to stderr.
func NewCluster(dir, logLevel string, stderr io.Writer) *Cluster {
	c := &Cluster{dir: dir, logLevel: logLevel, stderr: stderr}
	c.log = slog.New(slog.NewTextHandler(stderr, nil))
	c.crowd = demo.NewCrowd(c.log)
	for _, name := range slices.Concat(NodeNames, addedNames) {
		n := &process{name: name}
		n.mu.listed = !n.added()
		c.slots = append(c.slots, n)
	}
	return c
}

// nodes returns the nodes that the cluster has, including those that are down.
func (c *Cluster) nodes() []*process {
	return slices.DeleteFunc(slices.Clone(c.slots), func(n *process) bool { return !n.listed() })
}

// NodeInfo describes a node of the cluster. PID is 0 while the node is down.
type NodeInfo struct {
	Name   string `json:"name"`
	PID    int    `json:"pid"`
	URL    string `json:"url"`
	OpsURL string `json:"ops_url"`
	Data   string `json:"data"`
}

// Nodes describes all nodes.
func (c *Cluster) Nodes() (all []NodeInfo) {
	for _, n := range c.nodes() {
		all = append(all, n.info())
	}
	return all
}

// Links returns the addresses for people. The shop is on one node and the agents are on others, so that messages pass between nodes.
func (c *Cluster) Links() Links {
	at := *c.slots[0].serves().Demo
	at.Data, at.Agents = c.dir, slices.Clone(at.Agents)
	for i := range at.Agents {
		at.Agents[i] = c.slots[1+i%2].serves().Demo.Agents[i]
	}
	return at
}

// Serve serves the cluster's pages and simulates so many customers, until ctx ends.
func (c *Cluster) Serve(ctx context.Context, l net.Listener, customers int) error {
	if err := c.crowd.Set(demo.RateOf(customers)); err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	simulated := make(chan error)
	go func() { simulated <- c.simulate(ctx) }()
	s := &http.Server{Handler: c.pages(ctx), ReadHeaderTimeout: 5 * time.Second}
	defer context.AfterFunc(ctx, func() { _ = s.Close() })()
	err := s.Serve(l)
	if errors.Is(err, http.ErrServerClosed) {
		err = nil
	}
	cancel()
	return errors.Join(err, <-simulated)
}

// Start starts nodes that have data at the same time, because none serves before most replicas of each shard exist. In a
// new demo the first node begins the cluster alone and the others follow together, because shards with too few replicas move
// to all new nodes at once.
func (c *Cluster) Start(ctx context.Context) error {
	var back, fresh []*process
	for _, n := range c.slots {
		empty, err := datadir.Empty(filepath.Join(c.dir, n.name))
		switch {
		case err != nil:
			return err
		case empty && n.added():
		case empty:
			fresh = append(fresh, n)
		default:
			n.enlist()
			back = append(back, n)
		}
	}
	if len(back) == 0 {
		back, fresh = fresh[:1], fresh[1:]
	}
	for _, n := range back { // so that they find each other while all are starting
		port, lock, err := freeport.Reserve()
		if err != nil {
			return err
		}
		defer lock.Close()
		n.mu.Lock()
		n.mu.at.Gossip = "127.0.0.1:" + strconv.Itoa(port)
		n.mu.Unlock()
	}
	if err := c.startTogether(ctx, back); err != nil {
		return err
	}
	return c.startTogether(ctx, fresh)
}

func (c *Cluster) startTogether(ctx context.Context, nodes []*process) error {
	errs := make(chan error)
	for _, n := range nodes {
		go func() {
			err := c.start(ctx, n)
			if err != nil && n.added() && ctx.Err() == nil { // the page can start or remove it
				c.log.Warn("the demo continues without an added node", "err", err)
				err = nil
			}
			errs <- err
		}()
	}
	var all []error
	for range nodes {
		all = append(all, <-errs)
	}
	return errors.Join(all...)
}

// start starts a node's process and waits until it serves. The first node begins the cluster. Every other one, and the first
// when it comes back, gets the addresses of the others.
func (c *Cluster) start(ctx context.Context, n *process) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	args := []string{"serve", "--demo", "--json", "--name", n.name, "--data", filepath.Join(c.dir, n.name), "--log-level", c.logLevel,
		"--link-port", "0", "--demo-cluster", c.URL}
	args = append(args, n.serves().ports()...) // browsers and nodes know its old ports
	if c.Mail != nil {
		account := c.Mail.Account()
		args = append(args, "--demo-mail-port", strconv.Itoa(account.Port), "--demo-mail-secret", account.Secret)
	}
	others := c.gossip(n)
	args = append(args, "--join", strings.Join(others, ","))
	if len(others) > 0 {
		args = append(args, "--keys", filepath.Join(c.dir, c.slots[0].name, keystore.Folder))
	}
	cmd := exec.Command(program, args...)
	cmd.Env = append(cmd.Environ(), "PARLEY_OPS_TOKEN=") // the token of another cluster would lock the demo out
	cmd.Env = append(cmd.Env, "PARLEY_PUBLIC_URL=")      // each node has its own address
	cmd.Env = append(cmd.Env, "PARLEY_BACKUP_TO=none", "PARLEY_BACKUP_CONTINUOUS=false")
	cmd.Stderr = c.stderr
	out, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("node %s: %w", n.name, err)
	}
	late := time.AfterFunc(startWithin, func() { _ = cmd.Process.Kill() })
	defer late.Stop()
	defer context.AfterFunc(ctx, func() { _ = cmd.Process.Kill() })()
	var at serveOutput
	if err := json.NewDecoder(out).Decode(&at); err != nil || at.Demo == nil {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
		return fmt.Errorf("node %s did not start; its output is above: %w", n.name, err)
	}
	exited := make(chan struct{})
	n.mu.Lock()
	n.mu.cmd, n.mu.at, n.mu.exited = cmd, at, exited
	n.mu.Unlock()
	go func() {
		defer close(exited)
		_, _ = io.Copy(io.Discard, out)
		_ = cmd.Wait()
		n.mu.Lock()
		defer n.mu.Unlock()
		if n.mu.cmd == cmd {
			n.mu.cmd = nil
		}
	}()
	return nil
}

// gossip returns the gossip addresses of the other nodes.
func (c *Cluster) gossip(but *process) (addrs []string) {
	for _, n := range c.nodes() {
		if at := n.serves().Gossip; n != but && at != "" {
			addrs = append(addrs, at)
		}
	}
	return addrs
}

// alive returns a running node, nil when there is none.
func (c *Cluster) alive() *process {
	for _, n := range c.nodes() {
		if n.pid() != 0 {
			return n
		}
	}
	return nil
}

// NodeURL returns the address of a running node, or "".
func (c *Cluster) NodeURL() string {
	n := c.alive()
	if n == nil {
		return ""
	}
	return n.serves().URL
}

// gateways returns the addresses of the running nodes that stay.
func (c *Cluster) gateways() (urls []string) {
	for _, n := range c.nodes() {
		if n.pid() != 0 && n.changing() != leaving {
			urls = append(urls, n.serves().URL)
		}
	}
	return urls
}

// AwaitReplicas waits until every shard has three replicas, and shows the progress on w.
func (c *Cluster) AwaitReplicas(ctx context.Context, w io.Writer) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Minute)
	defer cancel()
	tick := time.NewTicker(200 * time.Millisecond)
	defer tick.Stop()
	for {
		status, err := c.status(ctx)
		if err == nil && status.Safe {
			fmt.Fprintln(w)
			return nil
		}
		if err == nil {
			few := 0
			for _, f := range status.Fewer {
				few += f.Shards
			}
			done := (status.Led - few) * 30 / max(1, status.Shards)
			fmt.Fprintf(w, "\rreplicas  [%s%s]  %d of %d shards have three ", strings.Repeat("#", max(0, done)), strings.Repeat(".", 30-max(0, done)), max(0, status.Led-few), status.Shards)
		}
		select {
		case <-ctx.Done():
			return errors.Join(errors.New("the shards did not get three replicas in time"), err, ctx.Err())
		case <-tick.C:
		}
	}
}

func (c *Cluster) status(ctx context.Context) (status rebalancer.Status, err error) {
	err = c.operate(ctx, http.MethodGet, "/cluster", nil, &status)
	return status, err
}

// operate sends a request to the operations port of a running node.
func (c *Cluster) operate(ctx context.Context, method, path string, body, answer any) error {
	n := c.alive()
	if n == nil {
		return errors.New("no node is running")
	}
	return admin.Client{Addr: n.serves().OpsURL}.Call(ctx, method, path, body, answer)
}

// Stop asks the running processes to end, and waits for them.
func (c *Cluster) Stop() {
	for _, n := range c.slots {
		n.changes.Lock() // a change ends with the context of Serve, and no other one may begin
		n.mu.Lock()
		cmd := n.mu.cmd
		n.mu.Unlock()
		if cmd != nil {
			_ = cmd.Process.Signal(os.Interrupt)
		}
	}
	for end := time.After(stopWithin); c.alive() != nil; {
		select {
		case <-end:
			for _, n := range c.nodes() {
				n.kill()
			}
			return
		case <-time.After(50 * time.Millisecond):
		}
	}
}
