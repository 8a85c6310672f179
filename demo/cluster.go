package main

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
	"strings"
	"time"

	"parley/cluster/steward"
	"parley/demo"
	"parley/node/datadir"
	"parley/node/keystore"
	"parley/node/listen"
)

// demoNodeNames are the nodes of parley demo --nodes 3.
var demoNodeNames = []string{"a", "b", "c"}

// startWithin bounds how long a node of the demo takes to serve.
const startWithin = time.Minute

// stopWithin bounds each step in which a node stops.
const stopWithin = 5 * time.Second

// demoNodes is the demo's cluster. This process starts, watches and kills those of the nodes.
type demoNodes struct {
	dir      string
	logLevel string
	stderr   io.Writer
	nodes    []*demoNode
}

// runNodes is demo --nodes 3.
func (c *demoCmd) runNodes(ctx context.Context, s streams) (err error) {
	conf, remove, err := c.configure()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, remove()) }()
	door, err := listen.TCP(conf.Bind, conf.Port, "--port", c.Port == nil)
	if err != nil {
		return err
	}
	d := &demoNodes{dir: conf.Data, logLevel: c.LogLevel, stderr: s.Err}
	for _, name := range demoNodeNames {
		d.nodes = append(d.nodes, &demoNode{name: name})
	}
	defer d.stop()
	if !c.JSON {
		fmt.Fprintf(s.Err, "starting nodes %s\n", strings.Join(demoNodeNames, ", "))
	}
	if err := d.startAll(ctx); err != nil {
		return errors.Join(err, door.Close())
	}
	if err := d.settle(ctx, s.Err, c.JSON); err != nil {
		return errors.Join(err, door.Close())
	}
	if err := c.tellNodes(s.Out, d, door); err != nil {
		return errors.Join(err, door.Close())
	}
	crowd := demo.NewCrowd(slog.New(slog.DiscardHandler))
	if err := crowd.Set(demo.Rate{AnHour: min(c.Customers*demo.PerCustomer, demo.MostAnHour)}); err != nil {
		return errors.Join(err, door.Close())
	}
	go func() { _ = crowd.Run(ctx, d.nodes[0].serves().URL) }() // it runs as long as the demo
	server := &http.Server{Handler: d.pages(), ReadHeaderTimeout: stopWithin}
	stop := context.AfterFunc(ctx, func() { _ = server.Close() })
	defer stop()
	if err := server.Serve(door); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

// startAll starts nodes that have data at the same time, because none serves before most replicas of each shard exist. In a
// new demo the first node begins the cluster alone and the others follow together, because shards with too few replicas move
// to all new nodes at once.
func (d *demoNodes) startAll(ctx context.Context) error {
	var back, fresh []*demoNode
	for _, n := range d.nodes {
		empty, err := datadir.Empty(filepath.Join(d.dir, n.name))
		switch {
		case err != nil:
			return err
		case empty:
			fresh = append(fresh, n)
		default:
			back = append(back, n)
		}
	}
	if len(back) == 0 {
		back, fresh = fresh[:1], fresh[1:]
	}
	if err := chooseGossip(back); err != nil {
		return err
	}
	if err := d.startTogether(ctx, back); err != nil {
		return err
	}
	return d.startTogether(ctx, fresh)
}

// chooseGossip chooses the gossip addresses of the nodes, so that they find each other while all are starting.
func chooseGossip(nodes []*demoNode) error {
	for _, n := range nodes {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return err
		}
		defer l.Close() // only when all are chosen, so that they differ
		n.mu.Lock()
		n.mu.at.Gossip = l.Addr().String()
		n.mu.Unlock()
	}
	return nil
}

func (d *demoNodes) startTogether(ctx context.Context, nodes []*demoNode) error {
	errs := make(chan error)
	for _, n := range nodes {
		go func() { errs <- d.start(ctx, n) }()
	}
	var all []error
	for range nodes {
		all = append(all, <-errs)
	}
	return errors.Join(all...)
}

// start starts a node's process and waits until it serves. The first node begins the cluster. Every other one, and the first
// when it comes back, gets the addresses of the others.
func (d *demoNodes) start(ctx context.Context, n *demoNode) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	args := []string{"serve", "--demo", "--json", "--name", n.name, "--data", filepath.Join(d.dir, n.name), "--log-level", d.logLevel,
		"--link-port", "0"}
	args = append(args, n.serves().ports()...) // browsers and nodes know its old ports
	others := d.gossip(n)
	args = append(args, "--join", strings.Join(others, ","))
	if len(others) > 0 {
		args = append(args, "--keys", filepath.Join(d.dir, d.nodes[0].name, keystore.Folder))
	}
	process := exec.Command(program, args...)
	process.Stderr = d.stderr
	out, err := process.StdoutPipe()
	if err != nil {
		return err
	}
	if err := process.Start(); err != nil {
		return fmt.Errorf("node %s: %w", n.name, err)
	}
	late := time.AfterFunc(startWithin, func() { _ = process.Process.Kill() })
	defer late.Stop()
	defer context.AfterFunc(ctx, func() { _ = process.Process.Kill() })()
	var at serveOutput
	if err := json.NewDecoder(out).Decode(&at); err != nil || at.Demo == nil {
		_ = process.Process.Kill()
		_ = process.Wait()
		return fmt.Errorf("node %s did not start; its output is above: %w", n.name, err)
	}
	n.mu.Lock()
	n.mu.process, n.mu.at = process, at
	n.mu.Unlock()
	go func() {
		_, _ = io.Copy(io.Discard, out)
		_ = process.Wait()
		n.mu.Lock()
		defer n.mu.Unlock()
		if n.mu.process == process {
			n.mu.process = nil
		}
	}()
	return nil
}

// gossip returns the gossip addresses of the other nodes.
func (d *demoNodes) gossip(but *demoNode) (addrs []string) {
	for _, n := range d.nodes {
		if at := n.serves().Gossip; n != but && at != "" {
			addrs = append(addrs, at)
		}
	}
	return addrs
}

// alive returns a running node, nil when there is none.
func (d *demoNodes) alive() *demoNode {
	for _, n := range d.nodes {
		if n.pid() != 0 {
			return n
		}
	}
	return nil
}

// settle waits until every shard has three replicas, and shows the progress.
func (d *demoNodes) settle(ctx context.Context, w io.Writer, quiet bool) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Minute)
	defer cancel()
	tick := time.NewTicker(200 * time.Millisecond)
	defer tick.Stop()
	for {
		status, err := d.status(ctx)
		if err == nil && status.Safe {
			if !quiet {
				fmt.Fprintln(w)
			}
			return nil
		}
		if err == nil && !quiet {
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

func (d *demoNodes) status(ctx context.Context) (status steward.Status, err error) {
	n := d.alive()
	if n == nil {
		return status, errors.New("no node is running")
	}
	err = opsClient{Ops: n.serves().OpsURL}.call(ctx, http.MethodGet, "/cluster", nil, &status)
	return status, err
}

// stop asks the running processes to end, and waits for them.
func (d *demoNodes) stop() {
	for _, n := range d.nodes {
		n.mu.Lock()
		process := n.mu.process
		n.mu.Unlock()
		if process != nil {
			_ = process.Process.Signal(os.Interrupt)
		}
	}
	for end := time.After(4 * stopWithin); d.alive() != nil; {
		select {
		case <-end:
			for _, n := range d.nodes {
				n.kill()
			}
			return
		case <-time.After(50 * time.Millisecond):
		}
	}
}
