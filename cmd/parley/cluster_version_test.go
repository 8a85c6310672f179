package main

import (
	"net/http"
	"path/filepath"
	"testing"

	"parley/cluster/rebalancer"
)

func TestANewClusterHasItsVersionWhenItServes(t *testing.T) {
	n := startProgram(t, "parley", filepath.Join(t.TempDir(), "centre"), "--join", "")
	var status rebalancer.Status
	do(t, opsClient{Ops: n.at.OpsURL}.call(t.Context(), http.MethodGet, "/cluster", nil, &status))
	if status.Version != newestVersion {
		t.Errorf("the cluster has version %d, want %d", status.Version, newestVersion)
	}
}
