//go:build linux

package main

import (
	"strings"

	"parley/bench/scenario"
)

// peersScenario stands for bench/peers, which is a program of its own.
const peersScenario = "peers"

// comparison is a run of bench/peers.
type comparison struct {
	origin
	Conversations int    `json:"conversations"`
	Rounds        int    `json:"rounds"`
	Servers       []peer `json:"servers"` // parley is the first
}

// peer has the medians of one server. The ratios are the figures of parley with as many nodes, divided by this
// server's in the same round.
type peer struct {
	Name      string  `json:"name"`
	Stores    string  `json:"stores"`
	Nodes     int     `json:"nodes,omitempty"`
	Rate      float64 `json:"rate_per_s"`
	CPU       float64 `json:"cpu_us_per_message"`
	RateRatio float64 `json:"parley_rate_of_it"`
	CPURatio  float64 `json:"parley_cpu_of_it"`
}

func comparePeers(from origin, run runFunc) (*comparison, error) {
	var report scenario.Comparison
	if err := run(peersScenario, &report); err != nil {
		return nil, err
	}
	c := &comparison{origin: from, Conversations: report.Conversations, Rounds: report.Rounds}
	for _, s := range report.Servers {
		c.Servers = append(c.Servers, peer{
			Name: s.Name, Stores: s.Stores, Nodes: s.Nodes, Rate: s.Rate, CPU: s.ServerCPU,
			RateRatio: s.EngineToServer.Rate, CPURatio: s.EngineToServer.CPU,
		})
	}
	return c, nil
}

// Server returns the server with so many nodes whose name begins with a product's, or nil.
func (c *comparison) Server(product string, nodes int) *peer {
	for i, p := range c.Servers {
		if strings.HasPrefix(p.Name, product) && max(1, p.Nodes) == nodes {
			return &c.Servers[i]
		}
	}
	return nil
}
