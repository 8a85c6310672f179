package server

import (
	"fmt"
	"net"
	"os/exec"
	"slices"
	"strings"
	"sync"

	"parley/node"
)

// process is one process of the demo's cluster.
type process struct {
	name    string
	changes sync.Mutex // held while the node is started or removed
	mu      struct {
		sync.Mutex
		listed bool // the node belongs to the demo's cluster
		change change
		cmd    *exec.Cmd     // nil while it is down
		exited chan struct{} // closed when the last cmd has ended
		at     serveOutput
	}
}

// change is what is being done to a node; empty for nothing.
type change string

const (
	starting change = "starting"
	leaving  change = "leaving"
)

// serveOutput is what parley serve --demo --json prints.
type serveOutput struct {
	node.Addresses
	Demo *Links `json:"demo"`
}

// ports returns the flags with which a node starts again on its old ports; any free ones for a new node.
func (s serveOutput) ports() (flags []string) {
	for _, p := range []struct{ flag, at string }{{"--port", s.URL}, {"--ops-port", s.OpsURL}, {"--gossip-port", s.Gossip}} {
		_, port, err := net.SplitHostPort(strings.TrimPrefix(p.at, "http://"))
		if err != nil {
			port = "0"
		}
		flags = append(flags, p.flag, port)
	}
	return flags
}

// added reports whether the node is not one of the first three.
func (n *process) added() bool { return slices.Contains(addedNames, n.name) }

func (n *process) listed() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.mu.listed
}

// enlist makes the node part of the demo's cluster. It returns false if the node was that already.
func (n *process) enlist() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	was := n.mu.listed
	n.mu.listed = true
	return !was
}

// delist frees the name of a removed node.
func (n *process) delist() {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.mu.listed, n.mu.at = false, serveOutput{}
}

// begin reserves the node for a change, until end is called.
func (n *process) begin(c change) (end func(), err error) {
	if !n.changes.TryLock() {
		return nil, fmt.Errorf("node %s is being started or removed", n.name)
	}
	n.setChange(c)
	return func() {
		n.setChange("")
		n.changes.Unlock()
	}, nil
}

func (n *process) setChange(c change) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.mu.change = c
}

func (n *process) changing() change {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.mu.change
}

func (n *process) info() NodeInfo {
	at := n.serves()
	return NodeInfo{n.name, n.pid(), at.URL, at.OpsURL, at.Data}
}

func (n *process) serves() serveOutput {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.mu.at
}

// pid returns the id of the node's process, 0 while it is down.
func (n *process) pid() int {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.mu.cmd == nil {
		return 0
	}
	return n.mu.cmd.Process.Pid
}

// kill ends the process as a power cut does.
func (n *process) kill() {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.mu.cmd != nil {
		_ = n.mu.cmd.Process.Kill()
	}
}

// killAndWait returns when the process has ended.
func (n *process) killAndWait() {
	n.kill()
	n.mu.Lock()
	exited := n.mu.exited
	n.mu.Unlock()
	if exited != nil {
		<-exited
	}
}
