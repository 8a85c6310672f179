package server

import (
	"io"
	"testing"
)

func TestOutage(t *testing.T) {
	for _, tt := range []struct {
		name   string
		pids   []int
		allLed bool
		want   string
	}{
		{"an election after one has failed", []int{1, 2, 0}, false, ""},
		{"two of three are down", []int{1, 0, 0}, false, "full"},
		{"the survivor has not noticed yet", []int{1, 0, 0}, true, "full"},
		{"two of four shared a shard", []int{1, 2, 0, 0}, false, "partial"},
		{"two of six shared no shard", []int{1, 2, 3, 4, 0, 0}, true, ""},
	} {
		var nodes []nodeState
		for _, pid := range tt.pids {
			nodes = append(nodes, nodeState{NodeInfo: NodeInfo{PID: pid}})
		}
		if got := outage(nodes, tt.allLed); got != tt.want {
			t.Errorf("%s: %q, want %q", tt.name, got, tt.want)
		}
	}
}

func TestNodesAreAddedOneAtATime(t *testing.T) {
	c := NewCluster(t.TempDir(), "error", io.Discard)
	c.adding.Lock()
	if err := c.add(t.Context()); err == nil || len(c.nodes()) != len(NodeNames) {
		t.Errorf("%v, with %d nodes", err, len(c.nodes()))
	}
}
