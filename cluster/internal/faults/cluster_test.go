//go:build unix

package faults_test

import (
	crand "crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"parley/cluster/link/keys"
	"parley/engine/id"
	"parley/internal/testport"
)

// patience is how long the cluster may take to recover after all faults have ended; the machine may be busy.
const patience = 40 * time.Second

// process is one node as a process of the operating system.
type process struct {
	config  nodeConfig
	cmd     *exec.Cmd
	stdin   io.Closer
	log     string
	ended   chan struct{} // closed when the process has ended
	stopped bool          // paused with SIGSTOP
	killed  bool          // killed by the test
	control clientConn    // connection of the test; clients have their own
}

// group is a cluster of three nodes.
type group struct {
	t      *testing.T
	nodes  []*process
	wires  relays
	settle time.Duration // how long nodes may take until they have the same data
}

// newGroup starts a cluster. plant is a planted fault of all its nodes, or "".
func newGroup(t *testing.T, plant string) *group {
	t.Helper()
	return newGroupIn(t, plant, t.TempDir())
}

// newGroupIn is newGroup with the nodes' data in a folder; their logs are elsewhere.
func newGroupIn(t *testing.T, plant, below string) *group {
	t.Helper()
	logs := t.TempDir()
	g := &group{t: t, settle: patience / 2}
	cluster := id.V7(time.Now(), [10]byte{1, 2, 3})
	authority, err := keys.NewAuthority(cluster, time.Now(), crand.Reader)
	must(t, err)
	for _, name := range []string{"a", "b", "c"} {
		dir := filepath.Join(below, name)
		must(t, os.Mkdir(dir, 0o700))
		identity, err := authority.Issue(name, time.Now(), 0, crand.Reader)
		must(t, err)
		must(t, identity.Save(writeNew(dir), true))
		g.nodes = append(g.nodes, &process{
			config: nodeConfig{Name: name, Dir: dir, Cluster: cluster, Link: freeAddr(t), Control: freeAddr(t), Plant: plant},
			log:    filepath.Join(logs, name),
		})
	}
	g.wires = relays{}
	for from := range g.nodes {
		for to, p := range g.nodes {
			if from != to {
				g.wires[[2]int{from, to}] = newRelay(t, p.config.Link)
			}
		}
	}
	t.Cleanup(g.end)
	g.found()
	return g
}

