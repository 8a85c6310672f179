package main

import (
	"fmt"
	"io"
	"net"

	"parley/node/listen"
)

// nodesOutput is what demo --nodes --json prints: the demo's own object, and the nodes.
type nodesOutput struct {
	demoOutput
	NodesURL string       `json:"nodes_url"`
	Nodes    []nodeOutput `json:"nodes"`
}

type nodeOutput struct {
	Name   string `json:"name"`
	PID    int    `json:"pid"`
	URL    string `json:"url"`
	OpsURL string `json:"ops_url"`
	Data   string `json:"data"`
}

// tellNodes prints all addresses. The shop is on one node and the agents are on others, so that messages pass between nodes.
func (c *demoCmd) tellNodes(w io.Writer, d *demoNodes, door net.Listener) error {
	first, second, third := d.nodes[0].serves(), d.nodes[1].serves(), d.nodes[2].serves()
	at := nodesOutput{demoOutput: *first.Demo, NodesURL: listen.URL(door.Addr()) + "/"}
	at.Data = d.dir
	for i := range at.Agents {
		at.Agents[i] = []serveOutput{second, third}[i%2].Demo.Agents[i]
	}
	for _, n := range d.nodes {
		s := n.serves()
		at.Nodes = append(at.Nodes, nodeOutput{n.name, n.pid(), s.URL, s.OpsURL, s.Data})
	}
	if c.JSON {
		return writeJSON(w, at)
	}
	fmt.Fprintf(w, "\nA contact centre runs on three nodes on this computer. Other computers cannot reach it.\nIt continues when any one node is killed.\n\n")
	fmt.Fprintf(w, "  Nodes, and kill one   %s\n", at.NodesURL)
	at.people(w)
	for _, n := range at.Nodes {
		fmt.Fprintf(w, "  Node %-15s  %s  (process %d, operations %s)\n", n.Name, n.URL, n.PID, n.OpsURL)
	}
	fmt.Fprintf(w, "  Data                  %s\n\nEach sign-in link works once, within 30 minutes. Stop the demo with Ctrl+C.\n\n", at.Data)
	return nil
}
