package main

import (
	"net"
	"os/exec"
	"strings"
	"sync"
)

// demoNode is one process of the demo's cluster.
type demoNode struct {
	name string
	mu   struct {
		sync.Mutex
		process *exec.Cmd // nil while it is down
		at      serveOutput
	}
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

func (n *demoNode) serves() serveOutput {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.mu.at
}

// pid returns the id of the node's process, 0 while it is down.
func (n *demoNode) pid() int {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.mu.process == nil {
		return 0
	}
	return n.mu.process.Process.Pid
}

// kill ends the process as a power cut does.
func (n *demoNode) kill() {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.mu.process != nil {
		_ = n.mu.process.Process.Kill()
	}
}