// writeNew writes new keys in the way of an operator's tool.
func writeNew(dir string) keys.WriteNew {
	return func(name string, data []byte, _ bool) error {
		f, err := os.OpenFile(filepath.Join(dir, name), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
		if err != nil {
			return err
		}
		_, err = f.Write(data)
		return errors.Join(err, f.Close())
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func freeAddr(t *testing.T) string { return "127.0.0.1:" + testport.Reserve(t) }

// found creates the cluster on the first node, lets the others join, and waits until every shard has three voters.
func (g *group) found() {
	g.t.Helper()
	first := g.nodes[0]
	g.start(first)
	var ids []id.ID
	for _, p := range g.nodes {
		if p != first {
			p.config.Key = first.status(g.t).Key
			g.start(p)
		}
		ids = append(ids, p.status(g.t).Node)
	}
	for from, p := range g.nodes {
		p.config.Key = first.status(g.t).Key
		for to, node := range ids {
			if from != to {
				p.config.Peers = append(p.config.Peers, peerAddr{node, g.wires[[2]int{from, to}].l.Addr().String()})
			}
		}
		p.must(g.t, controlRequest{Op: "peers", Peers: p.config.Peers})
		p.must(g.t, controlRequest{Op: "want", Nodes: ids})
	}
	g.until("three voters each", func() bool {
		for _, p := range g.nodes {
			if p.status(g.t).Full != len(shards) {
				return false
			}
		}
		return true
	})
}

// start starts a node, for the first time or again, and waits until it answers.
func (g *group) start(p *process) {
	g.t.Helper()
	path := filepath.Join(p.config.Dir, "node.json")
	raw, err := json.Marshal(p.config)
	must(g.t, err)
	must(g.t, os.WriteFile(path, raw, 0o600))
	log, err := os.OpenFile(p.log, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	must(g.t, err)
	p.cmd = exec.Command(os.Args[0])
	p.cmd.Env = append(os.Environ(), nodeEnv+"="+path)
	p.cmd.Stdout, p.cmd.Stderr = log, log
	p.stdin, err = p.cmd.StdinPipe()
	must(g.t, err)
	must(g.t, p.cmd.Start())
	must(g.t, log.Close())
	p.killed, p.stopped, p.ended = false, false, make(chan struct{})
	go func(cmd *exec.Cmd, ended chan struct{}) {
		_ = cmd.Wait() // killed
		close(ended)
	}(p.cmd, p.ended)
	p.control = clientConn{addr: p.config.Control}
	g.until("node "+p.config.Name+" answers", func() bool {
		select {
		case <-p.ended:
			g.t.Fatalf("node %s ended at its start:\n%s", p.config.Name, p.tail())
		default:
		}
		_, err := p.control.ask(controlRequest{Op: "status"}, time.Second)
		return err == nil
	})
}

func (p *process) must(t *testing.T, a controlRequest) controlReply {
	t.Helper()
	r, err := p.control.ask(a, 10*time.Second)
	if err != nil {
		t.Fatalf("node %s, %s: %v\n%s", p.config.Name, a.Op, err, p.tail())
	}
	return r
}

func (p *process) status(t *testing.T) controlReply {
	t.Helper()
	return p.must(t, controlRequest{Op: "status"})
}

// kill ends a node like kill -9.
func (p *process) kill() {
	p.killed, p.stopped = true, false
	_ = p.cmd.Process.Kill() // it may have ended already
	<-p.ended
	p.control.close()
}

func (p *process) alive() bool { return !p.killed }

func (p *process) signal(t *testing.T, s syscall.Signal) {
	t.Helper()
	if err := p.cmd.Process.Signal(s); err != nil {
		t.Fatalf("node %s ended by itself: %v\n%s", p.config.Name, err, p.tail())
	}
	p.stopped = s == syscall.SIGSTOP
}

// tail returns the end of a node's log.
func (p *process) tail() string {
	raw, err := os.ReadFile(p.log)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err.Error()
	}
	lines := strings.Split(string(raw), "\n")
	return strings.Join(lines[max(0, len(lines)-25):], "\n")
}

// heal restores the network, continues paused nodes and starts killed ones. It fails the test if a node has ended by itself.
func (g *group) heal() {
	g.t.Helper()
	g.wires.free()
	for _, p := range g.nodes {
		if p.stopped {
			p.signal(g.t, syscall.SIGCONT)
		}
	}
	for _, p := range g.nodes {
		if p.killed {
			g.start(p)
			continue
		}
		select {
		case <-p.ended:
			g.t.Fatalf("node %s ended by itself:\n%s", p.config.Name, p.tail())
		default:
		}
	}
}

// until repeats a check until it succeeds.
func (g *group) until(what string, ok func() bool) {
	g.t.Helper()
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	for late := time.Now().Add(patience); !ok(); <-tick.C {
		if time.Now().After(late) {
			var logs strings.Builder
			for _, p := range g.nodes {
				fmt.Fprintf(&logs, "--- %s\n%s\n", p.config.Name, p.tail())
			}
			g.t.Fatalf("%s: not within %s\n%s", what, patience, logs.String())
		}
	}
}

// end kills the remaining nodes.
func (g *group) end() {
	for _, p := range g.nodes {
		if p.cmd != nil && !p.killed {
			_ = p.cmd.Process.Signal(syscall.SIGCONT) // it may have ended already
			p.kill()
		}
	}
}
