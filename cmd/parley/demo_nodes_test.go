package main

import (
	"encoding/json"
	"os"
	"os/exec"
	"testing"

	"parley/demo/server"
	"parley/internal/testlevel"
)

// The demo of three nodes starts again with its data, although no node could serve alone.
func TestRepairStartsTheDemoAgain(t *testing.T) {
	testlevel.Proof(t)
	dir := t.TempDir()
	for _, when := range []string{"first", "second"} {
		p := exec.Command("parley", "demo", "--nodes", "3", "--json", "--port", "0", "--data", dir)
		p.Stderr = os.Stderr
		out, err := p.StdoutPipe()
		if err != nil {
			t.Fatal(err)
		}
		if err := p.Start(); err != nil {
			t.Fatal(err)
		}
		var at nodesOutput
		if err := json.NewDecoder(out).Decode(&at); err != nil || len(at.Nodes) != len(server.NodeNames) {
			t.Errorf("the %s time: nodes %+v, %v", when, at.Nodes, err)
		}
		_ = p.Process.Signal(os.Interrupt) // it may have ended
		if err := p.Wait(); err != nil {
			t.Errorf("the %s time: %v", when, err)
		}
	}
}
