package server

import (
	"net"
	"os/exec"
	"strings"
	"sync"

	"parley/node"
)

// process is one process of the demo's cluster.
type process struct {
	name string
	mu   struct {
		sync.Mutex
		cmd *exec.Cmd // nil while it is down
		at  serveOutput
	}
}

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
